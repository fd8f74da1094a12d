package dev.hedgerow.columns.write;

import dev.hedgerow.columns.table.ColumnType;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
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
    private @Nullable Map<String, Object> visible;

    private PendingEntity(
            EntityKey key,
            EntityType type,
            boolean created,
            Map<Integer, Object> values,
            boolean deleted) {
        this.key = key;
        this.type = type;
        this.created = created;
        this.values = values;
        this.deleted = deleted;
    }

    /** A new entity. */
    static PendingEntity created(EntityKey key, EntityType type, Map<Integer, Object> values) {
        return new PendingEntity(key, type, true, values, false);
    }

    /** An entity of the tables. */
    static PendingEntity stored(EntityKey key, EntityType type, Map<Integer, Object> values) {
        return new PendingEntity(key, type, false, values, false);
    }

    PendingEntity with(Map<Integer, Object> changed) {
        return new PendingEntity(key, type, created, changed, deleted);
    }

    PendingEntity withoutRow() {
        return new PendingEntity(key, type, created, values, true);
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
            visible = known;
        }
        return known;
    }
}
