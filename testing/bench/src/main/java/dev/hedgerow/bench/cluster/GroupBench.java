package dev.hedgerow.bench.cluster;

import dev.hedgerow.bench.Benchmark;
import dev.hedgerow.bench.Report;
import dev.hedgerow.bench.cluster.MemberGroup.Kind;
import dev.hedgerow.bench.cluster.MemberGroup.Result;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * Measures the replicated store without the layers above it: commits next to one server and next to
 * Apache Ratis with an entry for each write, on gRPC and on Hedgerow's transport, and linearizable
 * reads. The targets take turns.
 */
public final class GroupBench implements Benchmark {
    private static final int ROUNDS = 5;
    private static final long MILLIS = 2_000;
    private static final int WARMING_CLIENTS = 128;
    private static final long WARMING_MILLIS = 20_000;

    /** The code for an entry is compiled only after many thousands of them. */
    private static final long ENTRIES_WARMING_MILLIS = 80_000;

    private static final List<Integer> CLIENTS = List.of(1, 16, 128, 512);
    private static final int READS = 200_000;

    /** Reads of an idle cluster, which is asked every 20 ms. */
    private static final int IDLE_READS = 100;

    private static final int IDLE_PAUSE = 20_000;

    @Override
    public String name() {
        return "replication";
    }

    @Override
    public void run(Path folder, Report report) throws Exception {
        try (var one = new MemberGroup(Kind.ONE_MEMBER, folder);
                var cluster = new MemberGroup(Kind.CLUSTER, folder);
                var ratis = new MemberGroup(Kind.RATIS, folder);
                var log = new MemberGroup(Kind.LOG, folder)) {
            for (MemberGroup group : List.of(one, cluster, ratis, log)) {
                Result _ = group.write(WARMING_CLIENTS, WARMING_MILLIS);
                Result _ =
                        group.write(1, group.equals(one) ? WARMING_MILLIS : ENTRIES_WARMING_MILLIS);
            }
            for (int clients : CLIENTS) {
                writes(one, cluster, ratis, log, clients, report);
            }
            reads(one, cluster, report);
        }
    }

    private static void writes(
            MemberGroup one,
            MemberGroup cluster,
            MemberGroup ratis,
            MemberGroup log,
            int clients,
            Report report)
            throws Exception {
        var ofOne = new ArrayList<Result>();
        var ofCluster = new ArrayList<Result>();
        var ofRatis = new ArrayList<Result>();
        var ofLog = new ArrayList<Result>();
        for (int round = 0; round < ROUNDS; round++) {
            ofOne.add(one.write(clients, MILLIS));
            ofCluster.add(cluster.write(clients, MILLIS));
            ofRatis.add(ratis.write(clients, MILLIS));
            ofLog.add(log.write(clients, MILLIS));
        }
        Result replicated = median(ofCluster);

        report.line("%d clients, one server: %s", clients, median(ofOne));
        report.line("%d clients, cluster: %s", clients, replicated);
        report.line("%d clients, plain Ratis: %s", clients, compare(median(ofRatis), replicated));
        report.line(
                "%d clients, Ratis on our transport: %s",
                clients, compare(median(ofLog), replicated));
    }

    private static String compare(Result baseline, Result cluster) {
        return String.format(
                Locale.ROOT,
                "%s; the cluster has %.1fx its rate, %.2fx its latency",
                baseline,
                cluster.perSecond() / baseline.perSecond(),
                cluster.median() / baseline.median());
    }

    private static Result median(List<Result> results) {
        return results.stream()
                .sorted(Comparator.comparingDouble(Result::perSecond))
                .toList()
                .get(results.size() / 2);
    }

    private static void reads(MemberGroup one, MemberGroup cluster, Report report)
            throws Exception {
        var embedded = new double[ROUNDS];
        var leader = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            embedded[round] = one.read(true, READS, 0).median();
            leader[round] = cluster.read(true, READS, 0).median();
        }
        Arrays.sort(embedded);
        Arrays.sort(leader);
        report.line(
                "linearizable read: one server %.2f µs, leader %.2f µs",
                embedded[ROUNDS / 2] * 1e3, leader[ROUNDS / 2] * 1e3);
        Result busy = cluster.read(false, IDLE_READS * 10, 0);
        Result idle = cluster.read(false, IDLE_READS, IDLE_PAUSE);
        report.line(
                "through another server: p50 %.2f ms, p99 %.1f ms; on an idle cluster p50 %.2f ms, p99 %.1f ms",
                busy.median(), busy.worst(), idle.median(), idle.worst());
    }
}
