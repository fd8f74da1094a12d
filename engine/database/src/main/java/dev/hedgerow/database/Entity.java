package dev.hedgerow.database;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An immutable copy of a node or relationship, which stays valid after the database is closed. Two
 * copies are equal if they have the same state; compare {@link #elementId} to recognize an entity
 * across commits.
 */
public sealed interface Entity permits Node, Relationship {
    /**
     * Returns the value of Cypher's {@code elementId()}, which identifies the entity on all
     * branches of its graph.
     */
    String elementId();

    /** Returns the non-null properties by name, with the value types listed at {@link Row}. */
    Map<String, Object> properties();

    /** Returns the value of a property, or null if the entity does not have it. */
    default @Nullable Object property(String name) {
        return properties().get(name);
    }
}
