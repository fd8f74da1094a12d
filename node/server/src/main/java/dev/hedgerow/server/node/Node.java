package dev.hedgerow.server.node;

import dev.hedgerow.cells.Cells;
import dev.hedgerow.cells.Membership;
import dev.hedgerow.cells.Tier;
import dev.hedgerow.cluster.Cluster;
import dev.hedgerow.cluster.ClusterSetup;
import dev.hedgerow.columns.CypherExpressions;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.dynamodb.Tables;
import dev.hedgerow.egress.Egress;
import dev.hedgerow.egress.Secrets;
import dev.hedgerow.embeddings.Models;
import dev.hedgerow.fleet.Capacity;
import dev.hedgerow.fleet.Fleet;
import dev.hedgerow.fleet.Heartbeat;
import dev.hedgerow.fleet.Instance;
import dev.hedgerow.fleet.InstanceSpec;
import dev.hedgerow.fleet.LocalVolumes;
import dev.hedgerow.fleet.Volume;
import dev.hedgerow.fleet.VolumeSpec;
import dev.hedgerow.graph.DeletedGraphs;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.OperationsRunner;
import dev.hedgerow.query.Queries;
import dev.hedgerow.server.cell.CellClient;
import dev.hedgerow.server.csv.CsvFiles;
import dev.hedgerow.server.rest.source.SourceMeters;
import dev.hedgerow.server.rest.transfer.TransferMeters;
import dev.hedgerow.service.AutomationUseCases;
import dev.hedgerow.service.TransferUseCases;
import dev.hedgerow.service.UseCases;
import dev.hedgerow.service.UseCases.ServiceDependencies;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Stores;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** All components of a node except its servers. */
public final class Node implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Node.class.getName());

    private static final String DEPOSED =
            "A newer process has joined as this instance; this one is rejected from now on";
    private static final Duration OPERATIONS_GRACE = Duration.ofSeconds(5);

    /** The share of the heap that one query can use. */
    private static final int WORKING_SHARE = 4;

    private final Optional<Cluster> cluster;
    private final StartupStore store;
    private final Fleet fleet;
    private final OperationsRunner runner;
    private final Tables tables;
    private final Models models;
    private final Queries queries;
    private final UseCases useCases;
    private final Heartbeat heartbeat;
    private final NodeMeters meters;
    private final CellClient cellClient;
    private final Cells cells;
    private final CellHeartbeat cellHeartbeat;
    private final String id;

    private Node(NodeConfiguration configuration, String address, Environment environment) {
        cluster = ClusterStart.member(configuration, environment);
        store = new StartupStore(store(configuration, environment));
        Identity identity = Identity.next(configuration.data(), store, environment);
        var volumes = new LocalVolumes(configuration.data().resolve("volumes"));
        fleet = new Fleet(store, environment, volumes);
        var restoredDataFolder = new RestoredDataFolder(configuration.data());
        if (restoredDataFolder.isDue()) {
            restoredDataFolder.fence(store);
            volumes.create(identity.volume());
        }
        cellClient = new CellClient(environment);
        cells =
                new CellStart(configuration, store, cellClient, environment)
                        .open(identity, restoredDataFolder.isDue());
        Instance joined = register(identity, spec(configuration, address));
        Volume volume = attach(identity.volume(), joined, configuration.cell());
        var operations = new Operations(store, cells.link().self(), environment);
        Graphs graphs = graphs(configuration, environment);
        models = models(configuration, environment);
        Path files = fleet.folder(volume);
        queries =
                new Queries(store, graphs, operations, settings(configuration, files), environment);

        tables =
                new Tables(
                        store,
                        operations,
                        environment,
                        RegistryTables.of(fleet, cells, operations));

        var parts = dependencies(configuration, graphs, operations, environment);
        useCases =
                new UseCases(
                        parts,
                        configuration.quotas(),
                        configuration.cell().grace(),
                        configuration.cell().provider());
        if (restoredDataFolder.isDue()) {
            useCases.transfers().afterRestore();
            restoredDataFolder.complete();
        }
        startMaintenance();
        useCases.transfers().start(cluster.map(Cluster::id).orElse(identity.instance().value()));
        runner = runner(operations, configuration);
        runner.start(identity.instance(), identity.incarnation());
        var deleted = new DeletedGraphs(store, graphs);
        meters = new NodeMeters(store, graphs, queries, operations, deleted, environment);

        id = cluster.map(Cluster::id).orElse(identity.instance().value());
        heartbeat = startHeartbeat(fleet.ready(joined));
        cellHeartbeat = new CellHeartbeat(configuration, parts, joined.id());
        cellHeartbeat.start(useCases, cellClient);
        store.endStartup();
        useCases.sources().start(configuration.workers());
    }

    private ServiceDependencies dependencies(
            NodeConfiguration configuration,
            Graphs graphs,
            Operations operations,
            Environment environment) {
        return new ServiceDependencies(
                store,
                graphs,
                fleet,
                cells,
                operations,
                queries,
                tables,
                cluster,
                egress(configuration),
                environment);
    }

    private Instance register(Identity identity, InstanceSpec spec) {
        return fleet.registerInstance(
                identity.instance(), spec, Long.toString(identity.incarnation()));
    }

    private void startMaintenance() {
        queries.limitMemory(() -> cells.link().topology().tier().queryBytes());
        queries.dropDeletedGraphs();
        tables.scheduleMaintenance();
        useCases.storage().scheduleExpiry();
        useCases.automation().startSensor();
    }

    private Egress egress(NodeConfiguration configuration) {
        Egress.Archive archive = configuration.egress().archive();
        return new Egress(
                new Secrets(ClusterSetup.secretOf(configuration.data())),
                configuration.egress().webhookHosts(),
                configuration.egress().sourceLocations(),
                configuration.egress().exportLocations(),
                configuration.egress().databases(),
                Membership.hasLeft(store) ? archive.readOnly() : archive);
    }

    private Graphs graphs(NodeConfiguration configuration, Environment environment) {
        return new Graphs(
                store,
                environment,
                LoadRequest.Limits.in(configuration.data().resolve("uploads")),
                new CypherExpressions(environment));
    }

    private static Models models(NodeConfiguration configuration, Environment environment) {
        return Models.of(
                configuration.queries().models(),
                configuration.queries().hub(),
                configuration.data().resolve("models"),
                environment);
    }

    private OperationsRunner runner(Operations operations, NodeConfiguration configuration) {
        return new OperationsRunner(
                operations, operationTypes(queries), configuration.workers(), Failpoints.none());
    }

    private Heartbeat startHeartbeat(Instance self) {
        return fleet.startHeartbeat(
                self,
                () -> cluster.map(Cluster::heard).orElse(List.of(self.id())),
                () -> LOG.log(Level.ERROR, DEPOSED));
    }

    private Store store(NodeConfiguration configuration, Environment environment) {
        StoreOptions options = options(configuration);
        if (cluster.isEmpty()) {
            return Stores.open(configuration.data().resolve("store"), environment, options);
        }
        Store replica = cluster.get().open(options);
        ClusterStart.compareSettings(configuration, cluster.get());
        return replica;
    }

    private Volume attach(VolumeId id, Instance joined, CellOptions cell) {
        if (store.transact(tx -> fleet.volume(tx, id)).isEmpty()) {
            var _ =
                    fleet.registerVolume(
                            id,
                            new VolumeSpec(
                                    joined.spec().zone(), joined.spec().tier(), LocalVolumes.NAME));
        }
        if (cell.isOnVolume()) {
            fleet.takeOver(id, joined.id());
        }
        Volume volume = fleet.attach(id, joined);
        var _ = fleet.reportSpace(volume.id());
        return volume;
    }

    /** Loads the Cypher grammar in the background, so that the first query does not wait for it. */
    public void warmUp(Environment environment) {
        var _ = environment.threads().start("grammar", new Cypher(environment)::loadGrammar);
    }

    private static StoreOptions options(NodeConfiguration configuration) {
        return StoreOptions.DEFAULT
                .withRetention(
                        configuration.store().retention().orElse(StoreOptions.DEFAULT.retention()))
                .withStorageBytes(configuration.store().memory());
    }

    private Queries.Settings settings(NodeConfiguration configuration, Path files) {
        long heap = Runtime.getRuntime().maxMemory();
        return new Queries.Settings(
                heap / 100 * configuration.queries().memory(),
                Optional.of(files.resolve("snapshots")),
                heap / WORKING_SHARE,
                Runtime.getRuntime().availableProcessors(),
                configuration.queries().slow(),
                new CsvFiles(
                        configuration.queries().csvFolders(), configuration.queries().csvHosts()),
                models);
    }

    private List<OperationType<?>> operationTypes(Queries queries) {
        var types = new ArrayList<OperationType<?>>(queries.operationTypes());
        types.addAll(useCases.operationTypes());
        types.addAll(tables.operationTypes());
        types.addAll(useCases.cluster().operationTypes());
        return types;
    }

    /**
     * Starts a node. If this fails, the process must end.
     *
     * @param address at which its servers listen already, {@code host:port}
     */
    public static Node start(
            NodeConfiguration configuration, String address, Environment environment) {
        return new Node(configuration, address, environment);
    }

    private InstanceSpec spec(NodeConfiguration configuration, String address) {
        var runtime = Runtime.getRuntime();
        if (cells.link().topology().isDistributed()
                && Membership.isWildcard(configuration.cell().advertised(address))) {
            throw HedgerowException.of(
                    Failure.INVALID_CONFIGURATION,
                    "This node listens on all addresses, so other cells would not know where to reach it: add --advertise HOST");
        }
        Tier tier = cells.link().topology().tier();
        return new InstanceSpec(
                configuration.cell().advertised(address),
                configuration.cell().zone(),
                tier.name(),
                new Capacity(
                        tier.slots(),
                        configuration.data().toFile().getUsableSpace(),
                        runtime.maxMemory()),
                Map.of());
    }

    /** The id of its cluster, or its own if it runs alone. */
    public String id() {
        return id;
    }

    /** The id of its cluster; empty if it runs alone. */
    public Optional<String> cluster() {
        return cluster.map(Cluster::id);
    }

    /** Its cluster; empty if it runs alone. */
    public Optional<Cluster> membership() {
        return cluster;
    }

    /** See {@link Cluster#lag}; empty if the node runs alone. */
    public Optional<Duration> lag() {
        return cluster.map(Cluster::lag);
    }

    /** For how long queries have waited without any of them getting a CPU slot. */
    public Duration queriesStalled() {
        return queries.load().stalled();
    }

    /** See {@link Store#writeFailure}. */
    public Optional<HedgerowException> writeFailure() {
        return store.writeFailure().or(cells.link()::removal);
    }

    /** Calls this when the node cannot go on in its cluster or its fleet. The process must end. */
    public void whenFailed(Consumer<HedgerowException> end) {
        cluster.ifPresent(member -> member.whenFailed(end));
        cellHeartbeat.whenRemoved(end);
    }

    /** Issues a certificate of the cluster for the ports of this node. */
    void certify(Collection<String> names) {
        cluster.orElseThrow().certify(names);
    }

    /** Its connections to other cells. */
    public CellClient cellClient() {
        return cellClient;
    }

    public UseCases useCases() {
        return useCases;
    }

    /** The DynamoDB API for the store of this node. */
    public Tables tables() {
        return tables;
    }

    /** The approximate size of the store on disk. */
    private long storeBytes() {
        return store.bytes();
    }

    /**
     * Registers metrics of graphs, operations, disk and JVM.
     *
     * @param data the folder on the measured disk
     */
    public void measure(MeterRegistry registry, Path data, Environment environment) {
        Gauge.builder("hedgerow.store.bytes", this, Node::storeBytes)
                .description("The approximate size of the store on disk")
                .baseUnit("bytes")
                .strongReference(true)
                .register(registry);
        Gauge.builder(
                        "hedgerow.clock.offset",
                        () ->
                                Duration.between(store.time(), environment.clock().instant())
                                                .toMillis()
                                        / 1000.0)
                .description("How far the wall clock of this machine is ahead of the store's time")
                .baseUnit("seconds")
                .register(registry);
        FunctionCounter.builder("hedgerow.embedding.texts", models, Models::texts)
                .description("Texts that the embedding models have turned into vectors")
                .register(registry);
        FunctionCounter.builder("hedgerow.embedding.failures", models, Models::failures)
                .description("Calls in which an embedding model has failed")
                .register(registry);
        FunctionCounter.builder(
                        "hedgerow.webhook.deliveries",
                        useCases.automation(),
                        AutomationUseCases::delivered)
                .description("Events that receivers of webhooks have accepted")
                .register(registry);
        FunctionCounter.builder(
                        "hedgerow.webhook.failures",
                        useCases.automation(),
                        AutomationUseCases::failedDeliveries)
                .description("Attempts to deliver an event that have failed")
                .register(registry);
        FunctionCounter.builder(
                        "hedgerow.export.rows",
                        useCases.exports(),
                        TransferUseCases.Exports::exportedRows)
                .description("Rows of completed exports as Parquet or CSV")
                .register(registry);
        new TransferMeters(useCases.transfers(), registry).register();
        SourceMeters.register(useCases.sources(), registry);
        cluster.ifPresent(member -> new ClusterMeters(member, registry).register());
        meters.start(registry, data, environment);
        cellHeartbeat.measure(registry);
    }

    /** Gives the leadership of the cluster to another node before this one stops. */
    public void stepDown() {
        cluster.ifPresent(Cluster::stepDown);
    }

    /** Releases running operations, and closes all components in order. */
    @Override
    public void close() {
        heartbeat.close();
        cellHeartbeat.close();
        useCases.sources().stop();
        useCases.transfers().stop();
        useCases.automation().stopSensor();
        meters.close();
        var _ = runner.stop(OPERATIONS_GRACE);
        cellClient.close();
        models.close();
        queries.search().close();
        fleet.close();
        store.close();
    }
}
