package dev.hedgerow.moves;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.moves.Custody.Detail;
import dev.hedgerow.moves.Custody.State;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Transfers;
import java.time.Duration;

/**
 * One attempt to send a graph, up to the commit point: steps 1 to 6 of the package's overview. It
 * runs on one thread of the source.
 *
 * <p>Writes must pause for as short a time as possible. So it pre-copies in passes, each of which
 * sends what was written during the one before, and seals when little is left.
 *
 * <p>Any server can abort the move meanwhile, and does when this thread stops renewing its lease.
 * So each transaction here first requires the epoch and the state that it expects, and fails with
 * STALE_EPOCH otherwise. The {@link Sender} turns a failure into an abort.
 */
final class Departure {
    /** A pass of this size is short enough for the seal. */
    private static final long CAUGHT_UP_BYTES = 256 << 10;

    static final Duration SKEW_MAX = Duration.ofSeconds(10);
    private static final Duration ROUND_TRIP_MAX = Duration.ofSeconds(5);
    private static final int READINGS_MAX = 5;
    private static final int PASSES_MAX = 8;
    private static final int STAGES_MAX = 5;

    /** Other moves wait meanwhile. The time of the copy is added, because giving up wastes it. */
    private static final Duration BUSY_MAX = Duration.ofSeconds(30);

    private static final Duration BUSY_PAUSE = Duration.ofMillis(50);
    private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(1);

    private final MoveContext context;
    private final Store store;
    private final Clock clock;
    private Custody row;
    private long pagesSent;
    private long bytesSent;

    Departure(MoveContext context, Custody row) {
        this.context = context;
        this.row = row;
        store = context.store();
        clock = context.environment().clock();
    }

    /** Returns the monotonic time at which writes began to pause. */
    long run() {
        context.reached(Moves.Step.STARTED);
        requireCloseClocks();
        while (!tryBegin()) {
            renewLease();
        }
        long copyStart = clock.nanos();
        long pauseStart;
        try (Transfers.Export export = context.transfers().export(context.extents(row))) {
            catchUp(export);
            context.reached(Moves.Step.COPIED);
            Deadline deadline = clock.deadline(BUSY_MAX.plusNanos(clock.nanos() - copyStart));
            for (pauseStart = clock.nanos(); !trySeal(); pauseStart = clock.nanos()) {
                if (deadline.passed(clock)) {
                    throw HedgerowException.of(
                            Failure.LOCKED,
                            "Cannot move the graph while it has running operations, bulk loads or undelivered events: wait for them, or cancel them");
                }
                clock.sleep(BUSY_PAUSE);
                renewLease();
                catchUp(export);
            }
            context.reached(Moves.Step.SEALED);
            var _ = export.pass(this::send);
        }
        stageAndRelease();
        return pauseStart;
    }

    /** Returns false while the destination is still removing an earlier copy. */
    private boolean tryBegin() {
        var begin =
                new Message.Begin(
                        context.cell(), row.graphs(), store.transact(this::manifest), diskBytes());
        return context.call(row, begin).bool(0);
    }

    /** Prepares and commits, again if the manifest changes between the two. */
    private void stageAndRelease() {
        assert row.state() == State.SEALED : "a move stages only what can no longer be written";
        for (int number = 0; number < STAGES_MAX; number++) {
            Manifest manifest = store.transact(this::manifest);
            var _ = context.call(row, new Message.Stage(pagesSent, number, manifest));
            context.reached(Moves.Step.PREPARED);
            if (store.transact(tx -> tryRelease(tx, manifest))) {
                context.reached(Moves.Step.RELEASED);
                return;
            }
        }
        throw HedgerowException.of(
                Failure.TRANSACTION_CONFLICT,
                "The settings of the graph kept changing during its move; try again");
    }

