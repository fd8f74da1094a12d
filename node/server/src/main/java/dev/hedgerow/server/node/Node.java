package dev.hedgerow.server.node;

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
import dev.hedgerow.fleet.Tier;
import dev.hedgerow.fleet.Volume;
import dev.hedgerow.fleet.VolumeSpec;
import dev.hedgerow.graph.DeletedGraphs;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.OperationsRunner;
import dev.hedgerow.query.Queries;
import dev.hedgerow.server.csv.CsvFiles;
import dev.hedgerow.server.rest.source.SourceMeters;
import dev.hedgerow.service.AutomationUseCases;
import dev.hedgerow.service.ExportUseCases;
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
    private static final String ZONE = "local";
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
    private final VolumeId volumeId;
    private final String id;

    private Node(NodeConfiguration configuration, String address, Environment environment) {
        cluster = ClusterStart.member(configuration, environment);
        store = new StartupStore(store(configuration, environment));
        Identity identity = Identity.next(configuration.data(), store, environment);
        var volumes = new LocalVolumes(configuration.data().resolve("volumes"));
        fleet = new Fleet(store, environment, List.of(Tier.STANDARD), volumes);
        var restoredDataFolder = new RestoredDataFolder(configuration.data());
        if (restoredDataFolder.isDue()) {
            restoredDataFolder.fence(store);
            volumes.create(identity.volume());
        }
        Instance joined =
                fleet.registerInstance(
                        identity.instance(),
                        spec(configuration, address),
                        Long.toString(identity.incarnation()));
        Volume volume = attach(identity.volume(), joined);
        var operations = new Operations(store, environment);
        Graphs graphs = graphs(configuration, environment);
        models = models(configuration, environment);
        Path files = configuration.data().resolve("volumes").resolve(volume.id().value());
        queries =
                new Queries(store, graphs, operations, settings(configuration, files), environment);
        queries.dropDeletedGraphs();
        tables = new Tables(store, operations, environment, RegistryTables.of(fleet, operations));

        useCases =
                new UseCases(
                        new ServiceDependencies(
                                store,
                                graphs,
                                fleet,
                                operations,
                                queries,
                                tables,
                                cluster,
                                egress(configuration),
                                environment),
                        configuration.quotas());
        if (restoredDataFolder.isDue()) {
            restoredDataFolder.complete();
        }
        tables.scheduleMaintenance();
        useCases.storage().scheduleExpiry();
        useCases.automation().startSensor();
        runner = runner(operations, configuration);
        runner.start(identity.instance(), identity.incarnation());
        var deleted = new DeletedGraphs(store, graphs);
        meters = new NodeMeters(fleet, graphs, queries, operations, deleted, environment);
        volumeId = volume.id();
        id = cluster.map(Cluster::id).orElse(identity.instance().value());
        heartbeat = startHeartbeat(fleet.ready(joined));
        store.endStartup();
        useCases.sources().start(configuration.workers());
    }

    private static Egress egress(NodeConfiguration configuration) {
        return new Egress(
                new Secrets(ClusterSetup.secretOf(configuration.data())),
                configuration.egress().webhookHosts(),
                configuration.egress().sourceLocations(),
                configuration.egress().exportLocations(),
                configuration.egress().databases());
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
                useCases.cluster()::replaceLost,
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

    private Volume attach(VolumeId id, Instance joined) {
        var _ =
                fleet.registerVolume(
                        id, new VolumeSpec(ZONE, Tier.STANDARD.name(), LocalVolumes.NAME));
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

    private static InstanceSpec spec(NodeConfiguration configuration, String address) {
        var runtime = Runtime.getRuntime();
        return new InstanceSpec(
                address,
                ZONE,
                Tier.STANDARD.name(),
                new Capacity(
                        Tier.STANDARD.slots(),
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
        return store.writeFailure();
    }

    /** Calls this when the node cannot go on as a member of its cluster. The process must end. */
    public void whenFailed(Consumer<HedgerowException> end) {
        cluster.ifPresent(member -> member.whenFailed(end));
    }

    /** Issues a certificate of the cluster for the ports of this node. */
    void certify(Collection<String> names) {
        cluster.orElseThrow().certify(names);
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
                        "hedgerow.export.rows", useCases.exports(), ExportUseCases::exportedRows)
                .description("Rows of completed exports as Parquet or CSV")
                .register(registry);
        SourceMeters.register(useCases.sources(), registry);
        cluster.ifPresent(member -> new ClusterMeters(member, registry).register());
        meters.start(registry, data, volumeId, environment);
    }

    /** Gives the leadership of the cluster to another node before this one stops. */
    public void stepDown() {
        cluster.ifPresent(Cluster::stepDown);
    }

    /** Releases running operations, and closes all components in order. */
    @Override
    public void close() {
        heartbeat.close();
        useCases.sources().stop();
        useCases.automation().stopSensor();
        meters.close();
        var _ = runner.stop(OPERATIONS_GRACE);
        models.close();
        queries.search().close();
        fleet.close();
        store.close();
    }
}
