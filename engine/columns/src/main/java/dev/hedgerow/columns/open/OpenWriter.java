package dev.hedgerow.columns.open;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.table.OpenValueMapper;
import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.GraphWriter;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Checks the names and values that a statement writes to an open graph, and gives new entities
 * their ids; see {@link OpenRow}.
 */
final class OpenWriter implements GraphWriter {
    private final WritableOpenGraph graph;
    private final Schema schema;
    private final Ids ids;

    private final WrittenEntities written = new WrittenEntities();
    private OpenRow.@Nullable DerivedIds derived;

    /** One for all entities of a statement, so that the column of identities has few values. */
    private @Nullable String incarnation;

    private Runnable check = () -> {};
    private boolean assigns = true;

    OpenWriter(WritableOpenGraph graph, Schema schema, Ids ids) {
        this.graph = graph;
        this.schema = schema;
        this.ids = ids;
    }

    WrittenEntities written() {
        return written;
    }

    @Override
    public void begin(Runnable checkDeadline) {
        check = checkDeadline;
        incarnation = null;
    }

    void check() {
        check.run();
    }

    @Override
    public Object asStored(Object value) {
        try {
            return OpenValueMapper.visible(OpenValueMapper.typed(value));
        } catch (IllegalArgumentException _) {
            // no property has such a value, and the creation says why
            return value;
        }
    }

    /**
     * @param old the value that the property has, which is valid already
     */
    private static Object stored(String name, Object value, @Nullable Object old) {
        try {
            return old != null && value.equals(old)
                    ? old
                    : OpenValueMapper.visible(OpenValueMapper.typed(value));
        } catch (IllegalArgumentException e) {
            throw CypherError.INVALID_PROPERTY_TYPE.of(
                    "The property '%s' cannot be %s.".formatted(name, e.getMessage()));
        }
    }

    private static void checkNames(Collection<String> labels, Collection<String> properties) {
        OpenRow.problemOfNames(labels, properties)
                .ifPresent(problem -> {
                    throw CypherError.INVALID_ARGUMENT_VALUE.of(
                            "This cannot be stored: %s.".formatted(problem));
                });
    }

    private int add(
            boolean isNode,
            List<String> labels,
            long source,
            long target,
            Map<String, Object> properties) {
        OpenValues.ByName stored =
                OpenValues.ByName.of(properties).map((name, value) -> stored(name, value, null));
        checkNames(labels, stored.names());
        var entity =
                new OpenEntity(null, labels, List.of(), stored, (int) source, (int) target, false);
        int row = graph.pending().add(isNode, entity);
        written.put(isNode, row, null, entity);
        return row;
    }

    private void put(boolean isNode, long number, OpenEntity before, OpenEntity after) {
        graph.pending().set(isNode, (int) number, after);
        written.put(isNode, (int) number, before, after);
    }

    @Override
    public void expectNoAssignments() {
        assigns = false;
    }

    @Override
    public Map<String, Object> held(boolean isNode, long number) {
        return table(isNode).exists((int) number)
                ? table(isNode).entity((int) number).properties()
                : Map.of();
    }

    /** Not while a new entity can still get the unique values from which its id is derived. */
    @Override
    public boolean compact() {
        for (boolean isNode : List.of(true, false)) {
            if (assigns
                    && schema.labelConstraints(isNode).stream()
                            .anyMatch(rule -> rule.kind().isUnique())
                    && table(isNode).changed().values().stream()
                            .anyMatch(each -> each.id() == null)) {
                return false;
            }
        }
        var _ = graph.apply();
        written.forgetStates();
        return true;
    }

    private OpenTableEditor table(boolean ofNodes) {
        return graph.pending().editor().table(ofNodes);
    }

    @Override
    public long createNode(Set<String> labels, Map<String, Object> properties) {
        return add(true, List.copyOf(labels), -1, -1, properties);
    }

    @Override
    public long createRelationship(
            String type, long source, long target, Map<String, Object> properties) {
        for (long end : new long[] {source, target}) {
            if (!table(true).exists((int) end)) {
                var _ = graph.read(true, end);
            }
        }
        return add(false, List.of(type), source, target, properties);
    }

    @Override
    public long mergeNode(Set<String> labels, Map<String, Object> properties) {
        long node = createNode(labels, properties);
        var _ = identify(true, node, true);
        return node;
    }

    @Override
    public long mergeRelationship(
            String type, long source, long target, Map<String, Object> properties) {
        long relationship = createRelationship(type, source, target, properties);
        var _ = identify(false, relationship, true);
        return relationship;
    }