    /**
     * The destination reads its clock between the request and the answer (Cristian, "Probabilistic
     * Clock Synchronization", 1989). Only a time outside of that interval proves a difference, and
     * only a short interval excludes one.
     */
    private void requireCloseClocks() {
        for (int reading = 0; reading < READINGS_MAX; reading++) {
            long asked = store.time().toEpochMilli();
            long other = context.call(row, new Message.Time()).number(0);
            long answered = store.time().toEpochMilli();
            Duration skew = Duration.ofMillis(Math.max(asked - other, other - answered));
            if (skew.compareTo(SKEW_MAX) > 0) {
                throw HedgerowException.of(
                        Failure.PRECONDITION_FAILED,
                        "The clock of cell %d differs from that of the graph's current cell by %d s, but the limit is %d s: synchronize the clocks, then move the graph again"
                                .formatted(row.peer(), skew.toSeconds(), SKEW_MAX.toSeconds()));
            }
            renewLease();
            if (answered - asked <= ROUND_TRIP_MAX.toMillis()) {
                return;
            }
        }
        throw HedgerowException.of(
                Failure.UNAVAILABLE,
                "Cell %d answers too slowly to compare its clock with that of the graph's current cell; try again"
                        .formatted(row.peer()));
    }

    private long diskBytes() {
        return context.extents(row).stream()
                .mapToLong(each -> store.versions().bytes(each.scope()))
                .sum();
    }

    /**
     * Copies until a pass is small. Writers can be faster than the copy, so the passes are limited.
     */
    private void catchUp(Transfers.Export export) {
        assert row.state() == State.COPYING : "only one pass runs while writes pause";
        int passes = 1;
        while (export.pass(this::send) > CAUGHT_UP_BYTES && passes < PASSES_MAX) {
            passes++;
        }
    }

    private void send(byte[] page) {
        var _ = context.call(row, new Message.Page(pagesSent++, page));
        bytesSent += page.length;
        renewLease();
    }

    /** Renews the lease of this thread, and fails if the move was aborted. */
    private void renewLease() {
        if (row.state() == State.COPYING && context.isOlder(row, RENEWAL_INTERVAL)) {
            row =
                    store.transact(tx ->
                            context.advance(
                                    tx,
                                    require(tx, State.COPYING),
                                    State.COPYING,
                                    new Detail.Sent(bytesSent)));
        }
    }

    private Custody require(Reader reader, State state) {
        return MoveContext.require(reader, row.root(), row.epoch(), state);
    }

    /**
     * Stops the writes. Returns false while an operation, a bulk load or other work is in flight.
     */
    private boolean trySeal() {
        try {
            row =
                    store.transact(tx -> {
                        Custody now = require(tx, State.COPYING);
                        if (now.graphs().stream()
                                .anyMatch(graph -> context.cargo().isBusy(tx, graph))) {
                            return now;
                        }
                        context.extents(now).forEach(each -> context.transfers().seal(tx, each));
                        return context.advance(tx, now, State.SEALED, new Detail.Sent(bytesSent));
                    });
        } catch (HedgerowException e) {
            if (e.failure() != Failure.LOCKED) {
                throw e;
            }
        }
        return row.state() == State.SEALED;
    }

    private Manifest manifest(Reader reader) {
        return Manifest.of(
                row.graphs().stream().map(graph -> manifestEntry(reader, graph)).toList());
    }

    private Manifest.Entry manifestEntry(Reader reader, String graph) {
        return new Manifest.Entry(
                context.cargo().state(reader, graph),
                context.transfers().history(reader, context.cargo().extent(graph)),
                MoveContext.copies(reader, graph));
    }

    /**
     * The commit point. The seal does not cover the manifest, so this returns false if it differs
     * from the staged one.
     */
    private boolean tryRelease(Transaction tx, Manifest staged) {
        Custody sealed = require(tx, State.SEALED);
        if (!manifest(tx).equals(staged)) {
            return false;
        }
        assert sealed.graphs().equals(row.graphs()) && sealed.peer() == row.peer()
                : "a move releases the graphs that it has copied, to the cell that has them";
        for (String graph : sealed.graphs()) {
            context.cargo().release(tx, graph, sealed.peer());
            // Sealing again signals the watches of the graph.
            context.transfers().seal(tx, context.cargo().extent(graph));
        }
        context.advance(tx, sealed, State.RELEASED, Detail.NONE);
        return true;
    }
}
