package dev.hedgerow.graph.open;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.RowCheck;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives the rows of an open graph that have no id the one that Cypher would: derived from a
 * uniqueness constraint or from the row's {@code identity}, or else random. Not thread-safe.
 */
public final class RowIdentities {
    private static final String ID = "id";

    /** More rows than a transaction has. A bulk load cannot both delete and create one id. */
    private static final int DELETED_MAX = 100_000;

    private final GraphContext context;
    private final String branch;
    private final RowMapper rows;
    private final String incarnation;

    /** A later row with one of these ids is a new entity, although the head has the old one. */
    private final Set<String> deleted = new HashSet<>();

    private OpenRow.@Nullable DerivedIds derived;
    private boolean isEmpty;

    public RowIdentities(GraphContext context, String branch, RowMapper rows) {
        this.context = context;
        this.branch = branch;
        this.rows = rows;
        incarnation =
                rows.schema().isOpen()
                        ? OpenRow.newIncarnation(new Ids(context.environment()))
                        : "";
    }

    /**
     * The row with an id. One that has an id, is invalid or belongs to a typed graph stays as it
     * is.
     */
    public Row identified(Row row) {
        Schema schema = rows.schema();
        return !schema.isOpen()
                ? row
                : switch (row) {
                    case Row.NodeRow node when node.type().equals(OpenRow.NODE) ->
                            new Row.NodeRow(
                                    node.place(),
                                    node.op(),
                                    node.type(),
                                    node.id(),
                                    node.ifVersion(),
                                    withId(
                                            schema.nodes().getFirst(),
                                            node.op(),
                                            node.id(),
                                            node.values(),
                                            List.of()));
                    case Row.EdgeRow edge when edge.type().equals(OpenRow.RELATIONSHIP) ->
                            new Row.EdgeRow(
                                    edge.place(),
                                    edge.op(),
                                    edge.type(),
                                    Optional.empty(),
                                    edge.from(),
                                    edge.to(),
                                    edge.ifVersion(),
                                    withId(
                                            schema.edges().getFirst(),
                                            edge.op(),
                                            edge.id(),
                                            edge.values(),
                                            List.of(edge.from(), edge.to())));
                    default -> row;
                };
    }

    private Map<String, @Nullable Object> withId(
            EntityType type,
            RowOperation op,
            Optional<String> id,
            Map<String, @Nullable Object> values,
            List<List<Object>> ends) {
        if (op == RowOperation.DELETE && deleted.size() < DELETED_MAX) {
            deleted.add(id.orElse(String.valueOf(values.get(ID))).toLowerCase(Locale.ROOT));
        }
        if (values.get(ID) != null
                || (id.isEmpty() && (op == RowOperation.UPDATE || op == RowOperation.DELETE))) {
            return values;
        }
        var all = new LinkedHashMap<String, @Nullable Object>(values);
        all.put(ID, id.orElseGet(new Ids(context.environment()).uuid()::toString));
        if (id.isEmpty()
                && rows.of(type).check().check(all, "", RowCheck.Mode.WHOLE)
                        instanceof RowCheck.Row(Map<Integer, @Nullable Object> typed)) {
            var given = new HashMap<Integer, Object>();
            typed.forEach((number, value) -> given.put(number, Objects.requireNonNull(value)));
            derive(type, OpenRow.of(given), ends)
                    .ifPresent(row -> {
                        all.put(ID, row.id().toString());
                        all.put("identity", row.identity());
                    });
        }
        return all;
    }

    private Optional<OpenRow> derive(EntityType type, OpenRow row, List<List<Object>> ends) {
        List<String> unique =
                OpenRow.identity(
                        rows.of(type).constraints(), row.labels(), row.properties()::containsKey);
        var named =
                new OpenRow(
                        row.id(),
                        row.labels(),
                        unique.isEmpty()
                                ? OpenRow.incarnated(row.identity(), "").stream().sorted().toList()
                                : unique,
                        row.properties());
        var nodes = new ArrayList<UUID>();
        for (List<Object> end : ends) {
            if (rows.of(rows.schema().nodes().getFirst()).check().key(end, "")
                    instanceof RowCheck.Key(List<Object> key)) {
                nodes.add((UUID) key.getFirst());
            }
        }
        if (nodes.size() < ends.size()) {
            return Optional.empty();
        }
        // unify moves a relationship to other ends, where it is still the same entity
        String given = OpenRow.incarnation(row.identity());
        for (int attempt = 0;
                attempt < OpenRow.DerivedIds.ATTEMPTS && !named.identity().isEmpty();
                attempt++) {
            UUID id = derived().of(named, nodes, attempt);
            String fresh = given.isEmpty() ? incarnation : given;
            Optional<String> own =
                    isEmpty
                            ? Optional.of(fresh)
                            : read(head ->
                                    incarnation(
                                            head, ref(type, id, nodes, named), id, named, fresh));
            if (own.isPresent()) {
                return Optional.of(
                        new OpenRow(
                                id,
                                named.labels(),
                                OpenRow.incarnated(named.identity(), own.get()),
                                named.properties()));
            }
        }
        return Optional.empty();
    }

    private static Ref ref(EntityType type, UUID id, List<UUID> ends, OpenRow row) {
        return ends.isEmpty()
                ? new Ref.NodeRef(type.number(), Tuple.of(id))
                : new Ref.EdgeRef(
                        type.number(),
                        Tuple.of(ends.getFirst()),
                        Tuple.of(ends.getLast()),
                        Tuple.of(row.type(), id));
    }

    /**
     * The incarnation of a row under an id; empty unless the id is free, or belongs to the entity
     * with this identity.
     */
    private Optional<String> incarnation(
            BranchOverlay head, Ref ref, UUID id, OpenRow row, String fresh) {
        Optional<OpenRow> stored =
                head.get(space -> space.row(ref))
                        .map(entry -> OpenRow.of(rows.of(ref).decode(entry.value())));
        if (stored.isEmpty()) {
            return Optional.of(fresh)
                    .filter(_ -> head.get(space -> space.row(rows.retired(id))).isEmpty());
        }
        // the deletion of a node also deletes its relationships
        boolean isDeleted =
                deleted.contains(id.toString())
                        || (ref instanceof Ref.EdgeRef edge
                                && Stream.of(edge.from(), edge.to())
                                        .anyMatch(end ->
                                                deleted.contains(String.valueOf(end.get(0)))));
        return stored.filter(old -> !row.losesIdentityTo(old))
                .map(old -> isDeleted ? fresh : OpenRow.incarnation(old.identity()));
    }

    private OpenRow.DerivedIds derived() {
        if (derived == null) {
            isEmpty =
                    read(head ->
                            rows.schema().nodes().stream().allMatch(type -> head.count(type) == 0));
            derived = rows.derivedIds();
        }
        return derived;
    }

    private <T> T read(Function<BranchOverlay, T> reading) {
        try (var head = BranchSnapshot.open(context, new ViewAddress.Head(branch))) {
            return reading.apply(head.layers());
        }
    }
}
