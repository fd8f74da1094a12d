package dev.hedgerow.harness.runner;

import dev.hedgerow.harness.Repository;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The test classes that can read the checkout: those from which {@link Repository} is reachable
 * through the names in class files of test code. Shipped code cannot use it.
 *
 * <p>{@code go test} records the files that a test opens instead. In a shared JVM that would miss
 * whatever an earlier class has read into a static field. Not thread-safe.
 */
final class CheckoutReaders {
    /**
     * A class in a constant pool: a reference, part of a descriptor, or a string for reflection.
     */
    private static final Pattern CLASS_NAME = Pattern.compile("dev[/.]hedgerow[/.][\\w/.$]+");

    private static final String REPOSITORY = Repository.class.getName().replace('.', '/');

    private final Path root;
    private final Map<Suite, Map<String, List<String>>> references = new HashMap<>();
    private final Map<Task, Boolean> answers = new HashMap<>();

    CheckoutReaders(Path root) {
        this.root = root;
    }

    boolean contains(Task task) throws IOException {
        Boolean answer = answers.get(task);
        if (answer == null) {
            try (var testCode = new URLClassLoader(testCode(task.suite()), null)) {
                answer = reachesRepository(task, testCode);
            }
            answers.put(task, answer);
        }
        return answer;
    }

    private URL[] testCode(Suite suite) throws IOException {
        var urls = new ArrayList<URL>();
        for (Path entry : suite.classPath()) {
            if (entry.endsWith("test-classes")
                    || entry.toString().endsWith("-tests.jar")
                    || entry.startsWith(root.resolve("testing"))) {
                urls.add(entry.toUri().toURL());
            }
        }
        return urls.toArray(URL[]::new);
    }

    private boolean reachesRepository(Task task, URLClassLoader testCode) throws IOException {
        var known = references.computeIfAbsent(task.suite(), _ -> new HashMap<>());
        var queue = new ArrayDeque<>(List.of(task.className().replace('.', '/')));
        var reached = new HashSet<>(queue);
        while (!queue.isEmpty() && !reached.contains(REPOSITORY)) {
            String name = queue.remove();
            List<String> names = known.get(name);
            if (names == null) {
                names = namesIn(name, testCode);
                known.put(name, names);
            }
            names.stream().filter(reached::add).forEach(queue::add);
        }
        return reached.contains(REPOSITORY);
    }

    private static List<String> namesIn(String className, URLClassLoader testCode)
            throws IOException {
        try (var file = testCode.getResourceAsStream(className + ".class")) {
            return file == null
                    ? List.of()
                    : CLASS_NAME
                            .matcher(new String(file.readAllBytes(), StandardCharsets.ISO_8859_1))
                            .results()
                            .map(name -> name.group().replace('.', '/'))
                            .distinct()
                            .toList();
        }
    }
}
