package dev.hedgerow.server.live.reviews;

import static dev.hedgerow.server.live.GraphTour.ok;

import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.util.List;
import java.util.Map;

/** Requests to one graph. */
record LiveGraph(LiveServer server, String name) {
    String path() {
        return "/v1/graphs/" + name;
    }

    Answer post(String token, String below, Map<String, ?> body) {
        return server.ask(token, "POST", path() + below, body);
    }

    Answer run(String token, String branch, String cypher) {
        return server.cypher(token, name, branch, cypher);
    }

    /** The first column of a query's result. */
    List<String> column(String branch, String cypher) {
        return ok(run(server.token(), branch, cypher))
                .json()
                .get("rows")
                .valueStream()
                .map(row -> row.get(0).asString())
                .toList();
    }

    /** Creates a branch of main, runs statements on it, and returns its name. */
    String branch(String token, String branch, String... statements) {
        ok(post(token, "/branches", Map.of("name", branch)));
        List.of(statements).forEach(each -> ok(run(token, branch, each)));
        return branch;
    }

    Answer delete(String token, String branch) {
        return server.ask(
                token, "DELETE", path() + "/branches/" + branch.replace("/", "%2F"), null);
    }

    Answer review(String token, String from) {
        return ok(post(token, "/reviews", Map.of("from", from)));
    }

    Answer merge(String token, Answer review) {
        return post(token, "/reviews/" + review.text("id") + "/merge", Map.of());
    }

    void protect() {
        ok(server.ask(server.token(), "PUT", path() + "/branches/main", Map.of("protected", true)));
    }
}
