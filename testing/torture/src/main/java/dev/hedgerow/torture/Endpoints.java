package dev.hedgerow.torture;

import dev.hedgerow.packagedserver.PackagedServer;
import dev.hedgerow.torture.workload.Endpoint;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.Collectors;
import org.neo4j.driver.AuthTokens;
import org.neo4j.driver.Config;
import org.neo4j.driver.Driver;
import org.neo4j.driver.GraphDatabase;
import org.neo4j.driver.net.ServerAddress;

/** Where the servers of a cluster answer now. Each start of a server has other ports. */
final class Endpoints implements AutoCloseable {
    private final AtomicReferenceArray<Endpoint> all;
    private final TableClients tables;
    private final boolean isCluster;
    private final BoltDrivers drivers;

    /**
     * @param isCluster a server that runs alone routes to the name that the driver has used, which
     *     does not exist here
     */
    Endpoints(List<PackagedServer> servers, boolean isCluster) {
        this.isCluster = isCluster;
        tables = new TableClients(servers.getFirst());
        drivers = new BoltDrivers(servers.getFirst().token().orElseThrow());
        all = new AtomicReferenceArray<>(servers.size());
        for (int server = 0; server < servers.size(); server++) {
            connect(server, servers.get(server));
        }
    }

    /** The clients of a server continue at the address of its newest start. */
    void connect(int server, PackagedServer started) {
        Driver direct = drivers.connect(server, started);
        all.set(
                server,
                new Endpoint(
                        started.client(Duration.ZERO),
                        tables.connect(started),
                        direct,
                        isCluster ? drivers.routed() : direct));
    }

    int size() {
        return all.length();
    }

    Endpoint get(int server) {
        return all.get(server);
    }

    @Override
    public void close() {
        drivers.close();
    }

    /** Neo4j's driver, once with routing for the whole cluster, and once for each server. */
    private static final class BoltDrivers implements AutoCloseable {
        private final String token;
        private final Map<Integer, URI> addresses = new ConcurrentHashMap<>();
        private final Map<Integer, Driver> direct = new ConcurrentHashMap<>();
        private final Driver routed;

        BoltDrivers(String token) {
            this.token = token;
            // as a name with several addresses in the DNS; each start of a server has another port
            routed =
                    driver(
                            URI.create("neo4j://cluster"),
                            Config.builder()
                                    .withResolver(_ ->
                                            addresses.values().stream()
                                                    .map(each ->
                                                            ServerAddress.of(
                                                                    each.getHost(), each.getPort()))
                                                    .collect(Collectors.toSet())));
        }

        private Driver driver(URI address, Config.ConfigBuilder config) {
            return GraphDatabase.driver(
                    address,
                    AuthTokens.bearer(token),
                    config.withEventLoopThreads(1)
                            .withConnectionTimeout(2, TimeUnit.SECONDS)
                            .withConnectionAcquisitionTimeout(5, TimeUnit.SECONDS)
                            .build());
        }

        Driver routed() {
            return routed;
        }

        /** The driver for the newest start of a server. */
        Driver connect(int server, PackagedServer started) {
            URI address = URI.create(started.bolt().orElseThrow());
            addresses.put(server, address);
            Driver driver = driver(address, Config.builder());
            Optional.ofNullable(direct.put(server, driver)).ifPresent(Driver::close);
            return driver;
        }

        @Override
        public void close() {
            routed.close();
            direct.values().forEach(Driver::close);
        }
    }
}
