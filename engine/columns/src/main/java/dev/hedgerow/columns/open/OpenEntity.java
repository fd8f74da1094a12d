package dev.hedgerow.columns.open;

import dev.hedgerow.columns.table.OpenValueMapper;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The state of a node or relationship.
 *
 * @param id null for a new entity until it is needed, so that it can be derived from properties
 *     that are set later
 * @param labels for a relationship, its type
 * @param identity see {@link OpenRow}
 * @param properties as queries see them
 * @param source the row of a relationship's first node; -1 for a node
 */
record OpenEntity(
        @Nullable UUID id,
        List<String> labels,
        List<String> identity,
        OpenValues.ByName properties,
        int source,
        int target,
        boolean isDeleted) {
    static OpenEntity of(OpenRow row, int source, int target) {
        return new OpenEntity(
                row.id(),
                row.labels(),
                row.identity(),
                OpenValueMapper.visible(row.properties()),
                source,
                target,
                false);
    }

    /** The mark of a retired id. */
    static OpenEntity retired(UUID id) {
        return new OpenEntity(id, List.of(), List.of(), OpenValues.ByName.EMPTY, -1, -1, false);
    }

    /** The id of an entity that has one. */
    UUID knownId() {
        return Objects.requireNonNull(id);
    }

    /** The row of the graph; with the nil UUID if there is no id yet. */
    OpenRow row() {
        return new OpenRow(
                Objects.requireNonNullElse(id, new UUID(0, 0)),
                labels,
                identity,
                OpenValueMapper.typed(properties));
    }

    OpenEntity identified(@Nullable UUID newId, List<String> newIdentity) {
        return new OpenEntity(newId, labels, newIdentity, properties, source, target, isDeleted);
    }

    OpenEntity with(List<String> newLabels, OpenValues.ByName newProperties) {
        return new OpenEntity(id, newLabels, identity, newProperties, source, target, isDeleted);
    }

    OpenEntity deleted() {
        return new OpenEntity(id, labels, identity, properties, source, target, true);
    }
}
