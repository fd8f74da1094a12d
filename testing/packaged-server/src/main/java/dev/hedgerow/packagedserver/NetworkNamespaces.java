package dev.hedgerow.packagedserver;

import dev.hedgerow.kernel.HedgerowException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A network namespace for each server of a cluster. A router connects them, and loses packets
 * between two servers in one direction or in both, without a message to the sender.
 *
 * <p>This process always reaches all servers. It needs root on Linux. Not thread-safe.
 */
public final class NetworkNamespaces implements AutoCloseable {
    private static final AtomicInteger CREATED = new AtomicInteger();

    /** For benchmarks of networks, so no machine uses them otherwise. */
    private static final String ADDRESSES = "198.18.";

    /** The priority of the router's rules that lose packets. */
    private static final String CUT = "100";

    private static final int NETWORKS = 256;
    private static final int HOSTS_MAX = 60;

    private final String name;
    private final String link;
    private final String addresses;
    private final int hosts;

    private NetworkNamespaces(String name, String link, String addresses, int hosts) {
        this.name = name;
        this.link = link;
        this.addresses = addresses;
        this.hosts = hosts;
    }

    /** Why this process cannot create namespaces; empty if it can. */
    public static Optional<String> obstacle() {
        String name = Leftovers.name() + "-try";
        try {
            var _ = SystemCommand.run("ip", "netns", "add", name);
            var _ = SystemCommand.run("ip", "netns", "delete", name);
            return Optional.empty();
        } catch (HedgerowException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Creates the namespaces, and removes those of processes that were killed.
     *
     * @throws HedgerowException UNAVAILABLE if there is an {@link #obstacle}
     */
    public static NetworkNamespaces create(int hosts) {
        if (hosts > HOSTS_MAX) {
            throw new IllegalArgumentException("%d hosts are too many".formatted(hosts));
        }
        Leftovers.remove();
        int number = CREATED.incrementAndGet();
        var network =
                new NetworkNamespaces(
                        "%s-%d".formatted(Leftovers.name(), number),
                        // names of links have at most 15 characters
                        "hg%d.%d".formatted(ProcessHandle.current().pid(), number),
                        freeAddresses(),
                        hosts);
        try {
            SystemCommand.script(network.commands());
        } catch (HedgerowException e) {
            network.close();
            throw e;
        }
        return network;
    }

    private static String freeAddresses() {
        String routes = SystemCommand.run("ip", "-4", "route", "show");
        int first = (int) (ProcessHandle.current().pid() % NETWORKS);
        for (int i = 0; i < NETWORKS; i++) {
            String addresses = ADDRESSES + (first + i) % NETWORKS + ".";
            if (!routes.contains(addresses)) {
                return addresses;
            }
        }
        throw new IllegalStateException("All networks for benchmarks are in use");
    }

    private List<String> commands() {
        String router = router();
        var commands = new ArrayList<String>();
        commands.add("ip netns add " + router);
        commands.add(
                "ip netns exec %s sh -c 'echo 1 > /proc/sys/net/ipv4/ip_forward'"
                        .formatted(router));
        commands.add("ip link add %s type veth peer name clients netns %s".formatted(link, router));
        commands.add("ip address add %s2/30 dev %s".formatted(addresses, link));
        commands.add("ip link set %s up".formatted(link));
        commands.add("ip -n %s address add %s1/30 dev clients".formatted(router, addresses));
        commands.add("ip -n %s link set clients up".formatted(router));
        commands.add("ip route add %s0/24 via %s1".formatted(addresses, addresses));
        for (int host = 0; host < hosts; host++) {
            String server = namespace(host);
            String gateway = addresses + (4 * host + 5);
            commands.add("ip netns add " + server);
            commands.add(
                    "ip link add %s netns %s type veth peer name uplink netns %s"
                            .formatted(port(host), router, server));
            commands.add(
                    "ip -n %s address add %s/30 dev %s".formatted(router, gateway, port(host)));
            commands.add("ip -n %s link set %s up".formatted(router, port(host)));
            commands.add("ip -n %s link set lo up".formatted(server));
            commands.add("ip -n %s address add %s/30 dev uplink".formatted(server, address(host)));
            commands.add("ip -n %s link set uplink up".formatted(server));
            commands.add("ip -n %s route add default via %s".formatted(server, gateway));
        }
        return commands;
    }

    private String router() {
        return name + "-router";
    }

    private String namespace(int host) {
        return name + "-" + host;
    }

    private static String port(int host) {
        return "node" + host;
    }

    /** The address of a host, for this process and for the other hosts. */
    public String address(int host) {
        return addresses + (4 * host + 6);
    }

    /** What comes before a command, so that it runs on this host. */
    List<String> launcher(int host) {
        return List.of("ip", "netns", "exec", namespace(host));
    }

    /** Loses all packets from one host to another. */
    public void cut(int from, int to) {
        var _ =
                SystemCommand.run(
                        "ip",
                        "-n",
                        router(),
                        "rule",
                        "add",
                        "priority",
                        CUT,
                        "iif",
                        port(from),
                        "to",
                        address(to),
                        "blackhole");
    }

    /** Loses all packets between two hosts. */
    public void separate(int one, int other) {
        cut(one, other);
        cut(other, one);
    }

    /** Loses all packets between a host and all others. */
    public void isolate(int host) {
        for (int other = 0; other < hosts; other++) {
            if (other != host) {
                separate(host, other);
            }
        }
    }

    /** Loses nothing any more. */
    public void heal() {
        SystemCommand.script(
                List.of(
                        "while ip -n %s rule delete priority %s 2>/dev/null; do :; done"
                                .formatted(router(), CUT)));
    }

    /** Removes the namespaces. Ends the processes that still run there. */
    @Override
    public void close() {
        String all = SystemCommand.run("ip", "netns", "list");
        all.lines()
                .map(line -> line.split(" ", 2)[0])
                .filter(namespace -> namespace.startsWith(name + "-"))
                .forEach(Leftovers::removeNamespace);
        // the kernel removes it too, some time later
        SystemCommand.script(List.of("ip link delete %1$s || ! ip link show %1$s".formatted(link)));
    }
}
