package dev.hedgerow.database;

import java.util.List;
import java.util.Optional;

/**
 * The result of a search.
 *
 * @param hits the hits, best first
 * @param missingVectors the number of searched entities whose vector has not been computed yet
 * @param warnings why the hits may be incomplete, for people
 */
public record SearchResult(List<Hit> hits, long missingVectors, List<String> warnings) {
    /**
     * An entity that matches.
     *
     * @param entity the node or relationship
     * @param score the fused score; higher is better, and comparable only within one result
     * @param passage an excerpt of the matching text, if there is one
     */
    public record Hit(Entity entity, double score, Optional<String> passage) {}
}
