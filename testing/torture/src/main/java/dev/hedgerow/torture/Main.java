package dev.hedgerow.torture;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.packagedserver.Leftovers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs {@code [--minutes N] [--seed N] [--faults KILL,BRIDGE] [--of cells]}. The data of a failed
 * run is kept.
 */
public final class Main {
    private Main() {}

    public static void main(String[] arguments) throws IOException {
        long minutes = 10;
        boolean ofCells = false;
        Environment environment = Environment.system();
        long seed = environment.random().nextInt(1 << 20);
        Set<Fault> faults = EnumSet.allOf(Fault.class);
        for (int i = 0; i + 1 < arguments.length; i += 2) {
            String value = arguments[i + 1];
            switch (arguments[i]) {
                case "--minutes" -> minutes = Long.parseLong(value);
                case "--of" -> ofCells = isOfCells(value, arguments);
                case "--seed" -> seed = Long.parseLong(value);
                case "--faults" -> {
                    faults.clear();
                    for (String name : value.split(",", -1)) {
                        faults.add(Fault.valueOf(name));
                    }
                }
                default ->
                        throw new IllegalArgumentException(
                                "'%s' is not understood; use [--minutes N] [--seed N] [--faults %s] [--of cells]"
                                        .formatted(arguments[i], faults));
            }
        }
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() ->
                                ProcessHandle.current()
                                        .descendants()
                                        .forEach(ProcessHandle::destroyForcibly)));
        Path folder = DataFolder.create();
        System.out.printf("seed %d, data in %s%n", seed, folder);
        Path home = Path.of(System.getProperty("hedgerow.home"));
        var torture = new Torture(home, folder, environment, System.out::println);
        try {
            System.out.println(
                    ofCells
                            ? new CellTorture(home, folder, environment, System.out::println)
                                    .run(Duration.ofMinutes(minutes), seed)
                            : torture.run(Duration.ofMinutes(minutes), seed, faults));
        } catch (RuntimeException e) {
            System.out.printf(
                    "FAILED with seed %d; logs and operations are in %s%n",
                    seed, DataFolder.keep(folder, seed));
            throw e;
        }
        DataFolder.delete(folder);
        System.out.println("All clients saw one history; no acknowledged write is lost");
    }

    /**
     * The folder of a run. Its name has the id of the process, so that the next run finds what a
     * killed one left behind.
     */
    private static final class DataFolder {
        private static final String PREFIX = "hedgerow-torture-";
        private static final Pattern NAME = Pattern.compile(PREFIX + "(\\d+)");
        private static final Path PARENT = Path.of(System.getProperty("java.io.tmpdir"));

        private DataFolder() {}

        /** Creates the folder, and removes those of runs that were killed, with their servers. */
        static Path create() throws IOException {
            Leftovers.remove();
            try (Stream<Path> files = Files.list(PARENT)) {
                for (Path file : files.toList()) {
                    Matcher matcher = NAME.matcher(String.valueOf(file.getFileName()));
                    if (matcher.matches()
                            && ProcessHandle.of(Long.parseLong(matcher.group(1))).isEmpty()) {
                        killServers(file);
                        delete(file);
                    }
                }
            }
            return Files.createDirectory(PARENT.resolve(PREFIX + ProcessHandle.current().pid()));
        }

        private static void killServers(Path folder) {
            List<ProcessHandle> servers =
                    ProcessHandle.allProcesses()
                            .filter(process ->
                                    process.info()
                                            .commandLine()
                                            .filter(line -> line.contains(folder + "/"))
                                            .isPresent())
                            .toList();
            servers.forEach(ProcessHandle::destroyForcibly);
            servers.forEach(server -> server.onExit().join());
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

    private static boolean isOfCells(String value, String[] arguments) {
        if (!value.equals("cells") || List.of(arguments).contains("--faults")) {
            throw new IllegalArgumentException("use '--of cells', without --faults");
        }
        return true;
    }
}
