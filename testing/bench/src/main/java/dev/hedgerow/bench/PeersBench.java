package dev.hedgerow.bench;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Runs a script that compares the wheels with other databases: {@code peers.py} for the costs of
 * one job, or {@code anomalies.py} for the outcomes of merges.
 *
 * @param name of the benchmark and of its script
 * @param python a program that has the wheels, {@code pandas}, {@code pyarrow} and any of the peers
 * @param arguments of the script
 */
record PeersBench(String name, Optional<String> python, List<String> arguments)
        implements Benchmark {
    /** The script's exit code if the wheels are not installed. */
    private static final int NO_WHEELS = 2;

    /** The job of {@code peers.py}, on 100,000 nodes at a scale of 1, and on at least 5,000. */
    static PeersBench costs(Optional<String> python, double scale, Optional<String> rounds) {
        return new PeersBench(
                "peers",
                python,
                List.of(
                        "--nodes=" + Math.max(5_000, Math.round(100_000 * scale)),
                        "--rounds=" + rounds.map(Integer::parseInt).orElse(3)));
    }

    @Override
    public void run(Path folder, Report report) throws IOException, InterruptedException {
        Path script = folder.resolve(name + ".py");
        try (InputStream file = PeersBench.class.getResourceAsStream("/peers/" + name + ".py")) {
            Files.copy(Objects.requireNonNull(file), script);
        }
        int exit = NO_WHEELS;
        if (python.isPresent()) {
            var command = new ArrayList<>(List.of(python.get(), script.toString()));
            command.addAll(arguments);
            exit = new ProcessBuilder(command).inheritIO().start().waitFor();
        }
        if (exit == NO_WHEELS) {
            report.line(
                    "left out: name a Python with the wheels, pandas and pyarrow in --python=PROGRAM");
        } else if (exit != 0) {
            throw new IOException(name + ".py failed; its error is above");
        }
    }
}
