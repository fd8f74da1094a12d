import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.Array;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.neo4j.dbms.api.DatabaseManagementServiceBuilder;
import org.neo4j.graphdb.GraphDatabaseService;
import org.neo4j.graphdb.Node;
import org.neo4j.graphdb.Relationship;

/**
 * Runs in a JVM of its own, with Neo4j Community on the class path. It commits each line of its
 * input as a statement and prints one line: the columns and rows, separated by tabs, or "!" and the
 * error. Values have the notation of {@code OwnDatabase}.
 */
public final class Oracle {
    public static void main(String[] arguments) throws Exception {
        var out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        System.setOut(System.err);
        var service =
                new DatabaseManagementServiceBuilder(Path.of(arguments[0]))
                        .loadPropertiesFromFile(Path.of(arguments[0], "neo4j.conf"))
                        .build();
        GraphDatabaseService database = service.database("neo4j");
        var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            try {
                out.println(answer(database, line));
            } catch (RuntimeException | AssertionError | StackOverflowError e) {
                out.println("!" + String.valueOf(e.getMessage()).replaceAll("\\R", " "));
            }
        }
        Runtime.getRuntime().halt(0);
    }

    private static String answer(GraphDatabaseService database, String statement) {
        return database.executeTransactionally(
                statement,
                Map.of("one", 1L, "two words", 2L),
                result -> {
                    var lines = new ArrayList<String>();
                    lines.add(String.join(", ", result.columns()));
                    while (result.hasNext()) {
                        Map<String, Object> row = result.next();
                        lines.add(text(result.columns().stream().map(row::get).toList()));
                    }
                    return String.join("\t", lines);
                },
                Duration.ofMinutes(1));
    }

    private static String text(Object value) {
        var parts = new ArrayList<String>();
        switch (value) {
            case null -> parts.add("null");
            case String text -> parts.add(quoted(text));
            case Float number -> parts.add(String.valueOf(number.doubleValue()));
            case Node node -> {
                var labels = new TreeSet<String>();
                node.getLabels().forEach(each -> labels.add(":" + each.name()));
                parts.add("(" + String.join("", labels) + text(node.getAllProperties()) + ")");
            }
            case Relationship each ->
                    parts.add("[:" + each.getType().name() + text(each.getAllProperties()) + "]");
            case org.neo4j.graphdb.Path path -> path.forEach(each -> parts.add(text(each)));
            case Map<?, ?> map -> {
                new TreeMap<>(map).forEach((key, each) -> parts.add(key + ": " + text(each)));
                return "{" + String.join(", ", parts) + "}";
            }
            case Iterable<?> list -> {
                list.forEach(each -> parts.add(text(each)));
                return parts.toString();
            }
            case Object array when array.getClass().isArray() -> {
                for (int i = 0; i < Array.getLength(array); i++) {
                    parts.add(text(Array.get(array, i)));
                }
                return parts.toString();
            }
            default -> parts.add(value.toString());
        }
        return String.join("-", parts);
    }

    private static String quoted(String text) {
        var quoted = new StringBuilder("'");
        for (char each : text.toCharArray()) {
            boolean plain = each >= ' ' && each <= '~';
            quoted.append(plain ? String.valueOf(each) : "<%x>".formatted((int) each));
        }
        return quoted + "'";
    }
}
