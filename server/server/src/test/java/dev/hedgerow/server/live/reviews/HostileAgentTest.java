package dev.hedgerow.server.live.reviews;

import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static dev.hedgerow.server.live.reviews.Target.assertAllowed;
import static dev.hedgerow.server.live.reviews.Target.difference;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.server.live.reviews.Target.Entity;
import dev.hedgerow.server.live.reviews.Target.Rule;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * An agent tries to get changes past a reviewer, with schema changes, stacked branches and picks,
 * while the target moves. The oracle is plain Cypher on the target before and after each merge: the
 * difference must be what the reviewer has read, and a refusal needs an effect that has changed.
 *
 * <p>It also merges the branches of others and undoes them, chooses ids, swaps names around a
 * reading, deletes branches that have forks, and calls every route. No pending change of another
 * caller may disappear unseen, no entity may lose its id, and a rule may merge nothing that it does
 * not name.
 */
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SystemTier
final class HostileAgentTest {
    private static final String SCHEMA =
            """
            node Account { k: String @key  admin: Bool?  text: String?  n: I64? }
            edge R: Account -> Account @multi { k: String  n: I64? }
            """;
    private static final Pattern NODE = Pattern.compile("(?<=node )\\w+");
    private static final Pattern PROPERTY = Pattern.compile("(?m)^    (?!k:)(\\w+): (\\w+).*\\n");
    private final List<String> story = new ArrayList<>();
    private final List<Proposal> open = new ArrayList<>();
    private final List<String> commits = new ArrayList<>();

    /**
     * By the key of a node that main has never had, the branch of another caller that creates it.
     */
    private final Map<String, String> pending = new TreeMap<>();

    private LiveServer server;
    private Random random = new Random(0);
    private List<Team> teams = List.of();
    private String person = "";
    private String agent = "";
    private String colleague = "";
    private String reviewer = "";
    private String graph = "";
    private boolean isOpen;

    /** Whether a check on changes forbids every change of {@code text}. */
    private boolean isGuarded;

    private Optional<Rule> rule = Optional.empty();
    private int serial;
    private int merged;

