package dev.hedgerow.memory;

import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.LabelRule.Kind;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.search.IndexOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The names and rules of a memory. A rule that a user has declared under another name counts. */
final class MemorySchema {
    static final String FACT = "Fact";
    static final String ENTITY = "Entity";
    static final String SCOPED_ENTITY = "ScopedEntity";
    static final String ABOUT = "ABOUT";
    static final String SAME_AS = "SAME_AS";
    static final String TEXT = "text";
    static final String SCOPE = "scope";
    static final String WHEN = "when";
    static final String PINNED = "pinned";
    static final String EARLIER = "earlier";
    static final String NAME = "name";
    static final int EARLIER_MAX = 5;

    private static final String ANALYZER = "memory";
    private static final String EMBEDDING = "embedding";

    private static final LabelRule UNIQUE_NAMES =
            rule("entity_name", Kind.UNIQUENESS, ENTITY, NAME, IndexOptions.NONE);
    private static final LabelRule FACT_TERMS = fulltext("fact_terms", FACT, TEXT);
    private static final LabelRule MEANING =
            rule(
                    "fact_meaning",
                    Kind.VECTOR_INDEX,
                    FACT,
                    EMBEDDING,
                    IndexOptions.NONE.with(IndexOptions.EMBED, TEXT));
    private static final List<LabelRule> RULES =
            List.of(
                    UNIQUE_NAMES,
                    rule("fact_text", Kind.RANGE_INDEX, FACT, TEXT, IndexOptions.NONE),
                    rule("fact_pinned", Kind.RANGE_INDEX, FACT, PINNED, IndexOptions.NONE),
                    FACT_TERMS,
                    fulltext("earlier_terms", FACT, EARLIER),
                    fulltext("entity_terms", ENTITY, NAME),
                    rule("fact_scope", Kind.RANGE_INDEX, FACT, SCOPE, IndexOptions.NONE),
                    new LabelRule(
                            "scoped_entity_name",
                            Kind.UNIQUENESS,
                            true,
                            SCOPED_ENTITY,
                            List.of(NAME, SCOPE),
                            "",
                            IndexOptions.NONE),
                    rule(
                            "scoped_entity_scope",
                            Kind.RANGE_INDEX,
                            SCOPED_ENTITY,
                            SCOPE,
                            IndexOptions.NONE),
                    fulltext("scoped_entity_terms", SCOPED_ENTITY, NAME),
                    LabelRule.mergeWith(true, FACT, WHEN, TEXT),
                    LabelRule.mergeWith(true, FACT, EARLIER, TEXT));

    private MemorySchema() {}

    static boolean isEntity(List<String> labels) {
        return labels.contains(ENTITY) || labels.contains(SCOPED_ENTITY);
    }

    private static LabelRule rule(
            String name, Kind kind, String label, String property, IndexOptions options) {
        return new LabelRule(name, kind, true, label, List.of(property), "", options);
    }

    private static LabelRule fulltext(String name, String label, String property) {
        return rule(
                name,
                Kind.FULLTEXT_INDEX,
                label,
                property,
                IndexOptions.NONE.with(IndexOptions.ANALYZER, ANALYZER));
    }

    /**
     * Whether a graph was prepared as a memory: it can search facts, and its entities are names.
     */
    static boolean isMemory(Schema schema) {
        return like(FACT_TERMS, schema).isPresent()
                && like(UNIQUE_NAMES, schema).filter(rule -> rule.kind().isUnique()).isPresent();
    }

    static boolean isBuiltIn(Constraint constraint) {
        return constraint
                .labelRule()
                .filter(rule -> RULES.contains(rule) || rule.equals(MEANING))
                .isPresent();
    }

    /** What a schema lacks. The vector index needs a model. */
    static List<LabelRule> missing(Schema schema, boolean hasModel) {
        return Stream.concat(RULES.stream(), Stream.of(MEANING).filter(_ -> hasModel))
                .filter(rule -> like(rule, schema).isEmpty())
                .toList();
    }

    private static Optional<LabelRule> like(LabelRule wanted, Schema schema) {
        List<Object> subject = wanted.subject();
        return schema.labelRules().stream()
                .filter(rule -> rule.subject().equals(subject))
                .findFirst();
    }

    /** The target of a search by words. Without its index, the texts are indexed in memory. */
    static Map<String, Object> searched(String label, String property) {
        return Map.of(
                "labels", List.of(label), "properties", List.of(property), "analyzer", ANALYZER);
    }

    /** What such a search compares of a text. */
    static Set<String> terms(String text) {
        return IndexOptions.terms(ANALYZER, text);
    }

    /** The index whose vectors the server computes. */
    static Optional<LabelRule> meaning(Schema schema) {
        return like(MEANING, schema).filter(rule -> Schema.EmbeddedProperty.of(rule).isPresent());
    }
}
