package dev.hedgerow.cypher.tck;

import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.MemoryGraph;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.cypher.TestEngine;
import dev.hedgerow.cypher.TestEngine.Table;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.tck.Scenario.Step;
import dev.hedgerow.cypher.value.Comparisons;
import dev.hedgerow.kernel.HedgerowException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Runs one scenario on a graph of its own. */
public final class ScenarioRunner {
    private static final Pattern ERROR =
            Pattern.compile("an? (\\w+) should be raised at (compile time|runtime|any time): (.*)");
    private static final Pattern PROCEDURE =
            Pattern.compile("there exists a procedure ([\\w.]+)\\((.*)\\) :: \\((.*)\\) ?:");

    private final Map<String, String> graphs;
    private final ScenarioGraph graph;
    private final Map<String, Procedure> procedures = new HashMap<>();
    private final Cypher cypher =
            TestEngine.withProcedures(name -> Optional.ofNullable(procedures.get(name)));
    private final Map<String, @Nullable Object> parameters = new HashMap<>();
    private Map<String, Set<Object>> before = Map.of();
    private @Nullable Table result;
    private @Nullable HedgerowException error;
    private String phase = "";

    /**
     * @param graphs texts that create the graphs that scenarios name
     * @param graph an empty graph
     */
    public ScenarioRunner(Map<String, String> graphs, ScenarioGraph graph) {
        this.graphs = graphs;
        this.graph = graph;
    }

    /** Runs the scenario; returns what is wrong, or an empty text. */
    public String run(Scenario scenario) {
        for (Step step : scenario.steps()) {
            String problem;
            try {
                problem = run(step);
            } catch (HedgerowException e) {
                problem = "setup failed: " + e.getMessage();
            }
            if (!problem.isEmpty()) {
                return problem;
            }
        }
        return "";
    }

    private String run(Step step) {
        String text = step.text();
        if (text.equals("an empty graph") || text.equals("any graph")) {
            return "";
        }
        if (text.startsWith("the binary-tree")) {
            String script = graphs.getOrDefault(text.contains("1") ? "1" : "2", "");
            for (String statement : script.split(";", -1)) {
                if (!statement.isBlank()) {
                    execute(statement);
                }
            }
            return "";
        }
        if (text.startsWith("there exists a procedure")) {
            procedure(text, step.table());
            return "";
        }
        if (text.startsWith("parameters are")) {
            step.table().forEach(row -> parameters.put(row.get(0), value(row.get(1))));
            return "";
        }
        if (text.startsWith("having executed")) {
            execute(String.valueOf(step.document()));
            return "";
        }
        if (text.startsWith("executing")) {
            measure(String.valueOf(step.document()));
            return "";
        }
        Matcher expected = ERROR.matcher(text);
        if (expected.matches()) {
            return checkError(expected);
        }
        if (error != null) {
            return "failed at %s: %s".formatted(phase, error.getMessage());
        }
        return text.contains("side effects")
                ? checkEffects(step, before, GraphEffects.of(graph.data()))
                : checkRows(step);
    }

    private void execute(String query) {
        graph.run(graph.prepare(cypher, query), parameters);
    }

    private void measure(String query) {
        graph.begin();
        before = GraphEffects.of(graph.data());
        error = null;
        result = null;
        phase = "compile time";
        try {
            PreparedQuery prepared = graph.prepare(cypher, query);
            phase = "runtime";
            result = graph.run(prepared, parameters);
            result.rows().forEach(row -> row.forEach(ValueText::of));
        } catch (HedgerowException e) {
            error = e;
        }
    }

    private String checkError(Matcher expected) {
        if (error == null) {
            return "no error, but expected " + expected.group();
        }
        boolean same =
                expected.group(1).equals(error.context().get("type"))
                        && (expected.group(2).equals("any time")
                                || expected.group(2).equals(phase));
        return same
                ? ""
                : "%s at %s instead of %s: %s"
                        .formatted(error.context(), phase, expected.group(), error.getMessage());
    }

    private String checkRows(Step step) {
        Table table = result;
        return table == null
                ? "no result"
                : checkRows(
                        step,
                        table.columns(),
                        table.rows().stream()
                                .map(row -> row.stream().map(ValueText::of).toList())
                                .toList());
    }

