package dev.hedgerow.server.live.reviews;

import static dev.hedgerow.server.live.GraphTour.ok;

import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.util.HashMap;
import java.util.Map;

/**
 * Creates graphs and the tokens of agents as the guides describe.
 *
 * @param person the administrator's token, or the session of a user who then owns all tokens
 */
record Team(LiveServer server, String person) {
    static Team ofTokens(LiveServer server) {
        return new Team(server, server.token());
    }

    static Team ofOneUser(LiveServer server) {
        ok(server.post("/v1/users", Map.of("name", "mia", "password", "a long password")));
        server.policy("rules: [{id: all, user: mia, graphs: ['*'], actions: [administer]}]");
        Answer session =
                server.post("/v1/sign-in", Map.of("user", "mia", "password", "a long password"));
        return new Team(server, ok(session).text("token"));
    }

    String agent(String name) {
        return token(Map.of("name", name, "right", "write", "branches", "agent/"));
    }

    /** A user's token cannot approve, so this one has no user. */
    String reviewer() {
        return ofTokens(server).token(Map.of("name", "rita", "right", "write"));
    }

    String token(Map<String, ?> options) {
        var body = new HashMap<String, Object>(options);
        body.put("validSeconds", 86_400);
        return ok(server.ask(person, "POST", "/v1/tokens", body)).text("token");
    }

    /** Creates a graph, which is open if the schema is empty. */
    LiveGraph graph(String name, String schema) {
        Map<String, ?> body =
                schema.isEmpty() ? Map.of("name", name) : Map.of("name", name, "schema", schema);
        ok(server.ask(person, "POST", "/v1/graphs", body));
        return new LiveGraph(server, name);
    }
}
