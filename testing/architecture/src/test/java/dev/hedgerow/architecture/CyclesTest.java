package dev.hedgerow.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Repository;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * The source files of {@code graph} form a directed acyclic graph. Dependencies come from constant
 * pools, because ArchUnit misses inlined constants and {@code permits} clauses.
 */
final class CyclesTest {
    /** Ends before a {@code $}, so a nested class counts as its top-level class. */
    private static final Pattern TOP_LEVEL = Pattern.compile("dev/hedgerow/graph/[\\w/]+");

    private final Map<String, Set<String>> uses = new TreeMap<>();
    private final Set<String> visited = new HashSet<>();
    private final List<String> cycles = new ArrayList<>();

    @Test
    void filesOfGraphHaveNoCycles() throws IOException {
        try (var files = Files.walk(Repository.file("graphs/graph/target/classes"))) {
            for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
                read(file);
            }
        }
        assertThat(uses.get("dev/hedgerow/graph/Graphs")).contains("dev/hedgerow/graph/Graph");

        uses.keySet().forEach(file -> visit(file, new ArrayList<>()));

        assertThat(cycles).isEmpty();
    }

    private void read(Path classFile) throws IOException {
        var model = ClassFile.of().parse(classFile);
        String file = model.thisClass().asInternalName().split("\\$", 2)[0];
        Set<String> used = uses.computeIfAbsent(file, _ -> new TreeSet<>());
        for (PoolEntry entry : model.constantPool()) {
            if (entry instanceof Utf8Entry text) {
                TOP_LEVEL.matcher(text).results().forEach(match -> used.add(match.group()));
            }
        }
        used.remove(file);
    }

    /** Depth-first search; an edge to a file on the current path closes a cycle. */
    private void visit(String file, List<String> path) {
        int start = path.indexOf(file);
        if (start >= 0) {
            cycles.add(String.join(" -> ", path.subList(start, path.size())) + " -> " + file);
        } else if (visited.add(file)) {
            path.add(file);
            uses.getOrDefault(file, Set.of()).forEach(used -> visit(used, path));
            path.removeLast();
        }
    }
}
