package dev.hedgerow.torture;

import dev.hedgerow.packagednode.Leftovers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The folder of a run. Its name has the id of the process, so that the next run finds what a killed
 * one left behind.
 */
final class DataFolder {
    private static final String PREFIX = "hedgerow-torture-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "(\\d+)");
    private static final Path PARENT = Path.of(System.getProperty("java.io.tmpdir"));

    private DataFolder() {}

    /** Creates the folder, and removes those of runs that were killed, with their nodes. */
    static Path create() throws IOException {
        Leftovers.remove();
        try (Stream<Path> files = Files.list(PARENT)) {
            for (Path file : files.toList()) {
                Matcher matcher = NAME.matcher(String.valueOf(file.getFileName()));
                if (matcher.matches()
                        && ProcessHandle.of(Long.parseLong(matcher.group(1))).isEmpty()) {
                    killNodes(file);
                    delete(file);
                }
            }
        }
        return Files.createDirectory(PARENT.resolve(PREFIX + ProcessHandle.current().pid()));
    }

    private static void killNodes(Path folder) {
        List<ProcessHandle> nodes =
                ProcessHandle.allProcesses()
                        .filter(process ->
                                process.info()
                                        .commandLine()
                                        .filter(line -> line.contains(folder + "/"))
                                        .isPresent())
                        .toList();
        nodes.forEach(ProcessHandle::destroyForcibly);
        nodes.forEach(node -> node.onExit().join());
    }

    static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** Keeps the folder of a failed run. Returns its new name. */
    static Path keep(Path folder, long seed) throws IOException {
        Path kept = Files.createTempDirectory("hedgerow-failure-%d-".formatted(seed));
        return Files.move(folder, kept.resolve("data"));
    }
}
