package dev.hedgerow.neo4j;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cypher.tck.ClientScenario;
import dev.hedgerow.cypher.tck.Scenario;
import dev.hedgerow.cypher.tck.TestSuite;
import dev.hedgerow.harness.LongTier;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.neo4j.driver.Driver;
import org.neo4j.driver.Session;
import org.neo4j.driver.SessionConfig;

/**
 * The openCypher TCK through the Java driver, on open graphs of the packaged server. Scenarios that
 * declare a procedure of their own cannot run on a server.
 */
@Timeout(600)
@LongTier
final class OpenCypherOverBoltTest {
    private static final int GRAPHS = 4;
    private static final int WITH_PROCEDURES = 50;

    @Test
    void everyScenarioPasses(@TempDir Path folder) throws Exception {
        TestSuite suite = TestSuite.read();
        Queue<Scenario> open =
                suite.scenarios().stream()
                        .filter(ClientScenario::isPossible)
                        .collect(Collectors.toCollection(ConcurrentLinkedQueue::new));
        int count = open.size();
        Map<String, String> problems = new ConcurrentSkipListMap<>();

        try (var server = new BoltFixture(folder);
                Driver driver = server.driver("neo4j");
                var threads = Executors.newFixedThreadPool(GRAPHS)) {
            List<Callable<Object>> workers =
                    IntStream.range(0, GRAPHS)
                            .mapToObj(number ->
                                    Executors.callable(() -> {
                                        try (Session session =
                                                driver.session(
                                                        SessionConfig.forDatabase(
                                                                server.graph("tck" + number)))) {
                                            for (Scenario next = open.poll();
                                                    next != null;
                                                    next = open.poll()) {
                                                problems.put(
                                                        next.name(),
                                                        new ClientScenario(
                                                                        new BoltClient(session),
                                                                        suite.graphs())
                                                                .run(next));
                                            }
                                        }
                                    }))
                            .toList();
            for (var worker : threads.invokeAll(workers)) {
                worker.get();
            }
        }

        problems.values().removeIf(String::isEmpty);
        System.out.printf(
                "openCypher TCK over Bolt: %,d of %,d scenarios pass%n",
                count - problems.size(), count);
        assertThat(problems).isEmpty();
        assertThat(suite.scenarios().size() - count).isEqualTo(WITH_PROCEDURES);
    }
}
