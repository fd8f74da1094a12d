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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Gives the rows of an open graph that have no id the one that Cypher would: derived from a
 * uniqueness constraint or from the row's {@code identity}, or else random. Not thread-safe.
 */
public final class RowIdentities {
    private static final String ID = "id";

    private final GraphContext context;
    private final String branch;
    private final RowMapper rows;
    private OpenRow.@Nullable DerivedIds derived;
    private boolean isEmpty;

    public RowIdentities(GraphContext context, String branch, RowMapper rows) {
        this.context = context;
        this.branch = branch;
        this.rows = rows;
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
                OpenRow.identity(rows.of(type).constraints(), row.labels(), row.properties());
        var named =
                new OpenRow(
                        row.id(),
                        row.labels(),
                        unique.isEmpty() ? row.identity().stream().sorted().toList() : unique,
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
        return IntStream.range(0, named.identity().isEmpty() ? 0 : OpenRow.DerivedIds.ATTEMPTS)
                .mapToObj(attempt -> derived().of(named, nodes, attempt))
                .filter(id -> isEmpty || read(head -> isUsable(head, type, id, nodes, named)))
                .findFirst()
                .map(id -> new OpenRow(id, named.labels(), named.identity(), named.properties()));
    }

    /** Whether an id is free, or belongs to the entity with this identity. */
    private boolean isUsable(
            BranchOverlay head, EntityType type, UUID id, List<UUID> ends, OpenRow row) {
        Ref ref =
                ends.isEmpty()
                        ? new Ref.NodeRef(type.number(), Tuple.of(id))
                        : new Ref.EdgeRef(
                                type.number(),
                                Tuple.of(ends.getFirst()),
                                Tuple.of(ends.getLast()),
                                Tuple.of(row.type(), id));
        return head.get(space -> space.row(ref))
                .map(entry -> !row.losesIdentityTo(OpenRow.of(rows.of(type).decode(entry.value()))))
                .orElseGet(() -> head.get(space -> space.row(rows.retired(id))).isEmpty());
    }

    private OpenRow.DerivedIds derived() {
        if (derived == null) {
            isEmpty =
                    read(head ->
                            rows.schema().nodes().stream().allMatch(type -> head.count(type) == 0));
            derived = new OpenRow.DerivedIds(rows.schema());
        }
        return derived;
    }

    private boolean read(Predicate<BranchOverlay> test) {
        try (var head = BranchSnapshot.open(context, new ViewAddress.Head(branch))) {
            return test.test(head.layers());
        }
    }
}
