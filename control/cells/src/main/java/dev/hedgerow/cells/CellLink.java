package dev.hedgerow.cells;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Remote procedure calls between cells, and the topology that they follow. A call can be lost,
 * repeated or delayed, so handlers are idempotent. Their failures reach the caller. A call to the
 * own cell runs on the calling thread. Thread-safe.
 *
 * <p>The generation of the control cell is a fencing token. Each call and answer carries it: the
 * control cell's its own, the others' the highest that they have seen. A cell refuses a control
 * cell with a lower one, and a control cell that sees a higher one is a former store.
 */
public final class CellLink {
    /** The largest request. */
    public static final int BYTES_MAX = 8 << 20;

    /** The only method that needs no ticket. */
    public static final String JOIN = "cell.join";

    /**
     * The heartbeat, which is also taken from a cell that a restore has made the registry forget.
     */
    static final String REPORT = "cell.report";

    static final Duration SHORT = Duration.ofSeconds(10);
    static final Method<Known, Update> TOPOLOGY =
            new Method<>("cell.topology", Known.class, Update.class);

    private static final Duration LONG = Duration.ofSeconds(60);
    private static final System.Logger LOG = System.getLogger(CellLink.class.getName());
    private final int self;
    private final long generation;
    private final String key;
    private final CellNetwork network;
    private final Map<String, UnaryOperator<byte[]>> handlers = new ConcurrentHashMap<>();
    private final AtomicLong controlGeneration = new AtomicLong();
    private final List<Runnable> caches = new CopyOnWriteArrayList<>();
    private volatile Topology topology;
    private volatile boolean isRemoved;

    /** A short call whose request and answer travel as JSON. */
    public record Method<Q, A>(String name, Class<Q> request, Class<A> answer) {}

    record Known(int cell, long generation, long version) {}

    record Update(Optional<Topology> topology) {}

    CellLink(int self, long generation, String key, Topology topology, CellNetwork network) {
        this.self = self;
        this.generation = generation;
        this.key = key;
        this.topology = topology;
        this.network = network;
        this.controlGeneration.set(isControl() ? generation : 0);
    }

    /** The highest generation of the control cell that this server has seen. */
    public long controlGeneration() {
        return controlGeneration.get();
    }

    /** Adds a cache of the control cell's answers, which is cleared when that has another store. */
    public void onSuccession(Runnable clear) {
        caches.add(clear);
    }

    /** Raises {@link #controlGeneration}. */
    void learn(long seen) {
        if (seen > controlGeneration.get()
                && seen > controlGeneration.getAndAccumulate(seen, Math::max)) {
            // versions of two stores cannot be compared
            Topology known = topology;
            topology = new Topology(-1, known.cells(), known.tier(), known.peers());
            caches.forEach(Runnable::run);
        }
    }

    /**
     * Learns from a message, and returns whether a former store of the control cell has sent it to
     * another cell.
     */
    private boolean isStale(int sender, long stamp) {
        learn(stamp);
        return sender == Cell.CONTROL && !isControl() && stamp < controlGeneration();
    }

    private long stamp() {
        return isControl() ? generation : controlGeneration();
    }

    private Topology.Peer stamped(Topology.Peer peer) {
        return new Topology.Peer(
                peer.number(),
                peer.name(),
                peer.members(),
                peer.authority(),
                Tickets.stamped(peer.ticket(), stamp()));
    }

    /** The number of this server's cell. */
    public int self() {
        return self;
    }

    public boolean isControl() {
        return self == Cell.CONTROL;
    }

    /** As of the last contact with the control cell. */
    public Topology topology() {
        return topology;
    }

    void adopt(Topology next) {
        topology = next;
    }

    /** Asks the control cell for the topology, and returns the last one if it does not answer. */
    public Topology refresh() {
        Topology known = topology;
        try {
            call(Cell.CONTROL, TOPOLOGY, new Known(self, generation, known.version()))
                    .topology()
                    .filter(next ->
                            topology.version() == known.version()
                                    || next.version() > topology.version())
                    .ifPresent(this::adopt);
        } catch (HedgerowException e) {
            LOG.log(System.Logger.Level.DEBUG, "The topology was not refreshed", e);
        }
        return topology;
    }

