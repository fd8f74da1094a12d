package dev.hedgerow.cli.demo;

import dev.hedgerow.api.Cluster;
import dev.hedgerow.api.ClusterEndpoints;
import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.Instance;
import dev.hedgerow.client.Address;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.client.ServerProcess;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Task;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The servers of a cluster on this machine, each a process with its own data directory. */
final class DemoCluster implements DemoServers {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** The servers choose free ports for each other. */
    private static final List<String> ADDRESS = List.of("--cluster-address", "127.0.0.1:0");

    private static final int COUNT = 3;

    private final DemoOutput demoOutput;
    private final Path launcher;
    private final Path folder;
    private final int port;
    private final Environment environment;
    private final List<ServerProcess> servers = new ArrayList<>();

    DemoCluster(
            DemoOutput demoOutput, Path launcher, Path folder, int port, Environment environment) {
        this.port = port;
        this.demoOutput = demoOutput;
        this.launcher = launcher;
        this.folder = folder;
        this.environment = environment;
    }

    /** Makes the first server a cluster, and lets the others join. */
    @Override
    public HedgerowClient start() {
        long begun = demoOutput.now();
        ServerProcess first = server(1);
        first.foundCluster(ADDRESS);
        servers.add(first);
        HedgerowClient member = first.startReady(DemoServers.PATIENCE);
        var starting = new ArrayList<Task<?>>();
        for (int i = 2; i <= COUNT; i++) {
            ServerProcess joining = server(i);
            servers.add(joining);
            joining.addFlags(ADDRESS);
            joining.set("HEDGEROW_JOIN", first.url());
            joining.set(
                    "HEDGEROW_JOIN_TOKEN", member.call(ClusterEndpoints.CREATE_JOIN_TOKEN).token());
            starting.add(
                    Task.start(
                            environment.threads(),
                            "demo-server-" + i,
                            () -> joining.startReady(DemoServers.PATIENCE)));
        }
        starting.forEach(Task::await);
        demoOutput.line(
                "Three servers form a cluster after %s:".formatted(demoOutput.since(begun)));
        servers.forEach(
                server -> demoOutput.line("%s, process %d".formatted(server.url(), server.pid())));
        return client();
    }

    private ServerProcess server(int number) {
        var server =
                new ServerProcess(
                        launcher,
                        folder.resolve("server-" + number),
                        number == 1 ? port : 0,
                        environment);
        server.addFlags(List.of("--dynamodb-port", "0", "--dynamodb-unsigned"));
        return server;
    }

    /** A client that continues with another server if one does not answer. */
    HedgerowClient client() {
        var address =
                new Address(
                        servers.stream().map(server -> Address.url(server.url())).toList(),
                        Address.tokenIn(folder.resolve("server-1")));
        return HedgerowClient.connect(address, environment, PATIENCE);
    }

    /** The server that leads the cluster now. */
    ServerProcess leader() {
        HedgerowClient client = client();
        String leader =
                client.call(ClusterEndpoints.SHOW_CLUSTER).members().stream()
                        .filter(member -> member.role().equals("leader"))
                        .map(Cluster.Member::id)
                        .findFirst()
                        .orElse("");
        Optional<String> address =
                client.pages(FleetEndpoints.LIST_INSTANCES, page -> page).stream()
                        .flatMap(page -> page.instances().stream())
                        .toList()
                        .stream()
                        .filter(instance -> instance.id().equals(leader))
                        .map(Instance::address)
                        .findFirst();
        return servers.stream()
                .filter(server -> address.filter(server.url()::endsWith).isPresent())
                .findFirst()
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.NOT_FOUND,
                                "The demo failed because its cluster has no leader: run the demo again"));
    }

    List<ServerProcess> servers() {
        return servers;
    }

    void play(Flights flights) {
        flights.load(demoOutput, client());
        try (HttpClient http =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .proxy(HttpClient.Builder.NO_PROXY)
                        .build()) {
            new PartitionSteps(demoOutput, this, environment, http).run();
        }
        var steps = new FailoverSteps(demoOutput, this, environment, Flights.GRAPH);
        demoOutput.step("Kill the leader with -9 while a client writes", steps::killLeader);
        demoOutput.step("Start the killed server again", steps::restart);
    }

    @Override
    public void printSummary() {
        DemoServers.printSummary(demoOutput, folder, "cluster status", servers);
    }

    @Override
    public void stop() {
        servers.forEach(ServerProcess::terminate);
        servers.forEach(ServerProcess::close);
    }
}
