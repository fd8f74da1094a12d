package dev.hedgerow.simulation.fleet;

import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.CellRegistry;
import dev.hedgerow.cells.Intent;
import dev.hedgerow.cells.Placement;
import dev.hedgerow.cells.Placements;
import dev.hedgerow.cells.Requirements;
import dev.hedgerow.cells.Tier;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.fleet.ClientHistory.GraphRecord;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Creates, renames, moves and deletes graphs in the registry, as cells do. A claim or a move that
 * it leaves open is ended by any client.
 */
record PlacementClient(
        Store store, Environment environment, ClientHistory history, RandomGenerator random) {
    private static final int CELLS = 4;
    private static final int NAMES = 40;
    private static final Set<Failure> REFUSALS =
            Set.of(
                    Failure.ALREADY_EXISTS,
                    Failure.NO_CAPACITY,
                    Failure.LIMIT_EXCEEDED,
                    Failure.GRAPH_NOT_FOUND,
                    Failure.INVALID_REQUEST,
                    Failure.MOVED);

    /** A clock that stands still: no cell is silent, and only their order dates the rows. */
    private Clock clock() {
        return environment.withTime(() -> Instant.EPOCH).clock();
    }

    private Placements placements() {
        return new Placements(FleetWorkload.LIMITS, clock());
    }

    /** Creates the cells, unless they exist. */
    void found() {
        var cells = new CellRegistry(clock());
        store.transact(tx -> {
            for (int i = cells.all(tx).size(); i < CELLS; i++) {
                Tier tier = FleetWorkload.TIERS.get(i % FleetWorkload.TIERS.size());
                cells.put(tx, tier);
                cells.report(
                        tx,
                        cells.create(tx, "cell" + i, tier.name()).number(),
                        new Cell.Report(List.of(), "", new Cell.Load(0, 1L << 40, 1L << 40, 0)));
            }
            return cells;
        });
    }

    void act() {
        try {
            switch (random.nextInt(12)) {
                case 0, 1, 2, 3, 4 -> create();
                case 5 -> cordon("cell" + random.nextInt(CELLS), random.nextInt(3) == 0);
                default -> history.any(random).ifPresent(this::change);
            }
        } catch (HedgerowException e) {
            InvariantViolation.unless(
                    e.failure() != Failure.PLACEMENT_NOT_FOUND,
                    "an acknowledged graph is not found: %s",
                    e);
            if (!REFUSALS.contains(e.failure())) {
                history.counts().lose();
                throw e;
            }
            history.counts().refuse();
        }
    }

    private void cordon(String cell, boolean isCordoned) {
        store.transact(tx -> new CellRegistry(clock()).cordon(tx, cell, isCordoned));
    }

    private String name() {
        return "g" + random.nextInt(NAMES);
    }

    private void create() {
        Optional<String> parent =
                history.any(random)
                        .filter(_ -> random.nextInt(3) == 0)
                        .map(graph -> graph.creation.graph().value());
        var wanted =
                new Requirements(
                        Optional.of(FleetWorkload.TIERS.get(random.nextInt(2)).name())
                                .filter(_ -> parent.isEmpty()),
                        Optional.empty(),
                        Optional.empty(),
                        parent);
        Intent intent =
                Intent.create(
                        new Ids(environment).graph(),
                        "default",
                        random.nextBoolean() ? "anna" : "bert",
                        name(),
                        wanted);
        int cell =
                store.transact(tx ->
                                placements().explain(tx, intent.tenant(), intent.name(), wanted))
                        .require(intent.name())
                        .number();
        GraphRecord graph = history.asks(intent);
        graph.unsure = true;
        try {
            apply(graph, cell, intent);
        } catch (HedgerowException e) {
            graph.unsure = !REFUSALS.contains(e.failure());
            throw e;
        }
    }

    private void apply(GraphRecord graph, int cell, Intent intent) {
        long nonce = random.nextLong();
        Placement prepared;
        do {
            prepared = told(graph, tx -> placements().prepare(tx, cell, intent, nonce));
        } while (random.nextInt(4) == 0);
        settle(graph, prepared);
    }

    private void settle(GraphRecord graph, Placement prepared) {
        boolean commits = random.nextInt(8) > 0;
        graph.removalAsked |= !commits;
        var _ = told(graph, tx -> placements().settle(tx, prepared, commits));
    }

    private Placement told(GraphRecord graph, Function<Transaction, Placement> request) {
        Placement row = store.transact(request);
        history.told(graph, row);
        return row;
    }

    private void change(GraphRecord graph) {
        Placement row = told(graph, tx -> placements().require(tx, graph.creation.graph()));
        int choice = random.nextInt(CELLS);
        if (row.claim().isPresent()) {
            settle(graph, row);
        } else if (row.state() == Placement.State.MOVING) {
            store.transact(tx ->
                    placements()
                            .endMove(
                                    tx, row.parent().orElse(row.graph()), row.epoch(), choice > 0));
        } else if (random.nextInt(4) == 0) {
            var _ =
                    told(
                            graph,
                            tx -> placements().beginMove(tx, row.graph(), choice, 0).getFirst());
        } else {
            Placement.State next =
                    List.of(
                                    Placement.State.ACTIVE,
                                    Placement.State.DELETED,
                                    Placement.State.PURGED,
                                    Placement.State.PURGED)
                            .get(choice);
            graph.removalAsked |= !next.isLive();
            apply(
                    graph,
                    row.cell(),
                    new Intent(
                            row.graph(),
                            row.tenant(),
                            row.actor(),
                            next.isLive() ? name() : row.name(),
                            next,
                            Optional.empty()));
        }
    }
}
