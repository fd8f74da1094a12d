package dev.hedgerow.bench.ladybug;

import dev.hedgerow.bench.Benchmark;
import dev.hedgerow.bench.Report;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * Runs {@code library.py}, which measures {@code hedgerow.open} beside LadybugDB.
 *
 * @param python a program that has the wheels, {@code ladybug}, {@code pandas} and {@code pyarrow}
 */
public record LibraryBench(Optional<String> python) implements Benchmark {
    @Override
    public String name() {
        return "library";
    }

    @Override
    public void run(Path folder, Report report) throws IOException, InterruptedException {
        if (python.isEmpty()) {
            report.line("left out: name a Python with the wheels and ladybug in --python=PROGRAM");
            return;
        }
        Path script = folder.resolve("library.py");
        try (InputStream file = LibraryBench.class.getResourceAsStream("/ladybug/library.py")) {
            Files.copy(Objects.requireNonNull(file), script);
        }
        if (new ProcessBuilder(python.get(), script.toString()).inheritIO().start().waitFor()
                != 0) {
            throw new IOException("library.py failed; its error is above");
        }
    }
}
