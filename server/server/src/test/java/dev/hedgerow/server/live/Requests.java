package dev.hedgerow.server.live;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A valid body for each route with a body, by {@code METHOD path}. GRAPH stands for the graph. */
public final class Requests {
    /** A node with a token that does not exist. */
    public static final Map<String, String> JOIN =
            Map.of(
                    "token",
                    "none",
                    "member",
                    "in_00000000000000000000000000",
                    "address",
                    "127.0.0.1:1",
                    "publicKey",
                    "",
                    "signature",
                    "");

    public static final Map<String, Object> GQ =
            Map.of("text", "query codes() { match { $t: Town } return { $t.code } }", "edition", 2);

    public static final Map<String, Object> SCHEDULE =
            Map.of("action", "warm", "cron", "0 3 29 2 *");

    /** Its host is allowed, but nothing listens there. */
    public static final Map<String, Object> WEBHOOK =
            Map.of("url", "http://127.0.0.1:1", "events", List.of("graph.stale"));

    public static final Map<String, Object> BODIES = withTransactions(bodies());

    private Requests() {}

    private static Map<String, Object> bodies() {
        Map<String, Object> bodies = new LinkedHashMap<>();
        String graph = "POST /v1/graphs/{graph}";
        bodies.put("POST /v1/graphs", Map.of("name", "made", "schema", LiveServer.TOWNS));
        bodies.put(graph + "/rename", Map.of("name", "renamed"));
        bodies.put(graph + "/branches", Map.of("name", "agent/made"));
        bodies.put("PUT /v1/graphs/{graph}/branches/{branch}", Map.of("protected", true));
        bodies.put(graph + "/mutate", Map.of("on", "agent/one", "ops", List.of(town("Z"))));
        bodies.put(graph + "/load", "{\"type\": \"Town\", \"data\": {\"code\": \"Y\"}}\n");
        bodies.put(graph + "/merge", Map.of("from", "other", "into", "agent/one"));
        bodies.put(graph + "/merge/dry-run", Map.of("from", "agent/one"));
        bodies.put(graph + "/merge/unify", Map.of("from", "agent/one"));
        bodies.put(graph + "/reviews", Map.of("from", "agent/one"));
        String review = graph + "/reviews/{review}";
        putReviews(bodies, review);
        bodies.put(graph + "/rules", Map.of("captions", Map.of("Town", "name")));
        bodies.put(
                "PUT /v1/graphs/{graph}/reviews/{review}/resolutions",
                Map.of("resolutions", List.of()));
        bodies.put("PUT /v1/graphs/{graph}/stored-queries/{name}", Map.of("cypher", "RETURN 1"));
        bodies.put(graph + "/stored-queries/{name}/run", Map.of());
        bodies.put(graph + "/gq/run", Map.of("file", GQ));
        bodies.put(graph + "/gq/store", GQ);
        bodies.put(graph + "/compare", Map.of("to", "agent/one"));
        bodies.put(graph + "/revert-to", Map.of("at", "2100-01-01", "on", "agent/one"));
        bodies.put(graph + "/tags", Map.of("name", "agent/tagged"));
        for (String pick :
                List.of("/revert", "/revert/dry-run", "/cherry-pick", "/cherry-pick/dry-run")) {
            bodies.put(graph + pick, Map.of("commit", "co_0000000000001", "on", "agent/one"));
        }
        bodies.put(graph + "/fork", Map.of("name", "forked"));
        bodies.put("PUT /v1/graphs/{graph}/dump", "no dump\n");
        bodies.put(graph + "/find", Map.of("type", "Town"));
        bodies.put(graph + "/search", Map.of("text", "town"));
        bodies.put(graph + "/query", Map.of("cypher", "MATCH (t:Town) RETURN t"));
        bodies.put(graph + "/query/check", Map.of("cypher", "MATCH (t:Town) RETURN t"));
        String more = LiveServer.TOWNS + "node More { code: String @key }";
        bodies.put(graph + "/schema/plan", Map.of("schema", more));
        bodies.put(graph + "/schema/apply", Map.of("schema", more, "on", "agent/one"));
        bodies.put("POST /v1/schema/plan", Map.of("graphs", "*", "schema", more));
        bodies.put("POST /v1/schema/apply", Map.of("graphs", "*", "schema", more));
        bodies.put(graph + "/warm", "");
        automation(bodies);
        memory(bodies, graph + "/memory");
        transfers(bodies, graph);
        fleet(bodies);
        bodies.put(graph + "/compact", "");
        bodies.put(graph + "/export", Map.of("to", "not/absolute"));
        bodies.put(graph + "/erase", Map.of("type", "Town", "key", List.of("none")));
        bodies.put(graph + "/erase/dry-run", Map.of("cypher", "MATCH (t:Town) RETURN t"));
        bodies.put(graph + "/hidden", Map.of("hide", List.of()));
        bodies.put(graph + "/undelete", Map.of());
        bodies.put("PUT /v1/graphs/{graph}/retention", Map.of("days", 9));
        bodies.put(graph + "/lock", Map.of("holder", "test"));
        bodies.put(graph + "/release", Map.of("action", "promote", "branch", "agent/one"));
        bodies.put("POST /v1/backups/local", Map.of("directory", "/nowhere/to/be/written"));
        bodies.put("POST /v1/tokens", Map.of("name", "made"));
        bodies.put("POST /v1/credentials/resume", Map.of());
        users(bodies);
        bodies.put("POST /v1/session", Map.of("token", "none"));
        bodies.put("POST /v1/keys", Map.of("name", "made"));
        String node = "in_00000000000000000000000000";
        bodies.put("POST /v1/cluster/tokens", "");
        bodies.put("POST /v1/cluster/upgrade", "");
        bodies.put("POST /v1/cluster/members/{member}/rotate", "");
        bodies.put("POST /v1/cluster/leader", Map.of("member", node));
        bodies.put("POST /v1/cluster/retention", Map.of("days", 9));
        bodies.put("POST /v1/ranges/move", Map.of("table", "any", "group", 1));
        bodies.put("POST /v1/cluster/join", JOIN);
        bodies.put("POST /v1/tables/{action}", Map.of("TableName", "made"));
        bodies.put("PUT /v1/imports/{import}/files/{file}", "code\nZ\n");
        bodies.put("POST /v1/imports/{import}/proposal", Map.of());
        bodies.put("POST /v1/imports/{import}/load", Map.of("graph", "made"));
        bodies.put("POST /v1/operations/{operation}/cancel", "");
        bodies.put("POST /v1/operations/{operation}/retry", "");
        return bodies;
    }

