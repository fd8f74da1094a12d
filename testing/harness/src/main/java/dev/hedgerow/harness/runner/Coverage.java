package dev.hedgerow.harness.runner;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * JaCoCo coverage of the product. It sees the worker JVMs, but neither the processes that tests
 * start nor cached classes.
 */
final class Coverage {
    private static final int CSV_LINES_MISSED = 7;
    private static final int CSV_LINES_COVERED = 8;

    private final Path root;
    private final Path directory;
    private final Path data;

    Coverage(Path root) throws IOException {
        this.root = root;
        this.directory = root.resolve("target/coverage");
        this.data = directory.resolve("jacoco.exec");
        Files.createDirectories(directory);
        Files.deleteIfExists(data);
    }

    /** The JVM option that records coverage. Workers append to one file, under a file lock. */
    String agent() {
        return "-javaagent:%s=destfile=%s,includes=dev.hedgerow.*"
                .formatted(jar("org.jacoco.agent"), data);
    }

    /** Writes the HTML report for these modules, and prints their line coverage. */
    void report(List<Path> modules, PrintStream out) throws IOException, InterruptedException {
        Path csv = directory.resolve("coverage.csv");
        var command = new ArrayList<>(List.of(WorkerProcess.JAVA, "-jar", jar("org.jacoco.cli")));
        command.addAll(List.of("report", data.toString(), "--quiet", "--name", "Hedgerow"));
        command.addAll(List.of("--html", directory.toString(), "--csv", csv.toString()));
        for (Path module : modules) {
            Path sources = module.resolve("src/main/java");
            if (Files.isDirectory(sources) && !module.startsWith(root.resolve("testing"))) {
                command.addAll(List.of("--sourcefiles", sources.toString()));
                command.addAll(List.of("--classfiles", module + "/target/classes"));
            }
        }
        if (!command.contains("--classfiles") || !Files.exists(data)) {
            // Nothing has run, or only modules of tests, and JaCoCo rejects a report of nothing.
            return;
        }
        if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
            throw new IOException("JaCoCo could not write the report of " + data);
        }
        long covered = 0;
        long missed = 0;
        for (String row : Files.readAllLines(csv).stream().skip(1).toList()) {
            String[] cells = row.split(",", -1);
            missed += Long.parseLong(cells[CSV_LINES_MISSED]);
            covered += Long.parseLong(cells[CSV_LINES_COVERED]);
        }
        out.printf(
                "%nLine coverage by the classes that ran: %.1f %% of %,d lines; see %s%n",
                100.0 * covered / (covered + missed),
                covered + missed,
                directory.resolve("index.html"));
    }

    private static String jar(String artifact) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> entry.contains(artifact + "-"))
                .findFirst()
                .orElseThrow();
    }
}
