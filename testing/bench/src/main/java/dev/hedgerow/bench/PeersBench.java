package dev.hedgerow.bench;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Runs a script that compares the wheels with other databases: {@code peers.py} for the costs of
 * one job, {@code anomalies.py} for the outcomes of merges, or {@code features.py} for the costs of
 * each feature.
 *
 * @param directory the resources that have the script and its modules
 * @param name of the benchmark and of its script
 * @param python a program that has the wheels, {@code pandas}, {@code pyarrow} and any of the peers
 * @param arguments of the script
 */
record PeersBench(String directory, String name, Optional<String> python, List<String> arguments)
        implements Benchmark {
    /** The script's exit code if the wheels are not installed. */
    private static final int NO_WHEELS = 2;

    /** The job of {@code peers.py}, on 100,000 nodes at a scale of 1, and on at least 5,000. */
    static PeersBench costs(Optional<String> python, double scale, Optional<String> rounds) {
        return new PeersBench(
                "peers",
                "peers",
                python,
                List.of(
                        "--nodes=" + Math.max(5_000, Math.round(100_000 * scale)),
                        "--rounds=" + rounds.map(Integer::parseInt).orElse(3)));
    }

    /**
     * The steps of {@code features.py}, on 5,000 and 50,000 people at a scale of 1.
     *
     * @param options those of the script
     */
    static PeersBench features(Optional<String> python, double scale, List<String> options) {
        var arguments = new ArrayList<>(options);
        arguments.add("--people=" + Math.max(500, Math.round(5_000 * scale)));
        return new PeersBench("features", "features", python, arguments);
    }

    @Override
    public void run(Path folder, Report report) throws IOException, InterruptedException {
        URL resource =
                Objects.requireNonNull(
                        PeersBench.class.getResource("/%s/%s.py".formatted(directory, name)));
        Path script = Path.of(URI.create(resource.toString()));
        int exit = NO_WHEELS;
        if (python.isPresent()) {
            var command = new ArrayList<>(List.of(python.get(), "-B", script.toString()));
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