    private static Map<String, Object> town(String code) {
        return Map.of("type", "Town", "data", Map.of("code", code));
    }

    private static void memory(Map<String, Object> bodies, String memory) {
        bodies.put("PUT /v1/graphs/{graph}/memory", "");
        bodies.put(memory + "/remember", fact("Anna likes tea."));
        bodies.put(memory + "/forget", Map.of("entities", List.of("Anna")));
        bodies.put(memory + "/recall", Map.of());
        bodies.put(memory + "/erase", Map.of("scope", "none"));
        bodies.put(memory + "/query", Map.of("cypher", "MATCH (f:Fact) RETURN f"));
        bodies.put(memory + "/propose", Map.of());
    }

    /** A request to remember one fact about Anna. */
    public static Map<String, Object> fact(String text) {
        return Map.of("facts", List.of(Map.of("text", text, "about", List.of("Anna"))));
    }

    private static void automation(Map<String, Object> bodies) {
        String schedule = "/v1/graphs/{graph}/schedules/{name}";
        bodies.put("POST /v1/operations", task("warm", "open"));
        bodies.put("PUT " + schedule, SCHEDULE);
        bodies.put("POST " + schedule + "/pause", "");
        bodies.put("POST " + schedule + "/resume", "");
        bodies.put("PUT /v1/webhooks/{name}", WEBHOOK);
        bodies.put("POST /v1/sources/plan", Map.of("address", "nowhere"));
        bodies.put("POST /v1/sources/password", Map.of("address", "nowhere", "password", "new"));
        bodies.put("POST /v1/clones", Map.of("address", "nowhere"));
        bodies.put("POST /v1/graphs/{graph}/pull", Map.of());
        bodies.put("POST /v1/graphs/{graph}/push", Map.of("branch", "other"));
        bodies.put("POST /v1/graphs/{graph}/pushes", patch("X"));
        bodies.put("POST /v1/graphs/{graph}/publish", Map.of("to", "not/absolute"));
        bodies.put(
                "PUT /v1/graphs/{graph}/source", Map.of("upstream", Map.of("address", "nowhere")));
        bodies.put("POST /v1/graphs/{graph}/source", Map.of("action", "pause"));
        bodies.put("POST /v1/webhooks/{name}/test", "");
    }

