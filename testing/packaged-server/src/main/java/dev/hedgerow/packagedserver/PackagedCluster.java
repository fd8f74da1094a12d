package dev.hedgerow.packagedserver;

import dev.hedgerow.api.Cluster;
import dev.hedgerow.api.ClusterEndpoints;
import dev.hedgerow.api.ClusterEndpoints.OfMember;
import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.Instance;
import dev.hedgerow.client.Address;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Three packaged servers that form a cluster. Not thread-safe. */
public final class PackagedCluster implements AutoCloseable {
    private static final List<String> NAMES = List.of("one", "two", "three");
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Path distribution;
    private final Path folder;
    private final Environment environment;
    private final Optional<NetworkNamespaces> network;
    private final List<String> flags;
    private final List<PackagedServer> servers = new ArrayList<>();
    private final Map<String, String> variables = new HashMap<>();
    private boolean usesSessions;

    /**
     * @param distribution the folder that holds {@code bin/hedgerow}
     * @param folder for the data folders, which must exist
     */
    public PackagedCluster(Path distribution, Path folder, Environment environment) {
        this(distribution, folder, environment, Optional.empty(), List.of());
    }

    /**
     * @param flags of {@code hedgerow up} for each server
     */
    public PackagedCluster(
            Path distribution, Path folder, Environment environment, List<String> flags) {
        this(distribution, folder, environment, Optional.empty(), flags);
    }

    /**
     * @param network has a host for each server; without it, all servers use the loopback address
     * @param flags of {@code hedgerow up} for each server
     */
    public PackagedCluster(
            Path distribution,
            Path folder,
            Environment environment,
            Optional<NetworkNamespaces> network,
            List<String> flags) {
        this.distribution = distribution;
        this.folder = folder;
        this.environment = environment;
        this.network = network;
        this.flags = List.copyOf(flags);
    }

    /** Sets a variable of the environment for the servers that start from now on. */
    public void set(String name, String value) {
        variables.put(name, value);
    }

    /** The number of servers. */
    public static int size() {
        return NAMES.size();
    }

    /** The data folder of a server in the folder of a cluster. */
    public static Path data(Path folder, int number) {
        return folder.resolve(NAMES.get(number));
    }

    private Path data(int number) {
        return data(folder, number);
    }

    /** Makes the first server a cluster, and lets the others join. */
    public void start() {
        var words = new ArrayList<>(List.of("cluster", "init", "--data", data(0).toString()));
        words.addAll(address(0));
        PackagedCommand.Result made =
                new PackagedCommand(distribution, folder)
                        .run(Map.of(), words.toArray(String[]::new));
        if (made.code() != 0) {
            throw HedgerowException.of(
                    Failure.UNAVAILABLE, "The cluster could not be made: %s".formatted(made.err()));
        }
        servers.add(server(0, List.of()));
        servers.getFirst().start();
        for (int number = 1; number < NAMES.size(); number++) {
            servers.add(joining(number, servers.getFirst()));
            servers.get(number).start();
        }
    }

    /** The servers choose free ports for each other. */
    private List<String> address(int number) {
        String host = network.map(hosts -> hosts.address(number)).orElse("127.0.0.1");
        return List.of("--cluster-address", host + ":0");
    }

    private PackagedServer joining(int number, PackagedServer member) {
        String token = member.client(PATIENCE).call(ClusterEndpoints.CREATE_JOIN_TOKEN).token();
        var join = new ArrayList<>(List.of("--join", member.url(), "--join-token", token));
        join.addAll(address(number));
        return server(number, join);
    }

    private PackagedServer server(int number, List<String> more) {
        var all = new ArrayList<>(flags);
        all.addAll(more);
        network.ifPresent(hosts -> all.addAll(List.of("--bind", hosts.address(number))));
        network.ifPresent(_ -> all.add("--insecure"));
        var server = new PackagedServer(distribution, data(number), environment, all);
        variables.forEach(server::set);
        server.startWith(launcher(number));
        return server;
    }

