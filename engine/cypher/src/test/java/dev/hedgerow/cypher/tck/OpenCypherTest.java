package dev.hedgerow.cypher.tck;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cypher.MemorySpill;
import dev.hedgerow.cypher.TestEngine;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Runs the openCypher test suite. The file {@code exceptions.txt} lists the scenarios that the
 * engine does not pass, each with its reason.
 */
class OpenCypherTest {
    private static final int SCENARIOS = 3_897;

    @Test
    @LongTier
    void scenariosPassWhenEveryOperatorSpills() throws IOException {
        var _ =
                ScopedValue.where(TestEngine.SPILL, new MemorySpill(MemorySpill.ALWAYS))
                        .call(() -> {
                            checkScenarios();
                            return true;
                        });
    }

    @Test
    void scenariosPassExceptForTheListedOnes() throws IOException {
        checkScenarios();
    }

    private static void checkScenarios() throws IOException {
        TestSuite suite = TestSuite.read();
        List<Scenario> scenarios = suite.scenarios();
        Map<String, String> problems = new LinkedHashMap<>();
        for (Scenario scenario : scenarios) {
            String problem =
                    new ScenarioRunner(suite.graphs(), new ScenarioGraph.Untyped()).run(scenario);
            if (!problem.isEmpty()) {
                problems.put(scenario.name(), problem);
            }
        }
        List<String> exceptions = exceptions();
        Map<String, String> unexpected = new LinkedHashMap<>(problems);
        exceptions.forEach(unexpected::remove);
        System.out.printf(
                "openCypher test suite: %,d of %,d scenarios pass%n",
                scenarios.size() - problems.size(), scenarios.size());
        String file = System.getProperty("problems");
        if (file != null) {
            Files.writeString(
                    Repository.file(file),
                    String.join(
                            "\n",
                            problems.entrySet().stream()
                                    .map(each -> each.getKey() + "\n    " + each.getValue())
                                    .toList()));
        }
        assertThat(scenarios).hasSize(SCENARIOS);
        assertThat(unexpected).isEmpty();
        assertThat(problems.keySet()).as("exceptions that pass").containsAll(exceptions);
    }

    /** Lines with a name; other lines begin with a space or {@code #} and give reasons. */
    private static List<String> exceptions() throws IOException {
        try (var file = OpenCypherTest.class.getResourceAsStream("/exceptions.txt")) {
            var text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
            return text.lines()
                    .filter(each ->
                            !each.isBlank() && !each.startsWith(" ") && !each.startsWith("#"))
                    .toList();
        }
    }
}
