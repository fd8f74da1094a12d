package dev.hedgerow.server.live.core;

import static dev.hedgerow.server.live.GraphTour.ok;

import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.core.access.Quotas;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Threads;
import dev.hedgerow.server.live.BoltSocket;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.server.live.SpanCounts;
import dev.hedgerow.store.StoreOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * One side of {@link ShortReadsModelTest}: servers with graphs and callers. Its methods return what
 * a client sees, without ids and times. A server that runs alone stands for every member.
 */
final class ReadModelSide implements AutoCloseable {
    static final String READ = "MATCH (p:Person) RETURN p.id, p.email ORDER BY p.id";

    /** How many requests a token can have at a time. */
    private static final int REQUESTS = 8;

    /** How a statement reaches a server. */
    enum Port {
        BOLT,
        BOLT_TRANSACTION,
        REST,
        MCP
    }

    private record Credential(String id, String secret) {}

    private record Connection(int member, String secret) {}

    final SpanCounts spans = new SpanCounts();
    private final List<LiveServer> members;
    private final List<Integer> ports;
    private final Map<String, Credential> callers = new HashMap<>();
    private final Map<Connection, BoltSocket> connections = new HashMap<>();
    private String deleted = "";
    private volatile Duration ahead = Duration.ZERO;

    /**
     * @param isPlain whether it has neither read caches nor inline threads
     */
    ReadModelSide(Path folder, int size, boolean isPlain) throws IOException {
        Environment system = Environment.system();
        Threads threads = isPlain ? withoutInline(system.threads()) : system.threads();
        var machine =
                new Environment(system.clock(), threads, system.random(), spans)
                        .withTime(() -> Instant.now().plus(ahead));
        var quotas = new Quotas(Quotas.DEFAULT.tenant(), new Quotas.Quota(99, 99, REQUESTS, 60), 0);
        Path archive = Files.createDirectories(folder.resolve("archive"));
        long cache = isPlain ? 0 : StoreOptions.Memory.DEFAULT.derived();
        members =
                LiveServer.start(
                        folder,
                        size,
                        new LiveServer.Setup(
                                machine,
                                quotas,
                                List.of("--audit-reads", "--archive-location", archive.toString()),
                                cache));
        ports = members.stream().map(each -> each.openBolt(BoltLimits.DEFAULT)).toList();
        ok(members.getFirst().post("/v1/users", Map.of("name", "mia", "password", "12345678")));
    }

    private static Threads withoutInline(Threads system) {
        return new Threads() {
            @Override
            public Thread start(String name, Runnable body) {
                return system.start(name, body);
            }

            @Override
            public Thread startDedicated(String name, Runnable body) {
                return system.startDedicated(name, body);
            }
        };
    }

    /** Sends a request as the administrator, and waits for the operation that it starts. */
    String admin(int member, String method, String path, @Nullable Object body) {
        LiveServer server = members.get(member % members.size());
        Answer answer = server.ask(members.getFirst().token(), method, path, body);
        if (answer.status() >= 300) {
            return answer.code();
        }
        JsonNode json = answer.json();
        String id = json.at(json.has("operation") ? "/operation/id" : "/id").asString("");
        if (!id.startsWith("op_")) {
            return "ok";
        }
        JsonNode ended = members.getFirst().ended(id);
        return ended.get("state").asString().equals("succeeded") ? "ok" : ended.toString();
    }

    /** Gives a caller a new token; mia signs in. */
    String issue(String caller, Map<String, Object> limits) {
        LiveServer server = members.getFirst();
        if (caller.equals("mia")) {
            var login = Map.of("user", caller, "password", "12345678");
            callers.put(
                    caller,
                    new Credential("", ok(server.post("/v1/sign-in", login)).text("token")));
        } else {
            var body = new HashMap<>(limits);
            body.put("name", caller + callers.size() + connections.size());
            Answer made = ok(server.post("/v1/tokens", body));
            callers.put(caller, new Credential(made.text("id"), made.text("token")));
        }
        return "ok";
    }

    private Credential credential(String caller) {
        return Objects.requireNonNull(callers.get(caller));
    }

    String revoke(int member, String caller) {
        return admin(member, "DELETE", "/v1/tokens/" + credential(caller).id(), null);
    }

    String delete(int member, String graph) {
        deleted = members.getFirst().get("/v1/graphs/" + graph).text("id");
        return admin(member, "DELETE", "/v1/graphs/" + graph, null);
    }

    String undelete(int member) {
        return admin(member, "POST", "/v1/graphs/%s/undelete".formatted(deleted), Map.of());
    }

