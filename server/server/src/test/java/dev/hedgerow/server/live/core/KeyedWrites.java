package dev.hedgerow.server.live.core;

import static dev.hedgerow.server.live.Requests.line;
import static dev.hedgerow.server.live.Requests.table;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.machines.Provider;
import dev.hedgerow.server.live.FedGraph;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.Requests;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Prepares a server for one write on each route that takes an idempotency key. */
final class KeyedWrites {
    private final LiveServer server;
    private final Path folder;

    KeyedWrites(LiveServer server, Path folder) {
        this.server = server;
        this.folder = folder;
    }

    /**
     * A write, and a different one with the same key, which must be refused.
     *
     * @param otherBody of the other write; it has the same path, or {@code otherPath}
     */
    record Write(
            String path, @Nullable Object body, String otherPath, @Nullable Object otherBody) {}

    /** The writes in order: later ones delete objects that earlier ones need. */
    Map<String, Write> writes() {
        Map<String, Write> writes = new LinkedHashMap<>();
        String towns = "/v1/graphs/towns";
        String graph = "POST /v1/graphs/{graph}";
        put(
                writes,
                "POST /v1/graphs",
                "/v1/graphs",
                Map.of("name", "made", "schema", LiveServer.TOWNS),
                Map.of("name", "other", "schema", LiveServer.TOWNS));
        put(writes, graph + "/mutate", towns + "/mutate", ops("P"), ops("Q"));
        put(writes, graph + "/load", towns + "/load", line("R"), line("S"));
        put(
                writes,
                graph + "/branches",
                towns + "/branches",
                Map.of("name", "made"),
                Map.of("name", "other"));
        put(
                writes,
                graph + "/merge",
                towns + "/merge",
                Map.of("from", "new"),
                Map.of("from", "old"));
        duplicates(writes, graph);
        memory(writes, graph + "/memory");
        reviews(writes, graph, towns);
        restore(writes, graph, towns);
        history(writes, graph, towns);
        schema(writes, graph, towns);
        storage(writes, graph);

        put(
                writes,
                "POST /v1/backups/local",
                "/v1/backups/local",
                Map.of("directory", folder.resolve("one").toString()),
                Map.of("directory", folder.resolve("other").toString()));
        tokens(writes);
        automation(writes);
        sources(writes);
        volumes(writes);

        tables(writes);
        server.towns("spare");
        writes.put(graph + "/warm", new Write(towns + "/warm", "", "/v1/graphs/spare/warm", ""));
        put(
                writes,
                graph + "/release",
                towns + "/release",
                Map.of("action", "rollback"),
                Map.of("action", "follow"));
        List<String> operations =
                server.get("/v1/operations")
                        .json()
                        .get("operations")
                        .valueStream()
                        .map(each -> each.get("id").asString())
                        .toList();
        writes.put(
                "POST /v1/operations/{operation}/cancel",
                new Write(cancel(operations.get(0)), "", cancel(operations.get(1)), ""));
        writes.put(
                "POST /v1/operations/{operation}/retry",
                new Write(failed() + "/retry", "", failed() + "/retry", ""));
        branches(writes, towns);
        put(
                writes,
                graph + "/rename",
                towns + "/rename",
                Map.of("name", "cities"),
                Map.of("name", "villages"));
        writes.put(
                "DELETE /v1/graphs/{graph}",
                new Write("/v1/graphs/cities", null, "/v1/graphs/spare", null));
        transfers(writes, graph);
        return writes;
    }

    private void branches(Map<String, Write> writes, String towns) {
        put(
                writes,
                "PUT /v1/graphs/{graph}/branches/{branch}",
                towns + "/branches/old",
                Map.of("protected", true),
                Map.of("protected", false));
        writes.put(
                "DELETE /v1/graphs/{graph}/branches/{branch}",
                new Write(towns + "/branches/old", null, towns + "/branches/made", null));
        server.post(towns + "/branches", Map.of("name", "root"));
        writes.put(
                "DELETE /v1/graphs/{graph}/branches/{branch}/tree",
                new Write(
                        towns + "/branches/root/tree", null, towns + "/branches/made/tree", null));
    }

