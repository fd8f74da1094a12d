package dev.hedgerow.server.runtime;

import dev.hedgerow.cells.Cells;
import dev.hedgerow.cells.Membership;
import dev.hedgerow.cells.Tier;
import dev.hedgerow.cluster.Cluster;
import dev.hedgerow.cluster.ClusterSetup;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.Feature;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.Identity;
import dev.hedgerow.egress.Egress;
import dev.hedgerow.egress.Secrets;
import dev.hedgerow.embeddings.Models;
import dev.hedgerow.fleet.Capacity;
import dev.hedgerow.fleet.Fleet;
import dev.hedgerow.fleet.Heartbeat;
import dev.hedgerow.fleet.Instance;
import dev.hedgerow.fleet.InstanceSpec;
import dev.hedgerow.fleet.VolumeClaim;
import dev.hedgerow.fleet.VolumeSpace;
import dev.hedgerow.graph.DeletedGraphs;
import dev.hedgerow.kernel.DiskBudget;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HeapBudget;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.Queries;
import dev.hedgerow.server.cell.CellClient;
import dev.hedgerow.server.status.Liveness;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Stores;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** All components of a server except its network listeners. */
public final class ServerRuntime implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ServerRuntime.class.getName());

    private static final String DEPOSED =
            "A newer server process has taken over this instance id, so this process can no longer serve requests";

    private final Optional<Cluster> cluster;
    private final StartupStore store;
    private final Fleet fleet;
    private final Engine engine;
    private final Models models;
    private final Queries queries;
    private final Core core;
    private final Features features;
    private final List<Route> routes;
    private final Heartbeat heartbeat;
    private final ServerMeters meters;
    private final CellClient cellClient;
    private final Cells cells;
    private final CellHeartbeat cellHeartbeat;
    private final DiskBudget disk;
    private volatile boolean hasStarted;

    private ServerRuntime(
            ServerConfiguration configuration,
            String address,
            boolean isManaged,
            Environment environment) {
        disk = Identity.openBudget(configuration.data());
        cluster = ClusterStart.member(configuration, environment);
        store = new StartupStore(store(configuration, environment));
        Identity identity = identity(configuration.data(), store, environment);
        fleet = new Fleet(store, environment);
        var restoredDataFolder = new RestoredDataFolder(configuration.data());
        if (restoredDataFolder.isDue()) {
            restoredDataFolder.fence(store);
        }
        cellClient = new CellClient(environment);
        cells =
                new CellStart(configuration, store, cellClient, environment)
                        .open(identity, restoredDataFolder.isDue());
        Instance joined = join(identity, configuration, address);
        String id = cluster.map(Cluster::id).orElse(identity.instance().value());
        models = models(configuration, environment);
        engine =
                new Engine(
                        store,
                        cells,
                        configuration.data().resolve("uploads"),
                        settings(configuration, identity.files(configuration.data())),
                        environment);

        queries = engine.queries();
        core =
                new Core(
                        engine,
                        egress(configuration),
                        cluster,
                        configuration.quotas(),
                        configuration.cell().grace(),
                        configuration.access().auditsReads());
        features = Features.of(core, fleet, id, configuration, isManaged, environment);
        routes = routes(configuration.data());
        engine.parts().install(features.collect(Feature::parts));

        if (restoredDataFolder.isDue()) {
            features.placement().afterRestore();
            restoredDataFolder.complete();
        }
        engine.start(identity, features.collect(Feature::operationTypes), configuration.workers());
        features.all().forEach(Feature::start);
        var deleted = new DeletedGraphs(store, engine.graphs());
        meters =
                new ServerMeters(
                        store, engine.graphs(), queries, engine.operations(), deleted, environment);
        heartbeat = startHeartbeat(fleet.ready(joined), configuration.data());
        cellHeartbeat = new CellHeartbeat(configuration, core, fleet, joined.id(), isManaged);
        cellHeartbeat.start(features.placement(), cellClient);
        store.endStartup();
        hasStarted = true;
    }

    /** A restored copy of a member that its cluster has removed needs a new identity. */
    static Identity identity(Path data, Store store, Environment environment) {
        return Identity.next(
                data,
                store,
                environment,
                before ->
                        new RestoredDataFolder(data).isDue()
                                && !ClusterSetup.isMember(data)
                                && before.isRetired(store, environment));
    }

    private List<Route> routes(Path data) {
        return Feature.join(
                Stream.of(
                        core.routes(
                                features.tables()::target,
                                folder -> ServerFiles.requireOutsideData(folder, data)),
                        features.collect(Feature::routes)));
    }

    private Instance join(Identity identity, ServerConfiguration configuration, String address) {
        Instance joined =
                fleet.join(
                        identity.instance(),
                        spec(configuration, address),
                        Long.toString(identity.incarnation()),
                        new VolumeClaim(
                                identity.volume(),
                                identity.epoch(),
                                configuration.cell().isOnVolume(),
                                VolumeSpace.of(configuration.data())));
        // The file follows the commit, so that no crash leaves it ahead of the store.
        identity.withEpoch(fleet.volume(identity.volume()).epoch()).write(configuration.data());
        return joined;
    }

    private Egress egress(ServerConfiguration configuration) {
        Egress.Archive archive = configuration.egress().archive();
        return new Egress(
                new Secrets(ClusterSetup.secretOf(configuration.data())),
                configuration.egress().webhookHosts(),
                configuration.egress().sourceLocations(),
                configuration.egress().exportLocations(),
                configuration.egress().databases(),
                Membership.hasLeft(store) ? archive.readOnly() : archive);
    }

    private static Models models(ServerConfiguration configuration, Environment environment) {
        return Models.of(
                configuration.queries().models(),
                configuration.queries().hub(),
                configuration.data().resolve("models"),
                environment);
    }

    private Heartbeat startHeartbeat(Instance self, Path data) {
        return fleet.startHeartbeat(
                self,
                () -> cluster.map(Cluster::heard).orElse(List.of(self.id())),
                () -> VolumeSpace.of(data),
                () -> LOG.log(Level.ERROR, DEPOSED));
    }

    private Store store(ServerConfiguration configuration, Environment environment) {
        StoreOptions options = options(configuration);
        if (cluster.isEmpty()) {
            return Stores.open(
                    configuration.data().resolve("store"), environment, options, () -> !hasStarted);
        }
        Store replica = cluster.get().open(options);
        ClusterStart.compareSettings(configuration, cluster.get());
        return replica;
    }

    private static StoreOptions options(ServerConfiguration configuration) {
        return StoreOptions.DEFAULT
                .withRetention(
                        configuration.store().retention().orElse(StoreOptions.DEFAULT.retention()))
                .withStorageBytes(configuration.store().memory())
                .withDerivedBytes(configuration.store().readCacheBytes());
    }

    private Queries.Settings settings(ServerConfiguration configuration, Path files) {
        long percent = HeapBudget.heap() / 100;
        // What the graphs get beyond their default is taken from the working memory.
        int more = Math.max(0, configuration.queries().memory() - HeapBudget.GRAPHS.percent());
        return new Queries.Settings(
                percent * configuration.queries().memory(),
                Optional.of(files.resolve("snapshots")),
                HeapBudget.WORKING.bytes() - percent * more,
                Runtime.getRuntime().availableProcessors(),
                configuration.queries().slow(),
                new CsvFiles(
                        configuration.queries().csvFolders(), configuration.queries().csvHosts()),
                models,
                configuration.queries().bulkRows(),
                configuration.queries().transactionBytes());
    }

    /**
     * Starts a server. If this fails, the process must end.
     *
     * @param address at which its servers listen already, {@code host:port}
     */
    public static ServerRuntime start(
            ServerConfiguration configuration,
            String address,
            boolean isManaged,
            Environment environment) {
        return new ServerRuntime(configuration, address, isManaged, environment);
    }

    private InstanceSpec spec(ServerConfiguration configuration, String address) {

        if (cells.link().topology().isDistributed()
                && Membership.isWildcard(configuration.cell().advertised(address))) {
            throw HedgerowException.of(
                    Failure.INVALID_CONFIGURATION,
                    "This server listens on all addresses, so other cells would not know where to reach it: add --advertise HOST");
        }
        Tier tier = cells.link().topology().tier();
        return new InstanceSpec(
                configuration.cell().advertised(address),
                configuration.cell().zone(),
                tier.name(),
                new Capacity(
                        tier.slots(),
                        configuration.data().toFile().getUsableSpace(),
                        HeapBudget.heap()),
                Map.of());
    }

    /** Returns the id of the server's cluster, which is empty if the server runs alone. */
    public Optional<String> cluster() {
        return cluster.map(Cluster::id);
    }

    /** Returns the server's cluster, which is empty if the server runs alone. */
    public Optional<Cluster> membership() {
        return cluster;
    }

    /** See {@link Cluster#lag}; empty if the server runs alone. */
    public Optional<Duration> lag() {
        return cluster.map(Cluster::lag);
    }

    /** This call does not block. */
    public Liveness.Vitals vitals() {
        return new Liveness.Vitals(queries.load().stalled(), store.writeFailure(), lag());
    }

    /** See {@link Store#writeFailure}. */
    public Optional<HedgerowException> writeFailure() {
        return store.writeFailure().or(cells.link()::removal);
    }

    /**
     * Calls this when the server cannot go on in its cluster or its fleet. The process must end.
     */
    public void whenFailed(Consumer<HedgerowException> end) {
        cluster.ifPresent(member -> member.whenFailed(end));
        cellHeartbeat.whenRemoved(end);
    }

    /** Issues a certificate of the cluster for the ports of this server. */
    void certify(Collection<String> names) {
        cluster.orElseThrow().certify(names);
    }

    /** Returns the server's connections to other cells. */
    public CellClient cellClient() {
        return cellClient;
    }

    public Core core() {
        return core;
    }

    public Features features() {
        return features;
    }

    /** The handlers of all endpoints that need a started server. */
    public List<Route> routes() {
        return routes;
    }

    /** The approximate size of the store on disk. */
    private long storeBytes() {
        return store.bytes();
    }

    /**
     * Registers metrics of graphs, operations, disk and JVM.
     *
     * @param data the directory on the measured disk
     */
    public void measure(MeterRegistry registry, Path data, Environment environment) {
        Gauge.builder("hedgerow.store.bytes", this, ServerRuntime::storeBytes)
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
                .description("Strings embedded by the embedding models")
                .register(registry);
        FunctionCounter.builder("hedgerow.embedding.failures", models, Models::failures)
                .description("Failed embedding model calls")
                .register(registry);
        features.measure(registry);
        cluster.ifPresent(member -> new ClusterMeters(member, registry).register());
        meters.start(registry, data, environment);
        cellHeartbeat.measure(registry);
    }

    /** Gives the leadership of the cluster to another server before this one stops. */
    public void stepDown() {
        cluster.ifPresent(Cluster::stepDown);
    }

    /** Releases running operations, and closes all components in order. */
    @Override
    public void close() {
        heartbeat.close();
        cellHeartbeat.close();
        features.all().reversed().forEach(Feature::close);
        meters.close();
        // Operations call other cells and models until they have stopped.
        engine.stop();
        cellClient.close();
        models.close();
        engine.close();
        disk.close();
    }
}
