package dev.hedgerow.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.tck.ClientScenario;
import dev.hedgerow.cypher.tck.Scenario;
import dev.hedgerow.cypher.tck.TestSuite;
import dev.hedgerow.cypher.tck.ValueText;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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
                            .map(row -> row.values().stream().map(ValueText::of).toList())
                            .toList());
        }

        @Override
        public List<ClientScenario.Entity> entities() {
            var all = new ArrayList<ClientScenario.Entity>();
            for (Row row : session.run("MATCH (e) RETURN e")) {
                NodeValue node = row.node("e");
                all.add(
                        new ClientScenario.Entity(
                                node.id(), true, node.labels(), node.properties()));
            }
            for (Row row : session.run("MATCH ()-[e]->() RETURN e")) {
                RelationshipValue edge = row.relationship("e");
                all.add(new ClientScenario.Entity(edge.id(), false, List.of(), edge.properties()));
            }
            return all;
        }

        @Override
        public boolean isError(RuntimeException failure, String type) {
            return failure instanceof HedgerowException known
                    && type.equals(known.context().get("type"));
        }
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
