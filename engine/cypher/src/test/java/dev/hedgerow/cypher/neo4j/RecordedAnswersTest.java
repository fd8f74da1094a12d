package dev.hedgerow.cypher.neo4j;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The engine answers as Neo4j did. {@code Neo4jComparisonTest} checks the recording. */
final class RecordedAnswersTest {
    @Test
    void answersAreThoseOfNeo4j() {
        var expected = new LinkedHashMap<>(RecordedAnswers.ofNeo4j());
        expected.putAll(RecordedAnswers.differences());
        assertAnswers(expected);
    }

    @Test
    void answersAreThoseOfApoc() {
        assertAnswers(RecordedAnswers.ofApoc());
    }

    private static void assertAnswers(Map<String, String> expected) {
        var database = new OwnDatabase();
        String graph = RecordedAnswers.graph();
        database.load(graph);
        var wrong = new ArrayList<String>();
        expected.forEach((query, answer) -> {
            String found = database.answer(query, graph);
            if (!found.equals(answer)) {
                wrong.add(
                        "%n%s%n  expected %s%n  got %s %s"
                                .formatted(
                                        query,
                                        answer,
                                        found,
                                        found.equals(Database.ERROR) ? database.problem() : ""));
            }
        });
        assertThat(wrong).as("%d of %d queries", wrong.size(), expected.size()).isEmpty();
    }

    @Test
    void listedDifferencesExist() {
        Map<String, String> neo4j = RecordedAnswers.ofNeo4j();
        RecordedAnswers.differences()
                .forEach((query, answer) ->
                        assertThat(neo4j.get(query)).as(query).isNotNull().isNotEqualTo(answer));
    }
}