    private void automation(Map<String, Write> writes) {
        put(
                writes,
                "POST /v1/operations",
                "/v1/operations",
                Requests.task("warm", "towns"),
                Requests.task("compact", "towns"));
        server.ask(server.token(), "PUT", "/v1/webhooks/one", Requests.WEBHOOK);
        writes.put(
                "POST /v1/webhooks/{name}/test",
                new Write("/v1/webhooks/one/test", "", "/v1/webhooks/other/test", ""));
    }

    private void sources(Map<String, Write> writes) {
        String to = server.files() + "/published";
        put(
                writes,
                "POST /v1/graphs/{graph}/publish",
                "/v1/graphs/towns/publish",
                Map.of("to", to),
                Map.of("to", to + 2));
        put(
                writes,
                "POST /v1/clones",
                "/v1/clones",
                Map.of("address", to, "name", "clone"),
                Map.of("address", to, "name", "other"));
        String publications = "/v1/graphs/towns/publications?location=";
        writes.put(
                "DELETE /v1/graphs/{graph}/publications",
                new Write(publications + to, null, publications + to + 2, null));
        server.towns("pushed");
        String base = server.get("/v1/graphs/pushed/branches/main").text("commit");
        put(
                writes,
                "POST /v1/graphs/{graph}/pushes",
                "/v1/graphs/pushed/pushes?branch=b&base=" + base,
                Requests.patch("X"),
                Requests.patch("Y"));
        var fed = new FedGraph(server, "fed");
        Map<String, ?> upstream = Map.of("address", fed.file("items.csv", "id\n1\n"));
        String route = " /v1/graphs/{graph}/source";
        put(
                writes,
                "PUT" + route,
                fed.path("/source"),
                Map.of("upstream", upstream),
                Map.of("upstream", upstream, "quietMs", 1));
        put(
                writes,
                "POST" + route,
                fed.path("/source"),
                Map.of("action", "pause"),
                Map.of("action", "resume"));
        writes.put(
                "DELETE" + route,
                new Write(fed.path("/source"), null, "/v1/graphs/towns/source", null));
    }

    private static void fleet(Map<String, Write> writes) {
        put(writes, "POST /v1/cells", "/v1/cells", Map.of("name", "made"), Map.of("name", "other"));
        for (String action : List.of("/cordon", "/uncordon")) {
            writes.put(
                    "POST /v1/cells/{cell}" + action,
                    new Write("/v1/cells/control" + action, "", "/v1/cells/other" + action, ""));
        }
        put(
                writes,
                "POST /v1/cells/{cell}/maintain",
                "/v1/cells/control/maintain",
                Map.of("seconds", 600),
                Map.of("seconds", 0));
        writes.put(
                "DELETE /v1/cells/{cell}",
                new Write("/v1/cells/made", null, "/v1/cells/other", null));
        put(
                writes,
                "PUT /v1/tiers/{tier}",
                "/v1/tiers/small",
                Map.of("slots", 1),
                Map.of("slots", 2));
        put(
                writes,
                "POST /v1/tenants",
                "/v1/tenants",
                Map.of("name", "made"),
                Map.of("name", "other"));
        writes.put(
                "POST /v1/tenants/{tenant}/tokens",
                new Write("/v1/tenants/made/tokens", "", "/v1/tenants/default/tokens", ""));
    }

    private void tokens(Map<String, Write> writes) {
        fleet(writes);
        put(
                writes,
                "POST /v1/tokens",
                "/v1/tokens",
                Map.of("name", "made"),
                Map.of("name", "other"));
        String token = server.post("/v1/tokens", Map.of("name", "old")).text("id");
        String other = server.post("/v1/tokens", Map.of("name", "other")).text("id");
        writes.put(
                "DELETE /v1/tokens/{token}",
                new Write("/v1/tokens/" + token, null, "/v1/tokens/" + other, null));
    }

    private void tables(Map<String, Write> writes) {
        put(writes, "POST /v1/keys", "/v1/keys", Map.of("name", "a"), Map.of("name", "b"));
        String key = server.post("/v1/keys", Map.of("name", "old")).text("id");
        String other = server.post("/v1/keys", Map.of("name", "other")).text("id");
        writes.put(
                "DELETE /v1/keys/{key}",
                new Write("/v1/keys/" + key, null, "/v1/keys/" + other, null));
        put(
                writes,
                "POST /v1/tables/{action}",
                "/v1/tables/CreateTable",
                table("made"),
                table("other"));
    }

