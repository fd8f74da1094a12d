package dev.hedgerow.bench.tables;

import dev.hedgerow.bench.Benchmark;
import dev.hedgerow.bench.ConcurrentLoad;
import dev.hedgerow.bench.DistributionFolder;
import dev.hedgerow.bench.MeasuredServer;
import dev.hedgerow.bench.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Measures reads of a table of 1 GB by a server with a heap of a quarter of that: as one scan, in
 * segments, as one large partition, and with the command line. It also reports the memory of the
 * server. {@code -Dscan.items=N} sets another size.
 */
public final class ScanBench implements Benchmark {
    private static final String HEAP = System.getProperty("scan.heap", "256m");
    private static final int ITEMS = Integer.getInteger("scan.items", 1 << 20);
    private static final int SEGMENTS = 4;
    private static final int WRITERS = 4;

    @Override
    public String name() {
        return "scan";
    }

    @Override
    public void run(Path folder, Report report) throws IOException, InterruptedException {
        var environment = Map.of("HEDGEROW_HEAP", HEAP);
        report.doing("starting %s with a heap of %s", DistributionFolder.folder(), HEAP);
        try (var server =
                MeasuredServer.start(
                        folder.resolve("data"),
                        environment,
                        "--dynamodb-port",
                        "0",
                        "--dynamodb-unsigned")) {
            var large = new LargeTable(server.dynamodb(), ITEMS);
            report.doing("writing %,d items", ITEMS);
            ConcurrentLoad concurrentLoad =
                    ConcurrentLoad.times(large.batches(), WRITERS, large::write);
            report.line(
                    "%d MiB in %,d items written, %.0f items/s, resident at most %d MiB",
                    large.mebibytes(),
                    ITEMS,
                    concurrentLoad.perSecond() * LargeTable.BATCH,
                    server.peakMebibytes());
            measure(
                    "Scan",
                    server,
                    report,
                    large.mebibytes(),
                    ITEMS,
                    () -> large.read(LargeTable.SCAN));
            measure(
                    "Scan in %d segments".formatted(SEGMENTS),
                    server,
                    report,
                    large.mebibytes(),
                    ITEMS,
                    () -> large.inSegments(SEGMENTS));
            measure(
                    "Query of one partition",
                    server,
                    report,
                    large.mebibytes() / LargeTable.SHARE,
                    ITEMS / LargeTable.SHARE,
                    () -> large.read(LargeTable.QUERY));
            measure(
                    "hedgerow table scan",
                    server,
                    report,
                    large.mebibytes(),
                    ITEMS,
                    () -> printed(server));
        }
    }

    /** Reads items and returns their number. */
    private interface ItemReader {
        long items() throws IOException, InterruptedException;
    }

    private static void measure(
            String name,
            MeasuredServer server,
            Report report,
            long mebibytes,
            long expected,
            ItemReader itemReader)
            throws IOException, InterruptedException {
        server.forgetPeak();
        long cpu = server.processorNanos();
        long begin = System.nanoTime();
        long items = itemReader.items();
        double seconds = (System.nanoTime() - begin) / 1e9;
        if (items != expected) {
            throw new IllegalStateException(
                    "%s gave %d items, not %d".formatted(name, items, expected));
        }
        report.line(
                "%-24s %6.0f MiB/s  %8.0f items/s  %5.2f us CPU an item  resident at most %d MiB",
                name,
                mebibytes / seconds,
                items / seconds,
                (server.processorNanos() - cpu) / 1e3 / items,
                server.peakMebibytes());
    }

    /** The number of lines that the command line prints. */
    private static long printed(MeasuredServer server) throws IOException, InterruptedException {
        var builder =
                new ProcessBuilder(
                        List.of(
                                DistributionFolder.folder().resolve("bin/hedgerow").toString(),
                                "table",
                                "scan",
                                LargeTable.NAME));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("HEDGEROW_URL", server.address().url().toString());
        builder.environment().put("HEDGEROW_TOKEN", server.address().token().orElseThrow());
        builder.redirectError(ProcessBuilder.Redirect.DISCARD);
        Process process = builder.start();
        long lines = 0;
        try (var in = process.getInputStream()) {
            byte[] buffer = new byte[1 << 16];
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                for (int i = 0; i < read; i++) {
                    if (buffer[i] == '\n') {
                        lines++;
                    }
                }
            }
        }
        if (process.waitFor() != 0) {
            throw new IOException("hedgerow table scan failed");
        }
        return lines;
    }
}
