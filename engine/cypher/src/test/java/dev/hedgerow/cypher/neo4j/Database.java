package dev.hedgerow.cypher.neo4j;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** An engine under comparison. */
interface Database {
    String ERROR = "error";

    /**
     * Commits a statement and returns the names of its columns, then its rows; empty after an
     * error.
     */
    List<String> run(String statement);

    /** Removes all nodes, then runs a statement. */
    void load(String statement);

    /** The message of the last error. */
    String problem();

    /** All nodes and relationships. */
    default List<String> content() {
        return Stream.of("MATCH (n) RETURN n", "MATCH (a)-[r]->(b) RETURN a.id, r, b.id")
                .flatMap(each -> run(each).stream().skip(1))
                .sorted()
                .toList();
    }

    /**
     * The columns, the sorted rows, and what was removed from and added to the graph, in one line.
     * The graph is restored afterwards.
     *
     * @param graph the statement that was loaded
     */
    default String answer(String query, String graph) {
        boolean writes =
                Stream.of("CREATE", "INSERT", "MERGE", "SET", "REMOVE", "DELETE", "CALL")
                        .anyMatch(query::contains);
        List<String> before = writes ? content() : List.of();
        List<String> lines = run(query);
        List<String> after = writes ? content() : List.of();
        if (!after.equals(before)) {
            load(graph);
        }
        if (lines.isEmpty()) {
            return ERROR;
        }
        var answer = new StringJoiner(" ").add(lines.getFirst() + ":");
        lines.stream().skip(1).sorted().forEach(answer::add);
        without(before, after).forEach(each -> answer.add("-" + each));
        without(after, before).forEach(each -> answer.add("+" + each));
        return answer.toString();
    }

    private static List<String> without(List<String> all, List<String> some) {
        var rest = new ArrayList<>(all);
        some.forEach(rest::remove);
        return rest;
    }
}
