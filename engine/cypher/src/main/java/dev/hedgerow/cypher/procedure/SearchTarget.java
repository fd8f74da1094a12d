package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.cypher.SchemaRule.Kind;
import dev.hedgerow.cypher.ValueTypes;
import dev.hedgerow.cypher.value.ValueFormat;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.search.IndexDefinition;
import dev.hedgerow.search.IndexOptions;
import dev.hedgerow.search.Population;
import dev.hedgerow.search.Searcher;
import dev.hedgerow.search.TextQuery;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What one call searches: a declared index, or labels and properties without one.
 *
 * @param properties those of the index in which a text is sought
 */
record SearchTarget(Call call, IndexDefinition index, List<String> properties) {
    private static final int NAMES_MAX = 64;
    private static final int DIMENSIONS_MAX = 1 << 16;

    /** As in Neo4j. */
    private static final long AWAIT_SECONDS = 300;

    private static SearchTarget of(Call call, SchemaRule rule) {
        return new SearchTarget(
                call,
                definition(
                        rule.kind(),
                        rule.isOfNodes(),
                        rule.labels(),
                        rule.properties(),
                        rule.options(),
                        true),
                rule.properties());
    }

    private static IndexDefinition definition(
            Kind kind,
            boolean isOfNodes,
            List<String> labels,
            List<String> properties,
            IndexOptions options,
            boolean isDeclared) {
        return new IndexDefinition(
                isOfNodes,
                labels,
                properties,
                kind == Kind.VECTOR_INDEX ? options.vectors() : options.text(),
                isDeclared);
    }

    /** The index whose name is the first argument. */
    static SearchTarget named(Call call, Kind kind) {
        String name = call.get(String.class, 0);
        for (SchemaRule rule : call.graph().vocabulary().rules()) {
            if (rule.kind() == kind && rule.name().equals(name)) {
                return of(call, rule);
            }
        }
        throw call.failure(missing(kind, name));
    }

    /** Applications look for the first words, which are those of Neo4j. */
    static String missing(Kind kind, String name) {
        return "There is no such %s schema index: '%.300s'. SHOW INDEXES lists them."
                .formatted(kind == Kind.VECTOR_INDEX ? "vector" : "fulltext", name);
    }

    /** The first argument is a name, or a map with labels and properties. */
    static SearchTarget of(Call call, Kind kind) {
        if (call.value(0) instanceof String) {
            return named(call, kind);
        }
        String setting = kind == Kind.VECTOR_INDEX ? IndexOptions.METRIC : IndexOptions.ANALYZER;
        var _ = call.get(Map.class, 0);
        Call.Options target = call.options(0, "labels", "types", "properties", setting);
        boolean isOfNodes = target.values().get("types") == null;
        if (!isOfNodes && target.values().get("labels") != null) {
            throw call.failure(
                    "A search target (the first argument) must have 'labels' or 'types', not both.");
        }
        List<String> labels = names(target, isOfNodes ? "labels" : "types", NAMES_MAX);
        List<String> properties =
                names(target, "properties", kind == Kind.VECTOR_INDEX ? 1 : NAMES_MAX);
        String wanted = target.get(String.class, setting, "");
        for (SchemaRule rule : call.graph().vocabulary().rules()) {
            if (rule.kind() == kind
                    && rule.isOfNodes() == isOfNodes
                    && ValueMap.setOf(rule.labels()).equals(ValueMap.setOf(labels))
                    && rule.properties().containsAll(properties)
                    && (wanted.isEmpty() || wanted.equals(rule.options().setting(setting)))) {
                return new SearchTarget(call, of(call, rule).index, properties);
            }
        }
        checkNames(call, isOfNodes, labels, properties);
        IndexOptions options =
                wanted.isEmpty() ? IndexOptions.NONE : checked(call, setting, wanted);
        return new SearchTarget(
                call, definition(kind, isOfNodes, labels, properties, options, false), properties);
    }

    private static IndexOptions checked(Call call, String setting, String value) {
        try {
            return IndexOptions.NONE.with(setting, value);
        } catch (IllegalArgumentException e) {
            throw call.failure(e.getMessage() + ".");
        }
    }

    private static List<String> names(Call.Options target, String key, int max) {
        List<?> names = target.get(List.class, key, List.of());
        if (names.isEmpty() || names.size() > max) {
            throw target.call()
                    .failure(
                            "The search target (the first argument) needs a list of 1 to %d names in '%s'."
                                    .formatted(max, key));
        }
        List<String> texts =
                names.stream()
                        .map(each -> target.call().typed(String.class, key, each))
                        .distinct()
                        .toList();
        if (texts.stream().anyMatch(each -> each.isEmpty() || each.contains("\0"))) {
            throw target.call()
                    .failure(
                            "The '%s' of the search target (the first argument) must be non-empty strings without NUL characters."
                                    .formatted(key));
        }
        return texts;
    }

