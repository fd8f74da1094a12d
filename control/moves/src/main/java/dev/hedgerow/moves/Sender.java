package dev.hedgerow.moves;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.moves.Custody.Detail;
import dev.hedgerow.moves.Custody.State;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The source of moves: the coordinator of their two-phase commit.
 *
 * <p>It starts a {@link Departure} for each move, delivers the commit to the destination, and
 * answers for the outcome. The outcome is only in the {@link Custody} row, so every server of the
 * cell can report or abort a move, also after a restart. Aborts are presumed: the row knows the
 * last epoch, and every earlier one counts as aborted. Thread-safe.
 */
final class Sender {
    private static final System.Logger LOG = System.getLogger(Sender.class.getName());
    private static final int DEPARTURES_MAX = 4;

    private final MoveContext context;
    private final Store store;
    private final Semaphore slots = new Semaphore(DEPARTURES_MAX);
    private final AtomicReference<Moves.Totals> totals =
            new AtomicReference<>(new Moves.Totals(0, 0, Duration.ZERO));

    Sender(MoveContext context) {
        this.context = context;
        store = context.store();
    }

    Moves.Totals totals() {
        return Objects.requireNonNull(totals.get());
    }

    /** Starts a departure in the background, unless the row has reached this epoch. */
    MoveStatus start(List<String> graphs, long epoch, int to) {
        if (!slots.tryAcquire()) {
            throw HedgerowException.of(
                    Failure.OVERLOADED,
                    "This server is already moving %d graphs, which is the limit; try again later"
                            .formatted(DEPARTURES_MAX));
        }
        Optional<Custody> begun = Optional.empty();
        try {
            begun = store.transact(tx -> begin(tx, graphs, epoch, to));
        } finally {
            begun.ifPresentOrElse(
                    row -> context.environment().threads().start("graph-move", () -> depart(row)),
                    slots::release);
        }
        return status(graphs.getFirst(), epoch);
    }

    private Optional<Custody> begin(Transaction tx, List<String> graphs, long epoch, int to) {
        String root = graphs.getFirst();
        Optional<Custody> before = MoveContext.find(tx, root);
        if (before.filter(row -> row.epoch() >= epoch).isPresent()) {
            return Optional.empty();
        }
        if (before.filter(row -> row.state() != State.ACTIVE).isPresent()
                || !graphs.stream().allMatch(graph -> context.cargo().exists(tx, graph))) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Cannot start the move: cell %d does not own the graph %s, or is moving it already: check 'hedgerow operation list' for another move of the graph"
                            .formatted(context.cell(), root));
        }
        for (String graph : graphs) {
            MoveContext.recordCopy(tx, graph, context.cell());
            MoveContext.recordCopy(tx, graph, to);
            MoveContext.recordRoot(tx, graph, root);
        }
        return Optional.of(context.put(tx, graphs, epoch, State.COPYING, to, new Detail.Sent(0)));
    }

    private void depart(Custody row) {
        try {
            long paused = new Departure(context, row).run();
            activateDestination(row);
            long pause = context.environment().clock().nanos() - paused;
            totals.updateAndGet(sum ->
                    new Moves.Totals(
                            sum.completed() + 1, sum.interrupted(), sum.paused().plusNanos(pause)));
        } catch (RuntimeException | AssertionError e) {
            totals.updateAndGet(
                    sum -> new Moves.Totals(sum.completed(), sum.interrupted() + 1, sum.paused()));
            Failure failure =
                    e instanceof HedgerowException known ? known.failure() : Failure.INTERNAL;
            LOG.log(
                    failure == Failure.INTERNAL
                            ? System.Logger.Level.WARNING
                            : System.Logger.Level.DEBUG,
                    "The move of " + row.root() + " was interrupted",
                    e);
            try {
                var _ = abort(row.root(), row.epoch(), failure, String.valueOf(e.getMessage()));
            } catch (HedgerowException _) {
                // Moves.settle aborts the move when its lease has expired.
            }
        } finally {
            slots.release();
        }
    }

    /**
     * The second phase: if the graph is released, activates it at the destination and records the
     * confirmation.
     */
    void activateDestination(Custody row) {
        if (status(row.root(), row.epoch()) instanceof MoveStatus.Released(var at)) {
            var _ = context.call(row, new Message.Activate(at));
            context.reached(Moves.Step.CONFIRMED);
            var _ =
                    store.transact(tx ->
                            MoveContext.find(tx, row.root())
                                    .filter(now ->
                                            now.epoch() == row.epoch()
                                                    && now.state() == State.RELEASED)
                                    .map(now ->
                                            context.advance(tx, now, State.RETAINED, Detail.NONE)));
        }
    }

    /**
     * Aborts unless the graph is released. A start that is still on its way has no effect
     * afterwards.
     */
    MoveStatus abort(String root, long epoch, Failure failure, String message) {
        return store.transact(tx -> {
            Optional<Custody> found = MoveContext.find(tx, root);
            var reason = new Detail.AbortReason(failure.name(), message);
            if (found.filter(row -> row.epoch() == epoch && row.state().isSending()).isPresent()) {
                Custody row = found.orElseThrow();
                if (row.state() == State.SEALED) {
                    context.extents(row).forEach(each -> context.transfers().unseal(tx, each));
                }
                context.put(tx, row.graphs(), epoch, State.ACTIVE, row.peer(), reason);
            } else if (found.map(row -> row.epoch() < epoch && row.state() == State.ACTIVE)
                    .orElse(true)) {
                // The abort has overtaken its start, which this epoch in the row will stop.
                context.put(
                        tx,
                        found.map(Custody::graphs).orElse(List.of(root)),
                        epoch,
                        State.ACTIVE,
                        context.cell(),
                        reason);
            }
            return status(tx, root, epoch);
        });
    }

    MoveStatus status(String root, long epoch) {
        return store.transact(tx -> status(tx, root, epoch));
    }

    /**
     * After a release the row gets a higher epoch only when the graph returns, and then nobody
     * waits for this answer.
     */
    private static MoveStatus status(Reader reader, String root, long epoch) {
        Custody row = MoveContext.find(reader, root).orElse(null);
        if (row == null || row.epoch() < epoch) {
            return new MoveStatus.Undecided(0);
        }
        if (row.epoch() > epoch) {
            return new MoveStatus.Aborted(
                    Failure.STALE_EPOCH, "The move was superseded by a later one");
        }
        return switch (row.state()) {
            case COPYING, SEALED -> new MoveStatus.Undecided(row.detail(Detail.Sent.class).bytes());
            case ACTIVE -> {
                Detail.AbortReason reason = row.detail(Detail.AbortReason.class);
                yield new MoveStatus.Aborted(Failure.valueOf(reason.failure()), reason.message());
            }
            case RELEASED ->
                    new MoveStatus.Released(
                            reader.get(MoveContext.key(root)).orElseThrow().stamp());
            case RETAINED, DROPPING, DROPPED, ABSENT -> new MoveStatus.Completed();
            case CLEARING, IMPORTING, STAGED ->
                    throw new IllegalStateException("not the source of " + row);
        };
    }
}
