package dev.hedgerow.moves;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.moves.Custody.State;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Transfers;
import dev.hedgerow.store.Tuple;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The destination of moves. */
final class Receiver {

    /** How long one message works on the removal of an earlier copy. */
    private static final Duration CLEAR_MAX = Duration.ofSeconds(2);

    private static final int PART_BYTES = 512 << 10;
    private static final int UNFINISHED_MAX = 100;

    private final MoveContext context;
    private final Store store;

    /** Removals that the next message continues. Without an entry, it begins again. */
    private final Map<Attempt, Queue<Transfers.Drop>> unfinished = new ConcurrentHashMap<>();

    private record Attempt(String root, long epoch) {}

    Receiver(MoveContext context) {
        this.context = context;
        store = context.store();
    }

    /** The body is {@code (source, graphs, manifest, bytes)}. Returns whether pages can follow. */
    boolean begin(Message message) {
        Tuple body = message.body();
        List<String> graphs = Message.strings(body.tuple(1));
        checkRoom(body.number(3));
        Custody row = store.transact(tx -> claim(tx, message, graphs));
        if (row.state() != State.CLEARING) {
            return true;
        }
        context.reached(Moves.Step.CLAIMED);
        try {
            clear(row);
            return store.transact(tx -> {
                var _ = MoveContext.require(tx, row.root(), row.epoch(), State.CLEARING);
                row.graphs().stream()
                        .filter(graph -> !graphs.contains(graph))
                        .forEach(graph ->
                                context.transfers().forget(tx, context.cargo().extent(graph)));
                context.put(tx, graphs, row.epoch(), State.IMPORTING, row.peer(), Tuple.of(0, -1));
                return true;
            });
        } catch (HedgerowException e) {
            if (e.failure() != Failure.DEADLINE_EXCEEDED && e.failure() != Failure.STALE_EPOCH) {
                throw e;
            }
            return false;
        }
    }

    /** Removes an earlier copy; fails with DEADLINE_EXCEEDED if a part of it is left. */
    private void clear(Custody row) {
        var attempt = new Attempt(row.root(), row.epoch());
        Queue<Transfers.Drop> drops =
                Objects.requireNonNullElseGet(
                        unfinished.remove(attempt),
                        () ->
                                new ArrayDeque<>(
                                        context.extents(row).stream()
                                                .map(context.transfers()::drop)
                                                .toList()));
        Clock clock = context.environment().clock();
        Deadline deadline = clock.deadline(CLEAR_MAX);
        try {
            for (; !drops.isEmpty(); drops.remove()) {
                var steps = new AtomicInteger();
                drops.element()
                        .run(tx -> {
                            var _ =
                                    MoveContext.require(
                                            tx, row.root(), row.epoch(), State.CLEARING);
                            if (steps.getAndIncrement() > 0 && deadline.passed(clock)) {
                                throw HedgerowException.of(Failure.DEADLINE_EXCEEDED);
                            }
                        });
            }
        } catch (HedgerowException e) {
            // aborted moves leave their entries behind
            if (unfinished.size() >= UNFINISHED_MAX) {
                unfinished.clear();
            }
            unfinished.put(attempt, drops);
            throw e;
        }
    }

    private void checkRoom(long bytes) {
        if (!store.hasRoom() || context.settings().freeBytes().getAsLong() < 2 * bytes) {
            throw HedgerowException.of(
                    Failure.DISK_FULL,
                    "Cell %d has no room for twice the graph's %,d bytes: free some space, or choose another cell"
                            .formatted(context.cell(), bytes));
        }
    }

    /** The sender owns the graph in a higher epoch, so whatever this cell has of it is obsolete. */
    private Custody claim(Transaction tx, Message message, List<String> graphs) {
        Optional<Custody> before = MoveContext.find(tx, message.root());
        if (before.filter(row -> row.epoch() >= message.epoch()).isPresent()) {
            return MoveContext.require(
                    tx, message.root(), message.epoch(), State.CLEARING, State.IMPORTING);
        }
        var all = new LinkedHashSet<>(graphs);
        before.ifPresent(row -> all.addAll(row.graphs()));
        if (all.stream().anyMatch(graph -> context.cargo().exists(tx, graph))) {
            throw HedgerowException.of(
                    Failure.ALREADY_EXISTS,
                    "Cell %d has the graph %s already".formatted(context.cell(), message.root()));
        }
        var _ = accepted(tx, graphs, message.body().tuple(2));
        all.forEach(graph -> takeOver(tx, graph, message));
        all.forEach(graph -> context.transfers().hide(tx, context.cargo().extent(graph)));
        MoveContext.eraseStaged(tx, message.root());
        return context.put(
                tx,
                List.copyOf(all),
                message.epoch(),
                State.CLEARING,
                Math.toIntExact(message.body().number(0)),
                Tuple.of());
    }

