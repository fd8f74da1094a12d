package dev.hedgerow.bolt.cluster;

import dev.hedgerow.bolt.session.Login;
import dev.hedgerow.cluster.Cluster;
import dev.hedgerow.cluster.ClusterMember;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;

/** The members that serve Bolt now, as the leader hears them. Thread-safe. */
public final class Members {
    private static final String SERVICE = "bolt-address";
    private static final Duration VALID = Duration.ofSeconds(1);
    private static final Duration REQUEST_MAX = Duration.ofSeconds(1);

    private final Cluster cluster;
    private final InetSocketAddress own;
    private final Environment environment;
    private final ReentrantLock refresh = new ReentrantLock();
    private volatile Known known;

    /**
     * The addresses for a graph, each {@code HOST:PORT}.
     *
     * @param all that read and route, with the writer
     */
    public record Table(String writer, List<String> all) {}

    /**
     * @param addresses by the id of the member
     */
    private record Known(Map<String, String> addresses, Deadline validity) {}

    /**
     * @param own where this member listens
     */
    public Members(Cluster cluster, InetSocketAddress own, Environment environment) {
        this.cluster = cluster;
        this.own = own;
        this.environment = environment;
        this.known = new Known(Map.of(), environment.clock().deadline(Duration.ZERO));
        cluster.peers().serve(SERVICE, (_, _) -> announcement().getBytes(StandardCharsets.UTF_8));
    }

    /** Takes this member out of the routing tables of the others. */
    public void withdraw() {
        cluster.peers()
                .serve(
                        SERVICE,
                        (_, _) -> {
                            throw HedgerowException.of(Failure.SHUTTING_DOWN);
                        });
    }

    /** {@code HOST:PORT}, with brackets around an address of IPv6. */
    public static String address(String host, int port) {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    /**
     * Without a host if it listens at all addresses. Then the host of its cluster address is used.
     */
    private String announcement() {
        return own.getAddress().isAnyLocalAddress()
                ? ":" + own.getPort()
                : address(own.getAddress().getHostAddress(), own.getPort());
    }

    /**
     * @throws HedgerowException UNAVAILABLE if this member reaches no leader
     */
    public Table table(GraphId graph) {
        Map<String, String> addresses = addresses();
        String writer =
                ClusterMember.responsible(addresses.keySet(), graph.value())
                        .map(addresses::get)
                        .orElseThrow(() ->
                                HedgerowException.of(
                                        Failure.UNAVAILABLE,
                                        "Cannot route the request: this server does not know which cluster members are available. Try again."));
        return new Table(writer, List.copyOf(addresses.values()));
    }

    /** A tunnel to the writer of a graph. Empty if that is this member, or does not answer. */
    public Optional<Tunnel> toWriter(GraphId graph, Login login) {
        return ClusterMember.responsible(addresses().keySet(), graph.value())
                .map(InstanceId::new)
                .filter(writer -> !writer.equals(cluster.self()))
                .flatMap(writer -> open(writer, login));
    }

    private Optional<Tunnel> open(InstanceId member, Login login) {
        try {
            return Optional.of(
                    Tunnel.open(
                            (service, request, timeout) ->
                                    cluster.peers().request(member, service, request, timeout),
                            member.value(),
                            login,
                            environment));
        } catch (HedgerowException _) {
            return Optional.empty();
        }
    }

    /** One caller asks again, and the others go on with the last answer if there is one. */
    private Map<String, String> addresses() {
        Clock clock = environment.clock();
        if (known.addresses().isEmpty()) {
            refresh.lock();
        } else if (!known.validity().passed(clock) || !refresh.tryLock()) {
            return known.addresses();
        }
        try {
            if (known.validity().passed(clock)) {
                known = new Known(ask(), clock.deadline(VALID));
            }
            return known.addresses();
        } finally {
            refresh.unlock();
        }
    }

    private Map<String, String> ask() {
        var addresses = new TreeMap<String, String>();
        try {
            for (ClusterMember member : cluster.members()) {
                if (member.answers()) {
                    String host = member.address().substring(0, member.address().lastIndexOf(':'));
                    announcement(new InstanceId(member.memberId()))
                            .ifPresent(text ->
                                    addresses.put(
                                            member.memberId(),
                                            text.startsWith(":") ? host + text : text));
                }
            }
        } catch (HedgerowException _) {
            return Map.of();
        }
        return addresses;
    }

    /** Empty for a member that runs without Bolt, or has just failed. */
    private Optional<String> announcement(InstanceId member) {
        try {
            return Optional.of(
                    member.equals(cluster.self())
                            ? announcement()
                            : new String(
                                    cluster.peers()
                                            .request(member, SERVICE, new byte[0], REQUEST_MAX),
                                    StandardCharsets.UTF_8));
        } catch (HedgerowException _) {
            return Optional.empty();
        }
    }
}