    private static void checkNames(
            Call call, boolean isOfNodes, List<String> labels, List<String> properties) {
        GraphVocabulary names = call.graph().vocabulary();
        for (String label : names.isClosed() ? labels : List.<String>of()) {
            if (!(isOfNodes ? names.labels() : names.relationshipTypes()).contains(label)) {
                throw call.failure("The schema has no type '%.100s'.".formatted(label));
            }
        }
        for (String property : names.isClosed() ? properties : List.<String>of()) {
            if (labels.stream()
                    .noneMatch(label ->
                            (isOfNodes
                                            ? names.nodeProperties(label)
                                            : names.relationshipProperties(label))
                                    .contains(property))) {
                throw call.failure(
                        "%s has no property '%.100s'."
                                .formatted(String.join("|", labels), property));
            }
        }
    }

    /** Fails unless the index is one of nodes, or else of relationships. */
    SearchTarget requireNodes(boolean isOfNodes) {
        if (index.isOfNodes() != isOfNodes) {
            throw call.failure(
                    "The index on %s does not cover %s."
                            .formatted(index.title(), isOfNodes ? "nodes" : "relationships"));
        }
        return this;
    }

    Searcher searcher() {
        return call.graph().searcher(index, call.budget().forStorage());
    }

    /** A value for the entity of a hit. */
    Object entity(long number) {
        return index.isOfNodes()
                ? new NodeValue(call.graph(), number)
                : new RelationshipValue(call.graph(), number);
    }

    /** The number of an entity; negative if it is null, deleted or of the other kind. */
    long number(@Nullable Object entity) {
        return switch (entity) {
            case NodeValue node -> index.isOfNodes() ? node.number() : -1;
            case RelationshipValue relationship -> index.isOfNodes() ? -1 : relationship.number();
            case null -> -1;
            default ->
                    throw call.failure(
                            "A ranking must contain only nodes or relationships, got %s."
                                    .formatted(ValueFormat.described(entity)));
        };
    }

    /** The entities of a list; null for null. */
    @Nullable Population population(@Nullable Object among) {
        if (among == null) {
            return null;
        }
        var population = new Population();
        for (Object each : call.typed(List.class, "among", among)) {
            call.budget().step();
            long number = number(each);
            if (number >= 0) {
                population.add(number);
            }
        }
        return population;
    }

    /**
     * @param analyzer empty for that of the index
     */
    TextQuery query(String text, TextQuery.Syntax syntax, String analyzer) {
        IndexDefinition.Text content =
                analyzer.isEmpty()
                        ? (IndexDefinition.Text) index.content()
                        : checked(call, IndexOptions.ANALYZER, analyzer).text();
        return new TextQuery(text, syntax, properties, content.analyzer());
    }

    /** Runs a text search, and reports an invalid text as the failure of the call. */
    <T> T parsing(TextQuery query, Supplier<T> search) {
        try {
            return search.get();
        } catch (TextQuery.Invalid e) {
            throw call.failure(
                    "The search text '%.200s' is invalid: %s."
                            .formatted(query.text(), e.getMessage()));
        }
    }

    /** The coordinates of a vector that fits the index. */
    float[] vector(@Nullable Object value) {
        int size =
                value instanceof VectorValue vector
                        ? vector.dimensions()
                        : value instanceof List<?> list ? list.size() : 0;
        float[] vector = size > DIMENSIONS_MAX ? null : ValueTypes.coordinates(value);
        if (vector == null) {
            throw CypherError.INVALID_ARGUMENT_VALUE.of(
                    "A vector search needs a vector or a list of numbers, not %s. Use hedgerow.embed to turn a string into a vector."
                            .formatted(ValueFormat.described(value)));
        }
        var content = (IndexDefinition.Vectors) index.content();
        requireDimensions(content.dimensions(), vector);
        if (!content.metric().accepts(vector)) {
            throw CypherError.INVALID_ARGUMENT_VALUE.of(
                    "Vector coordinates must be finite in single precision, and not all zero for cosine similarity.");
        }
        return vector;
    }

    /**
     * @param dimensions 0 for any
     */
    void requireDimensions(int dimensions, float[] vector) {
        if (dimensions != 0 && dimensions != vector.length) {
            throw CypherError.INVALID_ARGUMENT_VALUE.of(
                    "The vectors of %s have %d dimensions, but the query vector has %d."
                            .formatted(index.title(), dimensions, vector.length));
        }
    }

    /** The part of a vector index that has vectors of one dimension. */
    SearchTarget withDimensions(int dimensions) {
        var content = ((IndexDefinition.Vectors) index.content()).withDimensions(dimensions);
        return new SearchTarget(
                call,
                new IndexDefinition(
                        index.isOfNodes(), index.labels(), properties, content, index.isDeclared()),
                properties);
    }

    /**
     * Waits for the background work of the search indexes among some rules.
     *
     * @param timeout the argument that has the most seconds
     */
    static void await(Call call, List<SchemaRule> rules, int timeout) {
        long seconds =
                call.value(timeout) == null
                        ? AWAIT_SECONDS
                        : call.get(Number.class, timeout).longValue();
        for (SchemaRule rule : rules.stream().filter(each -> each.kind().isSearch()).toList()) {
            SearchTarget target = of(call, rule);
            if (target.index.content() instanceof IndexDefinition.Vectors vectors
                    && vectors.dimensions() == 0) {
                target = target.withDimensions(target.searcher().anyDimension());
            }
            target.searcher().await(Duration.ofSeconds(Math.clamp(seconds, 0, Integer.MAX_VALUE)));
        }
    }
}
