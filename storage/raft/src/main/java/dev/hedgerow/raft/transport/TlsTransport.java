package dev.hedgerow.raft.transport;

import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import java.io.IOException;
import java.net.ProtocolException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** Requests between the servers over TLS. A request can end up to 100 ms after its timeout. */
public final class TlsTransport implements PeerTransport, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(TlsTransport.class.getName());
    private static final Duration TICK = Duration.ofMillis(100);
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(1);

    private final InstanceId self;
    private final Function<InstanceId, Optional<String>> addresses;
    private final Environment environment;
    private final Connections connections;
    private final Map<String, Handler> handlers = new ConcurrentHashMap<>();
    private final Map<Target, ConnectionPool> pools = new ConcurrentHashMap<>();
    private final LongAdder unanswered = new LongAdder();
    private volatile @Nullable PeerServer server;
    private volatile Predicate<InstanceId> isRemoved = _ -> false;

    private record Target(InstanceId member, String address) {}

    /**
     * @param tls has the certificate of this server, and trusts only the authority of its cluster
     * @param addresses where each server listens, as {@code HOST:PORT}, if that is known
     */
    public TlsTransport(
            InstanceId self,
            SSLContext tls,
            Function<InstanceId, Optional<String>> addresses,
            Environment environment) {
        this.self = self;
        this.addresses = addresses;
        this.environment = environment;
        connections = new Connections(tls, environment.clock());
        repeat("peer-deadlines", TICK, connections::closeExpired);
    }

    private void repeat(String name, Duration pause, Runnable work) {
        Runnable loop =
                () -> {
                    while (!connections.isClosed()) {
                        work.run();
                        environment.clock().sleep(pause);
                    }
                };
        environment.threads().startDedicated(name, loop);
    }

    /**
     * Answers requests from now on, only at this address.
     *
     * @throws HedgerowException INVALID_CONFIGURATION if the port is in use, or the host is not
     *     this machine
     */
    public void listen(String address) {
        try {
            server =
                    new PeerServer(
                            Connections.resolve(address), connections, this::answer, environment);
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INVALID_CONFIGURATION,
                    "Cannot listen on %s for the other servers of the cluster (%s): the host must be an address of this machine, and the port free"
                            .formatted(address, e.getMessage()));
        }
    }

    /**
     * Rejects all requests of these servers from now on with WRONG_STATE, also on open connections.
     */
    public void refuse(Predicate<InstanceId> removed) {
        isRemoved = removed;
    }

    /**
     * Checks that a server answers at an address.
     *
     * @throws HedgerowException INVALID_CONFIGURATION if it does not
     */
    public void probe(InstanceId member, String address) {
        try (Connection connection = connections.connect(address)) {
            InstanceId found = connection.handshake();
            if (!found.equals(member)) {
                throw new ProtocolException("the address belongs to %s".formatted(found));
            }
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INVALID_CONFIGURATION,
                    "The member %s cannot reach this server at %s (%s): repeat the command with a --cluster-address that the members reach, or open the firewall"
                            .formatted(self, address, e.getMessage()));
        }
    }

    /** Keeps connections to these servers open from now on, also without requests. */
    public void keepAlive(Supplier<List<InstanceId>> members) {
        repeat("peer-keep-alive", KEEP_ALIVE, () -> members.get().forEach(this::startKeepAlive));
    }

    private void startKeepAlive(InstanceId member) {
        addresses
                .apply(member)
                .ifPresent(address ->
                        environment
                                .threads()
                                .start("peer-keep-alive", pool(member, address)::keepAlive));
    }

    private ConnectionPool pool(InstanceId member, String address) {
        return pools.computeIfAbsent(
                new Target(member, address),
                _ -> new ConnectionPool(member, address, connections, environment));
    }

    @Override
    public void serve(String service, Handler handler) {
        handlers.put(service, handler);
    }

    private byte[] answer(InstanceId from, byte[] message) {
        try {
            if (isRemoved.test(from)) {
                throw HedgerowException.of(
                        Failure.WRONG_STATE,
                        "%s was removed from the cluster; let it join again with an empty data directory"
                                .formatted(from));
            }
            PeerMessage.Request request = PeerMessage.request(message);
            Handler handler = handlers.get(request.service());
            if (handler == null) {
                throw HedgerowException.of(
                        Failure.UNAVAILABLE,
                        "%s does not answer requests for '%s'; it may still be starting, or run another release"
                                .formatted(self, request.service()));
            }
            return PeerMessage.answer(handler.answer(from, request.body()));
        } catch (HedgerowException e) {
            return PeerMessage.failure(e);
        } catch (RuntimeException | Error e) {
            LOG.log(System.Logger.Level.ERROR, "A request of %s failed".formatted(from), e);
            return PeerMessage.failure(
                    HedgerowException.of(
                            Failure.UNAVAILABLE,
                            "%s could not answer a request; see its log".formatted(self)));
        }
    }

    @Override
    public byte[] request(InstanceId member, String service, byte[] request, Duration timeout) {
        Optional<String> address = addresses.apply(member);
        if (address.isEmpty()) {
            throw HedgerowException.of(
                    Failure.UNAVAILABLE,
                    "The address of the member %s is unknown; check that 'hedgerow cluster members' lists it"
                            .formatted(member));
        }
        Deadline deadline = environment.clock().deadline(timeout);
        try {
            return PeerMessage.result(
                    pool(member, address.get())
                            .request(service, PeerMessage.request(service, request), deadline));
        } catch (IOException e) {
            unanswered.increment();
            throw HedgerowException.causedBy(
                    e,
                    Failure.UNAVAILABLE,
                    "%s at %s %s".formatted(member, address.get(), reason(e)));
        }
    }

    /** The number of requests of this server that have ended without an answer. */
    public long unansweredRequests() {
        return unanswered.sum();
    }

    /** The number of connections to and from other servers. */
    public int openConnections() {
        return connections.count();
    }

    private static String reason(IOException failure) {
        return switch (failure.getCause()) {
            case SSLHandshakeException e when e.getCause() instanceof CertificateException ->
                    "belongs to another cluster: their certificates differ";
            case SSLHandshakeException e -> "does not answer: " + e.getMessage();
            case ProtocolException e -> "does not answer: " + e.getMessage();
            case null, default -> "does not answer";
        };
    }

    /** Ends all requests, and frees the port. */
    @Override
    public void close() {
        PeerServer started = server;
        if (started != null) {
            started.close();
        }
        connections.close();
    }

    /** Uses another certificate for new connections. */
    public void present(SSLContext tls) {
        connections.present(tls);
    }

    /** Refuses the older certificates of a server, and closes their connections. */
    public void refuseBefore(InstanceId member, long generation) {
        connections.refuseBefore(member, generation);
    }
}
