package dev.hedgerow.simulation.cluster;

import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Servers that replicate a log, and run the same program. Requests and the log have separate
 * connections, so one can fail without the other.
 *
 * @param <P> the program that runs on each server
 */
public final class SimulatedCluster<P> {
    /**
     * @param servers the number of machines
     * @param voters how many of them vote at first
     * @param syncLies whether the disks report syncs that did not happen
     */
    public record Options(int servers, int voters, boolean syncLies) {}

    private final SimulatedWorld world;
    private final List<SimulatedGroup> groups = new ArrayList<>();
    private final List<SimulatedNetwork<?>> networks = new ArrayList<>();
    private final SimulatedNetwork<SimulatedTransport.Message> requestNetwork;
    private final Set<InstanceId> firstVoters;
    private final Function<ServerProcess, P> boot;
    private final Ids ids;
    private final List<ClusterServer<P>> servers = new ArrayList<>();

    /**
     * @param boot starts the program in a thread of the server, and with it the log
     */
    public SimulatedCluster(
            SimulatedWorld world, Options options, Function<ServerProcess, P> boot) {
        this.world = world;
        this.boot = boot;

        requestNetwork = new SimulatedNetwork<>(world);
        ids = new Ids(world.outside());
        var members = new ArrayList<InstanceId>();
        for (int server = 0; server < options.servers(); server++) {
            members.add(ids.instance());
        }
        firstVoters = Set.copyOf(members.subList(0, options.voters()));
        members.forEach(
                id -> servers.add(new ClusterServer<>(id, world.server("node-" + servers.size()))));
        networks.add(requestNetwork);
        for (int group = 0; group < RaftGroups.GROUPS_MAX; group++) {
            groups.add(new SimulatedGroup(world, members, options.syncLies()));
            networks.add(groups.getLast().network());
        }
    }

    /** All machines, running or not. */
    public List<ClusterServer<P>> servers() {
        return List.copyOf(servers);
    }

    /** The number of groups that any process has opened. */
    int groups() {
        return (int) groups.stream().filter(SimulatedGroup::exists).count();
    }

    /** The server that leads a group in the newest term; empty if none does. */
    public Optional<ClusterServer<P>> leader(int group) {
        return servers.stream()
                .filter(server -> server.leads(group) > 0)
                .max(Comparator.comparingLong(server -> server.leads(group)));
    }

    /** The transport of a client outside of all servers. */
    public PeerTransport client() {
        return new SimulatedTransport(ids.instance(), world.outside(), requestNetwork);
    }

    /** Starts the processes that do not run. */
    public void start() {
        servers.stream().filter(server -> server.process().isEmpty()).forEach(this::start);
    }

    private void start(ClusterServer<P> server) {
        var environment = server.machine().environment();
        var transport = new SimulatedTransport(server.id(), environment, requestNetwork);
        var process = new ServerProcess(server.id(), environment, transport, groups, firstVoters);
        server.begin(process);
        environment.threads().start("boot", () -> server.started(boot.apply(process)));
    }

    /** Kills the process. Its disk loses what was not synced. */
    public void crash(ClusterServer<P> server) {
        networks.forEach(network -> network.disconnect(server.id()));
        server.end();
        server.machine().crash();
    }

    /** Runs an action on a server, unless it is down. */
    public void run(ClusterServer<P> server, int group, Consumer<SimulatedLog> action) {
        server.log(group)
                .ifPresent(log ->
                        server.process()
                                .orElseThrow()
                                .environment()
                                .threads()
                                .start("fault", () -> action.accept(log)));
    }

    /**
     * Removes the long delays from the logs that are opened from now on, for a test that sets the
     * times itself.
     */
    public void applyPromptly() {
        groups.forEach(SimulatedGroup::applyPromptly);
    }

    /** Whether some messages are lost, repeated or late. */
    void unreliable(boolean unreliable) {
        networks.forEach(network -> network.unreliable(unreliable));
    }

    /** Cuts one log of a server from all other servers. Requests still arrive. */
    public void cutLog(ClusterServer<P> server, int group) {
        var logNetwork = groups.get(group).network();
        for (ClusterServer<P> other : servers) {
            logNetwork.cut(server.id(), other.id());
            logNetwork.cut(other.id(), server.id());
        }
    }

    /** Delays the requests and answers of other servers to this one. */
    public void slowDown(ClusterServer<P> server) {
        servers.forEach(other -> requestNetwork.slowDown(other.id(), server.id()));
    }

    /** Cuts one direction between two servers. */
    public void cut(ClusterServer<P> from, ClusterServer<P> to) {
        networks.forEach(network -> network.cut(from.id(), to.id()));
    }

    /** Cuts these servers from those, in both directions. Clients reach all of them. */
    public void cut(Collection<ClusterServer<P>> these, Collection<ClusterServer<P>> those) {
        for (ClusterServer<P> one : these) {
            for (ClusterServer<P> other : those) {
                cut(one, other);
                cut(other, one);
            }
        }
    }

    /** Continues the paused servers. */
    void resume() {
        servers.forEach(server -> server.machine().resume());
    }

    /** Repairs the networks, continues the paused servers, and starts those that are down. */
    public void repair() {
        networks.forEach(SimulatedNetwork::heal);
        resume();
        start();
    }
}