    public static Map<String, Object> task(String action, String graph) {
        return Map.of("tasks", List.of(Map.of("action", action, "graph", graph)));
    }

    private static void fleet(Map<String, Object> bodies) {
        bodies.put(
                "POST /v1/provider/operations",
                Map.of("kind", "replace-instance", "target", "in_00000000000000000000000000"));
        bodies.put("POST /v1/cells", Map.of("name", "made"));
        bodies.put("POST /v1/cells/{cell}/cordon", "");
        bodies.put("POST /v1/cells/{cell}/uncordon", "");
        bodies.put("POST /v1/cells/{cell}/maintain", Map.of("seconds", 0));
        bodies.put("POST /v1/cells/{cell}/drain", "");
        bodies.put("POST /v1/fleet/rebalance", "");
        bodies.put("POST /v1/fleet/reconcile", Map.of("dryRun", true));
        bodies.put("PUT /v1/tiers/{tier}", Map.of());
        bodies.put("POST /v1/tenants", Map.of("name", "made"));
        bodies.put("POST /v1/tenants/{tenant}/tokens", "");
    }

    private static void transfers(Map<String, Object> bodies, String graph) {
        List.of("/hibernate", "/wake", "/backups")
                .forEach(action -> bodies.put(graph + action, ""));
        List.of("", "/plan")
                .forEach(plan ->
                        bodies.put("POST /v1/moves" + plan, Map.of("graph", "open", "to", "none")));
        bodies.put("POST /v1/backups", "");
        bodies.put("POST /v1/backups/check", Map.of());
        bodies.put(graph + "/backups/check", Map.of());
        bodies.put(graph + "/restore", Map.of("backup", "none"));
        bodies.put("POST /v1/restores", Map.of("graph", "none", "name", "made"));
    }

    private static void users(Map<String, Object> bodies) {
        var credentials = Map.of("user", "made", "password", "12345678");
        bodies.put("POST /v1/sign-in", credentials);
        bodies.put("POST /v1/sign-in/codes", "");
        bodies.put("POST /v1/users", Map.of("name", "made", "password", "12345678"));
        bodies.put("PUT /v1/users/{user}", Map.of("disabled", true));
        bodies.put("POST /v1/password", Map.of("current", "a", "password", "b"));
        bodies.put("POST /v1/policy", Map.of("text", ""));
        bodies.put(
                "PUT /v1/tenants/{tenant}/oidc",
                Map.of(
                        "issuer",
                        "https://a.example",
                        "clientId",
                        "a",
                        "publicUrl",
                        "https://b.example"));
    }

    private static Map<String, Object> withTransactions(Map<String, Object> bodies) {
        String all = "POST /v1/graphs/{graph}/transactions";
        bodies.put(all, Map.of("leaseMs", 100));
        bodies.put(all + "/{transaction}/statements", Map.of("number", 1, "cypher", "RETURN 1"));
        bodies.put(all + "/{transaction}/commit", "");
        bodies.put(all + "/{transaction}/renew", "");
        return bodies;
    }

    private static void putReviews(Map<String, Object> bodies, String review) {
        bodies.put(
                review + "/leave-out", Map.of("ids", List.of("a"), "ifFrom", "co_038mfte1n6000"));
        bodies.put(review + "/close", "");
        bodies.put(review + "/undo", "");
        bodies.put(review + "/update", "");
        bodies.put(review + "/comments", Map.of("message", "why?"));
        bodies.put(review + "/redact", Map.of("comment", 2));
        bodies.put(review + "/approve", Map.of());
        bodies.put(review + "/merge", Map.of());
        bodies.put(review + "/request-changes", Map.of("message", "again"));
    }

    public static Map<String, Object> table(String name) {
        return Map.of(
                "TableName",
                name,
                "BillingMode",
                "PAY_PER_REQUEST",
                "AttributeDefinitions",
                List.of(Map.of("AttributeName", "id", "AttributeType", "S")),
                "KeySchema",
                List.of(Map.of("AttributeName", "id", "KeyType", "HASH")));
    }

    /** A push of one commit that inserts a town. */
    public static String patch(String code) {
        return "{'message': '', 'last': true, 'changes': [{'op': 'insert', 'type': 'Town', 'data': {'code': '%s'}}]}\n"
                .formatted(code)
                .replace('\'', '"');
    }

    public static String line(String code) {
        return "{\"type\": \"Town\", \"data\": {\"code\": \"" + code + "\"}}\n";
    }
}
