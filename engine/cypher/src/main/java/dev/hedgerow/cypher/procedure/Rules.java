package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.cypher.SchemaRule.Kind;
import dev.hedgerow.cypher.ast.IndexConfig;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The indexes and constraints of a graph, in the words of Neo4j. */
public final class Rules {
    private Rules() {}

    /** The rules of the version on which the query runs, by name. */
    public static List<SchemaRule> of(Call call) {
        return call.graph().vocabulary().rules().stream()
                .sorted(Comparator.comparing(SchemaRule::name))
                .toList();
    }

    /** The rules of one label or relationship type. */
    public static Stream<SchemaRule> of(Call call, boolean isOfNodes, String label) {
        return call.graph().vocabulary().rules().stream()
                .filter(each -> each.isOfNodes() == isOfNodes && each.labels().contains(label));
    }

    /** The type of the index that a rule is or owns; empty if there is none. */
    public static String indexType(SchemaRule rule) {
        return switch (rule.kind()) {
            case RANGE_INDEX, UNIQUENESS, KEY -> "RANGE";
            case TEXT_INDEX -> "TEXT";
            case POINT_INDEX -> "POINT";
            case FULLTEXT_INDEX -> "FULLTEXT";
            case VECTOR_INDEX -> "VECTOR";
            case EXISTENCE, PROPERTY_TYPE -> "";
        };
    }

    public static String constraintType(SchemaRule rule) {
        String entity = rule.isOfNodes() ? "NODE_" : "RELATIONSHIP_";
        return switch (rule.kind()) {
            case UNIQUENESS -> rule.isOfNodes() ? "UNIQUENESS" : entity + "UNIQUENESS";
            case EXISTENCE -> entity + "PROPERTY_EXISTENCE";
            default -> entity + rule.kind();
        };
    }

    /** The command that creates a rule. */
    public static String statement(SchemaRule rule) {
        String variable = rule.isOfNodes() ? "n" : "r";
        String labels = rule.labels().stream().map(Rules::quoted).collect(Collectors.joining("|"));
        String target =
                quoted(rule.name())
                        + " FOR "
                        + (rule.isOfNodes() ? "(n:" + labels + ")" : "()-[r:" + labels + "]-()");
        String properties = "(" + accesses(variable, rule.properties()) + ")";
        if (rule.kind().isSearch()) {
            List<String> filters = rule.options().filters();
            return "CREATE %s INDEX %s ON %s%s OPTIONS {indexConfig: {%s}}"
                    .formatted(
                            indexType(rule),
                            target,
                            rule.kind() == Kind.VECTOR_INDEX
                                    ? properties
                                    : "EACH [" + accesses(variable, rule.properties()) + "]",
                            filters.isEmpty() ? "" : " WITH [" + accesses(variable, filters) + "]",
                            IndexConfig.of(rule).entrySet().stream()
                                    .map(each ->
                                            quoted(each.getKey())
                                                    + ": "
                                                    + (each.getValue() instanceof String text
                                                            ? literal(text)
                                                            : each.getValue()))
                                    .collect(Collectors.joining(", ")));
        }
        if (rule.kind().isIndex()) {
            return "CREATE %s INDEX %s ON %s".formatted(indexType(rule), target, properties);
        }
        return "CREATE CONSTRAINT %s REQUIRE %s IS %s"
                .formatted(
                        target,
                        properties,
                        switch (rule.kind()) {
                            case UNIQUENESS -> "UNIQUE";
                            case KEY -> entityType(rule) + " KEY";
                            case EXISTENCE -> "NOT NULL";
                            default -> ":: " + rule.propertyType();
                        });
    }

    private static String literal(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }

    private static String accesses(String variable, List<String> properties) {
        return properties.stream()
                .map(each -> variable + "." + quoted(each))
                .collect(Collectors.joining(", "));
    }

    public static String quoted(String name) {
        return "`" + name.replace("`", "``") + "`";
    }

    public static String entityType(SchemaRule rule) {
        return rule.isOfNodes() ? "NODE" : "RELATIONSHIP";
    }
}