    /**
     * @throws HedgerowException UNAVAILABLE if the cell is unknown, removed, or has no server yet
     */
    public Topology.Peer peer(int cell) {
        Predicate<Topology.Peer> hasServers = peer -> !peer.members().isEmpty();
        return topology.peer(cell)
                .filter(hasServers)
                .or(() ->
                        cell == Cell.CONTROL && !isControl()
                                ? Optional.empty()
                                : refresh().peer(cell).filter(hasServers))
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.UNAVAILABLE,
                                "The address of cell %d is unknown to this server; see 'hedgerow fleet cell list'"
                                        .formatted(cell),
                                Reason.UNREACHABLE.with(cell)));
    }

    public void serve(String method, UnaryOperator<byte[]> handler) {
        handlers.put(method, handler);
    }

    public <Q, A> void serve(Method<Q, A> method, Function<Q, A> handler) {
        serve(
                method.name(),
                request ->
                        Rows.JSON.writeValueAsBytes(
                                handler.apply(Rows.JSON.readValue(request, method.request()))));
    }

    /**
     * @throws HedgerowException UNAVAILABLE if no member answers within ten seconds; the failure of
     *     the handler
     */
    public <Q, A> A call(int cell, Method<Q, A> method, Q request) {
        return Rows.JSON.readValue(
                call(cell, method.name(), Rows.JSON.writeValueAsBytes(request), SHORT),
                method.answer());
    }

    /** A call that may take a minute. */
    public byte[] call(int cell, String method, byte[] request) {
        return call(cell, method, request, LONG);
    }

    public byte[] call(int cell, String method, byte[] request, Duration timeout) {
        return cell == self
                ? handle(method, request)
                : open(
                        cell,
                        onAnyMember(
                                cell,
                                (peer, member) ->
                                        network.send(peer, member, method, request, timeout)));
    }

    /** Calls one server, for state in its memory. */
    public byte[] call(
            Topology.Peer peer,
            Cell.Member member,
            String method,
            byte[] request,
            Duration timeout) {
        return open(peer.number(), network.send(stamped(peer), member, method, request, timeout));
    }

    /**
     * Tries the members of a cell until an attempt does not fail with UNAVAILABLE, and then those
     * of a newer topology.
     */
    public <T> T onAnyMember(int cell, BiFunction<Topology.Peer, Cell.Member, T> attempt) {
        var failures = new LinkedHashMap<String, String>();
        Topology.Peer peer = peer(cell);
        Optional<T> answer = tryEach(peer, attempt, failures);
        if (answer.isEmpty() && cell != Cell.CONTROL) {
            answer = refresh().peer(cell).flatMap(newer -> tryEach(newer, attempt, failures));
        }
        return answer.orElseThrow(() ->
                HedgerowException.of(
                        Failure.UNAVAILABLE,
                        "The cell %s does not answer (%s). Try again, or see 'hedgerow fleet cell list'"
                                .formatted(peer.name(), String.join("; ", failures.values())),
                        Reason.UNREACHABLE.with(cell)));
    }

    private <T> Optional<T> tryEach(
            Topology.Peer peer,
            BiFunction<Topology.Peer, Cell.Member, T> attempt,
            Map<String, String> failures) {
        for (Cell.Member member : network.preferred(peer)) {
            try {
                if (!failures.containsKey(member.url())) {
                    return Optional.of(attempt.apply(stamped(peer), member));
                }
            } catch (HedgerowException e) {
                if (e.failure() != Failure.UNAVAILABLE || e.has(Reason.UNREACHABLE)) {
                    throw e;
                }
                failures.put(member.url(), String.valueOf(e.getMessage()));
            }
        }
        return Optional.empty();
    }

    /**
     * Answers a request of {@link CellNetwork#send}; fails like {@link #authenticate}.
     *
     * @param request is read only for a valid ticket
     */
    public byte[] receive(String ticket, String method, Supplier<byte[]> request) {
        Optional<Integer> caller = Tickets.sender(key, ticket);
        boolean isStale = caller.isPresent() && isStale(caller.get(), Tickets.generation(ticket));
        if (isStale || isSucceeded()) {
            return Envelope.seal(
                    stamp(),
                    () -> {
                        throw removal(Cell.CONTROL);
                    });
        }
        Optional<Integer> unlisted =
                caller.filter(sender -> refreshIfUnknown(sender).peer(sender).isEmpty());
        Topology known = topology;
        if (unlisted.filter(sender -> sender < known.cells() && known.peer(sender).isEmpty())
                .isPresent()) {
            // as an answer, because a mere refusal can also come from a stranger at this address
            return Envelope.seal(
                    stamp(),
                    () -> {
                        throw removal(unlisted.get());
                    });
        }
        if (!method.equals(JOIN) && !(method.equals(REPORT) && unlisted.isPresent())) {
            authenticate(ticket);
        }
        return Envelope.seal(stamp(), () -> handle(method, request.get()));
    }

    /**
     * @throws HedgerowException UNAUTHENTICATED for a forged ticket, or that of a removed cell or a
     *     former control cell
     */
    public void authenticate(String ticket) {
        if (Tickets.sender(key, ticket)
                .filter(sender -> !isStale(sender, Tickets.generation(ticket)))
                .flatMap(sender -> refreshIfUnknown(sender).peer(sender))
                .isEmpty()) {
            throw HedgerowException.of(
                    Failure.UNAUTHENTICATED,
                    "The calling cell was removed, or belongs to another fleet: stop its servers");
        }
    }

    private Topology refreshIfUnknown(int cell) {
        return topology.peer(cell).isPresent() ? topology : refresh();
    }

    private byte[] handle(String method, byte[] request) {
        UnaryOperator<byte[]> handler = handlers.get(method);
        if (handler == null) {
            throw HedgerowException.of(
                    Failure.UNAVAILABLE,
                    "A server of cell %d does not support the call '%s'. It may be starting, or run another Hedgerow release: try again, then compare the releases"
                            .formatted(self, method));
        }
        return handler.apply(request);
    }

    private byte[] open(int sender, byte[] answer) {
        if (isStale(sender, Envelope.generation(answer))) {
            throw HedgerowException.of(
                    Failure.UNAVAILABLE,
                    "An outdated copy of the control cell (which holds the fleet registry) responded. Stop that copy's servers, and start the control cell that was restored from a backup");
        }
        try {
            return Envelope.open(answer);
        } catch (HedgerowException e) {
            if (!isControl() && Reason.CELL_REMOVED.in(e.context()).equals(Optional.of(self))) {
                isRemoved = true;
            }
            throw e;
        }
    }

    /**
     * Present once another cell has said that this one is removed, or has another store. Its graphs
     * can have successors, so it must serve nothing.
     */
    public Optional<HedgerowException> removal() {
        return isRemoved || isSucceeded() ? Optional.of(removal(self)) : Optional.empty();
    }

    private boolean isSucceeded() {
        return isControl() && controlGeneration() > generation;
    }

    static HedgerowException removal(int cell) {
        return HedgerowException.of(
                Failure.UNAUTHENTICATED,
                "Cell %d was removed from its fleet, or restored elsewhere: stop its servers, and send requests to another cell"
                        .formatted(cell),
                Reason.CELL_REMOVED.with(cell));
    }
}