    /** Purges the graph that it replaces, which would keep an erasure from starting. */
    String restore(int member, String graph) {
        String replaced = members.getFirst().get("/v1/graphs/" + graph).text("id");
        String outcome = admin(member, "POST", "/v1/graphs/%s/restore".formatted(graph), Map.of());
        return outcome.equals("ok")
                ? admin(member, "DELETE", "/v1/graphs/%s?purge=true".formatted(replaced), null)
                : outcome;
    }

    String pass(Duration time) {
        ahead = ahead.plus(time);
        return "ok";
    }

    String lead(int member) {
        if (members.size() == 1) {
            return "ok";
        }
        String id = members.get(member).runtime().core().cluster().orElseThrow().self().value();
        return admin(0, "POST", "/v1/cluster/leader", Map.of("member", id));
    }

    String read(int member, Port port, String caller, String graph, String branch) {
        LiveServer server = members.get(member % members.size());
        String secret = credential(caller).secret();
        return switch (port) {
            case BOLT, BOLT_TRANSACTION ->
                    overBolt(new Connection(member, secret), port, graph + "@" + branch);
            case REST -> {
                Answer answer = server.cypher(secret, graph, branch, READ);
                yield answer.status() == 200 ? answer.json().get("rows").toString() : answer.code();
            }
            case MCP -> {
                Answer answer =
                        server.tool(
                                secret,
                                "query",
                                Map.of("graph", graph, "at", branch, "cypher", READ));
                yield answer.status() == 200
                        ? "tool " + answer.json().at("/result/structuredContent/rows")
                        : answer.code();
            }
        };
    }

    /** A connection stays open after a success, so that it outlives changes of its token. */
    private String overBolt(Connection key, Port port, String database) {
        BoltSocket socket = connections.computeIfAbsent(key, this::connect);
        Map<String, Object> options = Map.of("db", database);
        boolean isExplicit = port == Port.BOLT_TRANSACTION;
        socket.together(() -> {
            if (isExplicit) {
                socket.send(BoltSocket.BEGIN, options);
            }
            socket.send(BoltSocket.RUN, READ, Map.of(), isExplicit ? Map.of() : options);
            socket.send(BoltSocket.PULL, Map.of("n", -1L));
            if (isExplicit) {
                socket.send(BoltSocket.COMMIT);
            }
        });
        var rows = new ArrayList<String>();
        for (int summaries = isExplicit ? 4 : 2; summaries > 0; ) {
            String answer = socket.answer();
            switch (answer) {
                case "RECORD" -> rows.add(socket.lastFields().getFirst().toString());
                case "SUCCESS" -> summaries--;
                default -> {
                    close(connections.remove(key));
                    return answer;
                }
            }
        }
        return rows.toString();
    }

    private BoltSocket connect(Connection key) {
        try {
            return BoltSocket.loggedOn(ports.get(key.member() % ports.size()), key.secret());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void close(BoltSocket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Reads with a new token that has as many open transactions as its quota allows, and one less.
     */
    List<String> atQuota(String graph) {
        var _ = issue("busy", Map.of("right", "read"));
        var key = new Connection(0, credential("busy").secret());
        var open = new ArrayList<BoltSocket>();
        var seen = new ArrayList<String>();
        for (int i = 0; i < REQUESTS; i++) {
            seen.add(read(0, Port.BOLT, "busy", graph, "main"));
            open.add(connect(key));
            open.getLast().send(BoltSocket.BEGIN, Map.of("db", graph));
            seen.add(open.getLast().answer());
        }
        seen.add(read(0, Port.BOLT, "busy", graph, "main"));
        seen.add(read(0, Port.REST, "busy", graph, "main"));
        open.forEach(ReadModelSide::close);
        return seen;
    }

    SortedMap<String, Integer> spanCounts() {
        return spans.all();
    }

    /** The requests that count as usage, by graph. */
    SortedMap<String, Long> usage() {
        return sums(
                members.stream()
                        .map(each -> each.get("/v1/usage"))
                        .toList()
                        .getLast()
                        .json()
                        .get("usage"),
                "requests",
                "graph");
    }

    /** The counts of the audit log, by caller, action, graph and outcome. */
    SortedMap<String, Long> audit() {
        members.forEach(each -> each.runtime().core().audit().flush());
        return sums(
                ok(members.getFirst().get("/v1/audit?limit=1000")).json().get("entries"),
                "count",
                "user",
                "action",
                "graph",
                "outcome");
    }

    private static SortedMap<String, Long> sums(JsonNode rows, String value, String... keys) {
        var sums = new TreeMap<String, Long>();
        for (JsonNode row : rows) {
            String key =
                    List.of(keys).stream()
                            .map(each -> row.path(each).asString(""))
                            .toList()
                            .toString();
            sums.merge(key, row.get(value).asLong(), Long::sum);
        }
        return sums;
    }

    @Override
    public void close() {
        connections.values().forEach(ReadModelSide::close);
        members.reversed().forEach(LiveServer::close);
    }
}
