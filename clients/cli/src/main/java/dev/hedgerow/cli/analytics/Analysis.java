package dev.hedgerow.cli.analytics;

import dev.hedgerow.api.Schema;
import java.util.Map;

/**
 * One run of an algorithm.
 *
 * @param at a view that does not change during the run
 * @param options those of the procedure that the user has given
 */
record Analysis(
        String graph, String at, Schema schema, Algorithm algorithm, Map<String, Object> options) {}