    /**
     * A subgraph can become a root. Then the row of its former parent must not drop it any more.
     */
    private void takeOver(Transaction tx, String graph, Message message) {
        MoveContext.governing(tx, graph)
                .filter(other -> !other.root().equals(message.root()))
                .ifPresent(other -> {
                    if (other.root().equals(graph)
                            || other.state().isReceiving()
                            || other.state() == State.RELEASED) {
                        throw HedgerowException.of(
                                Failure.LOCKED,
                                "An earlier move of the graph %s has not ended; try again"
                                        .formatted(graph));
                    }
                    context.put(
                            tx,
                            other.graphs().stream().filter(each -> !each.equals(graph)).toList(),
                            other.epoch(),
                            other.state(),
                            other.peer(),
                            other.detail());
                });
        MoveContext.recordRoot(tx, graph, message.root());
    }

    private Tuple accepted(Reader reader, List<String> graphs, Tuple manifest) {
        return Tuple.ofAll(
                IntStream.range(0, graphs.size())
                        .mapToObj(i ->
                                Tuple.of(
                                                context.cargo()
                                                        .accept(
                                                                reader,
                                                                graphs.get(i),
                                                                manifest.tuple(i).tuple(0)))
                                        .with(manifest.tuple(i).from(1)))
                        .toList());
    }

    /** The body is {@code (number, page)}. */
    void page(Message message) {
        long number = message.body().number(0);
        Function<Transaction, Custody> current =
                tx -> MoveContext.require(tx, message.root(), message.epoch(), State.IMPORTING);
        context.transfers()
                .store(
                        context.extents(store.transact(current)),
                        message.body().bytes(1),
                        tx -> {
                            Custody row = current.apply(tx);
                            if (number < row.detail().number(0)) {
                                return false;
                            }
                            requirePages(row, number);
                            context.advance(tx, row, State.IMPORTING, number + 1, -1);
                            return true;
                        });
        context.reached(Moves.Step.STORED);
    }

    private static void requirePages(Custody row, long sent) {
        if (row.detail().number(0) != sent) {
            throw HedgerowException.of(
                    Failure.CORRUPT,
                    "The destination has %d of %d pages of the graph %s"
                            .formatted(row.detail().number(0), sent, row.root()));
        }
    }

    /** The body is {@code (pages, number of the manifest, manifest)}. */
    void stage(Message message) {
        Tuple body = message.body();
        var _ =
                store.transact(tx -> {
                    Custody row =
                            MoveContext.require(
                                    tx,
                                    message.root(),
                                    message.epoch(),
                                    State.IMPORTING,
                                    State.STAGED);
                    requirePages(row, body.number(0));
                    if (body.number(1) <= row.detail().number(1)) {
                        return row;
                    }
                    byte[] manifest = accepted(tx, row.graphs(), body.tuple(2)).encode();
                    MoveContext.eraseStaged(tx, row.root());
                    for (int at = 0; at < manifest.length; at += PART_BYTES) {
                        tx.put(
                                MoveContext.SPACE.key("staged", row.root(), body.number(1), at),
                                Arrays.copyOfRange(
                                        manifest, at, Math.min(manifest.length, at + PART_BYTES)));
                    }
                    return context.advance(tx, row, State.STAGED, body.number(0), body.number(1));
                });
        context.reached(Moves.Step.STAGED);
    }

    void activate(String root, long epoch, CommitTimestamp released) {
        context.transfers().raise(released);
        context.reached(Moves.Step.RAISED);
        var _ =
                store.transact(tx ->
                        MoveContext.find(tx, root)
                                .filter(row ->
                                        row.epoch() > epoch
                                                || (row.epoch() == epoch
                                                        && row.state() == State.ACTIVE))
                                .orElseGet(() ->
                                        install(
                                                tx,
                                                MoveContext.require(
                                                        tx, root, epoch, State.STAGED))));
        context.reached(Moves.Step.ACTIVATED);
    }

    private Custody install(Transaction tx, Custody row) {
        var parts = new ByteArrayOutputStream();
        tx.stream(MoveContext.staged(row.root())).forEach(part -> parts.writeBytes(part.value()));
        Tuple manifest = Tuple.decode(parts.toByteArray());
        if (manifest.size() == 0) {
            // a concurrent activation has erased it, also for this snapshot
            throw HedgerowException.of(Failure.NOT_READY, "The graph is being activated");
        }
        for (int i = 0; i < row.graphs().size(); i++) {
            String graph = row.graphs().get(i);
            Tuple own = manifest.tuple(i);
            context.transfers().open(tx, context.cargo().extent(graph), own.bytes(1));
            context.cargo().install(tx, graph, own.tuple(0));
            for (int copy = 0; copy < own.tuple(2).size(); copy++) {
                MoveContext.recordCopy(tx, graph, own.tuple(2).number(copy));
            }
        }
        MoveContext.eraseStaged(tx, row.root());
        return context.advance(tx, row, State.ACTIVE);
    }
}
