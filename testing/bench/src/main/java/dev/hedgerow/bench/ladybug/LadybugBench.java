package dev.hedgerow.bench.ladybug;

import dev.hedgerow.bench.Benchmark;
import dev.hedgerow.bench.MeasuredServer;
import dev.hedgerow.bench.Report;
import dev.hedgerow.bench.ldbc.SocialNetwork;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Runs {@code compare.py} against a packaged server, and writes figures and charts to {@code
 * target/bench}.
 */
public final class LadybugBench implements Benchmark {
    private static final Path OUTPUT = Path.of("target", "bench");
    private static final String HEADER = "query\tHedgerow ms\tLadybugDB ms\tnote";
    private static final long SEED = 1;

    private final String python;
    private final Optional<Path> lsqb;
    private final String only;

    /**
     * @param python a program that can import {@code ladybug}
     * @param lsqb the directory {@code cypher} of github.com/ldbc/lsqb; without it, our texts run
     * @param only a regular expression for the names of queries
     */
    public LadybugBench(String python, Optional<Path> lsqb, String only) {
        this.python = python;
        this.lsqb = lsqb;
        this.only = only;
    }

    @Override
    public String name() {
        return "ladybug";
    }

    @Override
    public void run(Path folder, Report report) throws IOException, InterruptedException {
        Optional<String> version = version();
        if (version.isEmpty()) {
            report.line(
                    "skipped: %s cannot import ladybug. Install it with pip, or pass --python=PROGRAM",
                    python);
            return;
        }
        for (String name : List.of("compare.py", "everyday.tsv", "lsqb.tsv")) {
            try (InputStream file = LadybugBench.class.getResourceAsStream("/ladybug/" + name)) {
                Files.copy(Objects.requireNonNull(file), folder.resolve(name));
            }
        }
        Files.writeString(
                folder.resolve("network.pg"),
                SocialNetwork.writeTenth(folder.resolve("network.jsonl"), SEED));
        try (var server = MeasuredServer.start(folder.resolve("node"))) {
            String peer = ", against LadybugDB " + version.get();
            compare(server, folder, "everyday", "Everyday queries" + peer, report);
            compare(server, folder, "lsqb", "LSQB at about scale factor 0.1" + peer, report);
        }
    }

    private Optional<String> version() throws InterruptedException {
        try {
            Process process =
                    new ProcessBuilder(python, "-c", "import ladybug; print(ladybug.__version__)")
                            .redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start();
            String version =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return process.waitFor() == 0 ? Optional.of(version.strip()) : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private void compare(
            MeasuredServer server, Path folder, String suite, String title, Report report)
            throws IOException, InterruptedException {
        report.doing("%s", title);
        report.line("%-28s %12s %12s %8s", "query", "Hedgerow ms", "Ladybug ms", "ratio");
        var lines = new ArrayList<String>(List.of(HEADER));
        var all = new ArrayList<Measurement>();
        Process process = start(server, folder, suite);
        try (var output = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                lines.add(line);
                if (line.startsWith("#")) {
                    report.line("%s", line.substring(1).strip());
                    continue;
                }
                Measurement each = Measurement.parse(line);
                all.add(each);
                report.line(
                        "%-28s %12.1f %12.1f %8.2f  %s",
                        each.name(), each.hedgerow(), each.ladybug(), each.ratio(), each.note());
            }
            if (process.waitFor() != 0) {
                throw new IOException("compare.py failed for " + suite + "; its error is above");
            }
        } finally {
            process.destroy();
        }
        if (!all.isEmpty()) {
            Files.createDirectories(OUTPUT);
            Files.write(OUTPUT.resolve(suite + ".tsv"), lines);
            Files.writeString(OUTPUT.resolve(suite + ".svg"), RatioChart.of(title, all));
            report.line(
                    "geometric mean %.3f; figures and chart are %s.tsv and .svg",
                    Measurement.mean(all), OUTPUT.resolve(suite));
        }
    }

    private Process start(MeasuredServer server, Path folder, String suite) throws IOException {
        var command =
                new ArrayList<String>(
                        List.of(python, folder.resolve("compare.py").toString(), suite));
        command.add("--pid=" + server.pid());
        command.add("--only=" + only);
        lsqb.ifPresent(texts -> command.add("--lsqb=" + texts));
        var builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("HEDGEROW_URL", server.address().url().toString());
        builder.environment().put("HEDGEROW_TOKEN", server.address().token().orElse(""));
        return builder.start();
    }
}
