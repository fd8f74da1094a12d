package dev.hedgerow.cypher;

import java.util.List;

/**
 * What a transaction has to know about the changes of a run.
 *
 * @param bytes their memory, about
 * @param deferred the further bytes for the keys of updated entities, which a batch does not need
 * @param saved the further bytes that they would need with an object for each row
 * @param merged each node and relationship that a {@code MERGE} created, as lists, sets and maps
 *     that are equal for equal patterns
 * @param assignments include those of nested queries
 */
public record Writes(
        long bytes, long deferred, long saved, List<Object> merged, Assignments assignments) {
    public static final Writes NONE = new Writes(0, 0, 0, List.of(), Assignments.NONE);
}
