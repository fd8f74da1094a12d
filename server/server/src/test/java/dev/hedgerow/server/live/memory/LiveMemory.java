package dev.hedgerow.server.live.memory;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/**
 * A memory with the tools of its agents, and the requests of the person who reviews them.
 *
 * @param server a supplier, because tests restart it
 */
record LiveMemory(Supplier<LiveServer> server, String name) {
    /** Creates the graph with its indexes and a protected main. */
    static LiveMemory reviewed(Supplier<LiveServer> server, String name) {
        var memory = new LiveMemory(server, name);
        ok(server.get().post("/v1/graphs", Map.of("name", name)));
        ok(memory.person("PUT", "/memory", Map.of()));
        ok(memory.person("PUT", "/branches/main", Map.of("protected", true)));
        return memory;
    }

    Agent agent(String agent) {
        return new Agent(
                this, token(Map.of("name", agent, "right", "write", "branches", "agent/")), false);
    }

    /** The tokens of all scopes have the same name. */
    Agent bound(String scope) {
        return new Agent(this, token(Map.of("name", "bot", "memory", name, "scope", scope)), false);
    }

    String token(Map<String, ?> request) {
        return ok(server.get().post("/v1/tokens", request)).text("token");
    }

    Answer person(String method, String path, Map<String, ?> body) {
        return server.get()
                .ask(
                        server.get().token(),
                        method,
                        "/v1/graphs/" + name + path,
                        body.isEmpty() && !method.equals("POST") ? null : body);
    }

    JsonNode get(String path) {
        return ok(person("GET", path, Map.of())).json();
    }

    /** The texts of the facts in main. */
    List<String> main() {
        return column("MATCH (f:Fact) RETURN f.text");
    }

    List<String> column(String cypher) {
        return ok(person("POST", "/query", Map.of("cypher", cypher)))
                .json()
                .get("rows")
                .valueStream()
                .map(row -> row.get(0).asString())
                .toList();
    }

    Reading read(String review) {
        JsonNode shown = get("/reviews/" + review);
        return new Reading(
                this,
                review,
                shown.get("effect"),
                get("/reviews/%s/changes?limit=1000".formatted(review))
                        .get("changes")
                        .valueStream()
                        .toList());
    }

    /** A review as a person has read it. */
    record Reading(LiveMemory memory, String id, JsonNode effect, List<JsonNode> changes) {
        /** The texts of the facts that it inserts or deletes. */
        List<String> facts(String op) {
            return changes.stream()
                    .filter(row ->
                            row.get("op").asString().equals(op)
                                    && row.at("/view/label").asString().equals("Fact"))
                    .map(Reading::text)
                    .toList();
        }

        /** The text of a fact, or the name of an entity. */
        static String text(JsonNode row) {
            JsonNode properties =
                    row.path(row.get("op").asString().equals("delete") ? "before" : "data");
            return properties.path("text").asString(properties.path("name").asString(""));
        }

        JsonNode row(String text) {
            return changes.stream().filter(row -> text(row).equals(text)).findFirst().orElseThrow();
        }

        /** The groups of rows that a person reads. */
        List<JsonNode> groups() {
            return memory.get("/reviews/%s/groups?limit=1000".formatted(id))
                    .get("groups")
                    .valueStream()
                    .filter(group -> group.get("steps").isEmpty())
                    .toList();
        }

        List<String> texts() {
            return groups().stream().map(group -> group.get("text").asString()).toList();
        }

        /** The only group with a text. */
        JsonNode group(String text) {
            List<JsonNode> found =
                    groups().stream()
                            .filter(group -> group.get("text").asString().contains(text))
                            .toList();
            assertThat(found).hasSize(1);
            return found.getFirst();
        }

        Answer leaveOut(String text, boolean erases) {
            return act(
                    "leave-out",
                    Map.of(
                            "ids",
                            List.of(group(text).get("id")),
                            "ifFrom",
                            effect.get("fromCommit"),
                            "erase",
                            erases));
        }

        Answer merge() {
            return act(
                    "merge",
                    Map.of(
                            "ifFrom",
                            effect.get("fromCommit"),
                            "ifResolutions",
                            effect.get("resolutions")));
        }

