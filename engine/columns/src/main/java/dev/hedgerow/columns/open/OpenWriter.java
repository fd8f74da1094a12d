package dev.hedgerow.columns.open;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.table.OpenValueMapper;
import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.GraphWriter;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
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

    /** The identities with that incarnation, which the entities of a statement share. */
    private final Map<List<String>, List<String>> incarnated = new ValueMap<>();

    private Runnable check = () -> {};
    private boolean assigns = true;

    /** The bytes of the values that the tables have already. */
    private long appliedBytes;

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
        incarnated.clear();
    }

    void check() {
        check.run();
    }

    @Override
    public Object asStored(Object value) {
        try {
            return OpenValueMapper.typed(value);
        } catch (IllegalArgumentException _) {
            // no property has such a value, and the creation says why
            return value;
        }
    }

    private static Object stored(String name, Object value) {
        try {
            return OpenValueMapper.typed(value);
        } catch (IllegalArgumentException e) {
            throw CypherError.INVALID_PROPERTY_TYPE.of(
                    "The property '%s' cannot be %s.".formatted(name, e.getMessage()));
        }
    }

    private static void checkNames(Collection<String> labels, Collection<String> properties) {
        OpenRow.problemOfNames(labels, properties)
                .ifPresent(problem -> {
                    throw CypherError.INVALID_ARGUMENT_VALUE.of(
                            "Invalid labels or property names: %s.".formatted(problem));
                });
    }

    private int add(
            boolean isNode,
            List<String> labels,
            long source,
            long target,
            Map<String, Object> properties) {
        checkNames(labels, List.of());
        int row =
                graph.pending()
                        .add(
                                isNode,
                                new OpenEntity(
                                        null,
                                        labels,
                                        List.of(),
                                        (int) source,
                                        (int) target,
                                        false));
        written.add(isNode, row);
        properties.forEach((name, value) -> set(isNode, row, name, stored(name, value)));
        return row;
    }

    private void set(boolean isNode, int row, String name, @Nullable Object value) {
        checkNames(List.of(), List.of(name));
        graph.pending().set(isNode, row, name, value);
    }

    @Override
    public void expectNoAssignments() {
        assigns = false;
    }

    @Override
    public long writtenEntities() {
        return written.size();
    }

    @Override
    public long writtenBytes() {
        return appliedBytes + table(true).properties().bytes() + table(false).properties().bytes();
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
        written.compact();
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
        var _ = identify(true, node, properties);
        return node;
    }

    @Override
    public long mergeRelationship(
            String type, long source, long target, Map<String, Object> properties) {
        long relationship = createRelationship(type, source, target, properties);
        var _ = identify(false, relationship, properties);
        return relationship;
    }

    /** The id of an entity, which a new one gets now. */
    UUID id(boolean isNode, long number) {
        OpenEntity changed = graph.changed(isNode, number);
        return changed != null && changed.id() == null
                ? identify(isNode, number, null)
                : table(isNode).id((int) number);
    }

    /** Gives all new entities ids, before the buffer moves into the tables. */
    void beforeApply() {
        appliedBytes = writtenBytes();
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
     * @param pattern the properties of a {@code MERGE} that has just created the entity; else null
     */
    private UUID identify(boolean isNode, long number, @Nullable Map<String, Object> pattern) {
        OpenEntity entity = table(isNode).entity((int) number);
        PropertyEditor properties = table(isNode).properties();
        List<String> identity =
                OpenRow.identity(
                        schema.labelConstraints(isNode),
                        entity.labels(),
                        name -> properties.get((int) number, name) != null);
        if (identity.isEmpty() && pattern != null) {
            var names = new ArrayList<String>();
            pattern.forEach((name, _) -> names.add(name));
            identity = OpenRow.identity(entity.labels(), names);
        }
        UUID id =
                identity.isEmpty() || entity.isDeleted()
                        ? null
                        : free(
                                isNode,
                                identityOf(isNode, (int) number, entity.identified(null, identity)),
                                ends(entity));
        OpenEntity identified =
                id == null
                        ? entity.identified(ids.uuid(), List.of())
                        : entity.identified(
                                id,
                                incarnated.computeIfAbsent(
                                        identity,
                                        each ->
                                                List.copyOf(
                                                        OpenRow.incarnated(each, incarnation()))));
        table(isNode).set((int) number, identified);
        return identified.knownId();
    }

    /**
     * The row of an entity with only the properties of its identity, and the nil UUID if it has no
     * id yet.
     */
    private OpenRow identityOf(boolean isNode, int row, OpenEntity entity) {
        var all = new TreeMap<String, Object>();
        for (String part : entity.identity()) {
            Object value =
                    part.startsWith(".")
                            ? table(isNode).properties().get(row, part.substring(1))
                            : null;
            if (value != null) {
                all.put(part.substring(1), value);
            }
        }
        return new OpenRow(
                Objects.requireNonNullElse(entity.id(), new UUID(0, 0)),
                entity.labels(),
                entity.identity(),
                OpenValues.ByName.of(all));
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

    /**
     * Makes a change, and retires the entity's id if the values from which it was derived are
     * others afterwards.
     */
    private void change(boolean isNode, int row, char kind, String name, Runnable change) {
        if (!isPart(table(isNode).identity(row), kind, name)) {
            change.run();
            return;
        }
        OpenRow before = identityOf(isNode, row, table(isNode).entity(row));
        change.run();
        if (before.losesIdentityTo(identityOf(isNode, row, table(isNode).entity(row)))) {
            retire(before.id());
        }
    }

    private static boolean isPart(List<String> identity, char kind, String name) {
        for (String part : identity) {
            if (part.length() == name.length() + 1
                    && part.charAt(0) == kind
                    && part.endsWith(name)) {
                return true;
            }
        }
        return false;
    }

    private int beginChange(boolean isNode, long number) {
        var _ = graph.read(isNode, number);
        written.add(isNode, (int) number);
        return (int) number;
    }

    private void retire(UUID id) {
        if (!graph.pending().editor().isRetired(id)) {
            graph.pending().editor().setRetired(id, true);
            written.retire(id);
        }
    }

    @Override
    public void setProperties(boolean isNode, long number, Map<String, @Nullable Object> assigned) {
        int row = beginChange(isNode, number);
        assigned.forEach((name, value) -> {
            Object old = table(isNode).properties().get(row, name);
            Object next = value == null || value.equals(old) ? value : stored(name, value);
            if (!Objects.equals(next, old)) {
                change(isNode, row, '.', name, () -> set(isNode, row, name, next));
            }
        });
    }

    @Override
    public void addLabels(long node, Set<String> labels) {
        relabel(node, labels, true);
    }

    @Override
    public void removeLabels(long node, Set<String> labels) {
        relabel(node, labels, false);
    }

    private void relabel(long node, Set<String> labels, boolean adds) {
        int row = beginChange(true, node);
        for (String label : labels) {
            if (graph.labels(node).contains(label) != adds) {
                OpenEntity old = table(true).entity(row);
                var all = new ArrayList<>(old.labels());
                var _ = adds ? all.add(label) : all.remove(label);
                checkNames(all, List.of());
                change(
                        true,
                        row,
                        ':',
                        label,
                        () -> graph.pending().set(true, row, old.with(List.copyOf(all))));
            }
        }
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
            if (!entity.identity().isEmpty()
                    && derived().isLost(identityOf(isNode, (int) number, entity), ends(entity))) {
                retire(entity.knownId());
            }
            graph.pending().set(isNode, (int) number, entity.deleted());
            written.add(isNode, (int) number);
        }
    }
}
