package dev.hedgerow.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cypher.tck.ClientScenario;
import dev.hedgerow.cypher.tck.Scenario;
import dev.hedgerow.cypher.tck.TestSuite;
import dev.hedgerow.cypher.tck.ValueText;
import dev.hedgerow.harness.LongTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The openCypher TCK through {@link Session}, on an open graph. */
@Timeout(600)
@LongTier
final class OpenCypherEmbeddedTest {
    private static final int WITH_PROCEDURES = 50;

    private record Client(Session session) implements ClientScenario.Client {
        @Override
        public ClientScenario.Answer run(String cypher, Map<String, @Nullable Object> parameters) {
            Result result = session.run(cypher, parameters);
            return new ClientScenario.Answer(
                    result.columns(),
                    result.rows().stream()
                            .map(row ->
                                    row.values().stream()
                                            .map(OpenCypherEmbeddedTest::text)
                                            .toList())
                            .toList());
        }

        @Override
        public List<ClientScenario.Entity> entities() {
            var all = new ArrayList<ClientScenario.Entity>();
            for (Row row : session.run("MATCH (e) RETURN e")) {
                Node node = row.node("e");
                all.add(
                        new ClientScenario.Entity(
                                node.elementId(), true, node.labels(), node.properties()));
            }
            for (Row row : session.run("MATCH ()-[e]->() RETURN e")) {
                Relationship edge = row.relationship("e");
                all.add(
                        new ClientScenario.Entity(
                                edge.elementId(), false, List.of(), edge.properties()));
            }
            return all;
        }

        @Override
        public boolean isError(RuntimeException failure, String type) {
            return failure instanceof DatabaseException known
                    && type.equals(known.context().get("type"));
        }
    }

    /** Formats public values as {@link ValueText} formats those of the engine. */
    private static String text(@Nullable Object value) {
        return switch (value) {
            case List<?> list ->
                    list.stream().map(OpenCypherEmbeddedTest::text).toList().toString();
            case Map<?, ?> map ->
                    new TreeMap<>(map)
                            .entrySet().stream()
                                    .map(each -> each.getKey() + ": " + text(each.getValue()))
                                    .collect(Collectors.joining(", ", "{", "}"));
            case Node node -> "(" + text(node.labels(), node) + ")";
            case Relationship relationship ->
                    "[" + text(Set.of(relationship.type()), relationship) + "]";
            case GraphPath(var nodes, var relationships) -> {
                var path = new StringBuilder("<" + text(nodes.getFirst()));
                for (int i = 0; i < relationships.size(); i++) {
                    boolean isForward =
                            relationships.get(i).startId().equals(nodes.get(i).elementId());
                    path.append(isForward ? "-" : "<-")
                            .append(text(relationships.get(i)))
                            .append(isForward ? "->" : "-")
                            .append(text(nodes.get(i + 1)));
                }
                yield path + ">";
            }
            case null, default -> ValueText.of(value);
        };
    }

    private static String text(Set<String> labels, Entity entity) {
        String names =
                labels.stream().sorted().map(each -> ":" + each).collect(Collectors.joining());
        return entity.properties().isEmpty()
                ? names
                : (names + " " + text(entity.properties())).strip();
    }

    @Test
    void everyScenarioPasses(@TempDir Path folder) throws IOException {
        TestSuite suite = TestSuite.read();
        List<Scenario> possible =
                suite.scenarios().stream().filter(ClientScenario::isPossible).toList();
        var problems = new TreeMap<String, String>();
        try (Database db = Database.open(folder)) {
            var client = new Client(db.createGraph("tck"));
            possible.forEach(each ->
                    problems.put(
                            each.name(), new ClientScenario(client, suite.graphs()).run(each)));
        }
        problems.values().removeIf(String::isEmpty);

        assertThat(problems).isEmpty();
        assertThat(suite.scenarios().size() - possible.size()).isEqualTo(WITH_PROCEDURES);
    }
}
