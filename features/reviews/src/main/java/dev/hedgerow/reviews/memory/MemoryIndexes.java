package dev.hedgerow.reviews.memory;

import dev.hedgerow.core.Core;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.LabelRule.Kind;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The constraint and the indexes of a memory. A rule that a user has declared under another name
 * counts.
 */
public final class MemoryIndexes {
    private MemoryIndexes() {}

    /**
     * Whether a graph was prepared as a memory: it can search facts, and its entities are names.
     */
    public static boolean isMemory(Schema schema) {
        return has(schema, Kind.FULLTEXT_INDEX, "Fact", "text") && hasUniqueNames(schema);
    }

    private static boolean hasUniqueNames(Schema schema) {
        return has(schema, Kind.UNIQUENESS, "Entity", "name")
                || has(schema, Kind.KEY, "Entity", "name");
    }

    /** The commands that declare what a schema lacks. The vector index needs a model. */
    static List<String> missing(Core core, Schema schema) {
        var commands = new ArrayList<String>();
        if (!hasUniqueNames(schema)) {
            commands.add(
                    "CREATE CONSTRAINT entity_name IF NOT EXISTS FOR (e:Entity) REQUIRE e.name IS UNIQUE");
        }
        if (!has(schema, Kind.RANGE_INDEX, "Fact", "text")
                && !has(schema, Kind.UNIQUENESS, "Fact", "text")) {
            commands.add("CREATE INDEX fact_text IF NOT EXISTS FOR (f:Fact) ON f.text");
        }
        if (!has(schema, Kind.FULLTEXT_INDEX, "Fact", "text")) {
            commands.add(
                    "CREATE FULLTEXT INDEX fact_words IF NOT EXISTS FOR (f:Fact) ON EACH [f.text] OPTIONS {indexConfig: {`fulltext.analyzer`: 'english'}}");
        }
        if (!has(schema, Kind.VECTOR_INDEX, "Fact", "embedding")
                && core.queries().hasModel(Optional.empty())) {
            commands.add(
                    "CREATE VECTOR INDEX fact_meaning IF NOT EXISTS FOR (f:Fact) ON f.embedding OPTIONS {indexConfig: {`hedgerow.embed`: 'text'}}");
        }
        return commands;
    }

    private static boolean has(Schema schema, Kind kind, String label, String property) {
        return find(schema, kind, label, property).isPresent();
    }

    private static Optional<LabelRule> find(
            Schema schema, Kind kind, String label, String property) {
        return schema.labelRules().stream()
                .filter(rule ->
                        rule.kind() == kind
                                && rule.isOfNodes()
                                && rule.labels().equals(List.of(label))
                                && rule.properties().equals(List.of(property)))
                .findFirst();
    }

    /** What a search by words reads. Without an index, the texts are indexed in memory. */
    static Object words(Schema schema) {
        return find(schema, Kind.FULLTEXT_INDEX, "Fact", "text")
                .<Object>map(LabelRule::name)
                .orElse(
                        Map.of(
                                "labels",
                                List.of("Fact"),
                                "properties",
                                List.of("text"),
                                "analyzer",
                                "english"));
    }

    /** The index whose vectors the node computes. */
    static Optional<LabelRule> meaning(Schema schema) {
        return find(schema, Kind.VECTOR_INDEX, "Fact", "embedding")
                .filter(rule -> Schema.EmbeddedProperty.of(rule).isPresent());
    }
}
