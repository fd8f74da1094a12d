package dev.hedgerow.harness.runner;

import dev.hedgerow.harness.AlsoReplicated;
import dev.hedgerow.harness.Repository;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The tests that can share a worker JVM.
 *
 * @param module the module's directory
 * @param replicated whether this is the second run, on a follower of the replicated store
 */
record Suite(Path module, boolean replicated) {
    String name() {
        return module.getFileName() + (replicated ? "-replicated" : "");
    }

    /**
     * All top-level classes among the test sources. JUnit decides which of them have tests, so no
     * test is missed because of its name.
     */
    List<String> classes() throws IOException {
        Path sources = module.resolve("src/test/java");
        if (!Files.isDirectory(sources)) {
            return List.of();
        }
        var classes = new ArrayList<String>();
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file : files.sorted().toList()) {
                String path = sources.relativize(file).toString();
                if (path.matches(".*/\\w+\\.java") && (!replicated || runsAgain(file))) {
                    classes.add(path.replace(".java", "").replace('/', '.'));
                }
            }
        }
        return classes;
    }

    private static boolean runsAgain(Path source) throws IOException {
        return Files.readAllLines(source).contains("@" + AlsoReplicated.class.getSimpleName());
    }

    /** The options of the worker JVM. Later ones win. */
    List<String> options() throws IOException {
        var options = new ArrayList<String>();
        options.add("@" + Repository.file("testing/harness/jvm.options"));
        options.add(
                "-Djava.util.logging.config.file="
                        + Repository.file("testing/harness/logging.properties"));
        Path own = module.resolve("src/test/jvm.options");
        if (Files.exists(own)) {
            options.add("@" + own);
        }
        if (replicated) {
            options.add("-Dstore=replicated");
        }
        options.add("-cp");
        options.add(
                String.join(
                        File.pathSeparator,
                        module.resolve("target/test-classes").toString(),
                        module.resolve("target/classes").toString(),
                        Files.readString(module.resolve("target/test.classpath"))));
        return options;
    }
}