    /**
     * Compares a result, whose values are {@linkplain ValueText texts}, with a step. Returns what
     * is wrong, or an empty text.
     */
    public static String checkRows(Step step, List<String> names, List<List<String>> rows) {
        if (step.text().contains("should be empty")) {
            return rows.isEmpty() ? "" : rows.size() + " rows instead of none";
        }
        if (!step.text().startsWith("the result should be")) {
            return "unknown step: " + step.text();
        }
        boolean loose = step.text().contains("ignoring element order");
        List<String> columns = step.table().getFirst();
        if (!columns.equals(names)) {
            return "columns %s instead of %s".formatted(names, columns);
        }
        var wanted = new ArrayList<String>();
        for (List<String> row : step.table().subList(1, step.table().size())) {
            wanted.add(
                    row.stream()
                            .map(ExpectedValue::of)
                            .map(each -> sorted(each, loose))
                            .toList()
                            .toString());
        }
        var found = new ArrayList<String>();
        rows.forEach(row ->
                found.add(row.stream().map(each -> sorted(each, loose)).toList().toString()));
        if (!step.text().contains("in order")) {
            Collections.sort(wanted);
            Collections.sort(found);
        }
        return wanted.equals(found) ? "" : "rows %s instead of %s".formatted(found, wanted);
    }

    private static String sorted(String list, boolean loose) {
        return loose && list.startsWith("[")
                ? Arrays.stream(list.substring(1, list.length() - 1).split(", "))
                        .sorted()
                        .toList()
                        .toString()
                : list;
    }

    /**
     * Compares the difference of two contents of a graph with a step. Returns what is wrong, or an
     * empty text.
     */
    public static String checkEffects(
            Step step, Map<String, Set<Object>> before, Map<String, Set<Object>> after) {
        var wanted = new TreeMap<String, Integer>();
        step.table().forEach(row -> wanted.put(row.get(0), Integer.parseInt(row.get(1))));
        var found = new TreeMap<String, Integer>();

        for (String kind : before.keySet()) {
            count(found, "+" + kind, after, before, kind);
            count(found, "-" + kind, before, after, kind);
        }
        return wanted.equals(found) ? "" : "effects %s instead of %s".formatted(found, wanted);
    }

    private static void count(
            Map<String, Integer> counts,
            String name,
            Map<String, Set<Object>> from,
            Map<String, Set<Object>> without,
            String kind) {
        var more = new HashSet<>(from.getOrDefault(kind, Set.of()));
        more.removeAll(without.getOrDefault(kind, Set.of()));
        if (!more.isEmpty()) {
            counts.put(name, more.size());
        }
    }

    /** The value of a parameter. */
    public static @Nullable Object value(String text) {
        return TestEngine.rows(new MemoryGraph(), "RETURN " + text).getFirst().getFirst();
    }

    /** A procedure that returns the rows of a table whose first columns equal the arguments. */
    private void procedure(String text, List<List<String>> table) {
        Matcher signature = PROCEDURE.matcher(text);
        if (!signature.matches()) {
            throw new IllegalArgumentException(text);
        }
        List<Procedure.Field> inputs = fields(signature.group(2));
        List<Procedure.Field> outputs = fields(signature.group(3));
        var rows = new ArrayList<List<@Nullable Object>>();
        for (List<String> row : table.subList(Math.min(1, table.size()), table.size())) {
            var values = new ArrayList<@Nullable Object>();
            row.stream().filter(each -> !each.isEmpty()).forEach(each -> values.add(value(each)));
            rows.add(values);
        }
        String name = signature.group(1);
        procedures.put(
                name,
                new Procedure(
                        name,
                        "Declared by the scenario.",
                        inputs,
                        outputs,
                        Procedure.Mode.READ,
                        call ->
                                rows.stream()
                                        .filter(row ->
                                                !row.isEmpty() && matches(row, inputs.size(), call))
                                        .forEach(row ->
                                                call.emit(
                                                        row.subList(inputs.size(), row.size())
                                                                .toArray()))));
    }

    private static boolean matches(List<@Nullable Object> row, int arguments, Call call) {
        for (int i = 0; i < arguments; i++) {
            if (Comparisons.order(row.get(i), call.value(i)) != 0) {
                return false;
            }
        }
        return true;
    }

    private static List<Procedure.Field> fields(String text) {
        return text.isBlank()
                ? List.of()
                : Arrays.stream(text.split(","))
                        .map(each -> each.split("::"))
                        .map(each ->
                                new Procedure.Field(
                                        each[0].strip(), each[1].strip().replace("?", ""), false))
                        .toList();
    }
}
