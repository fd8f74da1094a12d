package dev.hedgerow.columns;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.cypher.SchemaRule.Kind;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Converts between the rules of a schema and the indexes and constraints of Cypher. */
public final class SchemaRules {
    /** Cypher's name for each of {@link OpenValues#TYPES}. */
    private static final List<String> TYPES =
            List.of(
                    "STRING",
                    "BOOLEAN",
                    "INTEGER",
                    "FLOAT",
                    "DATE",
                    "LOCAL TIME",
                    "ZONED TIME",
                    "LOCAL DATETIME",
                    "ZONED DATETIME",
                    "DURATION",
                    "POINT");

    /** Each search looks for its index here. */
    private static final Cache<Schema, List<SchemaRule>> CACHE =
            Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();

    private SchemaRules() {}

    /**
     * What {@code SHOW INDEXES} and {@code SHOW CONSTRAINTS} list. A typed graph shows its keys,
     * unique values and indexes.
     */
    public static List<SchemaRule> of(Schema schema) {
        return CACHE.get(schema, SchemaRules::translated);
    }

    private static List<SchemaRule> translated(Schema schema) {
        return labelRules(schema).stream()
                .filter(rule -> !rule.kind().isOurs())
                .map(rule ->
                        new SchemaRule(
                                rule.name(),
                                Kind.valueOf(rule.kind().name()),
                                rule.isOfNodes(),
                                rule.label(),
                                rule.properties(),
                                translated(rule.argument(), true),
                                rule.options()))
                .toList();
    }

    /** The rules of an open schema, or the corresponding ones of a typed one. */
    public static List<LabelRule> labelRules(Schema schema) {
        return schema.isOpen()
                ? schema.labelRules()
                : Stream.concat(
                                Stream.<EntityType>concat(
                                                schema.nodes().stream(), schema.edges().stream())
                                        .flatMap(SchemaRules::labelRules),
                                Schemas.searchIndexes(schema).stream())
                        .distinct()
                        .toList();
    }

    private static Stream<LabelRule> labelRules(EntityType type) {
        var rules = new ArrayList<LabelRule>();
        BiConsumer<LabelRule.Kind, List<Property>> add =
                (kind, properties) ->
                        rules.add(
                                new LabelRule(
                                        "",
                                        kind,
                                        type instanceof NodeType,
                                        type.declaredName(),
                                        properties.stream().map(Property::name).toList(),
                                        ""));
        if (type instanceof NodeType && !type.key().isEmpty()) {
            add.accept(LabelRule.Kind.KEY, type.key());
        }
        type.shape().uniques().stream()
                .map(Constraint.Unique::columns)
                .filter(each -> !each.source() && !each.target())
                .forEach(each ->
                        add.accept(LabelRule.Kind.UNIQUENESS, type.shape().properties(each)));
        type.shape().indexes().stream()
                .filter(each -> each.isOrdered(type.shape()))
                .map(each -> type.shape().properties(each.columns()))
                .filter(all -> !all.isEmpty())
                .forEach(all -> add.accept(LabelRule.Kind.RANGE_INDEX, all));
        return rules.stream();
    }

    /**
     * The rule that a command declares.
     *
     * @throws dev.hedgerow.kernel.HedgerowException CYPHER_INVALID for a type that no property can
     *     have
     */
    public static LabelRule labelRule(SchemaRule rule) {
        return new LabelRule(
                rule.name(),
                LabelRule.Kind.valueOf(rule.kind().name()),
                rule.isOfNodes(),
                rule.label(),
                rule.properties(),
                translated(rule.propertyType(), false),
                rule.options());
    }

    private static String translated(String alternatives, boolean toCypher) {
        var names = new HashMap<String, String>();
        for (int i = 0; i < TYPES.size(); i++) {
            List<String> own =
                    List.of(OpenValues.TYPES.get(i), "[" + OpenValues.TYPES.get(i) + "]");
            List<String> cypher =
                    List.of(TYPES.get(i), "LIST<%s NOT NULL>".formatted(TYPES.get(i)));
            IntStream.range(0, 2)
                    .forEach(form ->
                            names.put(
                                    (toCypher ? own : cypher).get(form),
                                    (toCypher ? cypher : own).get(form)));
        }
        var translated = new TreeSet<String>();
        for (String each :
                alternatives.isEmpty() ? new String[0] : alternatives.split(" \\| ", -1)) {
            translated.add(
                    Optional.ofNullable(names.get(each))
                            .orElseThrow(() ->
                                    CypherError.UNSUPPORTED.of(
                                            "A type constraint cannot require %s. Supported types are %s, and lists of them without nulls."
                                                    .formatted(each, String.join(", ", TYPES)))));
        }
        return String.join(" | ", translated);
    }
}
