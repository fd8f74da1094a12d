package dev.hedgerow.bench;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * Runs {@code peers.py}, which gives one job to the wheels, Fluree, TuringDB and Grafeo.
 *
 * @param python a program that has the wheels, {@code pandas}, {@code pyarrow} and any of the peers
 * @param scale of the graph, whose nodes are 100,000 at 1, and at least 5,000
 */
record PeersBench(Optional<String> python, double scale, Optional<String> rounds)
        implements Benchmark {
    /** The script's exit code if the wheels are not installed. */
    private static final int NO_WHEELS = 2;

    @Override
    public String name() {
        return "peers";
    }

    @Override
    public void run(Path folder, Report report) throws IOException, InterruptedException {
        Path script = folder.resolve("peers.py");
        try (InputStream file = PeersBench.class.getResourceAsStream("/peers/peers.py")) {
            Files.copy(Objects.requireNonNull(file), script);
        }
        int exit =
                python.isEmpty()
                        ? NO_WHEELS
                        : new ProcessBuilder(
                                        python.get(),
                                        script.toString(),
                                        "--nodes=" + Math.max(5_000, Math.round(100_000 * scale)),
                                        "--rounds=" + rounds.map(Integer::parseInt).orElse(3))
                                .inheritIO()
                                .start()
                                .waitFor();
        if (exit == NO_WHEELS) {
            report.line(
                    "left out: name a Python with the wheels, pandas and pyarrow in --python=PROGRAM");
        } else if (exit != 0) {
            throw new IOException("peers.py failed; its error is above");
        }
    }
}
