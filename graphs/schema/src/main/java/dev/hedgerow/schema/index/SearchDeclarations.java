package dev.hedgerow.schema.index;

import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.search.IndexOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives the search indexes of a typed schema the form that those of an open one have. */
public final class SearchDeclarations {
    private SearchDeclarations() {}

    /** Equal declarations with one name in several types are one index with several labels. */
    public static List<LabelRule> of(Schema schema) {
        if (schema.isOpen()) {
            return schema.labelRules().stream().filter(rule -> rule.kind().isSearch()).toList();
        }
        var indexes = new ValueMap<List<Object>, LabelRule>();
        Stream.<EntityType>concat(schema.nodes().stream(), schema.edges().stream())
                .flatMap(type ->
                        type.shape().indexes().stream()
                                .filter(index -> !index.isOrdered(type.shape()))
                                .map(index -> rule(type, index)))
                .forEach(rule ->
                        indexes.merge(
                                List.of(
                                        rule.name(),
                                        rule.kind(),
                                        rule.isOfNodes(),
                                        rule.properties(),
                                        rule.options()),
                                rule,
                                SearchDeclarations::joined));
        return List.copyOf(indexes.values());
    }

    /** The default name is that of the type and the properties: {@code Article_title_body}. */
    public static String name(EntityType type, Constraint.Index index) {
        List<String> names =
                type.shape().properties(index.columns()).stream().map(Property::name).toList();
        return index.options()
                .getOrDefault(
                        Constraint.Index.NAME, type.declaredName() + "_" + String.join("_", names))
                .toString();
    }

    private static LabelRule rule(EntityType type, Constraint.Index index) {
        List<Property> properties = type.shape().properties(index.columns());
        List<String> names = properties.stream().map(Property::name).toList();
        IndexOptions options =
                properties.getFirst().type() instanceof ValueType.VectorOf(int dimensions)
                        ? IndexOptions.NONE.with(
                                IndexOptions.DIMENSIONS, Integer.toString(dimensions))
                        : IndexOptions.NONE;
        for (Map.Entry<String, Object> option : index.options().entrySet()) {
            if (!List.of(Constraint.Index.KIND, Constraint.Index.NAME).contains(option.getKey())) {
                options = options.with(option.getKey(), option.getValue().toString());
            }
        }
        return new LabelRule(
                name(type, index),
                index.isFullText() ? LabelRule.Kind.FULLTEXT_INDEX : LabelRule.Kind.VECTOR_INDEX,
                type instanceof NodeType,
                type.declaredName(),
                names,
                "",
                options);
    }

    private static LabelRule joined(LabelRule first, LabelRule next) {
        List<String> others =
                Stream.concat(first.labels().stream(), Stream.of(next.label()))
                        .distinct()
                        .skip(1)
                        .toList();
        return new LabelRule(
                first.name(),
                first.kind(),
                first.isOfNodes(),
                first.label(),
                first.properties(),
                "",
                new IndexOptions(first.options().settings(), others, List.of()));
    }

    /** What is wrong with the value of an option. */
    public static Optional<String> problem(String option, String value) {
        if (option.equals(Constraint.Index.NAME)) {
            return OpenValues.problemOfName(value);
        }
        if (option.equals(Constraint.Index.KIND)) {
            return Optional.of("the index kind must be fulltext, or omitted")
                    .filter(_ -> !value.equals(Constraint.Index.FULLTEXT));
        }
        try {
            var _ = IndexOptions.NONE.with(option, value);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }
}
