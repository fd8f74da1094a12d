package dev.hedgerow.bench.cluster;

import dev.hedgerow.bench.ConcurrentLoad;
import dev.hedgerow.bench.LatencySamples;
import dev.hedgerow.kernel.Environment;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A process with one member of a group. It answers each line of its input with a line:
 *
 * <ul>
 *   <li>{@code leads}: whether this member decides on writes
 *   <li>{@code write CLIENTS MILLIS}: writes a second, their median latency and the 99th percentile
 *   <li>{@code read COUNT MICROS}: the median latency of reads, with this pause before each
 * </ul>
 */
final class MemberMain {
    private static final AtomicLong ROWS = new AtomicLong();

    /**
     * These fit into the row cache. Otherwise the different files of two stores would decide a
     * comparison.
     */
    private static final int READ_ROWS = 1_000;

    private MemberMain() {}

    /** Expects the kind of the target, a folder, and the number of the member. */
    public static void main(String[] args) throws Exception {
        java.util.logging.Logger.getLogger("").setLevel(java.util.logging.Level.SEVERE);
        Path folder = Path.of(args[1]);
        int number = Integer.parseInt(args[2]);
        Path rows = folder.resolve("rows");
        try (WriteTarget target =
                        switch (MemberGroup.Kind.valueOf(args[0])) {
                            case ONE_MEMBER -> WriteTarget.OfStore.embedded(rows);
                            case CLUSTER ->
                                    WriteTarget.OfStore.member(
                                            rows, MemberOptions.read(folder, number));
                            case RATIS -> new PlainRatis(rows, MemberOptions.read(folder, number));
                            case LOG ->
                                    new WriteTarget.OfLog(rows, MemberOptions.read(folder, number));
                        };
                var in =
                        new BufferedReader(
                                new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                System.out.println(MemberGroup.ANSWER + answer(target, line.split(" ", -1)));
            }
        }
    }

    private static String answer(WriteTarget target, String[] words) throws InterruptedException {
        return switch (words[0]) {
            case "leads" -> String.valueOf(target.leads());
            case "write" -> {
                var load =
                        ConcurrentLoad.during(
                                Long.parseLong(words[2]) * 1_000_000,
                                Integer.parseInt(words[1]),
                                _ -> target.write(ROWS.incrementAndGet()));
                yield answer(load.perSecond(), load.latencies());
            }
            case "read" -> {
                var nanos = new long[Integer.parseInt(words[1])];
                var pause = Duration.ofNanos(1_000 * Long.parseLong(words[2]));
                for (int i = 0; i < nanos.length; i++) {
                    if (pause.isPositive()) {
                        Environment.system().clock().sleep(pause);
                    }
                    long begin = System.nanoTime();
                    ((WriteTarget.OfStore) target).read(1 + i % READ_ROWS);
                    nanos[i] = System.nanoTime() - begin;
                }
                yield answer(0, new LatencySamples(nanos));
            }
            default -> throw new IllegalArgumentException(words[0]);
        };
    }

    private static String answer(double perSecond, LatencySamples latencies) {
        return String.format(
                Locale.ROOT, "%f %f %f", perSecond, latencies.median(), latencies.millis(0.99));
    }
}