    private void reviews(Map<String, Write> writes, String graph, String towns) {
        var ofNew = Map.of("from", "new", "into", "old");
        var ofOld = Map.of("from", "old", "into", "new");
        put(writes, graph + "/reviews", towns + "/reviews", ofNew, ofOld);
        String merged = merged(towns);
        String first = server.post(towns + "/reviews", ofNew).text("id");
        String second = server.post(towns + "/reviews", ofOld).text("id");
        String one = towns + "/reviews/" + first;
        String other = towns + "/reviews/" + second;
        String review = graph + "/reviews/{review}";
        for (String action : List.of("/request-changes", "/comments")) {
            put(
                    writes,
                    review + action,
                    one + action,
                    Map.of("message", "a"),
                    Map.of("message", "b"));
        }
        put(
                writes,
                review + "/redact",
                one + "/redact",
                Map.of("comment", 2),
                Map.of("comment", 3));
        var decision = Map.of("conflict", "A", "digest", "x", "take", "ours");
        put(
                writes,
                "PUT /v1/graphs/{graph}/reviews/{review}/resolutions",
                one + "/resolutions",
                Map.of("resolutions", List.of(decision)),
                Map.of("resolutions", List.of()));
        put(
                writes,
                review + "/merge",
                other + "/merge",
                Map.of("message", "a"),
                Map.of("message", "b"));
        writes.put(
                review + "/undo",
                new Write(other + "/undo", "", towns + "/reviews/" + merged + "/undo", ""));
        putRules(writes, towns);
        writes.put(review + "/close", new Write(one + "/close", "", other + "/close", ""));
        String query = towns + "/stored-queries/q";
        put(
                writes,
                "PUT /v1/graphs/{graph}/stored-queries/{name}",
                query,
                Map.of("cypher", "RETURN 1"),
                Map.of("cypher", "RETURN 2"));
        writes.put(
                "DELETE /v1/graphs/{graph}/stored-queries/{name}",
                new Write(query, null, towns + "/stored-queries/other", null));
        var another =
                Map.of("text", "query none() { delete Town where code = \"-\" }", "edition", 2);
        writes.put(
                "POST /v1/graphs/{graph}/gq/store",
                new Write(towns + "/gq/store", Requests.GQ, towns + "/gq/store", another));
    }

    /** The path that adds the newer fact of an agent to its review. */
    private String update(String agent) {
        String token =
                server.post(
                                "/v1/tokens",
                                Map.of("name", agent, "right", "write", "branches", "agent/"))
                        .text("token");
        String remember = "/v1/graphs/memory/memory/remember";
        String id =
                server.ask(token, "POST", remember, Requests.fact("Anna swims."))
                        .json()
                        .at("/proposal/review")
                        .asString();
        server.ask(token, "POST", remember, Requests.fact("Anna rows."));
        return "/v1/graphs/memory/reviews/%s/update".formatted(id);
    }

    private void memory(Map<String, Write> writes, String route) {
        String memory = "/v1/graphs/memory/memory";
        server.post("/v1/graphs", Map.of("name", "memory"));
        writes.put(
                "POST /v1/graphs/{graph}/reviews/{review}/update",
                new Write(update("swift"), "", update("stork"), ""));
        put(
                writes,
                route + "/remember",
                memory + "/remember",
                Requests.fact("Anna likes tea."),
                Requests.fact("Anna likes coffee."));
        put(
                writes,
                route + "/forget",
                memory + "/forget",
                Map.of("entities", List.of("Anna")),
                Map.of("entities", List.of("Ben")));
        server.post("/v1/graphs", Map.of("name", "scopes"));
        String erase = "/v1/graphs/scopes/memory/erase";
        put(writes, route + "/erase", erase, Map.of("scope", "ann"), Map.of("scope", "bob"));
    }

    private void duplicates(Map<String, Write> writes, String graph) {
        String open = "/v1/graphs/open";
        server.post(
                "/v1/graphs", Map.of("name", "open", "schema", "open node P { k: Any? @unique }"));
        server.post(open + "/branches", Map.of("name", "dev"));
        for (String cypher : List.of("CREATE (:P)", "MATCH (p) SET p.k = 1")) {
            List.of("main", "dev")
                    .forEach(
                            at -> server.post(open + "/query", Map.of("at", at, "cypher", cypher)));
        }
        put(
                writes,
                graph + "/merge/unify",
                open + "/merge/unify",
                Map.of("from", "dev"),
                Map.of("from", "main", "into", "dev"));
    }

