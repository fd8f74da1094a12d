package dev.hedgerow.cypher.tck;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarFile;

/**
 * The openCypher test suite.
 *
 * @param graphs texts that create the graphs that scenarios name
 */
public record TestSuite(List<Scenario> scenarios, Map<String, String> graphs) {
    /** Reads the suite from its archive. */
    public static TestSuite read() throws IOException {
        var scenarios = new ArrayList<Scenario>();
        var graphs = new TreeMap<String, String>();
        String location =
                TestSuite.class.getResource("/features/clauses/match/Match1.feature").getPath();
        String jar = location.substring("file:".length(), location.indexOf('!'));
        try (var file = new JarFile(jar)) {
            for (var entry :
                    file.stream().sorted((a, b) -> a.getName().compareTo(b.getName())).toList()) {
                String name = entry.getName();
                boolean feature = name.endsWith(".feature");
                boolean tree = name.matches("graphs/binary-tree-.*\\.cypher");
                if (!feature && !tree) {
                    continue;
                }
                var text =
                        new String(
                                file.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8);
                if (tree) {
                    graphs.put(name.contains("-1") ? "1" : "2", text);
                } else {
                    String title = name.substring("features/".length(), name.length() - 8);
                    scenarios.addAll(FeatureParser.parse(title, text.lines().toList()));
                }
            }
        }
        return new TestSuite(scenarios, graphs);
    }
}
