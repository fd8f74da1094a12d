package dev.hedgerow.cypher.tck;

import dev.hedgerow.cypher.tck.Scenario.Step;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs a scenario through the public API of a database, on an open graph that it empties first. */
public final class ClientScenario {
    private static final Pattern ERROR = Pattern.compile("an? (\\w+) should be raised at .*");

    /** An API that runs each statement as a transaction. */
    public interface Client {
        /** Throws a {@link RuntimeException} if the statement fails. */
        Answer run(String cypher, Map<String, @Nullable Object> parameters);

        /** All nodes and relationships. */
        List<Entity> entities();

        /**
         * Whether an exception is an error of this type of the TCK, such as {@code SyntaxError}.
         */
        boolean isError(RuntimeException failure, String type);
    }

    /**
     * @param rows in the notation of the TCK
     */
    public record Answer(List<String> columns, List<List<String>> rows) {}

    public record Entity(
            String id, boolean isNode, Iterable<String> labels, Map<String, Object> properties) {}

    private final Client client;
    private final Map<String, String> graphs;
    private final Map<String, @Nullable Object> parameters = new HashMap<>();
    private Map<String, Set<Object>> before = Map.of();
    private Answer answer = new Answer(List.of(), List.of());
    private @Nullable RuntimeException error;

    public ClientScenario(Client client, Map<String, String> graphs) {
        this.client = client;
        this.graphs = graphs;
    }

    /** Scenarios that declare a procedure of their own cannot run through an API. */
    public static boolean isPossible(Scenario scenario) {
        return scenario.steps().stream()
                .noneMatch(step -> step.text().startsWith("there exists a procedure"));
    }

    /** Returns what is wrong, or an empty text. */
    public String run(Scenario scenario) {
        try {
            execute("MATCH (n) DETACH DELETE n");
            return scenario.steps().stream()
                    .map(this::run)
                    .filter(problem -> !problem.isEmpty())
                    .findFirst()
                    .orElse("");
        } catch (RuntimeException e) {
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
        var _ = client.run(cypher, parameters);
    }

    private void measure(String cypher) {
        before = content();
        error = null;
        try {
            answer = client.run(cypher, parameters);
        } catch (RuntimeException e) {
            error = e;
        }
    }

    private String check(Step step) {
        Matcher expected = ERROR.matcher(step.text());
        if (expected.matches()) {
            return error != null && client.isError(error, expected.group(1))
                    ? ""
                    : "%s, but %s".formatted(error == null ? "no error" : error, step.text());
        }
        if (error != null) {
            return "failed: " + error.getMessage();
        }
        return step.text().contains("side effects")
                ? ScenarioRunner.checkEffects(step, before, content())
                : ScenarioRunner.checkRows(step, answer.columns(), answer.rows());
    }

    private Map<String, Set<Object>> content() {
        Set<Object> nodes = new HashSet<>();
        Set<Object> relationships = new HashSet<>();
        Set<Object> labels = new HashSet<>();
        Set<Object> properties = new HashSet<>();
        for (Entity entity : client.entities()) {
            (entity.isNode() ? nodes : relationships).add(entity.id());
            entity.labels().forEach(labels::add);
            entity.properties()
                    .forEach((name, value) -> properties.add(List.of(entity.id(), name, value)));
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
}
