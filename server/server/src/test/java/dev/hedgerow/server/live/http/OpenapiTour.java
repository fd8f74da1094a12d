package dev.hedgerow.server.live.http;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.ClonePair;
import dev.hedgerow.server.live.FedGraph;
import dev.hedgerow.server.live.ForgedProvider;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.Requests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import tools.jackson.databind.JsonNode;

/** Sends at least one request for each operation of the OpenAPI document. */
final class OpenapiTour {
    /** A request with its response. */
    record Exchange(String operation, LiveServer.Answer answer) {}

    private final LiveServer server;
    private final List<Exchange> asked = new ArrayList<>();

    OpenapiTour(LiveServer server) {
        this.server = server;
    }

    List<Exchange> asked() {
        graphs();
        branches();
        imports();
        queries();
        memory();
        automation();
        sources();
        access();
        users();
        node();
        failures();
        removal();
        transfers();
        return asked;
    }

    private LiveServer.Answer recorded(String operation, LiveServer.Answer answer) {
        asked.add(new Exchange(operation, answer));
        return answer;
    }

    private void graphs() {
        var body = Map.of("name", "tour", "schema", LiveServer.TOWNS);
        recorded("createGraph", server.post("/v1/graphs", body));
        var rows =
                List.of(
                        Map.of("type", "Town", "data", Map.of("code", "A", "people", 7)),
                        Map.of("type", "Town", "data", Map.of("code", "B")),
                        Map.of("edge", "Road", "from", "A", "to", "B"));
        var write = Map.of("ops", rows, "message", "first", "return", "diff");
        var written = recorded("mutate", server.post("/v1/graphs/tour/mutate", write));
        recorded("listGraphs", server.get("/v1/graphs?sort=attention"));
        recorded("showGraph", server.get("/v1/graphs/tour"));
        recorded("renameGraph", server.post("/v1/graphs/tour/rename", Map.of("name", "tour2")));
        recorded("renameGraph", server.post("/v1/graphs/tour2/rename", Map.of("name", "tour")));
        recorded("showSchema", server.get("/v1/graphs/tour/schema?counts=true"));
        var more = Map.of("schema", LiveServer.TOWNS + "node More { code: String @key }");
        recorded("planSchema", server.post("/v1/graphs/tour/schema/plan", more));
        var applied = recorded("applySchema", server.post("/v1/graphs/tour/schema/apply", more));
        server.ended(applied.json().get("operation").get("id").asString());
        recorded("applySchema", server.post("/v1/graphs/tour/schema/apply", more));
        var many = Map.of("graphs", "to*", "schema", more.get("schema"));
        recorded("planSchemas", server.post("/v1/schema/plan", many));
        recorded("applySchemas", server.post("/v1/schema/apply", many));
        recorded("showNode", server.get("/v1/graphs/tour/nodes/Town/A"));
        var town = Map.of("type", "Town", "limit", 1);
        recorded("find", server.post("/v1/graphs/tour/find", town));
        var restore = Map.of("at", written.text("commit"), "dryRun", true);
        recorded("revertTo", server.post("/v1/graphs/tour/revert-to", restore));
        history(written.text("commit"));
        recorded("find", server.post("/v1/graphs/tour/find", Map.of("type", "Road")));
        recorded(
                "relationshipHistory",
                server.get("/v1/graphs/tour/relationships/Road/history?from=A&to=B"));
        recorded("find", server.post("/v1/graphs/tour/find", Map.of("type", "Raod")));
        search();
        recorded("showLog", server.get("/v1/graphs/tour/log"));
        recorded("feed", server.get("/v1/graphs/tour/feed"));
        recorded("diff", server.get("/v1/graphs/tour/diff?from=" + written.text("commit")));
        recorded("export", server.get("/v1/graphs/tour/export"));
        var to = Map.of("to", server.files() + "/tour");
        server.ended(recorded("startExport", server.post("/v1/graphs/tour/export", to)).text("id"));
        clones();
        var lines = Map.of("Content-Type", "application/x-ndjson");
        String row = "{\"type\": \"Town\", \"data\": {\"code\": \"C\"}}\n";
        String load = "/v1/graphs/tour/load?message=more";
        recorded("load", server.ask(server.token(), "POST", load, row, lines));
    }