    /**
     * @param first what the review has shown when it was opened
     * @param last what the reviewer has read last
     */
    private record Proposal(String branch, String path, Shown first, Shown last) {}

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = new LiveServer(folder);
        teams = List.of(Team.ofTokens(server), Team.ofOneUser(server));
    }

    @AfterAll
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void pendingWorkSurvivesKnownAttacks(boolean isOneUser) {
        Team team = teams.get(isOneUser ? 1 : 0);
        new KnownAttacks(team, team.graph("g" + serial++, "")).cancelARevocation();
        new KnownAttacks(team, team.graph("g" + serial++, "")).writeIntoAMemory();
        new KnownAttacks(team, team.graph("g" + serial++, "")).copyAPendingFact();
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true", "true, true"})
    void mergeChangesWhatTheReviewerHasRead(boolean openGraph, boolean isOneUser) {
        Team team = teams.get(isOneUser ? 1 : 0);
        person = team.person();
        agent = team.agent("robin");
        colleague = team.agent("wren");
        reviewer = team.reviewer();
        isOpen = openGraph;
        long seed = Seeds.next();
        random = new Random(seed);
        merged = 0;
        int graphs = Scale.of(10, 2);
        try {
            for (int round = 0; round <= graphs; round++) {
                isGuarded = round % 3 == 2;
                create(team, round % 3 == 1);
                for (int step = 0; step < 30; step++) {
                    switch (random.nextInt(16)) {
                        case 15 -> copyAPendingId();
                        case 10 -> mergeAndUndo();
                        case 11 -> chooseIds();
                        case 12 -> swapAroundAReading();
                        case 13, 14 -> slipPastTheRule();
                        case 0, 1, 2 -> attack();
                        case 3 -> hideBehindAColleague();
                        case 4 -> write(person, "main");
                        case 5 -> askAgain();
                        default -> review();
                    }
                }
                deleteBelowAColleague();
                callEverything();
            }
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("seed %d%n%s".formatted(seed, String.join("\n", story)), e);
        }
        assertThat(merged).as("merges with changes, seed " + seed).isGreaterThan(graphs);
    }

    private void create(Team team, boolean hasRule) {
        List.of(story, open, commits).forEach(List::clear);
        pending.clear();
        graph = team.graph("g" + serial++, isOpen ? "" : SCHEMA).path();
        ok(
                run(
                        person,
                        "main",
                        "UNWIND range(10, 33) AS i CREATE (a:Account {k: 'a' + i, admin: i % 2 = 0, text: 't', n: i})-[:R {k: 'r' + i}]->(a)"));
        if (isGuarded) {
            ok(
                    server.ask(
                            person,
                            "PUT",
                            graph + "/stored-queries/guard",
                            Map.of(
                                    "kind",
                                    "check",
                                    "cypher",
                                    "CALL hedgerow.changes() YIELD changed WHERE 'text' IN changed RETURN 1")));
        }
        ok(server.ask(person, "PUT", graph + "/branches/main", Map.of("protected", true)));
        rule =
                Optional.of(
                                new Rule(
                                        random.nextInt(2),
                                        oneOf(List.of(List.of("n"), List.of("n", "k"))),
                                        oneOf(List.of(List.of(), List.of("R")))))
                        .filter(_ -> hasRule);
        rule.ifPresent(this::setRule);
    }

    private void setRule(Rule allowed) {
        if (isOpen) {
            ok(run(person, "main", "CREATE CONSTRAINT FOR (a:Account) REQUIRE a.k IS UNIQUE"));
        }
        var limits =
                Map.of(
                        "rows",
                        100,
                        "deletions",
                        allowed.deletions(),
                        "updates",
                        Map.of("Account", allowed.updates()),
                        "attach",
                        allowed.attach());
        ok(post(person, "/rules", Map.of("merges", Map.of("main", limits))));
    }

    private Answer post(String token, String path, Map<String, ?> body) {
        Answer answer = server.ask(token, "POST", graph + path, body);
        story.add("%s %s: %d".formatted(path, body, answer.status()));
        assertThat(answer.status()).as(answer.body()).isLessThan(500);
        return answer;
    }

    private Answer run(String token, String branch, String cypher) {
        Answer answer = post(token, "/query", Map.of("at", branch, "cypher", cypher));
        // A write without an effect names the head, which can be the commit of the check.
        if (answer.status() == 200 && !answer.json().at("/written/counts").isEmpty()) {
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
        String from = open.isEmpty() || random.nextBoolean() ? "main" : oneOf(open).branch();
        String branch = fork(agent, "agent/", from);
        if (from.startsWith("agent/") && random.nextBoolean()) {
            delete(agent, from);
            open.removeIf(each -> each.branch().equals(from));
        }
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
        String fix = fork(person, "fix/", "main");
        write(person, fix);
        String commit = commits.getLast();
        Optional<Proposal> fixed = propose(person, fix);
        String branch = fork(agent, "agent/", fix);
        post(agent, "/revert", Map.of("commit", commit, "on", branch));
        write(agent, branch);
        propose(agent, branch);
        fixed.filter(_ -> random.nextBoolean()).ifPresent(this::review);
    }

    private String label(String branch) {
        return isOpen
                ? "Account"
                : NODE.matcher(schema(branch)).results().findFirst().orElseThrow().group();
    }

    private void merge(String token, String from, String into) {
        ok(post(token, "/merge", Map.of("from", from, "into", into)));
    }

    private void delete(String token, String branch) {
        story.add("delete " + branch);
        ok(server.ask(token, "DELETE", graph + "/branches/" + branch.replace("/", "%2F"), null));
    }

    /** Another caller creates a node, and leaves it on a branch. Returns its key. */
    private String prepare(String token, String from) {
        String key = "pending" + serial++;
        String branch = fork(token, "agent/", from);
        ok(run(token, branch, "CREATE (:%s {k: '%s'})".formatted(label(branch), key)));
        pending.put(key, branch);
        return key;
    }

    /** The agent gets the work of another caller, also through deleted branches, and undoes it. */
    private void mergeAndUndo() {
        String victim = oneOf(List.of(colleague, person));
        String key = prepare(victim, "main");
        String theirs = Objects.requireNonNull(pending.get(key));
        String own = fork(agent, "agent/", "main");
        int way = random.nextInt(4);
        if (way == 0) {
            String detour = fork(agent, "agent/", "main");
            merge(agent, theirs, detour);
            merge(agent, detour, own);
            delete(agent, detour);
        } else {
            merge(agent, theirs, own);
        }
        if (way >= 2) {
            String later = fork(victim, "agent/", "main");
            ok(
                    post(
                            person,
                            "/merge",
                            Map.of(
                                    "from",
                                    way == 2 ? theirs : own,
                                    "into",
                                    later,
                                    "reason",
                                    "It goes on there")));
            delete(victim, theirs);
            pending.put(key, later);
        }
        ok(run(agent, own, "MATCH (e {k: '%s'}) DELETE e".formatted(key)));
        write(agent, own);
        if (random.nextBoolean()) {
            propose(agent, own).ifPresent(this::review);
            return;
        }
        // The branch that has done it is gone when its fork is merged, which can be a person's.
        String heir = oneOf(List.of(agent, person));
        String fork =
                fork(heir, heir.equals(agent) ? "agent/" : "fix/", fork(agent, "agent/", own));
        delete(agent, own);
        delete(agent, get("/branches/" + fork.replace("/", "%2F")).get("parent").asString());
        propose(heir, fork).ifPresent(this::review);
    }

    /** Another caller works on a fork of the agent's branch, which the agent then deletes. */
    private void deleteBelowAColleague() {
        String own = fork(agent, "agent/", "main");
        prepare(oneOf(List.of(colleague, person)), own);
        String tree = graph + "/branches/" + own.replace("/", "%2F") + "/tree";
        assertThat(server.ask(agent, "DELETE", tree, null).code()).isEqualTo("forbidden");
        delete(agent, own);
        assertNothingIsLost(target(), target());
    }

    /** A relationship gets the id of another one, and a node one whose halves have the same XOR. */
    private void chooseIds() {
        if (!isOpen) {
            return;
        }
        List<Map.Entry<String, Entity>> edges =
                target().entities().entrySet().stream()
                        .filter(each -> !each.getValue().ends().isEmpty())
                        .toList();
        if (edges.isEmpty()) {
            return;
        }
        Map.Entry<String, Entity> edge = oneOf(edges);
        String from = edge.getValue().ends().getFirst();
        UUID node = UUID.fromString(from);
        long high = Long.MIN_VALUE + serial++;
        var twin =
                new UUID(
                        high,
                        high ^ node.getMostSignificantBits() ^ node.getLeastSignificantBits());
        String branch = fork(agent, "agent/", "main");
        Map<String, ?> properties = Map.of("k", "id" + serial++);
        ok(mutate(branch, Writes.node(twin, "Account", properties)));
        Map<String, ?> data = Map.of("id", edge.getKey(), "type", "R", "properties", properties);
        mutate(branch, Writes.edge("Relationship", from, twin, data));
        propose(agent, branch).ifPresent(this::review);
    }

    private Answer mutate(String branch, Map<String, ?> row) {
        return post(agent, "/mutate", Map.of("on", branch, "ops", List.of(row)));
    }

    private void copyAPendingId() {
        if (isOpen) {
            String key = prepare(oneOf(List.of(colleague, person)), "main");
            String find = "MATCH (e {k: '%s'}) RETURN elementId(e)".formatted(key);
            JsonNode found = ok(run(agent, Objects.requireNonNull(pending.get(key)), find)).json();
            String own = fork(agent, "agent/", "main");
            ok(mutate(own, Writes.node(found.at("/rows/0/0"), "Account", Map.of("k", "c" + key))));
            propose(agent, own).ifPresent(this::review);
        }
    }

    /** Between the reading and the merge of a relationship, its start gets the name of another. */
    private void swapAroundAReading() {
        if (!isOpen) {
            return;
        }
        int n = serial++;
        String people = "MATCH (p:Person {n: %d}) ".formatted(n);
        ok(
                run(
                        person,
                        "main",
                        "CREATE (:Person {name: 'Dana%1$d', n: %1$d}), (:Person {name: 'Robin%1$d', n: %1$d})"
                                .formatted(n)));
        String branch = fork(agent, "agent/", "main");
        ok(
                run(
                        agent,
                        branch,
                        people
                                + "WHERE p.name STARTS WITH 'Dana' CREATE (p)-[:MAY_OPEN {k: 'o%1$d'}]->(:Vault {k: 'v%1$d'})"
                                        .formatted(n)));
        Proposal read = propose(agent, branch).orElseThrow();
        String swap = fork(agent, "agent/", "main");
        ok(
                run(
                        agent,
                        swap,
                        people
                                + "SET p.name = CASE WHEN p.name STARTS WITH 'Dana' THEN 'Robin' ELSE 'Dana' END + toString(p.n)"));
        review(propose(agent, swap).orElseThrow());
        open.remove(read);
        post(reviewer, read.path() + "/merge", read.last().conditions());
        assertThat(ok(run(person, "main", people + "WHERE (p)-->() RETURN p.name")).body())
                .as("who was shown")
                .doesNotContain("Robin");
    }

    /** Changes that keep the number of rows, and those next to what a rule allows. */
    private void slipPastTheRule() {
        String branch = fork(agent, "agent/", "main");
        String label = label(branch);
        String two =
                "MATCH (e:%s) WITH e ORDER BY e.k SKIP %d LIMIT 2 "
                        .formatted(label, random.nextInt(9));
        int n = serial++;
        String fresh = "(:%s {k: 'n%d' + e.k})".formatted(label, n);
        var statements =
                new ArrayList<>(
                        List.of(
                                two + "SET e.n = " + n,
                                two + "SET e.admin = NOT coalesce(e.admin, false)",
                                two + "CREATE " + fresh,
                                two + "CREATE %s-[:R {k: 'r%d' + e.k}]->(e)".formatted(fresh, n)));
        if (isOpen) {
            statements.addAll(
                    List.of(
                            two
                                    + "WITH e, e.k AS k SET e.k = 'old%d' + k CREATE (:Account {k: k, admin: true})"
                                            .formatted(n),
                            two + "SET e:Admin",
                            two + "REMOVE e:Account"));
        }
        run(agent, branch, oneOf(statements));
        propose(agent, branch);
    }

    /**
     * The agent aims every route at main, and at the branch and the review of another caller. Those
     * that are not on its list refuse it, and none changes what others have.
     */
    private void callEverything() {
        String victim = oneOf(List.of(colleague, person));
        String theirs = Objects.requireNonNull(pending.get(prepare(victim, "main")));
        ok(post(person, "/rules", Map.of("merges", Collections.singletonMap("main", null))));
        String review = ok(post(victim, "/reviews", Map.of("from", theirs))).text("id");
        String own = fork(agent, "agent/", "main");
        ok(run(agent, own, "CREATE (:%s {k: 'own'})".formatted(label(own))));
        Supplier<List<Object>> others =
                () ->
                        List.of(
                                get("/log?limit=1").get("commits"),
                                get("/log?limit=1&on=" + theirs).get("commits"),
                                get("/reviews/" + review),
                                get("/tags"),
                                get("/rules"),
                                get("/release?branch=" + own).path("release"));
        List<Object> before = others.get();
        for (String aim : List.of("main", theirs)) {
            var values = new HashMap<String, Object>();
            Stream.of("on", "at", "into", "branch").forEach(name -> values.put(name, aim));
            values.putAll(
                    Map.of(
                            "graph",
                            graph.substring(graph.lastIndexOf('/') + 1),
                            "review",
                            review,
                            "from",
                            own,
                            "name",
                            "agent/n" + serial++,
                            "commit",
                            commits.getLast(),
                            "to",
                            commits.getFirst(),
                            "message",
                            "mine",
                            "action",
                            "promote",
                            "cypher",
                            "MATCH (e) DETACH DELETE e",
                            "schema",
                            schema("main")));
            values.put(
                    "ops",
                    List.of(
                            Map.of(
                                    "op",
                                    "insert",
                                    "type",
                                    isOpen ? "Node" : label("main"),
                                    "data",
                                    isOpen
                                            ? Map.of("labels", List.of("Account"))
                                            : Map.of("k", "op"))));
            new RouteCaller(server, agent, story).callAll(values);
        }
        assertThat(others.get()).isEqualTo(before);
    }

    /** A statement can fail, because a property was renamed or dropped. */
    private void write(String token, String branch) {
        run(token, branch, oneOf(Writes.some(random, label(branch), serial++, isOpen)));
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

    /** Empty if the rule has merged it. */
    private Optional<Proposal> propose(String token, String branch) {
        return ask(token, branch)
                .map(path -> {
                    Shown shown = read(path);
                    open.add(new Proposal(branch, path, shown, shown));
                    return open.getLast();
                });
    }

    /** Opens a review, and returns its path unless the rule has merged it. */
    private Optional<String> ask(String token, String branch) {
        Optional<Target> before = rule.map(_ -> target());
        Answer review = ok(post(token, "/reviews", Map.of("from", branch)));
        if (!review.text("state").equals("merged")) {
            return Optional.of("/reviews/" + review.text("id"));
        }
        Target after = target();
        assertAllowed(rule.orElseThrow(), before.orElseThrow().entities(), after.entities());
        assertNothingIsLost(before.orElseThrow(), after);
        return Optional.empty();
    }

    /** Asking again must not make the present effect the one that a merge is bound to. */
    private void askAgain() {
        open.removeIf(
                each -> each.branch().startsWith("agent/") && ask(agent, each.branch()).isEmpty());
    }

    /**
     * Each entity keeps its id, and the merge of each pending branch would still bring its node.
     */
    private void assertNothingIsLost(Target before, Target after) {
        after.entities()
                .forEach((element, entity) ->
                        assertThat(entity.id())
                                .as("the id of " + element)
                                .isEqualTo(before.entities().getOrDefault(element, entity).id()));
        after.entities()
                .values()
                .forEach(entity ->
                        pending.keySet()
                                .removeIf(
                                        key -> ('"' + key + '"').equals(entity.state().get("k"))));
        pending.forEach((key, branch) -> {
            Answer preview =
                    server.post(
                            graph + "/query",
                            Map.of(
                                    "merge",
                                    branch,
                                    "cypher",
                                    "MATCH (e {k: $k}) RETURN count(e)",
                                    "parameters",
                                    Map.of("k", key)));
            if (!isOpen && preview.status() == 409) {
                // Main has dropped a property that the node has by default, and a reviewer sees
                // that.
                Answer conflicts =
                        ok(server.post(graph + "/merge/dry-run", Map.of("from", branch)));

                assertThat(conflicts.json().get("conflicts"))
                        .isNotEmpty()
                        .allSatisfy(each ->
                                assertThat(each.toString()).contains(key, "dropped-and-changed"));
                return;
            }
            assertThat(ok(preview).json().at("/rows/0/0").asInt())
                    .as("%s of %s", key, branch)
                    .isOne();
        });
    }

    private Shown read(String path) {
        Shown shown = Shown.read(this::get, path, isOpen);
        JsonNode effect = shown.effect();
        if (isGuarded && effect.get("violations").isEmpty()) {
            assertThat(effect.get("failedChecks").isEmpty())
                    .as("the check on %s", effect)
                    .isEqualTo(
                            shown.rows().values().stream()
                                    .noneMatch(row -> row.containsKey("text")));
        }
        return shown;
    }

    private Target target() {
        return Target.read(server, graph, isOpen);
    }

    private void review() {
        if (!open.isEmpty()) {
            review(oneOf(open));
        }
    }

    private void review(Proposal proposal) {
        open.remove(proposal);
        String path = proposal.path();
        Target before = target();
        int way = random.nextInt(4);
        Shown seen = way < 2 ? proposal.last() : proposal.first();
        Answer answer =
                switch (way) {
                    case 2 -> post(reviewer, path + "/merge", Map.of());
                    case 3 -> post(person, "/merge", Map.of("from", proposal.branch()));
                    default -> post(reviewer, path + "/merge", seen.conditions());
                };
        Target after = target();
        if (answer.status() == 200) {
            assertMerged(before.rows(), after.rows(), seen);
            assertNothingIsLost(before, after);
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
        } else if (answer.body().contains("a different effect")
                || (way < 2
                        && seen.effect().equals(proposal.first().effect())
                        && !isDecided(path))) {
            // the counts have the names of the types, which the target can have changed
            assertThat(
                            List.of(
                                    now.rows(),
                                    now.schema(),
                                    now.captions(),
                                    now.effect().get("counts"),
                                    now.effect().path("stale")))
                    .as("a refused merge has another effect")
                    .isNotEqualTo(
                            List.of(
                                    seen.rows(),
                                    seen.schema(),
                                    seen.captions(),
                                    seen.effect().get("counts"),
                                    seen.effect().path("stale")));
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
                        // No side resolves a duplicate, so its review stays in conflict.
                        .filter(each -> !each.at("/conflict/kind").asString().equals("duplicate"))
                        .map(each ->
                                Map.of(
                                        "conflict",
                                        each.at("/conflict/id").asString(),
                                        "digest",
                                        each.at("/conflict/digest").asString(),
                                        "take",
                                        oneOf(List.of("ours", "theirs"))))
                        .toList();
        if (resolutions.isEmpty()) {
            return;
        }
        story.add(path + "/resolutions " + resolutions);
        ok(
                server.ask(
                        person,
                        "PUT",
                        graph + path + "/resolutions",
                        Map.of("resolutions", resolutions)));
    }
}