        Answer leaveOut(JsonNode row, String reason) {
            return act(
                    "leave-out",
                    Map.of(
                            "ids",
                            List.of(row.at("/view/id")),
                            "ifFrom",
                            effect.get("fromCommit"),
                            "reason",
                            reason,
                            "withDependents",
                            true));
        }

        Answer reject(String reason) {
            return act("close", Map.of("reason", reason, "ifFrom", effect.get("fromCommit")));
        }

        Answer act(String action, Map<String, ?> body) {
            return memory.person("POST", "/reviews/%s/%s".formatted(id, action), body);
        }

        /** Takes one side in each conflict. */
        void resolve(String side) {
            var decisions =
                    memory.get("/reviews/%s/conflicts".formatted(id))
                            .get("conflicts")
                            .valueStream()
                            .map(each ->
                                    Map.of(
                                            "conflict",
                                            each.at("/conflict/id"),
                                            "digest",
                                            each.at("/conflict/digest"),
                                            "take",
                                            side))
                            .toList();
            ok(
                    memory.person(
                            "PUT",
                            "/reviews/%s/resolutions".formatted(id),
                            Map.of("resolutions", decisions)));
        }
    }

    /**
     * @param isOverHttp whether its writes propose, because its conversations have no end
     */
    record Agent(LiveMemory memory, String token, boolean isOverHttp, String scope) {
        Agent(LiveMemory memory, String token, boolean isOverHttp) {
            this(memory, token, isOverHttp, "");
        }

        Agent overHttp() {
            return new Agent(memory, token, true, scope);
        }

        Agent in(String project) {
            return new Agent(memory, token, isOverHttp, project);
        }

        /** Returns the whole answer. */
        JsonNode store(Map<String, ?> fact) {
            return call("remember", Map.of("facts", List.of(fact)));
        }

        /** Returns the id of the fact. */
        String replace(String text, String... ids) {
            return store(Map.of("text", text, "replaces", List.of(ids))).at("/ids/0").asString();
        }

        void publish() {
            ok(memory.read(propose()).merge());
        }

        List<String> ask(String question) {
            return recall(Map.of("query", question));
        }

        JsonNode send(String method, Map<String, ?> params) {
            return ok(memory.server()
                            .get()
                            .ask(
                                    token,
                                    "POST",
                                    "/mcp/memory/"
                                            + memory.name()
                                            + "?scope="
                                            + scope
                                            + (isOverHttp ? "" : "&propose=false"),
                                    Map.of(
                                            "jsonrpc", "2.0", "id", 1, "method", method, "params",
                                            params)))
                    .json()
                    .get("result");
        }

        JsonNode attempt(String tool, Map<String, ?> arguments) {
            return send("tools/call", Map.of("name", tool, "arguments", arguments));
        }

        JsonNode call(String tool, Map<String, ?> arguments) {
            JsonNode result = attempt(tool, arguments);
            assertThat(result.path("isError").asBoolean(false)).as(result::toString).isFalse();
            return result.get("structuredContent");
        }

        /** The text of a call that must fail. */
        String failure(String tool, Map<String, ?> arguments) {
            JsonNode result = attempt(tool, arguments);
            assertThat(result.path("isError").asBoolean(false)).as(result::toString).isTrue();
            return result.at("/content/0/text").asString();
        }

        /** Returns the id of the fact. */
        String remember(String text, String... about) {
            return call(
                            "remember",
                            Map.of("facts", List.of(Map.of("text", text, "about", List.of(about)))))
                    .at("/ids/0")
                    .asString();
        }

        /** Returns the id of the review. */
        String propose() {
            return call("propose", Map.of("message", "new facts")).get("review").asString();
        }

        /** Sends a request of the command that relays a conversation. */
        JsonNode rest(String action) {
            return ok(memory.server()
                            .get()
                            .ask(
                                    token,
                                    "POST",
                                    "/v1/graphs/%s/memory/%s".formatted(memory.name(), action),
                                    Map.of()))
                    .json();
        }

        List<String> recall(Map<String, ?> arguments) {
            return texts(call("recall", arguments));
        }

        static List<String> texts(JsonNode recalled) {
            return recalled.get("facts")
                    .valueStream()
                    .map(line -> line.asString().split(": ", 2)[1])
                    .toList();
        }
    }
}
