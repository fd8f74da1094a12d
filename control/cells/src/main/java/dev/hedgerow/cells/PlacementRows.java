package dev.hedgerow.cells;

import dev.hedgerow.kernel.Actors;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Stores placements as named fields. Indexes and counters are functions of the rows. */
final class PlacementRows {
    private PlacementRows() {}

    static Key key(GraphId graph) {
        return Rows.SPACE.key("placement", graph.value());
    }

    static Key name(String tenant, String name) {
        return Rows.SPACE.key("name", tenant, name);
    }

    /** The counter of the graphs of a token, or of a user with all tokens. */
    static Key created(String tenant, String actor) {
        return Rows.SPACE.key("graphs", tenant, Actors.person(actor));
    }

    static Key slots(int cell) {
        return Rows.SPACE.key("slots", cell);
    }

    static Optional<Placement> find(Reader reader, GraphId graph) {
        return reader.get(key(graph)).map(PlacementRows::decode);
    }

    static Stream<Placement> indexed(Reader reader, KeyRange index) {
        return Rows.stream(reader, index).map(entry -> of(reader, entry));
    }

    static Placement of(Reader reader, Reader.Entry index) {
        return find(reader, new GraphId(index.tuple().string(0)))
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.CORRUPT,
                                "The fleet registry is damaged: its index key %s has no row. Restore the control cell, which holds the registry, from a backup"
                                        .formatted(index.key())));
    }

    static Placement put(Transaction tx, Placement row) {
        Optional<Placement> before = find(tx, row.graph());
        difference(
                before.map(PlacementRows::indexes).orElse(List.of()),
                indexes(row),
                tx::delete,
                key -> tx.put(key, Tuple.of(row.graph().value())));
        difference(
                before.map(PlacementRows::counters).orElse(List.of()),
                counters(row),
                key -> tx.add(key, -1),
                key -> tx.add(key, 1));
        encode(row).update(tx, key(row.graph()));
        return row;
    }

    private static void difference(
            List<Key> before, List<Key> after, Consumer<Key> removed, Consumer<Key> added) {
        before.stream().filter(key -> !after.contains(key)).forEach(removed);
        after.stream().filter(key -> !before.contains(key)).forEach(added);
    }

    private static List<String> names(Placement row) {
        return Stream.concat(
                        Stream.of(row.name()).filter(_ -> row.state().isLive()),
                        row
                                .claim()
                                .filter(claim -> claim.state().isLive())
                                .map(Placement.Claim::name)
                                .stream())
                .distinct()
                .toList();
    }

    private static Stream<Integer> cells(Placement row) {

        return Stream.concat(
                Stream.of(row.cell()).filter(_ -> row.state().isStored()),
                row.destination().stream());
    }

    private static List<Key> indexes(Placement row) {
        String id = row.graph().value();
        var keys = new ArrayList<Key>();
        names(row).forEach(name -> keys.add(name(row.tenant(), name)));
        row.parent()
                .filter(_ -> !names(row).isEmpty())
                .ifPresent(parent -> keys.add(Rows.SPACE.key("subgraph", parent.value(), id)));
        cells(row).forEach(cell -> keys.add(Rows.SPACE.key("cell-graph", cell, id)));
        row.destination().ifPresent(_ -> keys.add(Rows.SPACE.key("moving", id)));
        row.claim().ifPresent(_ -> keys.add(Rows.SPACE.key("claimed", id)));
        if (row.state() == Placement.State.DELETED) {
            keys.add(Rows.SPACE.key("deleted", row.tenant(), row.name(), id));
        }
        return keys;
    }

    private static List<Key> counters(Placement row) {
        var keys = new ArrayList<Key>();
        if (row.state() == Placement.State.DELETED) {
            keys.add(Rows.SPACE.key("deleted-graphs", row.tenant()));
        }
        if (row.parent().isEmpty()) {
            cells(row).forEach(cell -> keys.add(slots(cell)));
        }
        if (!names(row).isEmpty()) {
            keys.add(Rows.SPACE.key("graphs", row.tenant()));
            keys.add(created(row.tenant(), row.actor()));
        }
        return keys;
    }

    private static NamedFields encode(Placement row) {
        Optional<Placement.Claim> claim = row.claim();
        return NamedFields.NONE
                .with("state", row.state())
                .with("tenant", row.tenant())
                .with("actor", row.actor())
                .with("name", row.name())
                .with("parent", row.parent().map(GraphId::value))
                .with("cell", row.cell())
                .with("epoch", row.epoch())
                .with("destination", row.destination())
                .with("claimNonce", claim.map(Placement.Claim::nonce))
                .with("claimState", claim.map(Placement.Claim::state))
                .with("claimName", claim.map(Placement.Claim::name))
                .with(
                        "claimSuccessor",
                        claim.flatMap(Placement.Claim::successor).map(GraphId::value))
                .with("changed", row.changed());
    }

    static Placement decode(Reader.Entry entry) {
        return entry.record(row -> decode(new GraphId(entry.key().tuple().string(1)), row));
    }

    private static Placement decode(GraphId graph, NamedFields row) {
        return new Placement(
                graph,
                row.string("tenant"),
                row.string("actor"),
                row.string("name"),
                row.find("parent", String.class).map(GraphId::new),
                row.integer("cell"),
                Placement.State.valueOf(row.string("state")),
                row.number("epoch"),
                row.findInteger("destination"),
                row.find("claimNonce", Long.class).map(nonce -> claim(nonce, row)),
                row.number("changed"));
    }

    private static Placement.Claim claim(long nonce, NamedFields row) {
        return new Placement.Claim(
                nonce,
                Placement.State.valueOf(row.string("claimState")),
                row.string("claimName"),
                row.find("claimSuccessor", String.class).map(GraphId::new));
    }

    static void checkQuota(Placements.Limits limits, Reader reader, Intent intent) {
        long all = Rows.counter(reader, Rows.SPACE.key("graphs", intent.tenant()));
        if (all >= limits.tenant()) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "The tenant %s has %d graphs, which is its limit (max-graphs-per-tenant): delete some first"
                            .formatted(intent.tenant(), all));
        }
        long own = Rows.counter(reader, created(intent.tenant(), intent.actor()));
        if (own >= limits.actor()) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "%s has created %d graphs, which is the limit (max-graphs-per-token): delete some first"
                            .formatted(Actors.person(intent.actor()), own));
        }
        if (intent.creation().isPresent()) {
            checkDeleted(limits, reader, intent.tenant());
        }
    }

    /** Deleted graphs keep their slots, which other tenants need too. */
    static void checkDeleted(Placements.Limits limits, Reader reader, String tenant) {
        long deleted = Rows.counter(reader, Rows.SPACE.key("deleted-graphs", tenant));
        if (deleted > limits.tenant()) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "The tenant %s has %d deleted graphs, which is more than max-graphs-per-tenant: purge some first"
                            .formatted(tenant, deleted));
        }
    }
}
