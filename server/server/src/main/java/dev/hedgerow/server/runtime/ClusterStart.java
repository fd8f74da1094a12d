package dev.hedgerow.server.runtime;

import dev.hedgerow.cluster.Cluster;
import dev.hedgerow.cluster.ClusterSetup;
import dev.hedgerow.core.access.Quotas;
import dev.hedgerow.database.host.Identity;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Stores;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Makes a data directory the one of a cluster's server, before the server starts. */
public final class ClusterStart {
    private static final System.Logger LOG = System.getLogger(ClusterStart.class.getName());

    private ClusterStart() {}

    /**
     * Makes a stopped server the first member of a new cluster. The caller holds the lock of the
     * data directory.
     *
     * @return the address at which other servers reach it
     */
    public static String found(ServerConfiguration configuration, Environment environment) {
        Path data = configuration.data();
        ClusterSetup.requireNoMember(data);
        try (Store store = Stores.open(data.resolve("store"), environment, StoreOptions.DEFAULT)) {
            Identity identity = ServerRuntime.identity(data, store, environment);
            var setup =
                    new ClusterSetup(
                            data,
                            identity.instance(),
                            configuration.cluster().firstAddress(),
                            environment);
            setup.found(store, configuration.store().retention());
            return setup.address();
        }
    }

    /**
     * The cluster of a server, if it is a member of one.
     *
     * @throws HedgerowException WRONG_STATE if files of two servers were mixed,
     *     INVALID_CONFIGURATION if a setting contradicts the stored one
     */
    static Optional<Cluster> member(ServerConfiguration configuration, Environment environment) {
        Path data = configuration.data();
        Optional<Cluster> cluster =
                Cluster.of(data, environment, configuration.cluster().logBytes());
        cluster.ifPresent(member ->
                Identity.read(data)
                        .filter(own -> !own.instance().equals(member.self()))
                        .ifPresent(own -> {
                            throw HedgerowException.of(
                                    Failure.WRONG_STATE,
                                    "The data directory %s belongs to %s, but its 'cluster' subdirectory belongs to %s; restore all files from the same server"
                                            .formatted(data, own.instance(), member.self()));
                        }));
        Optional<String> address = configuration.cluster().address();
        cluster.ifPresent(member ->
                member.checkToken(
                        configuration.cluster().join().map(ServerConfiguration.Join::token)));
        if (cluster.isEmpty() && address.filter(given -> !given.endsWith(":0")).isPresent()) {
            LOG.log(
                    Level.WARNING,
                    "cluster-address has no effect: this server is not in a cluster. See ''hedgerow cluster init'' and --join");
        }
        if (cluster.isEmpty() || address.isEmpty()) {
            return cluster;
        }
        ClusterSetup.move(data, address.get(), environment);
        return Cluster.of(data, environment, configuration.cluster().logBytes());
    }

    /**
     * Warns about settings that differ from the cluster's. That is no error, because those can
     * change while the member is stopped.
     */
    static void compareSettings(ServerConfiguration configuration, Cluster cluster) {
        Quotas quotas = configuration.quotas();
        Map<String, String> shared =
                Map.of(
                        ServerOption.MAX_GRAPHS_PER_TENANT.key(),
                                Integer.toString(quotas.tenant().graphs()),
                        ServerOption.MAX_BRANCHES_PER_GRAPH.key(),
                                Integer.toString(quotas.tenant().branches()),
                        ServerOption.MAX_GRAPHS_PER_TOKEN.key(),
                                Integer.toString(quotas.token().graphs()),
                        ServerOption.MAX_BRANCHES_PER_TOKEN.key(),
                                Integer.toString(quotas.token().branches()),
                        ServerOption.RAFT_LOG_SIZE.key(),
                                (configuration.cluster().logBytes() >> 20) + "MiB");
        for (String difference : cluster.compareSettings(shared)) {
            LOG.log(Level.WARNING, "{0}; use the same value on all members", difference);
        }
        Duration actual = cluster.retention();
        configuration
                .store()
                .retention()
                .filter(own -> !own.equals(actual))
                .ifPresent(own ->
                        LOG.log(
                                Level.WARNING,
                                "store-retention is {0}d here, but the cluster-wide value of {1}d applies. Change it with ''hedgerow cluster retention {0}d''",
                                Long.toString(own.toDays()),
                                Long.toString(actual.toDays())));
    }

    /** Joins a cluster, if the configuration says so and this server is no member yet. */
    public static void join(ServerConfiguration configuration, Environment environment) {
        Path data = configuration.data();
        var join = configuration.cluster().join();
        var peers = configuration.cluster().peers();
        if (peers.isPresent() && !ClusterSetup.isMember(data)) {
            ServerFiles.presetToken(data, peers.get().token());
            join = new PeerDiscovery(configuration, peers.get(), environment).await();
            if (join.isEmpty()) {
                var _ = found(configuration, environment);
            }
        }
        if (join.isEmpty() || ClusterSetup.isMember(data)) {
            return;
        }
        if (!DurableFiles.names(data.resolve("store")).isEmpty()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Cannot join the cluster: %s already contains data, which would be lost; choose a new directory with --data"
                            .formatted(data));
        }
        Identity identity = Identity.create(data, environment);
        new ClusterSetup(
                        data,
                        identity.instance(),
                        configuration.cluster().firstAddress(),
                        environment)
                .join(join.get().member(), join.get().token());
    }
}