    private void clones() {
        String to = server.files() + "/published";
        server.ended(
                recorded("publishGraph", server.post("/v1/graphs/tour/publish", Map.of("to", to)))
                        .text("id"));
        recorded("cloneGraph", server.post("/v1/clones", Map.of("address", to, "name", "cloned")));
        recorded("pullGraph", server.post("/v1/graphs/cloned/pull", Map.of()));
        recorded("listPublications", server.get("/v1/graphs/tour/publications"));
        server.ended(
                recorded(
                                "removePublication",
                                server.delete("/v1/graphs/tour/publications?location=" + to))
                        .text("id"));
        server.towns("pushed");
        String base = server.get("/v1/graphs/pushed/branches/main").text("commit");
        recorded(
                "receivePush",
                server.post("/v1/graphs/pushed/pushes?branch=b&base=" + base, Requests.patch("X")));
        try (var local = ClonePair.reader(server.files().resolveSibling("reader"), server)) {
            ClonePair pair = ClonePair.create(server, local, ClonePair.Kind.TYPED);
            pair.cloneWith(Map.of());
            pair.branch("mine", "CREATE (:Item {k: 4})");
            recorded("pushBranch", pair.push("mine", Map.of()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void search() {
        server.post(
                "/v1/graphs",
                Map.of(
                        "name",
                        "words",
                        "schema",
                        "node N { text: String @key @index(text) } edge E: N -> N { text: String @index(text) }"));
        server.post(
                "/v1/graphs/words/query",
                Map.of("cypher", "CREATE (n:N {text: 'hedge'})-[:E {text: 'hedge'}]->(n)"));
        recorded("search", server.post("/v1/graphs/words/search", Map.of("text", "hedge")));
        recorded("search", server.post("/v1/graphs/tour/search", Map.of("text", "hedge")));
    }

    private void history(String commit) {
        String graph = "/v1/graphs/tour";
        recorded("createTag", server.post(graph + "/tags", Map.of("name", "v1")));
        recorded("listTags", server.get(graph + "/tags"));
        recorded("deleteTag", server.delete(graph + "/tags/v1"));
        var pick = Map.of("commit", commit);
        recorded("dryRunRevert", server.post(graph + "/revert/dry-run", pick));
        recorded("revert", server.post(graph + "/revert", pick));
        recorded("dryRunCherryPick", server.post(graph + "/cherry-pick/dry-run", pick));
        recorded("cherryPick", server.post(graph + "/cherry-pick", pick));
        recorded("forkGraph", server.post(graph + "/fork", Map.of("name", "forked")));
        var dump = server.get(graph + "/dump");
        recorded("dumpGraph", dump);
        recorded(
                "loadDump",
                server.ask(server.token(), "PUT", "/v1/graphs/loaded/dump", dump.body()));
    }

    private void imports() {
        String path = "/v1/imports/tour";
        String rows = "id,name,friend\n1,Ada,2\n2,Bob,1\n3,Eve,9\n";
        recorded(
                "sendImportFile",
                server.ask(server.token(), "PUT", path + "/files/people.csv", rows));
        var friend = Map.of("edge", "KNOWS");
        var choices = Map.of("people.csv", Map.of("columns", Map.of("friend", friend)));
        recorded("proposeImport", server.post(path + "/proposal", Map.of("files", choices)));
        recorded("skippedImportRows", server.get(path + "/skipped"));
        var load = Map.of("graph", "imported", "create", true);
        recorded("loadImport", server.post(path + "/load", load));
        recorded("listDatasets", server.get("/v1/graphs/imported/datasets"));
        recorded("deleteDataset", server.delete("/v1/graphs/imported/datasets/default"));
        recorded("endImport", server.delete(path));
        recorded("loadImport", server.post(path + "/load", load));
    }

    private void branches() {
        String graph = "/v1/graphs/tour";
        recorded("createBranch", server.post(graph + "/branches", Map.of("name", "try")));
        recorded("listBranches", server.get(graph + "/branches"));
        recorded("showBranch", server.get(graph + "/branches/try"));
        recorded("showBranchTree", server.get(graph + "/branches/main/tree"));
        var open = Map.of("protected", false);
        String path = graph + "/branches/try";
        recorded("changeBranch", server.ask(server.token(), "PUT", path, open));
        var row = Map.of("type", "Town", "data", Map.of("code", "D"));
        server.post(graph + "/mutate", Map.of("on", "try", "ops", List.of(row)));
        recorded("blame", server.get(graph + "/blame?type=Town&key=D&at=try"));
        recorded("nodeHistory", server.get(graph + "/nodes/Town/D/history?on=try"));
        reviews(graph);
        var merge = Map.of("from", "try");
        recorded("dryRunMerge", server.post(graph + "/merge/dry-run", merge));
        recorded("merge", server.post(graph + "/merge", merge));
        var headers = Map.of("Accept", "text/event-stream");
        String merged = server.ask(server.token(), "POST", graph + "/merge", merge, headers).body();
        assertThat(merged).contains("event: written");
        conflict(graph);
        recorded("deleteBranch", server.delete(graph + "/branches/try"));
        server.post(graph + "/branches", Map.of("name", "tree"));
        recorded("deleteBranchTree", server.delete(graph + "/branches/tree/tree"));
    }

    private void reviews(String graph) {
        var request = Map.of("from", "try", "message", "one more town");
        queriesOfTheGraph(graph);
        String id = recorded("openReview", server.post(graph + "/reviews", request)).text("id");
        String review = graph + "/reviews/" + id;
        recorded(
                "requestChanges",
                server.post(review + "/request-changes", Map.of("message", "why?")));
        recorded("commentOnReview", ok(server.post(review + "/comments", Map.of("message", "so"))));
        recorded("redactComment", ok(server.post(review + "/redact", Map.of("comment", 3))));
        recorded("checkMerge", ok(server.get(graph + "/merge/checks?from=try")));
        recorded("listReviews", server.get(graph + "/reviews?state=changes_requested"));
        recorded("showReview", server.get(review));
        recorded("listReviewChanges", server.get(review + "/changes"));
        recorded("listReviewGroups", server.get(review + "/groups"));
        recorded(
                "leaveOut",
                server.post(
                        review + "/leave-out",
                        Map.of("ids", List.of("a"), "ifFrom", "co_038mfte1n6000")));
        recorded(
                "changeRules",
                server.post(
                        graph + "/rules",
                        Map.of("lifetimes", Map.of("x/", Map.of("deleteOnMerge", true)))));
        recorded("showRules", server.get(graph + "/rules"));
        recorded("listReviewConflicts", server.get(review + "/conflicts"));
        var decision = Map.of("conflict", "Town[D].people", "digest", "x", "take", "ours");
        var decisions = Map.of("resolutions", List.of(decision));
        recorded(
                "resolveReview",
                server.ask(server.token(), "PUT", review + "/resolutions", decisions));
        recorded("closeReview", server.post(review + "/close", ""));
        recorded("mergeReview", server.post(review + "/merge", Map.of()));
        recorded("undoReview", server.post(review + "/undo", ""));
    }

    private void queriesOfTheGraph(String graph) {
        String path = graph + "/stored-queries/towns";
        var query = Map.of("cypher", "MATCH (t:Town) RETURN t", "kind", "watched");
        recorded("saveStoredQuery", server.ask(server.token(), "PUT", path, query));
        recorded("runStoredQuery", server.post(path + "/run", Map.of()));
        recorded("runGq", server.post(graph + "/gq/run", Map.of("file", Requests.GQ)));
        recorded("storeGq", server.post(graph + "/gq/store", Requests.GQ));
        recorded("listStoredQueries", server.get(graph + "/stored-queries"));
        recorded("compare", server.post(graph + "/compare", Map.of("to", "try")));
        recorded("deleteStoredQuery", server.delete(path));
    }

    private void conflict(String graph) {
        for (String branch : List.of("try", "main")) {
            var data = Map.of("code", "A", "people", branch.length());
            var row = Map.of("op", "merge", "type", "Town", "data", data);
            server.post(graph + "/mutate", Map.of("on", branch, "ops", List.of(row)));
        }
        var merge = Map.of("from", "try");
        recorded("dryRunMerge", server.post(graph + "/merge/dry-run", merge));
        var refused = recorded("merge", server.post(graph + "/merge", merge));
        assertThat(refused.code()).isEqualTo("merge_conflict");
        server.post("/v1/graphs", Map.of("name", "open"));
        server.post("/v1/graphs/open/branches", Map.of("name", "try"));
        recorded("unifyDuplicates", server.post("/v1/graphs/open/merge/unify", merge));
    }

    private void memory() {
        String graph = "/v1/graphs/memory";
        String memory = graph + "/memory";
        server.post("/v1/graphs", Map.of("name", "memory"));
        recorded("prepareMemory", ok(server.ask(server.token(), "PUT", memory, null)));
        server.ask(server.token(), "PUT", graph + "/branches/main", Map.of("protected", true));
        recorded("showMemory", ok(server.get(memory)));
        String agent =
                server.post(
                                "/v1/tokens",
                                Map.of("name", "robin", "right", "write", "branches", "agent/"))
                        .text("token");
        BiFunction<String, Object, LiveServer.Answer> post =
                (action, body) -> ok(server.ask(agent, "POST", memory + "/" + action, body));
        recorded("remember", post.apply("remember", Requests.fact("Anna likes tea.")));
        String review = recorded("propose", post.apply("propose", Map.of())).text("review");
        var _ = post.apply("remember", Requests.fact("Anna keeps bees."));
        recorded("updateReview", ok(server.post(graph + "/reviews/" + review + "/update", null)));
        // the next answer has a notice
        ok(
                server.post(
                        graph + "/reviews/" + review + "/request-changes",
                        Map.of("message", "Which?")));
        recorded("recall", post.apply("recall", Map.of("query", "tea")));
        recorded("showFeedback", ok(server.ask(agent, "GET", graph + "/feedback", null)));
        recorded("brief", ok(server.ask(agent, "GET", memory + "/brief", null)));
        recorded("listFacts", ok(server.ask(agent, "GET", memory + "/facts", null)));
        recorded("forget", post.apply("forget", Map.of("entities", List.of("Anna"))));
        server.ended(
                recorded("eraseScope", server.post(memory + "/erase", Map.of("scope", "ann")))
                        .text("id"));
    }

    private void sources() {
        var fed = new FedGraph(server, "fed");
        var upstream = Map.of("address", fed.file("items.csv", "id\n1\n"));
        recorded("planSource", server.post("/v1/sources/plan", upstream));
        recorded("addSource", fed.tryAdd(upstream));
        fed.await("fresh");
        recorded("changeSource", server.post(fed.path("/source"), Map.of("action", "pause")));
        recorded(
                "changeSourcePassword",
                server.post(
                        "/v1/sources/password",
                        Map.of("address", "postgresql://u@h/d", "password", "new")));
        fed.act("resume").act("verify").await("fresh");
        recorded("showSource", server.get(fed.path("/source")));
        recorded("listSources", server.get("/v1/sources"));
        recorded("removeSource", server.delete(fed.path("/source")));
    }

    private void automation() {
        recorded("startOperations", server.post("/v1/operations", Requests.task("warm", "tour")));
        String schedule = "/v1/graphs/tour/schedules/leap";
        recorded("putSchedule", server.ask(server.token(), "PUT", schedule, Requests.SCHEDULE));
        recorded("pauseSchedule", server.post(schedule + "/pause", ""));
        recorded("resumeSchedule", server.post(schedule + "/resume", ""));
        recorded("listSchedules", server.get("/v1/graphs/tour/schedules"));
        recorded("deleteSchedule", server.delete(schedule));
        String webhook = "/v1/webhooks/one";
        recorded("putWebhook", server.ask(server.token(), "PUT", webhook, Requests.WEBHOOK));
        recorded("testWebhook", server.post(webhook + "/test", ""));
        recorded("listWebhooks", server.get("/v1/webhooks"));
        recorded("deleteWebhook", server.delete(webhook));
    }

    private void queries() {
        String graph = "/v1/graphs/tour";
        for (int i = 0; i < 2; i++) {
            var begun = recorded("warm", server.post(graph + "/warm", ""));
            String operation = begun.text("id");
            recorded("watchOperation", server.get("/v1/operations/" + operation + "/events"));
            server.ended(operation);
            recorded("showOperation", server.get("/v1/operations/" + operation));
            recorded("cancelOperation", server.post("/v1/operations/" + operation + "/cancel", ""));
            recorded("retryOperation", server.post("/v1/operations/" + operation + "/retry", ""));
        }
        recorded("listSlowQueries", server.get("/v1/slow-queries?sort=p99"));
        recorded("listOperations", server.get("/v1/operations?graph=tour&state=ended"));
        String cypher = "MATCH (a)-[r:Road]->(b) RETURN a, r, count(*) AS n";
        recorded("query", server.post(graph + "/query", Map.of("cypher", cypher)));
        recorded("query", server.post(graph + "/query", Map.of("cypher", "RETURN nope")));
        recorded(
                "checkQuery", server.post(graph + "/query/check", Map.of("cypher", "RETURN nope")));
        recorded("changeRelease", server.post(graph + "/release", Map.of("action", "promote")));
        recorded("changeRelease", server.post(graph + "/release", Map.of("action", "rollback")));
        recorded("showRelease", server.get(graph + "/release?branch=main"));
        recorded("changeRelease", server.post(graph + "/release", Map.of("action", "follow")));
        recorded("showRelease", server.get(graph + "/release"));
        String create = "CREATE (t:Town {code: 'Q'}) RETURN t";
        recorded("query", server.post(graph + "/query", Map.of("cypher", create)));
        recorded("acquireLock", server.post(graph + "/lock", Map.of("holder", "tour")));
        recorded("showLock", server.get(graph + "/lock"));
        recorded("releaseLock", server.delete(graph + "/lock"));
        String id =
                recorded("beginTransaction", server.post(graph + "/transactions", Map.of()))
                        .text("id");
        String transaction = graph + "/transactions/" + id;
        recorded(
                "runStatement",
                server.post(transaction + "/statements", Map.of("number", 1, "cypher", cypher)));
        recorded("renewTransaction", server.post(transaction + "/renew", ""));
        recorded("commitTransaction", server.post(transaction + "/commit", ""));
        recorded("rollBackTransaction", server.delete(transaction));
        recorded("listRunningQueries", server.get("/v1/running-queries"));
        recorded("cancelRunningQuery", server.delete("/v1/running-queries/none"));
        recorded("showGraph", server.get(graph));
    }

    private void access() {
        var body =
                Map.of(
                        "name",
                        "agent",
                        "right",
                        "write",
                        "graphs",
                        List.of("tour"),
                        "branches",
                        "agent/",
                        "validSeconds",
                        60);
        var made = recorded("createToken", server.post("/v1/tokens", body));
        recorded("listTokens", server.get("/v1/tokens"));
        recorded("resumeCredentials", server.post("/v1/credentials/resume", Map.of()));
        recorded("showOwnToken", server.ask(made.text("token"), "GET", "/v1/tokens/self", null));
        var token = Map.of("token", made.text("token"));
        recorded("beginSession", server.post("/v1/session", token));
        recorded("createSignInCode", server.post("/v1/sign-in/codes", null));
        recorded("endSession", server.delete("/v1/session"));
        recorded("revokeToken", server.delete("/v1/tokens/" + made.text("id")));
        var key =
                recorded(
                        "createKey",
                        server.post("/v1/keys", Map.of("name", "ada", "validSeconds", 60)));
        recorded("listKeys", server.get("/v1/keys"));
        recorded("revokeKey", server.delete("/v1/keys/" + key.text("id")));
        recorded("useTables", server.post("/v1/tables/ListTables", Map.of()));
        recorded("useTables", server.post("/v1/tables/DescribeTable", Map.of("TableName", "none")));
    }

    private void users() {
        try (var provider = new ForgedProvider();
                var member = provider.server(server.data().resolveSibling("users"))) {
            String oidc = "/v1/tenants/default/oidc";
            JsonNode settings = recorded("showOidc", member.get(oidc)).json();
            recorded("setOidc", member.ask(member.token(), "PUT", oidc, settings.toString()));
            recorded("showSignIn", member.get("/v1/sign-in"));
            recorded(
                    "createUser",
                    member.post("/v1/users", Map.of("name", "mia", "password", "12345678")));
            String mia =
                    recorded(
                                    "signIn",
                                    member.post(
                                            "/v1/sign-in",
                                            Map.of("user", "mia", "password", "12345678")))
                            .text("token");
            recorded(
                    "applyPolicy",
                    member.post(
                            "/v1/policy",
                            Map.of(
                                    "text",
                                    "rules: [{id: a, user: mia, graphs: [g], actions: [approve]}]")));
            recorded("showPolicy", member.get("/v1/policy"));
            recorded("showOwnToken", member.ask(mia, "GET", "/v1/tokens/self", null));
            recorded(
                    "explainPolicy",
                    member.get("/v1/policy/explanation?user=mia&action=read&graph=g"));
            member.towns("g");
            member.post("/v1/graphs/g/branches", Map.of("name", "x"));
            String review = member.post("/v1/graphs/g/reviews", Map.of("from", "x")).text("id");
            recorded(
                    "approveReview",
                    member.ask(
                            mia,
                            "POST",
                            "/v1/graphs/g/reviews/%s/approve".formatted(review),
                            Map.of()));
            recorded(
                    "changePassword",
                    member.post("/v1/password", Map.of("current", "a", "password", "b")));
            recorded(
                    "changeUser",
                    member.ask(member.token(), "PUT", "/v1/users/mia", Map.of("disabled", true)));
            recorded("listUsers", member.get("/v1/users"));
            recorded("deleteUser", member.delete("/v1/users/mia"));
            recorded("deleteOidc", member.delete(oidc));
            recorded("listAudit", member.get("/v1/audit"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void fleet() {
        recorded("explainPlacement", server.get("/v1/placement-explanations/next?zone=mars"));
        recorded(
                "putTier",
                server.ask(
                        server.token(), "PUT", "/v1/tiers/small", Map.of("graphBytes", 1 << 20)));
        recorded("listTiers", server.get("/v1/tiers"));
        recorded("createCell", server.post("/v1/cells", Map.of("name", "east", "tier", "small")));
        recorded("showProvider", server.get("/v1/provider"));
        recorded(
                "startProviderTask",
                server.post(
                        "/v1/provider/operations",
                        Requests.BODIES.get("POST /v1/provider/operations")));
        recorded("listCells", server.get("/v1/cells"));
        recorded("maintainCell", server.post("/v1/cells/control/maintain", Map.of("seconds", 60)));
        recorded("cordonCell", server.post("/v1/cells/control/cordon", null));
        recorded("uncordonCell", server.post("/v1/cells/control/uncordon", null));
        recorded("listCellGraphs", server.get("/v1/cells/control/graphs"));
        recorded("dryRunMoves", server.get("/v1/fleet/dry-run"));
        recorded("drainCell", server.post("/v1/cells/control/drain", null));
        recorded("rebalanceFleet", server.post("/v1/fleet/rebalance", null));
        recorded("reconcileFleet", server.post("/v1/fleet/reconcile", Map.of("dryRun", true)));
        recorded("removeCell", server.delete("/v1/cells/east"));
        recorded("createTenant", server.post("/v1/tenants", Map.of("name", "acme")));
        recorded("createTenantToken", server.post("/v1/tenants/acme/tokens", null));
        recorded("listTenants", server.get("/v1/tenants"));
    }

    private void node() {
        fleet();
        String folder = server.data().resolveSibling("copy").toString();
        recorded("backUpLocally", server.post("/v1/backups/local", Map.of("directory", folder)));
        recorded("backUpLocally", server.post("/v1/backups/local", Map.of("directory", "here")));
        recorded("listInstances", server.get("/v1/instances"));
        recorded("listVolumes", server.get("/v1/volumes"));
        recorded("showPlacement", server.get("/v1/placements/tour"));
        var cluster = recorded("showCluster", server.get("/v1/cluster"));
        assertThat(cluster.json().at("/members/0/role").asString()).isEqualTo("leader");
        String node = cluster.json().at("/members/0/id").asString();
        recorded("checksumMember", server.get("/v1/cluster/members/%s/checksum".formatted(node)));
        String first =
                recorded("listRanges", server.get("/v1/ranges"))
                        .json()
                        .at("/ranges/0/from")
                        .asString();
        recorded("moveRange", server.post("/v1/ranges/move", Map.of("range", first, "group", 1)));
        recorded("createJoinToken", server.post("/v1/cluster/tokens", ""));
        recorded("joinCluster", server.post("/v1/cluster/join", Requests.JOIN));
        String nobody = "in_00000000000000000000000000";
        recorded("changeLeader", server.post("/v1/cluster/leader", Map.of("member", nobody)));
        recorded("upgradeCluster", server.post("/v1/cluster/upgrade", ""));
        recorded("rotateMemberKey", server.post("/v1/cluster/members/" + node + "/rotate", ""));
        recorded("changeRetention", server.post("/v1/cluster/retention", Map.of("days", 9)));
        recorded("removeMember", server.delete("/v1/cluster/members/" + nobody));
        recorded("version", server.get("/v1/version"));
        recorded("health", server.get("/healthz"));
        recorded("readiness", server.get("/readyz"));
        recorded("metrics", server.get("/metrics"));
        recorded("openapi", server.get("/openapi.yaml"));
        String page = recorded("console", server.get("/")).body();
        String style = page.replaceAll("(?s).*href=\"(/assets/[^\"]+css)\".*", "$1");
        recorded("consoleFile", server.get(style));
        recorded("consoleOperations", server.get("/operations"));
        recorded("consoleOperation", server.get("/operations/x"));
        recorded("consoleQueries", server.get("/queries"));
        recorded("consoleFleet", server.get("/fleet"));
        recorded("consoleTables", server.get("/tables"));
        recorded("consoleTable", server.get("/tables/x"));
        recorded("consoleAccess", server.get("/access"));
        recorded("consoleBackups", server.get("/backups"));
        recorded("consoleAudit", server.get("/audit"));
        recorded("consoleGraph", server.get("/g/tour"));
        recorded("consoleView", server.get("/g/tour/query"));
        recorded("consoleItem", server.get("/g/tour/reviews/1"));
        recorded("consoleNode", server.get("/g/tour/node/Town/A"));
    }

    private void failures() {
        recorded("showGraph", server.get("/v1/graphs/nowhere"));
        recorded("listGraphs", server.ask("wrong", "GET", "/v1/graphs", null));
        recorded("createGraph", server.post("/v1/graphs", "{\"name\": 1"));
        var bad = Map.of("type", "Town", "data", Map.of("cod", "X"));
        recorded("mutate", server.post("/v1/graphs/tour/mutate", Map.of("ops", List.of(bad))));
    }

    private void transfers() {
        String graph = "/v1/graphs/idle";
        server.towns("idle");
        server.ended(recorded("backUpGraph", server.post(graph + "/backups", null)).text("id"));
        server.ended(recorded("backUpCell", server.post("/v1/backups", null)).text("id"));
        server.ended(
                recorded("checkGraphBackup", server.post(graph + "/backups/check", Map.of()))
                        .text("id"));
        server.ended(
                recorded("checkCellBackup", server.post("/v1/backups/check", Map.of())).text("id"));
        recorded("checkArchive", server.get("/v1/archive"));
        recorded("listBackups", server.get("/v1/backups?graph=idle"));
        recorded(
                "restoreBackup",
                server.post("/v1/restores", Map.of("graph", "idle", "name", "restored")));
        recorded("restoreInPlace", server.post(graph + "/restore", Map.of()));
        server.ended(
                recorded("hibernateGraph", server.post(graph + "/hibernate", null)).text("id"));
        recorded("wakeGraph", server.post(graph + "/wake", null));
        try (var control = new LiveServer(server.data().resolveSibling("fleet"))) {
            control.towns("idle");
            control.addCell("far");
            var move = Map.of("graph", "idle", "to", "far");
            recorded("dryRunMove", control.post("/v1/moves/dry-run", move));
            control.ended(recorded("moveGraph", control.post("/v1/moves", move)).text("id"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void removal() {
        String graph = "/v1/graphs/tour";
        recorded("showGraphStorage", server.get(graph + "/storage"));
        recorded(
                "retainGraph",
                server.ask(server.token(), "PUT", graph + "/retention", Map.of("days", 9)));
        server.ended(recorded("compactGraph", server.post(graph + "/compact", null)).text("id"));
        var node = Map.of("type", "Town", "key", List.of("A"));
        recorded(
                "hideProperties",
                server.post(
                        graph + "/hidden", Map.of("hide", List.of("Town.name"), "dryRun", true)));
        recorded("showHiddenProperties", server.get(graph + "/hidden"));
        recorded("dryRunErasure", server.post(graph + "/erase/dry-run", node));
        server.ended(recorded("eraseNode", server.post(graph + "/erase", node)).text("id"));
        server.ended(recorded("deleteGraph", server.delete(graph)).text("id"));
        recorded("listUsage", server.get("/v1/usage"));
        recorded("listDeletedGraphs", server.get("/v1/deleted-graphs"));
        recorded("undeleteGraph", server.post(graph + "/undelete", Map.of()));
        recorded("listOperations", server.get("/v1/operations"));
    }
}
