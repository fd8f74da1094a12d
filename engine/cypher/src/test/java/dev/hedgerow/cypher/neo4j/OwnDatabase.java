package dev.hedgerow.cypher.neo4j;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.MemoryGraph;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.TestEngine;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Our engine on a graph without a schema. It writes values as {@code Oracle.java} does. */
final class OwnDatabase implements Database {
    private final Cypher cypher = new Cypher(Environment.system());
    private MemoryGraph graph = new MemoryGraph();
    private String problem = "";

    @Override
    public List<String> run(String statement) {
        try {
            TestEngine.Table table =
                    TestEngine.run(
                            cypher.prepare(statement, graph),
                            graph,
                            Map.of("one", 1L, "two words", 2L));
            return Stream.concat(
                            Stream.of(String.join(", ", table.columns())),
                            table.rows().stream().map(OwnDatabase::text))
                    .toList();
        } catch (HedgerowException e) {
            problem = String.valueOf(e.getMessage());
            return List.of();
        }
    }

    @Override
    public void load(String statement) {
        graph = new MemoryGraph();
        assertThat(run(statement)).as(() -> problem).isNotEmpty();
    }

    @Override
    public String problem() {
        return problem;
    }

    private static String text(@Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case String text ->
                    text.chars()
                            .mapToObj(each ->
                                    each >= ' ' && each <= '~'
                                            ? Character.toString(each)
                                            : "<%x>".formatted(each))
                            .collect(Collectors.joining("", "'", "'"));
            case NodeValue node ->
                    node.labels().stream()
                            .sorted()
                            .map(each -> ":" + each)
                            .collect(Collectors.joining("", "(", text(node.properties()) + ")"));
            case RelationshipValue each -> "[:" + each.type() + text(each.properties()) + "]";
            case PathValue path -> {
                var text = new StringJoiner("-").add(text(path.nodes().getFirst()));
                for (int i = 0; i < path.relationships().size(); i++) {
                    text.add(text(path.relationships().get(i))).add(text(path.nodes().get(i + 1)));
                }
                yield text.toString();
            }
            case Map<?, ?> map ->
                    new TreeMap<>(map)
                            .entrySet().stream()
                                    .map(each -> each.getKey() + ": " + text(each.getValue()))
                                    .collect(Collectors.joining(", ", "{", "}"));
            case List<?> list -> list.stream().map(OwnDatabase::text).toList().toString();
            default -> value.toString();
        };
    }
}