    /** The id of an entity, which a new one gets now. */
    UUID id(boolean isNode, long number) {
        OpenEntity changed = graph.changed(isNode, number);
        return changed != null && changed.id() == null
                ? identify(isNode, number, false)
                : table(isNode).id((int) number);
    }

    /** Gives all new entities ids. */
    void assignIds() {
        for (boolean isNode : List.of(true, false)) {
            for (int row : List.copyOf(table(isNode).changed().keySet())) {
                if ((row & Chunk.MASK) == 0) {
                    check();
                }
                var _ = id(isNode, row);
            }
        }
    }

    /**
     * @param isMerged whether the entity is a pattern of {@code MERGE}, with nothing set yet
     */
    private UUID identify(boolean isNode, long number, boolean isMerged) {
        OpenEntity entity = table(isNode).entity((int) number);
        List<String> identity =
                OpenRow.identity(
                        schema.labelConstraints(isNode), entity.labels(), entity.properties());
        if (identity.isEmpty() && isMerged) {
            identity = OpenRow.identity(entity.labels(), entity.properties().keySet());
        }
        UUID id =
                identity.isEmpty() || entity.isDeleted()
                        ? null
                        : free(isNode, entity.identified(null, identity).row(), ends(entity));
        OpenEntity identified =
                id == null
                        ? entity.identified(ids.uuid(), List.of())
                        : entity.identified(id, OpenRow.incarnated(identity, incarnation()));
        table(isNode).set((int) number, identified);
        written.put(isNode, (int) number, null, identified);
        return identified.knownId();
    }

    /**
     * They are part of a relationship's key, so equal ids with other ends would be two
     * relationships.
     */
    private List<UUID> ends(OpenEntity entity) {
        return entity.source() < 0
                ? List.of()
                : List.of(id(true, entity.source()), id(true, entity.target()));
    }

    private String incarnation() {
        if (incarnation == null) {
            incarnation = OpenRow.newIncarnation(ids);
        }
        return incarnation;
    }

    private OpenRow.DerivedIds derived() {
        if (derived == null) {
            derived = new OpenRow.DerivedIds(schema);
        }
        return derived;
    }

    private @Nullable UUID free(boolean isNode, OpenRow row, List<UUID> ends) {
        for (int attempt = 0; attempt < OpenRow.DerivedIds.ATTEMPTS; attempt++) {
            UUID id = derived().of(row, ends, attempt);
            if (table(isNode).find(id) < 0 && !graph.pending().editor().isRetired(id)) {
                return id;
            }
        }
        return null;
    }

    private void change(boolean isNode, long number, UnaryOperator<OpenEntity> change) {
        var _ = graph.read(isNode, number);
        OpenEntity before = table(isNode).entity((int) number);
        OpenEntity after = change.apply(before);
        if (!before.identity().isEmpty() && before.row().losesIdentityTo(after.row())) {
            retire(before.knownId());
        }
        put(isNode, number, before, after);
    }

    private void retire(UUID id) {
        if (!graph.pending().editor().isRetired(id)) {
            graph.pending().editor().setRetired(id, true);
            written.retire(id);
        }
    }

    @Override
    public void setProperties(boolean isNode, long number, Map<String, @Nullable Object> assigned) {
        change(
                isNode,
                number,
                old -> {
                    assigned.replaceAll((name, value) ->
                            value == null ? null : stored(name, value, old.properties().get(name)));
                    checkNames(List.of(), assigned.keySet());
                    return old.with(old.labels(), old.properties().with(assigned));
                });
    }

    @Override
    public void addLabels(long node, Set<String> labels) {
        change(
                true,
                node,
                old -> {
                    var all = new ArrayList<>(old.labels());
                    for (String label : labels) {
                        if (!old.labels().contains(label)) {
                            all.add(label);
                        }
                    }
                    checkNames(all, List.of());
                    return old.with(List.copyOf(all), old.properties());
                });
    }

    @Override
    public void removeLabels(long node, Set<String> labels) {
        change(
                true,
                node,
                old ->
                        old.with(
                                old.labels().stream()
                                        .filter(label -> !labels.contains(label))
                                        .toList(),
                                old.properties()));
    }

    @Override
    public void deleteNode(long node) {
        delete(true, node);
    }

    @Override
    public void deleteRelationship(long relationship) {
        delete(false, relationship);
    }

    private void delete(boolean isNode, long number) {
        if (table(isNode).exists((int) number)) {
            graph.log().add(isNode, (int) number);
            OpenEntity entity = table(isNode).entity((int) number);
            if (!entity.identity().isEmpty() && derived().isLost(entity.row(), ends(entity))) {
                retire(entity.knownId());
            }
            put(isNode, number, entity, entity.deleted());
        }
    }
}
