package dev.hedgerow.columns.write;

import dev.hedgerow.columns.table.ColumnType;
import dev.hedgerow.columns.table.EntityTable;
import dev.hedgerow.columns.vector.ComputedVectors;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition.ComputedVector;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A node or relationship with a change that the tables do not have yet. */
final class PendingEntity {
    private final EntityKey key;
    private final EntityType type;
    private final boolean created;
    private final Map<Integer, Object> values;
    private final boolean deleted;
    private final Origin origin;
    private @Nullable Map<String, Object> visible;

    /** The entity in the tables: its values, and its computed vectors as queries see them. */
    private record Origin(Map<Integer, Object> values, Map<Integer, Object> vectors) {
        static final Origin NONE = new Origin(Map.of(), Map.of());
    }

    private PendingEntity(
            EntityKey key,
            EntityType type,
            boolean created,
            Map<Integer, Object> values,
            boolean deleted,
            Origin origin) {
        this.origin = origin;
        this.key = key;
        this.type = type;
        this.created = created;
        this.values = values;
        this.deleted = deleted;
    }

    /** A new entity. */
    static PendingEntity created(EntityKey key, EntityType type, Map<Integer, Object> values) {
        return new PendingEntity(key, type, true, values, false, Origin.NONE);
    }

    /** An entity of the tables. */
    static PendingEntity stored(
            EntityKey key, Map<Integer, Object> values, EntityTable table, int row) {
        return new PendingEntity(
                key,
                table.type(),
                false,
                values,
                false,
                new Origin(values, ComputedVectors.of(table, row)));
    }

    /**
     * A new text drops the vector that a writer gave for the old one, unless the statement has
     * given a new one.
     */
    @SuppressWarnings(
            "ReferenceEquality") // an assigned vector is another object, also if it is equal
    PendingEntity with(Map<Integer, Object> changed) {
        Map<Integer, Object> next = changed;
        for (ComputedVector each : type.shape().computedVectors()) {
            int vector = each.vector().number();
            if (each.isOutdated(values, changed)
                    && changed.get(vector) == origin.values().get(vector)) {
                next = new LinkedHashMap<>(next);
                next.remove(vector);
            }
        }
        return new PendingEntity(key, type, created, next, deleted, origin);
    }

    /** Whether the statement has given a vector that would otherwise be computed. */
    @SuppressWarnings("ReferenceEquality") // as above
    boolean hasNewVector() {
        return type.shape().computedVectors().stream()
                .map(each -> each.vector().number())
                .anyMatch(vector ->
                        values.containsKey(vector)
                                && values.get(vector) != origin.values().get(vector));
    }

    PendingEntity withoutRow() {
        return new PendingEntity(key, type, created, values, true, origin);
    }

    EntityKey key() {
        return key;
    }

    EntityType type() {
        return type;
    }

    /** Whether the tables do not have the entity. */
    boolean isCreated() {
        return created;
    }

    boolean isDeleted() {
        return deleted;
    }

    /** Values of the graph by the numbers of their properties. */
    Map<Integer, Object> values() {
        return values;
    }

    /** The properties as queries see them. */
    Map<String, Object> properties() {
        Map<String, Object> known = visible;
        if (known == null) {
            known = new LinkedHashMap<>();
            for (Property property : type.properties()) {
                Object value = values.get(property.number());
                if (value != null) {
                    known.put(property.name(), new ColumnType(property.type()).visible(value));
                }
            }
            for (ComputedVector each : type.shape().computedVectors()) {
                Object computed = origin.vectors().get(each.vector().number());
                if (computed != null && !each.isOutdated(origin.values(), values)) {
                    known.putIfAbsent(each.vector().name(), computed);
                }
            }
            visible = known;
        }
        return known;
    }
}
