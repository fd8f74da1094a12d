package dev.hedgerow.cypher.tck;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A scenario of the openCypher test suite.
 *
 * @param name folder, feature, title, and the number of the example if there are some
 */
public record Scenario(String name, List<Step> steps) {
    /** A line like {@code When executing query:} with the text or table that follows it. */
    public record Step(String text, @Nullable String document, List<List<String>> table) {}
}
