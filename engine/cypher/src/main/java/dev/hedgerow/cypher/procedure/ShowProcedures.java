package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.cypher.SchemaRule.Kind;
import dev.hedgerow.cypher.ast.IndexConfig;
import dev.hedgerow.cypher.function.FunctionLibrary;
import dev.hedgerow.cypher.function.Signature;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tables of {@code SHOW}, with the columns of Neo4j 5.26. Each procedure gets a word that
 * filters its rows, or {@code ALL}.
 */
public final class ShowProcedures {
    public static final Table INDEXES =
            table(
                    "indexes",
                    "id name state populationPercent type entityType labelsOrTypes properties indexProvider owningConstraint lastRead readCount",
                    "trackedSince options failureMessage createStatement",
                    ShowProcedures::indexes);
    public static final Table CONSTRAINTS =
            table(
                    "constraints",
                    "id name type entityType labelsOrTypes properties ownedIndex propertyType",
                    "options createStatement",
                    ShowProcedures::constraints);
    public static final Table PROCEDURES =
            table(
                    "procedures",
                    "name description mode worksOnSystem",
                    "signature argumentDescription returnDescription admin rolesExecution rolesBoostedExecution isDeprecated deprecatedBy option",
                    ShowProcedures::procedures);
    public static final Table FUNCTIONS =
            table(
                    "functions",
                    "name category description",
                    "signature isBuiltIn argumentDescription returnDescription aggregating rolesExecution rolesBoostedExecution isDeprecated deprecatedBy",
                    ShowProcedures::functions);

    private ShowProcedures() {}

    /**
     * @param defaults how many of the columns are shown without {@code YIELD}
     */
    public record Table(Procedure procedure, int defaults) {
        public List<String> columns(boolean all) {
            return procedure.outputs().stream()
                    .map(Procedure.Field::name)
                    .limit(all ? Long.MAX_VALUE : defaults)
                    .toList();
        }
    }

    static List<Procedure> all() {
        return Stream.of(INDEXES, CONSTRAINTS, PROCEDURES, FUNCTIONS)
                .map(Table::procedure)
                .toList();
    }

    private static Table table(String name, String defaults, String others, Procedure.Body body) {
        String columns = (defaults + " " + others).replace(" ", ": ANY, ") + ": ANY";
        return new Table(
                Procedure.reading("show " + name + "(filter: STRING) YIELD " + columns, "", body),
                defaults.split(" ", -1).length);
    }

    /** An index is online when its command returns. A uniqueness or key constraint owns one. */
    private static void indexes(Call call) {
        long id = 0;
        for (SchemaRule rule : RuleProcedures.rules(call)) {
            id++;
            String type = RuleProcedures.indexType(rule);
            if (!type.isEmpty() && List.of("ALL", type).contains(call.get(String.class, 0))) {
                call.emit(
                        id,
                        rule.name(),
                        "ONLINE",
                        100.0,
                        type,
                        entityType(rule),
                        rule.labels(),
                        Stream.concat(rule.properties().stream(), rule.options().filters().stream())
                                .toList(),
                        rule.kind().provider(),
                        rule.kind().isIndex() ? null : rule.name(),
                        null,
                        null,
                        null,
                        options(rule),
                        "",
                        statement(rule));
            }
        }
    }

    private static void constraints(Call call) {
        List<String> filter = List.of(call.get(String.class, 0).split(" ", -1));
        long id = 0;
        for (SchemaRule rule : RuleProcedures.rules(call)) {
            id++;
            if (!rule.kind().isIndex()
                    && List.of("ALL", entityType(rule), rule.kind().name()).containsAll(filter)) {
                boolean ownsIndex = !RuleProcedures.indexType(rule).isEmpty();
                call.emit(
                        id,
                        rule.name(),
                        RuleProcedures.constraintType(rule),
                        entityType(rule),
                        List.of(rule.label()),
                        rule.properties(),
                        ownsIndex ? rule.name() : null,
                        rule.kind() == Kind.PROPERTY_TYPE ? rule.propertyType() : null,
                        ownsIndex ? options(rule) : null,
                        statement(rule));
            }
        }
    }

    private static String entityType(SchemaRule rule) {
        return rule.isOfNodes() ? "NODE" : "RELATIONSHIP";
    }

    private static Map<String, Object> options(SchemaRule rule) {
        return new TreeMap<>(
                Map.of(
                        "indexConfig",
                        rule.kind().isSearch() ? IndexConfig.of(rule) : Map.of(),
                        "indexProvider",
                        rule.kind().provider()));
    }

    /** The command that creates a rule. */
    static String statement(SchemaRule rule) {
        String variable = rule.isOfNodes() ? "n" : "r";
        String labels =
                rule.labels().stream().map(ShowProcedures::quoted).collect(Collectors.joining("|"));
        String target =
                quoted(rule.name())
                        + " FOR "
                        + (rule.isOfNodes() ? "(n:" + labels + ")" : "()-[r:" + labels + "]-()");
        String properties = "(" + accesses(variable, rule.properties()) + ")";
        if (rule.kind().isSearch()) {
            List<String> filters = rule.options().filters();
            return "CREATE %s INDEX %s ON %s%s OPTIONS {indexConfig: {%s}}"
                    .formatted(
                            RuleProcedures.indexType(rule),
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
                                                            ? "'" + text + "'"
                                                            : each.getValue()))
                                    .collect(Collectors.joining(", ")));
        }
        if (rule.kind().isIndex()) {
            return "CREATE %s INDEX %s ON %s"
                    .formatted(RuleProcedures.indexType(rule), target, properties);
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

    private static String accesses(String variable, List<String> properties) {
        return properties.stream()
                .map(each -> variable + "." + quoted(each))
                .collect(Collectors.joining(", "));
    }

    static String quoted(String name) {
        return "`" + name.replace("`", "``") + "`";
    }

    private static void procedures(Call call) {
        for (Procedure each : Procedures.BUILT_IN) {
            call.emit(
                    each.name(),
                    each.description(),
                    each.isUpdate() ? "WRITE" : "READ",
                    false,
                    each.signature(),
                    described(each.inputs()),
                    described(each.outputs()),
                    false,
                    null,
                    null,
                    false,
                    null,
                    Map.of("deprecated", false));
        }
    }

    private static void functions(Call call) {
        var categories = new TreeMap<Signature, String>(Comparator.comparing(Signature::text));
        FunctionLibrary.categories()
                .forEach((category, all) -> all.forEach(each -> categories.put(each, category)));
        categories.forEach((each, category) -> {
            String text = each.text();
            boolean isBuiltIn = !text.startsWith("apoc.");
            if (List.of("ALL", isBuiltIn ? "BUILT" : "USER").contains(call.get(String.class, 0))) {
                call.emit(
                        text.substring(0, text.indexOf('(')),
                        category,
                        each.description(),
                        text,
                        isBuiltIn,
                        described(
                                Procedure.fields(
                                        text.substring(text.indexOf('(') + 1, text.indexOf(')')))),
                        text.substring(text.indexOf("): ") + 3),
                        FunctionLibrary.isAggregate(each.name()),
                        null,
                        null,
                        false,
                        null);
            }
        });
    }

    private static List<?> described(List<Procedure.Field> fields) {
        return fields.stream()
                .map(each ->
                        new TreeMap<>(
                                Map.of(
                                        "name",
                                        each.name(),
                                        "type",
                                        each.type(),
                                        "description",
                                        "",
                                        "isDeprecated",
                                        false)))
                .toList();
    }
}
