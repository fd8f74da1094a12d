package dev.hedgerow.bench;

import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.LongConsumer;

/** Measures the same queries in the process and over HTTP. */
final class QueryBench {
    private static final String NODE = "node by key";
    private static final Map<String, String> CYPHER = cypher();
    private static final int WARM = 5_000;
    private static final int ASKED = 3_000;
    private static final long WARM_NANOS = 10_000_000_000L;
    private static final long NANOS = 8_000_000_000L;
    private static final int MANY = 8;

    /** Queries in each turn. */
    private static final int TURN = 25;

    private static final int TURNS = 40;
    private static final int WARM_TURNS = 10;

    private final SocialGraph socialGraph;
    private final String graph;
    private final Random random = new Random(1);

    QueryBench(SocialGraph socialGraph, String graph) {
        this.socialGraph = socialGraph;
        this.graph = graph;
    }

    private static Map<String, String> cypher() {
        var all = new LinkedHashMap<String, String>();
        all.put("Cypher lookup", SocialGraph.LOOKUP);
        all.put("Cypher two hops, counted", SocialGraph.TWO_HOPS_COUNTED);
        all.put("Cypher paths of two hops, counted", SocialGraph.PATHS_COUNTED);
        all.put("Cypher two hops, their greatest age", SocialGraph.TWO_HOPS);
        return all;
    }

    private synchronized int anyone() {
        return random.nextInt(socialGraph.count());
    }

    void inProcess(EmbeddedServer side, Graph open, Report report) {
        LongConsumer node =
                _ -> {
                    var key = new EntityKey.NodeKey("Person", List.of((long) anyone()));
                    try (var view = open.view(ViewAddress.MAIN)) {
                        var _ = view.node(key).orElseThrow();
                    }
                };
        inProcess(NODE, node, report);
        CYPHER.forEach((name, text) -> {
            LongConsumer ask =
                    _ -> one(side.query(open, text, Map.of("number", (long) anyone())).rows());
            inProcess(name, ask, report);
        });
    }

    private static void one(List<?> rows) {
        if (rows.size() != 1) {
            throw new IllegalStateException("no answer, but " + rows);
        }
    }

    private static void inProcess(String name, LongConsumer ask, Report report) {
        report.doing("in process: %s", name);
        var _ = LatencySamples.during(WARM_NANOS, WARM, ask);
        long used = Memory.processorNanos();
        LatencySamples latencySamples = LatencySamples.during(NANOS, ASKED, ask);
        double each = (Memory.processorNanos() - used) / 1e6 / latencySamples.count();
        report.line("in process, %s: %s, %.3f ms of processors", name, latencySamples, each);
    }

    void overHttp(MeasuredServer server, EmbeddedServer side, Graph open, Report report)
            throws InterruptedException {
        overHttp(NODE, server, (httpConnection, _) -> lookUp(httpConnection), report);
        for (var question : CYPHER.entrySet()) {
            overHttp(
                    question.getKey(),
                    server,
                    (httpConnection, _) -> ask(httpConnection, question.getValue()),
                    report);
            compareWithInProcess(question, server, asker(side, open, question.getValue()), report);
        }
    }

    private Runnable asker(EmbeddedServer side, Graph open, String cypher) {
        return () -> one(side.query(open, cypher, Map.of("number", (long) anyone())).rows());
    }

    /**
     * Runs the query over HTTP and in the process alternately, so that both meet the same
     * conditions.
     */
    private void compareWithInProcess(
            Map.Entry<String, String> question,
            MeasuredServer server,
            Runnable inProcess,
            Report report) {
        var http = new ArrayList<Long>();
        var bare = new ArrayList<Long>();
        try (var httpConnection = new HttpConnection(server.address())) {
            for (int turn = -WARM_TURNS; turn < TURNS; turn++) {
                var local = taken(inProcess);
                var fromNode = taken(() -> ask(httpConnection, question.getValue()));
                if (turn >= 0) {
                    bare.addAll(local);
                    http.addAll(fromNode);
                }
            }
        }
        var httpLatency = new LatencySamples(http);
        var inProcessLatency = new LatencySamples(bare);
        report.line(
                "by turns, %s: over HTTP %s; in the process %s; %.2fx, %.2f ms more",
                question.getKey(),
                httpLatency,
                inProcessLatency,
                httpLatency.median() / inProcessLatency.median(),
                httpLatency.median() - inProcessLatency.median());
    }

    private static List<Long> taken(Runnable question) {
        var taken = new ArrayList<Long>(TURN);
        for (int i = 0; i < TURN; i++) {
            long begin = System.nanoTime();
            question.run();
            taken.add(System.nanoTime() - begin);
        }
        return taken;
    }

    private static void overHttp(
            String name, MeasuredServer server, HttpLoad.Request request, Report report)
            throws InterruptedException {
        report.doing("over HTTP: %s", name);
        var _ = HttpLoad.of(server, 1, WARM_NANOS, WARM, request);
        report.line("over HTTP, %s: %s", name, HttpLoad.of(server, 1, NANOS, ASKED, request));
        report.line(
                "over HTTP, %s, %d connections: %s",
                name, MANY, HttpLoad.of(server, MANY, NANOS / 4, Long.MAX_VALUE, request));
    }

    private void lookUp(HttpConnection httpConnection) {
        int number = anyone();
        String answer =
                httpConnection.get("/v1/graphs/%s/nodes/Person/%d".formatted(graph, number));
        require(answer, "\"number\":" + number);
    }

    private void ask(HttpConnection httpConnection, String cypher) {
        String body =
                "{\"cypher\":\"%s\",\"parameters\":{\"number\":%d}}".formatted(cypher, anyone());
        require(httpConnection.post("/v1/graphs/%s/query".formatted(graph), body), "\"rows\":[[");
    }

    /** Executes one query and reads its result. */
    void askOnce(MeasuredServer server) {
        try (var httpConnection = new HttpConnection(server.address())) {
            ask(httpConnection, SocialGraph.LOOKUP);
        }
    }

    private static void require(String answer, String part) {
        if (!answer.contains(part)) {
            throw new IllegalStateException("no " + part + " in " + answer);
        }
    }
}
