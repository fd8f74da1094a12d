package dev.hedgerow.bench;

import dev.hedgerow.client.Load;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The effect of a merge before it is made: 20 queries on a graph of a million rows and on the
 * result of a branch with 10,000 changes.
 */
final class ReviewBench implements Benchmark {
    private static final SocialGraph PEOPLE = new SocialGraph(250_000, 3);
    private static final String GRAPH = "people";
    private static final int CHANGES = 10_000;
    private static final int QUERIES = 20;
    private static final int ROUNDS = 7;

    /** Half of them read the whole graph, and half of them a part. */
    private static final List<String> FORMS =
            List.of(
                    "MATCH (p:Person) WHERE p.age > %d RETURN p.age AS age, count(*) AS people",
                    "MATCH (p:Person {number: %d})-[:Knows]->(q) RETURN q.number, q.age");

    @Override
    public String name() {
        return "review";
    }

    @Override
    public void run(Path folder, Report report) throws IOException, InterruptedException {
        try (var server = MeasuredServer.start(folder.resolve("data"));
                var http = HttpClient.newHttpClient()) {
            var requests = new Requests(http, server);
            report.doing("loading");
            fill(server, requests, folder);
            var first = new ArrayList<Long>();
            var all = new ArrayList<Long>();
            for (int round = 0; round < ROUNDS; round++) {
                // another branch, so that nothing of an earlier merge can be used
                String branch = "work-" + round;
                change(server, requests, folder, branch, round);
                long begin = System.nanoTime();
                var times = new ArrayList<Long>();
                requests.lines(
                        "/v1/graphs/%s/compare".formatted(GRAPH),
                        "{\"to\":{\"merge\":{\"from\":\"%s\"}}}".formatted(branch),
                        () -> times.add(System.nanoTime() - begin));
                if (times.size() != QUERIES) {
                    throw new IllegalStateException("%d results".formatted(times.size()));
                }
                first.add(times.getFirst());
                all.add(times.getLast());
            }
            report.line(
                    "%,d changes in %,d rows, %d queries: first result %s, all %s",
                    CHANGES,
                    PEOPLE.count() + PEOPLE.edges(),
                    QUERIES,
                    new LatencySamples(first),
                    new LatencySamples(all));
        }
    }

    private static void fill(MeasuredServer server, Requests requests, Path folder)
            throws IOException, InterruptedException {
        Path file = folder.resolve("people.jsonl");
        Files.writeString(file, PEOPLE.nodes(0, PEOPLE.count()) + PEOPLE.edges(0, PEOPLE.edges()));
        var _ = server.client().graphs().create(GRAPH, SocialGraph.SCHEMA);
        load(server, "main", file);
        for (int i = 0; i < QUERIES; i++) {
            String cypher = FORMS.get(i % FORMS.size()).formatted(i);
            String kind = i < QUERIES / 2 ? "check" : "watched";
            requests.send(
                    "PUT",
                    "/v1/graphs/%s/stored-queries/query-%02d".formatted(GRAPH, i),
                    "{\"cypher\":\"%s\",\"kind\":\"%s\"}".formatted(cypher, kind));
        }
        var _ =
                server.client()
                        .operations()
                        .watch(server.client().graph(GRAPH).warm().id(), _ -> {});
    }

    private static void load(MeasuredServer server, String branch, Path file) {
        var load = new Load(branch, List.of(), List.of(), List.of(file), "people", null);
        var _ = server.client().graph(GRAPH).load(load, Load.Listener.NONE);
    }

    private static void change(
            MeasuredServer server, Requests requests, Path folder, String branch, int round)
            throws IOException, InterruptedException {
        requests.send(
                "POST",
                "/v1/graphs/%s/branches".formatted(GRAPH),
                "{\"name\":\"%s\"}".formatted(branch));
        Path file = folder.resolve("changes.jsonl");
        int from = round * CHANGES;
        String changed = PEOPLE.nodes(from, from + CHANGES).replace("\"age\":", "\"age\":1");
        Files.writeString(file, changed);
        load(server, branch, file);
    }

    private record Requests(HttpClient http, MeasuredServer server) {
        private HttpRequest request(String method, String path, String body) {
            URI url = server.address().url().resolve(path);
            return HttpRequest.newBuilder(url)
                    .header("Authorization", "Bearer " + server.address().token().orElse(""))
                    .header("Content-Type", "application/json")
                    .method(method, BodyPublishers.ofString(body))
                    .build();
        }

        void send(String method, String path, String body)
                throws IOException, InterruptedException {
            var response = http.send(request(method, path, body), BodyHandlers.ofString());
            if (response.statusCode() >= 300) {
                throw new IOException(response.body());
            }
        }

        void lines(String path, String body, Runnable line)
                throws IOException, InterruptedException {
            var response = http.send(request("POST", path, body), BodyHandlers.ofLines());
            response.body()
                    .forEach(text -> {
                        if (text.contains("\"problem\"")) {
                            throw new IllegalStateException(text);
                        }
                        line.run();
                    });
        }
    }
}
