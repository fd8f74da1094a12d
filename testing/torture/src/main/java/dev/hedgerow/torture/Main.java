package dev.hedgerow.torture;

import dev.hedgerow.kernel.Environment;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;

/**
 * Runs {@code [--minutes N] [--seed N] [--faults KILL,BRIDGE]}. The data of a failed run is kept.
 */
public final class Main {
    private Main() {}

    public static void main(String[] arguments) throws IOException {
        long minutes = 10;
        Environment environment = Environment.system();
        long seed = environment.random().nextInt(1 << 20);
        Set<Fault> faults = EnumSet.allOf(Fault.class);
        for (int i = 0; i + 1 < arguments.length; i += 2) {
            String value = arguments[i + 1];
            switch (arguments[i]) {
                case "--minutes" -> minutes = Long.parseLong(value);
                case "--seed" -> seed = Long.parseLong(value);
                case "--faults" -> {
                    faults.clear();
                    for (String name : value.split(",", -1)) {
                        faults.add(Fault.valueOf(name));
                    }
                }
                default ->
                        throw new IllegalArgumentException(
                                "'%s' is not understood; use [--minutes N] [--seed N] [--faults %s]"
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
        var torture =
                new Torture(
                        Path.of(System.getProperty("hedgerow.home")),
                        folder,
                        environment,
                        System.out::println);
        try {
            System.out.println(torture.run(Duration.ofMinutes(minutes), seed, faults));
        } catch (RuntimeException e) {
            System.out.printf(
                    "FAILED with seed %d; logs and operations are in %s%n",
                    seed, DataFolder.keep(folder, seed));
            throw e;
        }
        DataFolder.delete(folder);
        System.out.println("All clients saw one history; no acknowledged write is lost");
    }
}