    /** Merges a branch by its review, and changes the branch "old". Returns the review. */
    private String merged(String towns) {
        server.post(towns + "/branches", Map.of("name", "third"));
        for (String branch : List.of("third", "old")) {
            var row = Map.of("type", "Town", "data", Map.of("code", branch));
            server.post(towns + "/mutate", Map.of("on", branch, "ops", List.of(row)));
        }
        String id = server.post(towns + "/reviews", Map.of("from", "third")).text("id");
        var merge = server.post(towns + "/reviews/" + id + "/merge", Map.of());
        assertThat(merge.status()).as(merge.body()).isEqualTo(200);
        return id;
    }

    private void history(Map<String, Write> writes, String graph, String towns) {
        put(writes, graph + "/tags", towns + "/tags", Map.of("name", "v1"), Map.of("name", "v2"));
        server.post(towns + "/tags", Map.of("name", "v0"));
        writes.put(
                "DELETE /v1/graphs/{graph}/tags/{tag}",
                new Write(towns + "/tags/v0", null, towns + "/tags/v1", null));
        server.ask(server.token(), "PUT", "/v1/imports/keyed/files/piers.csv", "id\n1\n");
        server.post("/v1/imports/keyed/proposal", Map.of());
        server.post("/v1/imports/keyed/load", Map.of("graph", "piers", "create", true));
        String datasets = "/v1/graphs/piers/datasets/";
        writes.put(
                "DELETE /v1/graphs/{graph}/datasets/{dataset}",
                new Write(datasets + "default", null, datasets + "other", null));
        server.towns("picked");
        String picked = "/v1/graphs/picked";
        var one = Map.of("commit", server.post(picked + "/mutate", ops("T")).text("commit"));
        var other = Map.of("commit", server.post(picked + "/mutate", ops("U")).text("commit"));
        put(writes, graph + "/revert", picked + "/revert", one, other);
        put(writes, graph + "/cherry-pick", picked + "/cherry-pick", one, other);
        put(
                writes,
                graph + "/fork",
                picked + "/fork",
                Map.of("name", "forked"),
                Map.of("name", "other"));
        String dump = server.get(picked + "/dump").body();
        writes.put(
                "PUT /v1/graphs/{graph}/dump",
                new Write("/v1/graphs/loaded/dump", dump, "/v1/graphs/other/dump", dump));
    }

    private void storage(Map<String, Write> writes, String graph) {
        String kept = "/v1/graphs/kept";
        String gone = "/v1/graphs/gone";
        server.towns("kept");
        server.post(kept + "/mutate", ops("V"));
        server.towns("gone");
        server.ask(server.token(), "DELETE", gone, null, Map.of());
        put(
                writes,
                "PUT /v1/graphs/{graph}/retention",
                kept + "/retention",
                Map.of("days", 30),
                Map.of("days", 31));
        writes.put(
                graph + "/compact",
                new Write(kept + "/compact", "", "/v1/graphs/spare/compact", ""));
        put(
                writes,
                graph + "/erase",
                kept + "/erase",
                Map.of("type", "Town", "key", List.of("V")),
                Map.of("type", "Town", "key", List.of("W")));
        put(
                writes,
                graph + "/export",
                kept + "/export",
                Map.of("to", server.files() + "/one"),
                Map.of("to", server.files() + "/two"));
        put(writes, graph + "/undelete", gone + "/undelete", Map.of(), Map.of("name", "other"));
    }

    private void restore(Map<String, Write> writes, String graph, String towns) {
        String head = server.get(towns + "/log").json().at("/commits/0/commit").asString();
        put(
                writes,
                graph + "/revert-to",
                towns + "/revert-to",
                Map.of("at", head),
                Map.of("at", head, "message", "other"));
    }

    private static void schema(Map<String, Write> writes, String graph, String towns) {
        put(
                writes,
                "POST /v1/schema/apply",
                "/v1/schema/apply",
                Map.of("graphs", "*", "schema", LiveServer.TOWNS),
                Map.of("graphs", "t*", "schema", LiveServer.TOWNS));
        put(
                writes,
                graph + "/schema/apply",
                towns + "/schema/apply",
                Map.of("schema", LiveServer.TOWNS + "node More { code: String @key }"),
                Map.of("schema", LiveServer.TOWNS + "node Less { code: String @key }"));
    }

