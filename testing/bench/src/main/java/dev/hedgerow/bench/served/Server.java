package dev.hedgerow.bench.served;

import dev.hedgerow.bench.Report;
import dev.hedgerow.kernel.Environment;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;

/** A running server process. */
abstract class Server implements AutoCloseable {
    private static final Duration SAMPLE = Duration.ofMillis(50);

    /** Above all other keys, and an integer that a double holds exactly. */
    private long nextUnused = 1L << 50;

    abstract long pid();

    /** The lanes of this server. The first one loads the data. */
    abstract List<Lane> lanes();

    /** The least time for which a workload warms a lane up. */
    abstract Duration warmUpTime();

    /** Creates a graph in which nodes with these labels are found by their {@code id}. */
    abstract void create(Lane lane, String graph, List<String> labels) throws IOException;

    @Override
    public abstract void close();

    static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /** A number that the server has not seen. */
    final long nextUnusedNumber() {
        return nextUnused++;
    }

    final CpuTime cpu() throws IOException {
        return CpuTime.of(pid());
    }

    /** Waits until the server, apart from its JIT compiler, uses less than a tenth of a CPU. */
    final void settle(Duration limit) throws IOException, InterruptedException {
        for (long left = limit.dividedBy(SAMPLE); left > 0; left--) {
            CpuTime before = cpu();
            Environment.system().clock().sleep(SAMPLE);
            if (cpu().nanosSince(before) < SAMPLE.toNanos() / 10) {
                return;
            }
        }
    }

    final void load(Dataset data, boolean hasFleet, Report report)
            throws IOException, InterruptedException {
        var labels = List.of("Person", "Event", "Document");
        load(List.of(Call.LARGE_GRAPH), labels, data.large(), report);
        if (hasFleet) {
            load(data.fleet(), List.of("Person"), data.small(), report);
        }
    }

    private void load(List<String> graphs, List<String> labels, People people, Report report)
            throws IOException, InterruptedException {
        long begin = System.nanoTime();
        CpuTime before = cpu();
        try (Lane lane = lanes().getFirst()) {
            lane.connect(1);
            for (String graph : graphs) {
                create(lane, graph, labels);
                for (Call call : people.load().toList()) {
                    lane.execute(call.on(graph));
                }
            }
        }
        settle(Duration.ofSeconds(20));
        report.doing(
                "%s has loaded %d × %,d nodes in %.0f s, with %.1f s of CPU",
                lanes().getFirst().name(),
                graphs.size(),
                people.all().size(),
                (System.nanoTime() - begin) / 1e9,
                cpu().nanosSince(before) / 1e9);
    }
}
