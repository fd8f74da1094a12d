package dev.hedgerow.columns.open;

import dev.hedgerow.schema.OpenRow;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The state of a node or relationship, apart from its properties.
 *
 * @param id null for a new entity until it is needed, so that it can be derived from properties
 *     that are set later
 * @param labels for a relationship, its type
 * @param identity see {@link OpenRow}
 * @param source the row of a relationship's first node; -1 for a node
 */
record OpenEntity(
        @Nullable UUID id,
        List<String> labels,
        List<String> identity,
        int source,
        int target,
        boolean isDeleted) {
    /** The mark of a retired id. */
    static OpenEntity retired(UUID id) {
        return new OpenEntity(id, List.of(), List.of(), -1, -1, false);
    }

    /** The id of an entity that has one. */
    UUID knownId() {
        return Objects.requireNonNull(id);
    }

    OpenEntity identified(@Nullable UUID newId, List<String> newIdentity) {
        return new OpenEntity(newId, labels, newIdentity, source, target, isDeleted);
    }

    OpenEntity with(List<String> newLabels) {
        return new OpenEntity(id, newLabels, identity, source, target, isDeleted);
    }

    OpenEntity deleted() {
        return new OpenEntity(id, labels, identity, source, target, true);
    }
}
