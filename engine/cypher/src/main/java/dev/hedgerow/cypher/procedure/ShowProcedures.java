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
     * @param defaults the columns that are shown without {@code YIELD}
     */
    public record Table(Procedure procedure, List<String> defaults) {
        public List<String> columns(boolean all) {
            return all
                    ? procedure.outputs().stream().map(Procedure.Field::name).toList()
                    : defaults;
        }
    }

    static List<Procedure> all() {
        return Stream.of(INDEXES, CONSTRAINTS, PROCEDURES, FUNCTIONS)
                .map(Table::procedure)
                .toList();
    }

    static Table table(String name, String defaults, String others, Procedure.Body body) {
        return table(name, defaults, defaults + " " + others, "STRING", body);
    }

    /**
     * @param all the columns after {@code YIELD *}
     */
    static Table table(
            String name, String defaults, String all, String filter, Procedure.Body body) {
        String columns = all.replace(" ", ": ANY, ") + ": ANY";
        return new Table(
                Procedure.reading(
                        "show " + name + "(filter: " + filter + ") YIELD " + columns, "", body),
                List.of(defaults.split(" ", -1)));
    }

    /** An index is online when its command returns. A uniqueness or key constraint owns one. */
    private static void indexes(Call call) {
        long id = 0;
        for (SchemaRule rule : Rules.of(call)) {
            id++;
            String type = Rules.indexType(rule);
            if (!type.isEmpty() && List.of("ALL", type).contains(call.get(String.class, 0))) {
                call.emit(
                        id,
                        rule.name(),
                        "ONLINE",
                        100.0,
                        type,
                        Rules.entityType(rule),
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
                        Rules.statement(rule));
            }
        }
    }

    private static void constraints(Call call) {
        List<String> filter = List.of(call.get(String.class, 0).split(" ", -1));
        long id = 0;
        for (SchemaRule rule : Rules.of(call)) {
            id++;
            if (!rule.kind().isIndex()
                    && List.of("ALL", Rules.entityType(rule), rule.kind().name())
                            .containsAll(filter)) {
                boolean ownsIndex = !Rules.indexType(rule).isEmpty();
                call.emit(
                        id,
                        rule.name(),
                        Rules.constraintType(rule),
                        Rules.entityType(rule),
                        List.of(rule.label()),
                        rule.properties(),
                        ownsIndex ? rule.name() : null,
                        rule.kind() == Kind.PROPERTY_TYPE ? rule.propertyType() : null,
                        ownsIndex ? options(rule) : null,
                        Rules.statement(rule));
            }
        }
    }

    private static Map<String, Object> options(SchemaRule rule) {
        return new TreeMap<>(
                Map.of(
                        "indexConfig",
                        rule.kind().isSearch() ? IndexConfig.of(rule) : Map.of(),
                        "indexProvider",
                        rule.kind().provider()));
    }

    private static void procedures(Call call) {
        for (Procedure each : Procedures.BUILT_IN) {
            call.emit(
                    each.name(),
                    each.description(),
                    each.mode() == Procedure.Mode.BATCHES ? "WRITE" : each.mode().name(),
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
