package dev.hedgerow.cells;

import dev.hedgerow.cells.CellLink.Method;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the registry equal to the catalogs of the cells. The registry reserves what a change needs,
 * the transaction of the cell decides, and the registry then learns the outcome. If the cell's
 * server dies in between, the control cell asks. The question itself aborts a transaction that has
 * not committed, so there is one answer. In the control cell, all of this is one transaction.
 */
public final class CatalogChanges {
    /** An older claim has probably lost its server. */
    static final Duration IN_DOUBT = Duration.ofSeconds(20);

    private static final int RECOVERED_MAX = 1_000;
    private static final Method<Prepare, Placement> PREPARE =
            new Method<>("catalog.prepare", Prepare.class, Placement.class);
    private static final Method<Prepare, Intent> PRECHECK =
            new Method<>("catalog.precheck", Prepare.class, Intent.class);
    private static final Method<Outcome, Placement> SETTLE =
            new Method<>("catalog.settle", Outcome.class, Placement.class);
    private static final Method<Placement, Outcome> DECIDE =
            new Method<>("catalog.decide", Placement.class, Outcome.class);
    private static final System.Logger LOG = System.getLogger(CatalogChanges.class.getName());
    private final Store store;
    private final CellLink link;
    private final Placements placements;
    private final Environment environment;

    private record Prepare(int cell, Intent intent, long nonce) {}

    private record Outcome(Placement prepared, boolean committed) {}

    CatalogChanges(Store store, CellLink link, Placements placements, Environment environment) {
        this.store = store;
        this.link = link;
        this.placements = placements;
        this.environment = environment;
        link.serve(DECIDE, this::decide);
        if (link.isControl()) {
            link.serve(
                    PREPARE,
                    request ->
                            store.transact(tx ->
                                    placements.prepare(
                                            tx,
                                            request.cell(),
                                            request.intent(),
                                            request.nonce())));
            link.serve(
                    PRECHECK,
                    request -> {
                        try (var now = store.snapshot()) {
                            placements.precheck(now, request.cell(), request.intent());
                            return request.intent();
                        }
                    });
            link.serve(
                    SETTLE,
                    outcome ->
                            store.transact(tx ->
                                    placements.settle(
                                            tx, outcome.prepared(), outcome.committed())));
        }
    }

    /** Fails now for what would refuse a new graph in this cell, before its rows are written. */
    public void precheck(String tenant, String actor, String name) {
        var _ =
                link.call(
                        Cell.CONTROL,
                        PRECHECK,
                        new Prepare(
                                link.self(),
                                Intent.create(
                                        new Ids(environment).graph(),
                                        tenant,
                                        actor,
                                        name,
                                        Requirements.NONE),
                                0));
    }

    /**
     * Begins a change. The caller runs one transaction with {@link Change#record}, and then closes
     * it.
     */
    public Change begin() {
        return new Change();
    }

    /** One change of this cell's catalog, over all attempts of its transaction. */
    public final class Change implements AutoCloseable {
        private @Nullable Intent intent;
        private @Nullable Placement prepared;

        private Change() {}

        /**
         * Makes the registry follow if, and only if, the transaction commits. Fails like {@link
         * Placements#prepare}, or with UNAVAILABLE.
         */
        public void record(Transaction tx, Intent next) {
            long nonce = environment.random().nextLong();
            if (link.isControl()) {
                var _ =
                        placements.settle(
                                tx, placements.prepare(tx, Cell.CONTROL, next, nonce), true);
                return;
            }
            if (prepared == null || !next.equals(intent)) {
                close();
                prepared = link.call(Cell.CONTROL, PREPARE, new Prepare(link.self(), next, nonce));
                intent = next;
            }
            if (decision(tx, prepared).isPresent()) {
                throw HedgerowException.of(
                        Failure.UNAVAILABLE,
                        "The change of the graph '%s' took too long, and was abandoned; try again"
                                .formatted(next.name()));
            }
            tx.put(key(prepared), Tuple.of(prepared.changed(), true));
        }

        /** Tells the registry the outcome. If that fails, {@link #recover} does. */
        @Override
        public void close() {
            Placement open = prepared;
            prepared = null;
            if (open != null) {
                var _ = settle(open);
            }
        }
    }

    private static Key key(Placement prepared) {
        return Rows.SPACE.key("outcome", prepared.graph().value());
    }

    /**
     * A later claim exists only after the registry has settled this one, and then ignores the
     * answer.
     */
    private static Optional<Boolean> decision(Reader reader, Placement prepared) {
        return reader.get(key(prepared))
                .map(Reader.Entry::tuple)
                .filter(row -> row.number(0) >= prepared.changed())
                .map(row -> row.bool(1));
    }

    private Outcome decide(Placement prepared) {
        return store.transact(tx -> {
            Optional<Boolean> decided = decision(tx, prepared);
            if (decided.isEmpty()) {
                tx.put(key(prepared), Tuple.of(prepared.changed(), false));
            }
            return new Outcome(prepared, decided.orElse(false));
        });
    }

    private boolean settle(Placement prepared) {
        try {
            var _ = link.call(Cell.CONTROL, SETTLE, link.call(prepared.cell(), DECIDE, prepared));
            return true;
        } catch (HedgerowException e) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "A change of {0} stays in doubt: {1}",
                    prepared.graph(),
                    e.getMessage());
            return false;
        }
    }

    /**
     * Settles the claims in doubt whose cells answer. The control cell calls it with each
     * heartbeat.
     */
    public void recover() {
        long before = store.time().minus(IN_DOUBT).toEpochMilli();
        List<Placement> open;
        try (var now = store.snapshot()) {
            open =
                    PlacementRows.indexed(now, Rows.below("claimed"))
                            .filter(row -> row.changed() < before)
                            .limit(RECOVERED_MAX)
                            .toList();
        }
        var silent = new HashSet<Integer>();
        for (Placement row : open) {
            if (!silent.contains(row.cell()) && !settle(row)) {
                silent.add(row.cell());
            }
        }
    }
}
