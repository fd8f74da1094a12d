package dev.hedgerow.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** Measures commits over HTTP: throughput, latency, and the time until queries see them. */
final class HttpWrites {
    private static final long WARM_NANOS = 8_000_000_000L;
    private static final long NANOS = 4_000_000_000L;
    private static final int MEASURED = 500;
    private static final int WRITERS = 32;
    private static final long PATIENCE_MILLIS = 60_000;

    private final MeasuredServer server;
    private final AtomicLong numbers = new AtomicLong(1_000_000);

    HttpWrites(MeasuredServer server) {
        this.server = server;
    }

    void run(String graph, Report report) throws InterruptedException {
        history(report);
        report.doing("commits of 1 to 64 writers, followed by queries");
        writers(graph, report);
        visibility(graph, report);
    }

    /** Commits a change of one person that no other writer changes, and returns the response. */
    private String commit(HttpConnection httpConnection, String graph) {
        long number = numbers.incrementAndGet();
        String body =
                ("{\"on\":\"main\",\"ops\":[{\"op\":\"upsert\",\"type\":\"Person\",\"data\":"
                                + "{\"number\":%d,\"name\":\"%s\",\"age\":30}}]}")
                        .formatted(number, SocialGraph.name(number));
        return httpConnection.post(
                "/v1/graphs/%s/mutate".formatted(graph), body, "bench-" + number);
    }

    private void writers(String graph, Report report) throws InterruptedException {
        var _ =
                HttpLoad.of(
                        server,
                        8,
                        WARM_NANOS,
                        Long.MAX_VALUE,
                        (httpConnection, _) -> commit(httpConnection, graph));
        double one = 0;
        for (int writers : List.of(1, 8, 32, 64)) {
            HttpLoad httpLoad =
                    HttpLoad.of(
                            server,
                            writers,
                            NANOS,
                            Long.MAX_VALUE,
                            (httpConnection, _) -> commit(httpConnection, graph));
            one = writers == 1 ? httpLoad.perSecond() : one;
            report.line(
                    "over HTTP, %d writers: %s, %.1fx one writer",
                    writers, httpLoad, httpLoad.perSecond() / one);
        }
    }

    /** Measures commits to a graph without queries. */
    private void history(Report report) throws InterruptedException {
        String graph = "history";
        var _ = server.client().graphs().create(graph, SocialGraph.SCHEMA);
        var _ = server.client().graphs().create("warm", SocialGraph.SCHEMA);
        report.doing("commits to a graph without queries");
        writers("warm", report);
        long first = numbers.get() + 1;
        double commit = 0;
        double lookUp = 0;
        for (int commits : List.of(10, 1_000, 10_000)) {
            long missing = commits - (numbers.get() + 1 - first);
            var _ =
                    HttpLoad.of(
                            server,
                            64,
                            Long.MAX_VALUE / 2,
                            missing,
                            (httpConnection, _) -> commit(httpConnection, graph));
            HttpLoad writes =
                    HttpLoad.of(
                            server,
                            1,
                            NANOS,
                            MEASURED,
                            (httpConnection, _) -> commit(httpConnection, graph));
            HttpLoad reads =
                    HttpLoad.of(
                            server,
                            1,
                            NANOS,
                            MEASURED,
                            (httpConnection, n) -> {
                                var _ =
                                        httpConnection.get(
                                                "/v1/graphs/%s/nodes/Person/%d"
                                                        .formatted(graph, first + n % commits));
                            });
            commit = commit == 0 ? writes.latencies().median() : commit;
            lookUp = lookUp == 0 ? reads.latencies().median() : lookUp;
            report.line(
                    "over HTTP after %,d commits: commit %s, %.2fx the first; lookup %s, %.2fx",
                    commits,
                    writes.latencies(),
                    writes.latencies().median() / commit,
                    reads.latencies(),
                    reads.latencies().median() / lookUp);
        }
    }

    /** Measures how late queries are while many clients write at full speed. */
    private void visibility(String graph, Report report) throws InterruptedException {
        report.doing("commits at full speed, and how late queries are");
        caughtUp(graph);
        var last = new AtomicReference<String>("");
        var late = new ArrayList<Long>();
        long begin = System.nanoTime();
        var asking =
                Thread.ofPlatform()
                        .start(() -> {
                            try (var httpConnection = new HttpConnection(server.address())) {
                                while (System.nanoTime() - begin < NANOS) {
                                    String commit = last.get();
                                    if (!commit.isEmpty()) {
                                        late.add(seen(httpConnection, graph, commit));
                                    }
                                }
                            }
                        });
        HttpLoad httpLoad =
                HttpLoad.of(
                        server,
                        WRITERS,
                        NANOS,
                        Long.MAX_VALUE,
                        (httpConnection, _) -> last.set(commitOf(commit(httpConnection, graph))));
        asking.join();
        report.line(
                "over HTTP, at %.0f commits/s of %d writers a query sees the last commit after: %s",
                httpLoad.perSecond(), WRITERS, new LatencySamples(late));
    }

    private void caughtUp(String graph) {
        try (var httpConnection = new HttpConnection(server.address())) {
            long _ = seen(httpConnection, graph, commitOf(commit(httpConnection, graph)));
        }
    }

    private static long seen(HttpConnection httpConnection, String graph, String commit) {
        long from = System.nanoTime();
        String body =
                "{\"cypher\":\"%s\",\"parameters\":{\"number\":1},\"minCommit\":\"%s\",\"timeoutMs\":%d}"
                        .formatted(SocialGraph.LOOKUP, commit, PATIENCE_MILLIS);
        var _ = httpConnection.post("/v1/graphs/%s/query".formatted(graph), body);
        return System.nanoTime() - from;
    }

    private static String commitOf(String answer) {
        String before = "\"commit\":\"";
        int from = answer.indexOf(before) + before.length();
        return answer.substring(from, answer.indexOf('"', from));
    }
}