    /** The path of an operation that failed, because the schema has another version. */
    private String failed() {
        String schema = LiveServer.TOWNS.replace("km: F64?", "km: F64? later: F64?");
        var body = Map.of("schema", schema, "ifVersion", 99);
        String id =
                server.post("/v1/graphs/spare/schema/apply", body)
                        .json()
                        .at("/operation/id")
                        .asString();
        assertThat(server.ended(id).get("state").asString()).isEqualTo("failed");
        return "/v1/operations/" + id;
    }

    private static String cancel(String operation) {
        return "/v1/operations/" + operation + "/cancel";
    }

    private static void put(
            Map<String, Write> writes, String route, String path, Object body, Object other) {
        writes.put(route, new Write(path, body, path, other));
    }

    static Map<String, Object> ops(String code) {
        return Map.of("ops", List.of(Map.of("type", "Town", "data", Map.of("code", code))));
    }

    private void transfers(Map<String, Write> writes, String graph) {
        server.towns("idle");
        for (String backup : List.of("/v1/graphs/idle/backups", "/v1/backups")) {
            server.ended(server.post(backup, null).text("id"));
        }
        for (String action : List.of("/backups", "/hibernate")) {
            writes.put(
                    graph + action,
                    new Write("/v1/graphs/idle" + action, "", "/v1/graphs/spare" + action, ""));
        }
        writes.put("POST /v1/backups", new Write("/v1/backups", "", "/v1/graphs/idle/backups", ""));
        put(
                writes,
                "POST /v1/backups/check",
                "/v1/backups/check",
                Map.of(),
                Map.of("backup", "other"));
        put(
                writes,
                graph + "/backups/check",
                "/v1/graphs/idle/backups/check",
                Map.of(),
                Map.of("backup", "other"));
        put(
                writes,
                "POST /v1/restores",
                "/v1/restores",
                Map.of("graph", "idle", "name", "restored"),
                Map.of("graph", "idle", "name", "other"));
        put(
                writes,
                graph + "/restore",
                "/v1/graphs/idle/restore",
                Map.of(),
                Map.of("allowErased", true));
        writes.put(
                "POST /v1/fleet/rebalance",
                new Write("/v1/fleet/rebalance", "", "/v1/cells/control/drain", ""));
        put(
                writes,
                "POST /v1/fleet/reconcile",
                "/v1/fleet/reconcile",
                Map.of(),
                Map.of("dryRun", true));
        put(
                writes,
                "POST /v1/moves",
                "/v1/moves",
                Map.of("graph", "idle", "to", "far"),
                Map.of("graph", "spare", "to", "far"));
        writes.put(
                "POST /v1/cells/{cell}/drain",
                new Write("/v1/cells/far/drain", "", "/v1/cells/control/drain", ""));
    }

    private void volumes(Map<String, Write> writes) {
        Provider provider = Provider.of("local:" + folder.resolve("pool"));
        VolumeId volume = new Ids(server.environment()).volume();
        provider.create(volume, "local", 1);
        provider.snapshot(volume, "a", _ -> {});
        put(
                writes,
                "POST /v1/provider/operations",
                "/v1/provider/operations",
                Map.of("kind", "delete-snapshot", "target", volume.value(), "snapshot", "a"),
                Map.of("kind", "delete-snapshot", "target", volume.value(), "snapshot", "b"));
    }

    private void putRules(Map<String, Write> writes, String towns) {
        String graph = "POST /v1/graphs/{graph}";
        put(
                writes,
                graph + "/rules",
                towns + "/rules",
                Map.of("captions", Map.of("A", "a")),
                Map.of("captions", Map.of("A", "b")));
        server.post(towns + "/branches", Map.of("name", "trimmed"));
        String seen =
                server.post(
                                towns + "/query",
                                Map.of("at", "trimmed", "cypher", "CREATE (:Town {code: 'Trim'})"))
                        .text("commit");
        String review =
                towns
                        + "/reviews/"
                        + server.post(towns + "/reviews", Map.of("from", "trimmed")).text("id");
        List<String> ids =
                List.of(server.get(review + "/groups").json().at("/groups/0/id").asString());
        put(
                writes,
                graph + "/reviews/{review}/leave-out",
                review + "/leave-out",
                Map.of("ids", ids, "ifFrom", seen),
                Map.of("ids", ids, "ifFrom", seen, "reason", "b"));
    }
}
