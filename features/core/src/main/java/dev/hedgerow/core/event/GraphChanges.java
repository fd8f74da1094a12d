package dev.hedgerow.core.event;

import dev.hedgerow.kernel.CommitTimestamp;
import java.util.Map;

/**
 * The last changes of a graph's branches and reviews.
 *
 * @param branches the head of each branch, by name
 * @param reviews the commit that changed each of the newest reviews last, by id
 */
record GraphChanges(
        String graph,
        Map<String, CommitTimestamp> branches,
        Map<String, CommitTimestamp> reviews) {}
