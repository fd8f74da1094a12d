package dev.hedgerow.cypher.apoc;

import static dev.hedgerow.cypher.function.Arguments.list;
import static dev.hedgerow.cypher.function.Arguments.text;

import dev.hedgerow.cypher.ValueTypes;
import dev.hedgerow.cypher.ast.Keywords;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.procedure.Rules;
import dev.hedgerow.cypher.value.ValueFormat;
import dev.hedgerow.kernel.DurationValue;
import dev.hedgerow.kernel.PointValue;
import java.math.BigDecimal;
import java.time.temporal.Temporal;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Writes the Cypher script that creates some entities. As in APOC's, nodes find each other by a
 * temporary label and property.
 */
final class ScriptWriter {
    private static final String LABEL = "`UNIQUE IMPORT LABEL`";
    private static final String ID = "`UNIQUE IMPORT ID`";
    private static final int STATEMENT_ROWS = 20;

    private final Call call;
    private final Exports.Content content;
    private final TextBuffer out;
    private final boolean isForShell;

    ScriptWriter(Call.Options options, Exports.Content content, TextBuffer out) {
        this.call = options.call();
        this.content = content;
        this.out = out;
        this.isForShell =
                ExportWriter.choice(options, "format", "cypher-shell", "plain")
                        .equals("cypher-shell");
    }

    void write(boolean withRules) {
        transaction(() -> {
            Rules.of(call).stream()
                    .filter(_ -> withRules)
                    .forEach(rule -> out.append(Rules.statement(rule)).append(";\n"));
            out.append(
                    "CREATE CONSTRAINT UNIQUE_IMPORT_NAME FOR (n:%s) REQUIRE n.%s IS UNIQUE;\n"
                            .formatted(LABEL, ID));
        });
        unwind(
                content.nodes(),
                node -> List.of(node.numericId(), node.properties()),
                node ->
                        "CREATE (n%s:%s {%s: row[0]}) SET n += row[1]"
                                .formatted(
                                        node.labels().stream()
                                                .sorted()
                                                .map(label -> ":" + Rules.quoted(label))
                                                .collect(Collectors.joining()),
                                        LABEL,
                                        ID));
        unwind(
                content.relationships(),
                each ->
                        List.of(
                                each.source().numericId(),
                                each.target().numericId(),
                                each.properties()),
                each ->
                        "MATCH (a:%1$s {%2$s: row[0]}), (b:%1$s {%2$s: row[1]}) CREATE (a)-[r:%3$s]->(b) SET r = row[2]"
                                .formatted(LABEL, ID, Rules.quoted(each.type())));
        out.append(
                "MATCH (n:%1$s) CALL (n) { REMOVE n:%1$s, n.%2$s } IN TRANSACTIONS;\n"
                        .formatted(LABEL, ID));
        transaction(() -> out.append("DROP CONSTRAINT UNIQUE_IMPORT_NAME;\n"));
    }

    private void transaction(Runnable statements) {
        out.append(isForShell ? ":begin\n" : "");
        statements.run();
        out.append(isForShell ? ":commit\n" : "");
    }

    private <T> void unwind(
            Collection<T> entities, Function<T, List<Object>> row, Function<T, String> clauses) {
        entities.stream()
                .collect(Collectors.groupingBy(clauses, LinkedHashMap::new, Collectors.toList()))
                .forEach((text, same) ->
                        same.stream()
                                .map(row)
                                .gather(Gatherers.windowFixed(STATEMENT_ROWS))
                                .forEach(rows -> {
                                    out.append("UNWIND ");
                                    literal(rows);
                                    out.append(" AS row\n").append(text).append(";\n");
                                }));
    }

    private void literal(@Nullable Object value) {
        switch (value) {
            case Double number when !Double.isFinite(number) ->
                    out.append(number.isNaN() ? "0.0 / 0" : number > 0 ? "1.0 / 0" : "-1.0 / 0");
            case BigDecimal number -> literal(ValueFormat.of(number));
            case List<?> list -> out.append('[').join(list, ", ", this::literal).append(']');
            case Map<?, ?> map ->
                    out.append('{')
                            .join(
                                    map.entrySet(),
                                    ", ",
                                    each -> {
                                        out.append(Rules.quoted(String.valueOf(each.getKey())))
                                                .append(": ");
                                        literal(each.getValue());
                                    })
                            .append('}');
            case PointValue point -> out.append(point.toString());
            case Temporal _, DurationValue _ ->
                    out.append(
                            "%s('%s')"
                                    .formatted(
                                            Keywords.lower(
                                                    ValueTypes.name(value)
                                                            .replace("ZONED ", "")
                                                            .replace(" ", "")),
                                            ValueFormat.of(Objects.requireNonNull(value))));
            // the strings, numbers and arrays of JSON are literals of Cypher
            case null, default -> new JsonOutput(out).write(value);
        }
    }
}
