package dev.hedgerow.neo4j;

import dev.hedgerow.cypher.tck.ClientScenario;
import dev.hedgerow.cypher.tck.ValueText;
import dev.hedgerow.kernel.DurationValue;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.neo4j.driver.Result;
import org.neo4j.driver.Session;
import org.neo4j.driver.exceptions.Neo4jException;
import org.neo4j.driver.types.IsoDuration;
import org.neo4j.driver.types.Node;
import org.neo4j.driver.types.Path;
import org.neo4j.driver.types.Relationship;

/** A session of the Java driver, for the scenarios of the TCK. */
record BoltClient(Session session) implements ClientScenario.Client {
    /** Where Neo4j's status code has another name than the TCK's type of error. */
    private static final Map<String, String> CODES =
            Map.of(
                    "ConstraintVerificationFailed",
                    "ConstraintValidationFailed",
                    "ProcedureError",
                    "ProcedureNotFound");

    @Override
    public ClientScenario.Answer run(String cypher, Map<String, @Nullable Object> parameters) {
        Result result = session.run(cypher, parameters);
        return new ClientScenario.Answer(
                result.keys(),
                result.list(row ->
                        row.values().stream().map(value -> text(value.asObject())).toList()));
    }

    @Override
    public List<ClientScenario.Entity> entities() {
        return session.run("MATCH (e) RETURN e UNION ALL MATCH ()-[e]->() RETURN e")
                .list(row -> {
                    var entity = row.get(0).asEntity();
                    return new ClientScenario.Entity(
                            entity.elementId(),
                            entity instanceof Node,
                            entity instanceof Node server ? server.labels() : List.of(),
                            entity.asMap());
                });
    }

    @Override
    public boolean isError(RuntimeException failure, String type) {
        return failure instanceof Neo4jException error
                && error.code().endsWith("." + CODES.getOrDefault(type, type));
    }

    /** The form of {@link ValueText}. */
    private static String text(@Nullable Object value) {
        return switch (value) {
            case List<?> list ->
                    list.stream().map(BoltClient::text).collect(Collectors.joining(", ", "[", "]"));
            case Map<?, ?> map ->
                    new TreeMap<>(map)
                            .entrySet().stream()
                                    .map(each -> each.getKey() + ": " + text(each.getValue()))
                                    .collect(Collectors.joining(", ", "{", "}"));
            case Node server -> {
                String labels =
                        StreamSupport.stream(server.labels().spliterator(), false)
                                .sorted()
                                .map(label -> ":" + label)
                                .collect(Collectors.joining());
                yield "(" + (labels + properties(server.asMap())).strip() + ")";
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