    /**
     * Starts each server that has its own network in its own session, for which Linux reserves an
     * equal share of the processors. Otherwise a server that starts gets the share of one thread
     * among all busy ones. Ctrl-C does not reach such servers.
     */
    public void useSessions() {
        usesSessions = true;
    }

    private List<String> launcher(int number) {
        var words = new ArrayList<>(network.map(hosts -> hosts.launcher(number)).orElse(List.of()));
        if (usesSessions && network.isPresent()) {
            words.add("setsid");
        }
        return words;
    }

    /**
     * Kills a server. At its next start, its monotonic clocks show another time, as after a restart
     * of its machine. It needs root on Linux.
     *
     * @param ahead of the clocks of this machine
     */
    public void killAndShiftClocks(int number, Duration ahead) {
        servers.get(number).kill();
        String seconds = Long.toString(ahead.toSeconds());
        var words = new ArrayList<>(launcher(number));
        words.addAll(
                List.of("unshare", "--time", "--monotonic", seconds, "--boottime", seconds, "--"));
        servers.get(number).startWith(words);
    }

    /** Removes a server from the cluster permanently. Its process goes on. */
    public void remove(int number) {
        int other = (number + 1) % servers.size();
        var _ =
                client(other, PATIENCE)
                        .call(ClusterEndpoints.REMOVE_MEMBER, new OfMember(id(number)));
    }

    /** Kills a server, deletes its data, and lets a new one join in its place. */
    public void replace(int number) {
        servers.get(number).kill();
        try (Stream<Path> files = Files.walk(data(number))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                if (!file.equals(data(number))) {
                    Files.delete(file);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        servers.set(number, joining(number, servers.get((number + 1) % servers.size())));
        servers.get(number).start();
    }

    public List<PackagedServer> servers() {
        return List.copyOf(servers);
    }

    /**
     * A client that goes on with the next server if one does not answer.
     *
     * @param first the server that it asks first
     */
    public HedgerowClient client(int first, Duration patience) {
        var urls =
                new ArrayList<>(servers.stream().map(server -> Address.url(server.url())).toList());
        urls.addFirst(urls.remove(first));
        var address = new Address(urls, servers.getFirst().token(), servers.getFirst().trust());
        return HedgerowClient.connect(address, environment, patience);
    }

    /** The id of a running server, as the cluster shows it. */
    public String id(int server) {
        return client(server, PATIENCE).pages(FleetEndpoints.LIST_INSTANCES, page -> page).stream()
                .flatMap(page -> page.instances().stream())
                .toList()
                .stream()
                .filter(instance -> servers.get(server).url().endsWith(instance.address()))
                .map(Instance::id)
                .findFirst()
                .orElseThrow();
    }

    /** The number of the server that leads, as a server says. */
    public int leader(int asked) {
        HedgerowClient client = client(asked, PATIENCE);
        String leader =
                client.call(ClusterEndpoints.SHOW_CLUSTER).members().stream()
                        .filter(member -> member.role().equals("leader"))
                        .map(Cluster.Member::id)
                        .findFirst()
                        .orElse("");
        String address =
                client.pages(FleetEndpoints.LIST_INSTANCES, page -> page).stream()
                        .flatMap(page -> page.instances().stream())
                        .toList()
                        .stream()
                        .filter(instance -> instance.id().equals(leader))
                        .map(Instance::address)
                        .findFirst()
                        .orElse("none");
        for (int i = 0; i < servers.size(); i++) {
            if (servers.get(i).url().endsWith(address)) {
                return i;
            }
        }
        throw HedgerowException.of(Failure.NOT_READY, "No server leads the cluster now");
    }

    @Override
    public void close() {
        servers.forEach(PackagedServer::terminate);
        servers.forEach(PackagedServer::close);
    }
}
