package dev.hedgerow.moves;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.moves.Custody.State;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Transfers;
import dev.hedgerow.store.Tuple;
import java.time.Duration;

/** One attempt to send a graph, up to the commit point. It runs on one thread of the source. */
final class Departure {
    /** A pass of this size is short enough for the seal. */
    private static final long CAUGHT_UP_BYTES = 256 << 10;

    private static final Duration SKEW_MAX = Duration.ofSeconds(10);
    private static final Duration ROUND_TRIP_MAX = Duration.ofSeconds(5);
    private static final int READINGS_MAX = 5;
    private static final int PASSES_MAX = 8;
    private static final int STAGES_MAX = 5;

    /** Other moves wait meanwhile. The time of the copy is added, because giving up wastes it. */
    private static final Duration BUSY_MAX = Duration.ofSeconds(30);

    private static final Duration BUSY_PAUSE = Duration.ofMillis(50);
    private static final Duration REPORT = Duration.ofSeconds(1);

    private final MoveContext context;
    private final Store store;
    private final Clock clock;
    private Custody row;
    private long pages;
    private long bytes;

    Departure(MoveContext context, Custody row) {
        this.context = context;
        this.row = row;
        store = context.store();
        clock = context.environment().clock();
    }

    /** Returns the monotonic time at which writes began to pause. */
    long run() {
        context.reached(Moves.Step.STARTED);
        checkClocks();
        while (!context.call(
                        row,
                        Message.Type.BEGIN,
                        context.cell(),
                        Tuple.ofAll(row.graphs()),
                        store.transact(this::manifest),
                        diskBytes())
                .bool(0)) {
            report();
        }
        long begun = clock.nanos();
        long paused;
        try (Transfers.Export export = context.transfers().export(context.extents(row))) {
            catchUp(export);
            context.reached(Moves.Step.COPIED);
            Deadline deadline = clock.deadline(BUSY_MAX.plusNanos(clock.nanos() - begun));
            for (paused = clock.nanos(); !seal(); paused = clock.nanos()) {
                if (deadline.passed(clock)) {
                    throw HedgerowException.of(
                            Failure.LOCKED,
                            "Operations, bulk loads or undelivered events keep the graph busy: wait for them, or cancel them");
                }
                clock.sleep(BUSY_PAUSE);
                report();
                catchUp(export);
            }
            context.reached(Moves.Step.SEALED);
            var _ = export.pass(this::send);
        }
        for (int stage = 0; stage < STAGES_MAX; stage++) {
            Tuple manifest = store.transact(this::manifest);
            var _ = context.call(row, Message.Type.STAGE, pages, stage, manifest);
            context.reached(Moves.Step.PREPARED);
            if (store.transact(tx -> release(tx, manifest))) {
                context.reached(Moves.Step.RELEASED);
                return paused;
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
    private void checkClocks() {
        for (int reading = 0; reading < READINGS_MAX; reading++) {
            long asked = store.time().toEpochMilli();
            long other = context.call(row, Message.Type.TIME).number(0);
            long answered = store.time().toEpochMilli();
            Duration skew = Duration.ofMillis(Math.max(asked - other, other - answered));
            if (skew.compareTo(SKEW_MAX) > 0) {
                throw HedgerowException.of(
                        Failure.PRECONDITION_FAILED,
                        "The clock of cell %d differs from the source's by %d s, and %d s are allowed: correct the wrong one"
                                .formatted(row.peer(), skew.toSeconds(), SKEW_MAX.toSeconds()));
            }
            report();
            if (answered - asked <= ROUND_TRIP_MAX.toMillis()) {
                return;
            }
        }
        throw HedgerowException.of(
                Failure.UNAVAILABLE,
                "Cell %d answers too slowly to compare its clock with the source's; try again"
                        .formatted(row.peer()));
    }

    private long diskBytes() {
        return context.extents(row).stream()
                .mapToLong(each -> store.versions().bytes(each.scope()))
                .sum();
    }

    private void catchUp(Transfers.Export export) {
        int passes = 1;
        while (export.pass(this::send) > CAUGHT_UP_BYTES && passes < PASSES_MAX) {
            passes++;
        }
    }

    private void send(byte[] page) {
        var _ = context.call(row, Message.Type.PAGE, pages++, page);
        bytes += page.length;
        report();
    }

    /** Renews the lease of this thread, and fails if the move was aborted. */
    private void report() {
        if (row.state() == State.COPYING && context.isOlder(row, REPORT)) {
            row =
                    store.transact(tx ->
                            context.advance(tx, require(tx, State.COPYING), State.COPYING, bytes));
        }
    }

    private Custody require(Reader reader, State state) {
        return MoveContext.require(reader, row.root(), row.epoch(), state);
    }

    private boolean seal() {
        try {
            row =
                    store.transact(tx -> {
                        Custody now = require(tx, State.COPYING);
                        if (now.graphs().stream()
                                .anyMatch(graph -> context.cargo().isBusy(tx, graph))) {
                            return now;
                        }
                        context.extents(now).forEach(each -> context.transfers().seal(tx, each));
                        return context.advance(tx, now, State.SEALED, bytes);
                    });
        } catch (HedgerowException e) {
            if (e.failure() != Failure.LOCKED) {
                throw e;
            }
        }
        return row.state() == State.SEALED;
    }

    /** {@code (state, history, cells with copies)} of each graph. */
    private Tuple manifest(Reader reader) {
        return Tuple.ofAll(
                row.graphs().stream()
                        .map(graph ->
                                Tuple.of(
                                        context.cargo().state(reader, graph),
                                        context.transfers()
                                                .history(reader, context.cargo().extent(graph)),
                                        Tuple.ofAll(MoveContext.copies(reader, graph))))
                        .toList());
    }

    /** The seal does not cover the manifest, so it is validated here. */
    private boolean release(Transaction tx, Tuple staged) {
        Custody sealed = require(tx, State.SEALED);
        if (!manifest(tx).equals(staged)) {
            return false;
        }
        for (String graph : sealed.graphs()) {
            context.cargo().release(tx, graph, sealed.peer());
            // signals the watches of the graph
            context.transfers().seal(tx, context.cargo().extent(graph));
        }
        context.advance(tx, sealed, State.RELEASED);
        return true;
    }
}
