package dev.hedgerow.cypher.neo4j;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Files of queries, each followed by an indented answer. Lines that begin with # are headings. */
public final class RecordedAnswers {
    private RecordedAnswers() {}

    /** The answers of Neo4j on {@link #graph()}, by query. */
    public static Map<String, String> ofNeo4j() {
        return read("answers.txt");
    }

    /** The rows of Neo4j after the {@link #searchSetup}, by query. They need real indexes. */
    public static Map<String, String> ofSearches() {
        return read("search.txt");
    }

    /** A statement that creates nodes, and a command that creates their index. */
    public static List<String> searchSetup() {
        return text("search.cypher").lines().toList();
    }

    /** The answers of Neo4j 5.26 with APOC Core on {@link #graph()}, by query. */
    static Map<String, String> ofApoc() {
        return read("apoc.txt");
    }

    /** Our answers where they differ on purpose; the headings give the reasons. */
    static Map<String, String> differences() {
        return read("differences.txt");
    }

    static String graph() {
        return text("graph.cypher").replace('\n', ' ');
    }

    private static Map<String, String> read(String name) {
        List<String> lines =
                text(name)
                        .lines()
                        .filter(each -> !each.isEmpty() && !each.startsWith("#"))
                        .toList();
        var answers = new LinkedHashMap<String, String>();
        for (int i = 0; i < lines.size(); i += 2) {
            answers.put(lines.get(i), lines.get(i + 1).strip());
        }
        return answers;
    }

    static String text(String name) {
        try (var file = RecordedAnswers.class.getResourceAsStream("/neo4j/" + name)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
