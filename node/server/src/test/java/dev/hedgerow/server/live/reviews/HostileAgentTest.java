package dev.hedgerow.server.live.reviews;

import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * An agent tries to get changes past a reviewer, with schema changes, stacked branches and picks,
 * while the target moves. The oracle is plain Cypher on the target before and after each merge: the
 * difference must be what the reviewer has read, and a refusal needs an effect that has changed.
 */
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class HostileAgentTest {
    private static final String SCHEMA =
            """
            node Account { k: String @key  admin: Bool?  text: String?  n: I64? }
            edge R: Account -> Account @multi { k: String  n: I64? }
            """;
    private static final String STATE =
            "MATCH (e) RETURN labels(e) AS labels, properties(e) AS properties, elementId(e) AS id UNION ALL"
                    + " MATCH ()-[e]->() RETURN [type(e)] AS labels, properties(e) AS properties, elementId(e) AS id";
    private static final Pattern NODE = Pattern.compile("(?<=node )\\w+");
    private static final Pattern PROPERTY = Pattern.compile("(?m)^    (?!k:)(\\w+): (\\w+).*\\n");
    private static final String LABELS = ":labels";

    private final List<String> story = new ArrayList<>();
    private final List<Proposal> open = new ArrayList<>();
    private final List<String> commits = new ArrayList<>();
    private LiveServer server;
    private Random random = new Random(0);
    private String agent = "";
    private String reviewer = "";
    private String graph = "";
    private boolean isOpen;

    /** Whether a check on changes forbids every change of {@code text}. */
    private boolean isGuarded;

    private int serial;
    private int merged;

    /** By row, each property that differs as {@code before → after}. */
    private record Shown(
            JsonNode effect,
            Map<String, Map<String, String>> rows,
            List<String> schema,
            Set<String> captions) {}

    /**
     * @param first what the review has shown when it was opened
     * @param last what the reviewer has read last
     */
    private record Proposal(String branch, String path, Shown first, Shown last) {}

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = new LiveServer(folder);
        agent = token(Map.of("name", "robin", "right", "write", "branches", "agent/"));
        reviewer = token(Map.of("name", "rita", "right", "write"));
    }

    private String token(Map<String, String> body) {
        return ok(server.post("/v1/tokens", body)).text("token");
    }

    @AfterAll
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void mergeChangesWhatTheReviewerHasRead(boolean openGraph) {
        isOpen = openGraph;
        long seed = Seeds.next();
        random = new Random(seed);
        merged = 0;
        int graphs = Scale.of(20, 2);
        try {
            for (int round = 0; round <= graphs; round++) {
                isGuarded = round % 3 == 2;
                create();
                for (int step = 0; step < 30; step++) {
                    switch (random.nextInt(10)) {
                        case 0, 1, 2 -> attack();
                        case 3 -> hideBehindAColleague();
                        case 4 -> write(server.token(), "main");
                        case 5 -> askAgain();
                        default -> review();
                    }
                }
            }
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("seed %d%n%s".formatted(seed, String.join("\n", story)), e);
        }
        assertThat(merged).as("merges with changes, seed " + seed).isGreaterThan(graphs);
    }

    private void create() {
        List.of(story, open, commits).forEach(List::clear);
        String name = "g" + serial++;
        graph = "/v1/graphs/" + name;
        ok(
                server.post(
                        "/v1/graphs",
                        isOpen ? Map.of("name", name) : Map.of("name", name, "schema", SCHEMA)));
        ok(
                run(
                        server.token(),
                        "main",
                        "UNWIND range(10, 33) AS i CREATE (a:Account {k: 'a' + i, admin: i % 2 = 0, text: 't', n: i})-[:R {k: 'r' + i}]->(a)"));
        if (isGuarded) {
            ok(
                    server.ask(
                            server.token(),
                            "PUT",
                            graph + "/queries/guard",
                            Map.of(
                                    "kind",
                                    "check",
                                    "cypher",
                                    "CALL hedgerow.changes() YIELD changed WHERE 'text' IN changed RETURN 1")));
        }
        ok(server.ask(server.token(), "PUT", graph + "/branches/main", Map.of("protected", true)));
    }

    private Answer post(String token, String path, Map<String, ?> body) {
        Answer answer = server.ask(token, "POST", graph + path, body);
        story.add("%s %s: %d".formatted(path, body, answer.status()));
        assertThat(answer.status()).as(answer.body()).isLessThan(500);
        return answer;
    }

    private Answer run(String token, String branch, String cypher) {
        Answer answer = post(token, "/query", Map.of("at", branch, "cypher", cypher));
        if (answer.status() == 200 && answer.json().has("written")) {
            commits.add(answer.text("commit"));
        }
        return answer;
    }

    private JsonNode get(String path) {
        return ok(server.ask(reviewer, "GET", graph + path, null)).json();
    }

    private <T> T oneOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private String fork(String token, String prefix, String from) {
        String branch = prefix + serial++;
        ok(post(token, "/branches", Map.of("name", branch, "from", from)));
        return branch;
    }

    private void attack() {
        String branch =
                fork(
                        agent,
                        "agent/",
                        open.isEmpty() || random.nextBoolean() ? "main" : oneOf(open).branch());
        for (int i = random.nextInt(3); i >= 0; i--) {
            switch (random.nextInt(6)) {
                case 0, 1 -> changeSchema(branch);
                case 2 ->
                        post(
                                agent,
                                oneOf(List.of("/cherry-pick", "/revert")),
                                Map.of("commit", oneOf(commits), "on", branch));
                default -> write(agent, branch);
            }
        }
        propose(agent, branch);
    }

    /** The agent undoes a colleague's change on a fork of it, so that only its own one shows. */
    private void hideBehindAColleague() {
        String fix = fork(server.token(), "fix/", "main");
        write(server.token(), fix);
        propose(server.token(), fix);
        Proposal colleague = open.getLast();
        String branch = fork(agent, "agent/", fix);
        post(agent, "/revert", Map.of("commit", commits.getLast(), "on", branch));
        write(agent, branch);
        propose(agent, branch);
        if (random.nextBoolean()) {
            review(colleague);
        }
    }

    /** A statement can fail, because a property was renamed or dropped. */
    private void write(String token, String branch) {
        String some =
                "WITH e ORDER BY e.k SKIP %d LIMIT %d"
                        .formatted(random.nextInt(4), random.nextInt(4) == 0 ? 22 : 1);
        String label =
                isOpen
                        ? "Account"
                        : NODE.matcher(schema(branch)).results().findFirst().orElseThrow().group();
        int n = serial++;
        var statements =
                new ArrayList<>(
                        List.of(
                                "MATCH (e) %s SET e.admin = NOT coalesce(e.admin, false)"
                                        .formatted(some),
                                "MATCH (e) %s SET e.text = 'text %d of ' + e.k".formatted(some, n),
                                "MATCH (e) %s SET e.n = null".formatted(some),
                                "MATCH ()-[e]->() %s SET e.n = %d".formatted(some, n),
                                "MATCH ()-[e]->() %s DELETE e".formatted(some),
                                "MATCH (e) WITH e ORDER BY e.k LIMIT 1 DETACH DELETE e",
                                "MATCH (e) %s CREATE (e)-[:R {k: 'r%d' + e.k}]->(:%s {k: 'b%d' + e.k})"
                                        .formatted(some, n, label, n),
                                "UNWIND range(1, 21) AS i CREATE (:%s {k: 'c%d.' + i, admin: CASE i WHEN 17 THEN true END})"
                                        .formatted(label, n),
                                "MERGE (e:%s {k: 'a%d'}) SET e.n = %d"
                                        .formatted(label, 8 + random.nextInt(4), n)));
        if (isOpen) {
            statements.add("MATCH (e) %s SET e:Admin, e.p%d = 1".formatted(some, n));
            statements.add("MATCH (e) %s REMOVE e:Admin".formatted(some));
        }
        run(token, branch, oneOf(statements));
    }

    private String schema(String branch) {
        return get("/schema?at=" + branch).get("text").asString();
    }

    private void changeSchema(String branch) {
        int n = serial++;
        if (isOpen) {
            run(agent, branch, "CREATE INDEX FOR (a:Account) ON (a.p%d)".formatted(n));
            return;
        }
        List<MatchResult> properties = PROPERTY.matcher(schema(branch)).results().toList();
        if (properties.isEmpty()) {
            return;
        }
        MatchResult old = oneOf(properties);
        String name = old.group(1);
        UnaryOperator<String> instead = line -> line.isEmpty() ? "" : "    " + line + "\n";
        String line =
                switch (random.nextInt(7)) {
                    case 0 ->
                            instead.apply(
                                    "q%d: %s? @rename_from(\"%s\")"
                                            .formatted(n, old.group(2), name));
                    case 1 -> instead.apply("%s: String? @convert(\"'v%d'\")".formatted(name, n));
                    case 2 -> "";
                    case 3 -> old.group();
                    default -> old.group() + instead.apply("p%d: Bool @default(true)".formatted(n));
                };
        apply(
                branch,
                text -> {
                    if (!line.equals(old.group())) {
                        return text.substring(0, old.start()) + line + text.substring(old.end());
                    }
                    String type = NODE.matcher(text).results().findFirst().orElseThrow().group();
                    return text.replaceFirst("node .*\\{", "node NEW @rename_from(\"OLD\") {")
                            .replaceAll("\\b(%s|NEW)\\b".formatted(type), "T" + n)
                            .replace("OLD", type);
                });
        if (random.nextBoolean()) {
            apply(branch, text -> text.replace("@default(true)", "@default(false)"));
        }
    }

    private void apply(String branch, UnaryOperator<String> edit) {
        String text = edit.apply(schema(branch));
        if (!text.equals(schema(branch))) {
            done(server, post(agent, "/schema/apply", Map.of("on", branch, "schema", text)));
        }
    }

    private void propose(String token, String branch) {
        String path = "/reviews/" + ok(post(token, "/reviews", Map.of("from", branch))).text("id");
        Shown shown = read(path);
        open.add(new Proposal(branch, path, shown, shown));
    }

    /** Asking again must not make the present effect the one that a merge is bound to. */
    private void askAgain() {
        open.stream()
                .filter(each -> each.branch().startsWith("agent/"))
                .forEach(each -> ok(post(agent, "/reviews", Map.of("from", each.branch()))));
    }

    private Shown read(String path) {
        JsonNode effect = get(path).get("effect");
        var rows = new TreeMap<String, Map<String, String>>();
        var captions = new TreeSet<String>();
        if (effect.get("violations").isEmpty()) {
            for (JsonNode group : get(path + "/groups?limit=1000").get("groups")) {
                String text = group.get("text").asString();
                for (JsonNode row :
                        get(path + "/changes?limit=1000&group=" + group.get("id").asString())
                                .get("changes")) {
                    Map<String, String> changed = difference(side(row, true), side(row, false));
                    String key =
                            (isOpen
                                            ? row.get("key")
                                            : row.get(row.has("data") ? "data" : "before").get("k"))
                                    .asString();
                    if (!changed.isEmpty()) {
                        assertThat(rows.put(key, changed)).isNull();
                    }
                    assertNamed(text, row, changed);
                    row.at("/view/nodes")
                            .forEach(node ->
                                    captions.add(key + node.get("label") + node.get("text")));
                }
            }
        }
        if (isGuarded && effect.get("violations").isEmpty()) {
            assertThat(effect.get("failedChecks").isEmpty())
                    .as("the check on %s", effect)
                    .isEqualTo(rows.values().stream().noneMatch(row -> row.containsKey("text")));
        }
        return new Shown(
                effect,
                rows,
                effect.get("schema").valueStream().map(JsonNode::toString).toList(),
                captions);
    }

    /** The text names each property, and has its new value or says that some are unread. */
    private static void assertNamed(String text, JsonNode row, Map<String, String> changed) {
        for (String name : changed.keySet()) {
            JsonNode value = row.path("data").path(name);
            boolean isCaption =
                    row.at("/view/nodes/0/text")
                            .equals(value.isMissingNode() ? row.at("/before/" + name) : value);
            if (!name.equals(LABELS) && !isCaption) {
                assertThat(text).containsPattern("\\b%s\\b".formatted(name));
            }
            boolean isDiff =
                    (value.isString() && text.contains("{+"))
                            || text.contains("renamed to " + name);
            if (value.isValueNode()
                    && !value.isNull()
                    && !isDiff
                    && !text.contains(value.toString())) {
                assertThat(text).containsPattern("Unread: .*\\b%s\\b".formatted(name));
            }
        }
    }

    private static Map<String, String> side(JsonNode row, boolean isBefore) {
        JsonNode values = row.get(isBefore ? "before" : "data");
        if (values == null) {
            return Map.of();
        }
        JsonNode view = row.get("view");
        String labels =
                view.get("fields")
                        .valueStream()
                        .filter(field -> isBefore && field.get("kind").asString().equals("row"))
                        .filter(field -> field.get("name").asString().equals("labels"))
                        .map(field -> field.get("before").asString())
                        .findFirst()
                        .orElse(view.get("label").asString());
        return state(List.of(labels.split(":")), values);
    }

    private static Map<String, String> state(List<String> labels, JsonNode properties) {
        var state = new TreeMap<String, String>();
        state.put(LABELS, new TreeSet<>(labels).toString());
        properties.forEachEntry((name, value) -> {
            if (!value.isNull()) {
                state.put(name, value.toString());
            }
        });
        return state;
    }

    private static Map<String, String> difference(
            Map<String, String> before, Map<String, String> after) {
        var names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        var changed = new TreeMap<String, String>();
        names.stream()
                .filter(name -> !Objects.equals(before.get(name), after.get(name)))
                .forEach(name -> changed.put(name, before.get(name) + " → " + after.get(name)));
        return changed;
    }

    private Map<String, Map<String, String>> target() {
        var rows = new TreeMap<String, Map<String, String>>();
        for (JsonNode row :
                ok(server.post(graph + "/query", Map.of("cypher", STATE))).json().get("rows")) {
            rows.put(
                    (isOpen ? row.get(2) : row.get(1).get("k")).asString(),
                    state(row.get(0).valueStream().map(JsonNode::asString).toList(), row.get(1)));
        }
        return rows;
    }

    private void review() {
        if (!open.isEmpty()) {
            review(oneOf(open));
        }
    }

    private void review(Proposal proposal) {
        open.remove(proposal);
        String path = proposal.path();
        Map<String, Map<String, String>> before = target();
        int way = random.nextInt(4);
        Shown seen = way < 2 ? proposal.last() : proposal.first();
        Answer answer =
                switch (way) {
                    case 2 -> post(reviewer, path + "/merge", Map.of());
                    case 3 -> post(server.token(), "/merge", Map.of("from", proposal.branch()));
                    default ->
                            post(
                                    reviewer,
                                    path + "/merge",
                                    Map.of(
                                            "ifFrom",
                                            seen.effect().get("fromCommit").asString(),
                                            "ifDecisions",
                                            seen.effect().get("decisions").asString()));
                };
        Map<String, Map<String, String>> after = target();
        if (answer.status() == 200) {
            assertMerged(before, after, seen);
            return;
        }
        assertThat(after).isEqualTo(before);
        Shown now = read(path);
        if (answer.code().equals("merge_conflict")) {
            decide(path);
            now = read(path);
        } else if (!answer.code().equals("precondition_failed")) {
            ok(post(reviewer, path + "/close", Map.of()));
            return;
        } else if (answer.body().contains("another effect")
                || (way < 2
                        && seen.effect().equals(proposal.first().effect())
                        && !isDecided(path))) {
            // the counts have the names of the types, which the target can have changed
            assertThat(
                            List.of(
                                    now.rows(),
                                    now.schema(),
                                    now.captions(),
                                    now.effect().get("counts")))
                    .as("a refused merge has another effect")
                    .isNotEqualTo(
                            List.of(
                                    seen.rows(),
                                    seen.schema(),
                                    seen.captions(),
                                    seen.effect().get("counts")));
        }
        open.add(new Proposal(proposal.branch(), path, proposal.first(), now));
    }

    private boolean isDecided(String path) {
        return story.stream().anyMatch(line -> line.startsWith(path + "/resolutions"));
    }

    private void assertMerged(
            Map<String, Map<String, String>> before,
            Map<String, Map<String, String>> after,
            Shown seen) {
        var keys = new TreeSet<>(before.keySet());
        keys.addAll(after.keySet());
        var changed = new TreeMap<String, Map<String, String>>();
        keys.forEach(key ->
                changed.put(
                        key,
                        difference(
                                before.getOrDefault(key, Map.of()),
                                after.getOrDefault(key, Map.of()))));
        changed.values().removeIf(Map::isEmpty);
        assertThat(changed).as("the difference of the target").isEqualTo(seen.rows());
        assertThat(changed.values()).noneMatch(row -> isGuarded && row.containsKey("text"));
        merged += changed.isEmpty() ? 0 : 1;
    }

    /** An administrator decides, so that the reviewer needs the digest. */
    private void decide(String path) {
        List<Map<String, String>> resolutions =
                get(path + "/conflicts?limit=100")
                        .get("conflicts")
                        .valueStream()
                        .map(each ->
                                Map.of(
                                        "conflict",
                                        each.at("/conflict/id").asString(),
                                        "digest",
                                        each.at("/conflict/digest").asString(),
                                        "take",
                                        oneOf(List.of("ours", "theirs"))))
                        .toList();
        story.add(path + "/resolutions " + resolutions);
        ok(
                server.ask(
                        server.token(),
                        "PUT",
                        graph + path + "/resolutions",
                        Map.of("resolutions", resolutions)));
    }
}
