package dev.hedgerow.neo4j;

import dev.hedgerow.cypher.DurationValue;
import dev.hedgerow.cypher.tck.Scenario;
import dev.hedgerow.cypher.tck.Scenario.Step;
import dev.hedgerow.cypher.tck.ScenarioRunner;
import dev.hedgerow.cypher.tck.ValueText;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.neo4j.driver.Record;
import org.neo4j.driver.Result;
import org.neo4j.driver.Session;
import org.neo4j.driver.exceptions.Neo4jException;
import org.neo4j.driver.types.IsoDuration;
import org.neo4j.driver.types.Node;
import org.neo4j.driver.types.Path;
import org.neo4j.driver.types.Relationship;

/** Runs one scenario of the openCypher TCK through a driver. Each of its statements is a commit. */
final class BoltScenario {
    private static final Pattern ERROR = Pattern.compile("an? (\\w+) should be raised at .*");

    /** Where Neo4j's status code has another name than the TCK's type of error. */
    private static final Map<String, String> CODES =
            Map.of(
                    "ConstraintVerificationFailed",
                    "ConstraintValidationFailed",
                    "ProcedureError",
                    "ProcedureNotFound");

    private final Session session;
    private final Map<String, String> graphs;
    private final Map<String, @Nullable Object> parameters = new HashMap<>();
    private Map<String, Set<Object>> before = Map.of();
    private List<String> columns = List.of();
    private List<List<String>> rows = List.of();
    private @Nullable Neo4jException error;

    /**
     * @param graphs texts that create the graphs that scenarios name
     */
    BoltScenario(Session session, Map<String, String> graphs) {
        this.session = session;
        this.graphs = graphs;
    }

    /** Returns what is wrong, or an empty text. */
    String run(Scenario scenario) {
        try {
            execute("MATCH (n) DETACH DELETE n");
            return scenario.steps().stream()
                    .map(this::run)
                    .filter(problem -> !problem.isEmpty())
                    .findFirst()
                    .orElse("");
        } catch (Neo4jException e) {
            return "setup failed: " + e.getMessage();
        }
    }

    private String run(Step step) {
        String text = step.text();
        if (text.startsWith("the binary-tree")) {
            Stream.of(graphs.getOrDefault(text.contains("1") ? "1" : "2", "").split(";", -1))
                    .filter(each -> !each.isBlank())
                    .forEach(this::execute);
        } else if (text.startsWith("parameters are")) {
            step.table()
                    .forEach(row -> parameters.put(row.get(0), ScenarioRunner.value(row.get(1))));
        } else if (text.startsWith("having executed")) {
            execute(String.valueOf(step.document()));
        } else if (text.startsWith("executing")) {
            measure(String.valueOf(step.document()));
        } else if (!text.equals("an empty graph") && !text.equals("any graph")) {
            return check(step);
        }
        return "";
    }

    private void execute(String cypher) {
        var _ = session.run(cypher, parameters).consume();
    }

    private void measure(String cypher) {
        before = content();
        error = null;
        try {
            Result result = session.run(cypher, parameters);
            columns = result.keys();
            rows =
                    result.list(row ->
                            row.values().stream().map(value -> text(value.asObject())).toList());
        } catch (Neo4jException e) {
            error = e;
        }
    }

    private String check(Step step) {
        Matcher expected = ERROR.matcher(step.text());
        if (expected.matches()) {
            String code = error == null ? "no error" : error.code();
            return code.endsWith("." + CODES.getOrDefault(expected.group(1), expected.group(1)))
                    ? ""
                    : "%s, but %s".formatted(code, step.text());
        }
        if (error != null) {
            return "failed: " + error.getMessage();
        }
        return step.text().contains("side effects")
                ? ScenarioRunner.checkEffects(step, before, content())
                : ScenarioRunner.checkRows(step, columns, rows);
    }

    private Map<String, Set<Object>> content() {
        Set<Object> nodes = new HashSet<>();
        Set<Object> relationships = new HashSet<>();
        Set<Object> labels = new HashSet<>();
        Set<Object> properties = new HashSet<>();
        for (Record row :
                session.run("MATCH (e) RETURN e UNION ALL MATCH ()-[e]->() RETURN e").list()) {
            var entity = row.get(0).asEntity();
            (entity instanceof Node ? nodes : relationships).add(entity.elementId());
            if (entity instanceof Node node) {
                node.labels().forEach(labels::add);
            }
            entity.asMap()
                    .forEach((name, value) ->
                            properties.add(List.of(entity.elementId(), name, value)));
        }
        return Map.of(
                "nodes",
                nodes,
                "relationships",
                relationships,
                "labels",
                labels,
                "properties",
                properties);
    }

    /** The form of {@link ValueText}. */
    private static String text(@Nullable Object value) {
        return switch (value) {
            case List<?> list ->
                    list.stream()
                            .map(BoltScenario::text)
                            .collect(Collectors.joining(", ", "[", "]"));
            case Map<?, ?> map ->
                    new TreeMap<>(map)
                            .entrySet().stream()
                                    .map(each -> each.getKey() + ": " + text(each.getValue()))
                                    .collect(Collectors.joining(", ", "{", "}"));
            case Node node -> {
                String labels =
                        StreamSupport.stream(node.labels().spliterator(), false)
                                .sorted()
                                .map(label -> ":" + label)
                                .collect(Collectors.joining());
                yield "(" + (labels + properties(node.asMap())).strip() + ")";
            }
            case Relationship relationship ->
                    "[:" + relationship.type() + properties(relationship.asMap()) + "]";
            case Path path -> {
                var text = new StringBuilder("<" + text(path.start()));
                for (Path.Segment step : path) {
                    boolean forward =
                            step.relationship()
                                    .startNodeElementId()
                                    .equals(step.start().elementId());
                    text.append(forward ? "-" : "<-")
                            .append(text(step.relationship()))
                            .append(forward ? "->" : "-")
                            .append(text(step.end()));
                }
                yield text + ">";
            }
            case IsoDuration duration ->
                    ValueText.of(
                            new DurationValue(
                                    duration.months(),
                                    duration.days(),
                                    duration.seconds(),
                                    duration.nanoseconds()));
            case null, default -> ValueText.of(value);
        };
    }

    private static String properties(Map<String, Object> properties) {
        return properties.isEmpty() ? "" : " " + text(properties);
    }
}
