package dev.hedgerow.server.live.core;

import static dev.hedgerow.server.live.GraphTour.SHOP;
import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static dev.hedgerow.server.live.core.TreeModel.PEOPLE;
import static dev.hedgerow.server.live.core.TreeModel.SCHEMA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.offset;

import dev.hedgerow.core.Core;
import dev.hedgerow.harness.Eventually;
import dev.hedgerow.harness.FileSearch;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.search.Metric;
import dev.hedgerow.server.live.ClonePair;
import dev.hedgerow.server.live.ForgedProvider;
import dev.hedgerow.server.live.LiveFleet;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.server.live.core.TreeModel.Person;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.testsupport.EmbeddingServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * Runs the features in random order on one graph in two cells, with the same Cypher for a typed and
 * an open graph. The model has the people of main, of its release, of each tag, and of a deep tree
 * of branches. A consumer of the change feed must equal the export of main at each commit.
 */
@Timeout(600)
@SystemTier
final class FeatureModelTest {

    /** Versions of a row with it are stored as deltas. */
    private static final String LARGE = "large ".repeat(200);

    @TempDir private Path folder;
    private final long seed = Seeds.next();
    private final Random random = new Random(seed);
    private final List<String> story = new ArrayList<>();
    private final Map<String, Map<String, Person>> tags = new TreeMap<>();

    /** The key for erasures, and then every mail and name, of all who have not been erased. */
    private final Map<String, List<String>> known = new TreeMap<>();

    private Map<String, Person> main = new TreeMap<>();

    /** The same map as main while readers follow it. */
    private Map<String, Person> released = main;

    private final EmbeddingServer embeddings = new EmbeddingServer();
    private ForgedProvider provider;
    private LiveFleet fleet;
    private LiveServer server;
    private FeedModel feed;
    private boolean isOpen;
    private int serial;
    private int approvals;
    private final List<String> facts = new ArrayList<>();

    private final TreeModel tree = new TreeModel(random, this::run);

    @BeforeEach
    void start() throws IOException {
        provider = new ForgedProvider();
        fleet =
                new LiveFleet(
                        folder,
                        List.of(
                                "--oidc-hosts",
                                provider.host(),
                                "--embedding-models",
                                embeddings.model("m"),
                                "--archive-location",
                                Files.createDirectory(folder.resolve("archive")).toString()),
                        "east");
        server = fleet.control();
        feed = new FeedModel(server, random, story);
        provider.register(server);
        server.policy(
                "rules: [{id: a, group: 'oidc:staff', graphs: [shop], actions: [write, approve]}]");
    }

    @AfterEach
    void stop() {
        fleet.close();
        provider.close();
        embeddings.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void featuresAgreeWithTheModel(boolean open) throws IOException {
        isOpen = open;
        try (var local = ClonePair.reader(folder.resolve("clone"), server)) {
            create();
            feed.cloneTo(local, open);
            for (int i = 0; i < 4; i++) {
                write("main", main);
            }
            tree.plant(server, main);
            var steps = new ArrayList<>(steps());
            steps.addAll(feed.steps());
            for (int round = 0; round < Scale.of(10, 1); round++) {
                Collections.shuffle(steps, random);
                for (Runnable step : steps) {
                    write("main", main);
                    write("main", main);
                    tree.change(server);
                    step.run();
                    check(SHOP);
                    feed.follow();
                }
            }
            feed.consumer().catchUp();
            tree.all().forEach((name, people) -> check(SHOP, name, people));
            tree.assertDeepAndPruned();
            promote(mention());
            done(server, server.delete(SHOP + "?purge=true"));
            assertInNoFile(List.copyOf(known.values()));
            assertThat(server.audit("&graph=shop"))
                    .filteredOn(entry -> entry.endsWith("|approve a review|shop|done"))
                    .hasSize(approvals);
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("seed %d%n%s".formatted(seed, String.join("\n", story)), e);
        }
    }

    private List<Runnable> steps() {
        return List.of(
                this::review,
                this::review,
                this::abandon,
                this::pick,
                this::trim,
                this::approve,
                this::approve,
                this::mergeAutomatically,
                this::expire,
                () -> promote(mention()),
                this::follow,
                () -> tag(mention()),
                this::erase,
                this::erase,
                this::searchByMeaning,
                this::remember,
                this::project,
                () -> load(false),
                () -> load(isOpen),
                this::hibernate,
                this::restoreBackup,
                this::move);
    }

    private void create() {
        ok(
                server.post(
                        "/v1/graphs",
                        isOpen
                                ? Map.of("name", "shop")
                                : Map.of("name", "shop", "schema", SCHEMA)));
        run("main", "CREATE CONSTRAINT IF NOT EXISTS FOR (p:P) REQUIRE p.mail IS UNIQUE");
        if (isOpen) {
            run(
                    "main",
                    "CREATE VECTOR INDEX meaning FOR (p:P) ON p.embedding OPTIONS {indexConfig: {`hedgerow.embed`: 'name'}}");
            ok(server.ask(server.token(), "PUT", SHOP + "/memory", null));
        }
        protect(true);
        ok(
                post(
                        "/rules",
                        Map.of(
                                "merges",
                                Map.of("main", Map.of("rows", 9)),
                                "lifetimes",
                                Map.of("old/", Map.of("ttlSeconds", 1)))));
        protect(false);
        ok(
                server.ask(
                        server.token(),
                        "PUT",
                        SHOP + "/stored-queries/positive",
                        Map.of("kind", "check", "cypher", "MATCH (p:P) WHERE p.v < 0 RETURN p")));
    }

    private Answer post(String path, Map<String, ?> body) {
        story.add(path + " " + body);
        return server.post(SHOP + path, body);
    }

    private JsonNode run(String branch, String cypher) {
        return ok(post("/query", Map.of("at", branch, "cypher", cypher))).json();
    }

    /** Incompressible, so that a search of the files finds it. */
    private String word() {
        return "w" + Long.toUnsignedString(random.nextLong() | Long.MIN_VALUE, 36);
    }

    private <T> T oneOf(Map<T, ?> map) {
        return List.copyOf(map.keySet()).get(random.nextInt(map.size()));
    }

    /** A free text that names somebody, perhaps by a former name. */
    private String mention() {
        List<String> words = known.get(oneOf(known));
        return "about " + Objects.requireNonNull(words).get(random.nextInt(1, words.size()));
    }

    /** Creates, renames, counts or deletes a person. Returns the commit. */
    private String write(String branch, Map<String, Person> people) {
        int choice = people.size() < 3 ? 0 : random.nextInt(5);
        String k = choice < 2 ? "p" + serial++ : oneOf(people);
        var next = new Person(word(), word(), serial++);
        String match = "MATCH (p:P {k: '%s'}) ".formatted(k);
        if (choice == 4) {
            people.remove(k);
            return run(branch, match + "DETACH DELETE p").get("commit").asString();
        }
        String values =
                "{k: '%s', mail: '%s', name: '%s', v: %d, text: '%s'}"
                        .formatted(k, next.mail(), next.name(), next.v(), LARGE);
        String change =
                (choice < 2
                        ? "MERGE (p:P %s) MERGE (p)-[:Knows]->(p)".formatted(values)
                        : match + "SET p += " + values);
        JsonNode written =
                run(
                        branch,
                        switch (random.nextInt(3)) {
                            case 0 ->
                                    "CALL apoc.cypher.doIt(\"%s RETURN p\", {}) YIELD value RETURN elementId(value.p)"
                                            .formatted(change);
                            case 1 ->
                                    "CALL apoc.periodic.iterate('RETURN 1 AS i', \"%s\", {}) YIELD failedBatches WHERE failedBatches = 0 %s RETURN elementId(p)"
                                            .formatted(change, match);
                            default -> change + " RETURN elementId(p)";
                        });
        note(k, written, next);
        people.put(k, next);
        return written.get("commit").asString();
    }

    private void note(String k, JsonNode elementId, Person person) {
        String key = isOpen ? elementId.at("/rows/0/0").asString() : k;
        known.computeIfAbsent(k, _ -> new ArrayList<>(List.of(key)))
                .addAll(List.of(person.mail(), person.name()));
    }

    /** A table, or the snapshot of a graph, changes one person and adds one. A sync drops one. */
    private void load(boolean isSnapshot) {
        boolean syncs = random.nextBoolean();
        var changed = new TreeMap<String, Person>();
        List.of(oneOf(main), "p" + serial++)
                .forEach(k -> changed.put(k, new Person(word(), word(), serial++)));
        if (syncs && isSnapshot) {
            // A sync deletes only what its dataset owns.
            ok(new PeopleFiles(server, main, true).importSnapshot("i" + serial++));
        }
        if (syncs) {
            main.remove(oneOf(main));
        }
        main.putAll(changed);
        story.add("load %s, snapshot %s, sync %s".formatted(changed, isSnapshot, syncs));
        var files = new PeopleFiles(server, syncs ? main : changed, syncs);
        ok(isSnapshot ? files.importSnapshot("i" + serial++) : files.loadTables(isOpen));
        changed.forEach((k, next) -> {
            String id = "MATCH (p:P {k: '%s'}) RETURN elementId(p)".formatted(k);
            note(k, run(head(SHOP), id), next);
        });
    }

    /** Both branches write, and the review is merged unless it fails the check. */
    private void review() {
        String branch = "b" + serial++;
        ok(post("/branches", Map.of("name", branch)));
        var base = new TreeMap<>(main);
        var theirs = new TreeMap<>(main);
        Set<String> earlier = words();
        write(branch, theirs);
        write(branch, theirs);
        Set<String> unmerged = words();
        unmerged.removeAll(earlier);
        write("main", main);
        var changed = new TreeSet<>(base.keySet());
        changed.addAll(theirs.keySet());
        changed.removeIf(k -> Objects.equals(base.get(k), theirs.get(k)));
        boolean conflicts =
                changed.stream()
                        .anyMatch(k ->
                                !Objects.equals(main.get(k), base.get(k))
                                        && !Objects.equals(main.get(k), theirs.get(k)));
        boolean fails = random.nextInt(4) == 0;
        run(branch, "CREATE (:P {k: 'x', mail: 'x', name: 'x', v: -1})");
        if (!fails) {
            run(branch, "MATCH (p:P {k: 'x'}) DELETE p");
        }
        String review = ok(post("/reviews", Map.of("from", branch, "title", mention()))).text("id");
        Answer merged = post("/reviews/" + review + "/merge", Map.of());
        if (conflicts || fails) {
            assertThat(merged.code()).isEqualTo(conflicts ? "merge_conflict" : "check_failed");
        } else {
            ok(merged);
            changed.forEach(k -> main.compute(k, (_, _) -> theirs.get(k)));
        }
        ok(server.delete(SHOP + "/branches/" + branch));
        if (conflicts || fails) {
            forget(unmerged);
            return;
        }
        String changes = SHOP + "/reviews/" + review + "/changes";
        String before = ok(server.get(changes)).body();
        done(server, post("/compact", Map.of()));
        assertThat(ok(server.get(changes)).body()).isEqualTo(before);
    }

    private Set<String> words() {
        return known.values().stream()
                .flatMap(List::stream)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /**
     * An erasure finds the names of a person in stored versions, which a deleted branch gives up.
     */
    private void forget(Set<String> words) {
        known.values().forEach(each -> each.subList(1, each.size()).removeAll(words));
        known.values().removeIf(each -> each.size() == 1);
    }

    /**
     * One branch is merged and another is not. Both are deleted, and their garbage is left to some
     * other feature. Then the review is undone.
     */
    private void abandon() {
        String branch = "b" + serial++;
        ok(post("/branches", Map.of("name", branch)));
        var added = new TreeMap<String, Person>();
        write(branch, added);
        String review = "/reviews/" + ok(post("/reviews", Map.of("from", branch))).text("id");
        ok(post(review + "/merge", Map.of()));
        main.putAll(added);
        ok(post("/branches", Map.of("name", branch + "-trial")));
        String word = word();
        for (String each : List.of(branch, branch + "-trial")) {
            run(each, "CREATE (:P {k: 'x', mail: 'x', name: '%s', v: 1})".formatted(word));
            ok(server.delete(SHOP + "/branches/" + each));
        }
        List.<Runnable>of(
                        this::move,
                        this::hibernate,
                        this::restoreBackup,
                        () -> done(server, post("/compact", Map.of())))
                .get(random.nextInt(4))
                .run();
        check(SHOP);
        String undo = ok(post(review + "/undo", Map.of())).text("id");
        ok(post("/reviews/" + undo + "/merge", Map.of()));
        main.keySet().removeAll(added.keySet());
        done(server, post("/compact", Map.of()));
        Core core = coreOf("shop");
        KeyRange keys = core.graphs().find("default", "shop").orElseThrow().keys();
        assertThat(core.store().versions().scan(keys, CommitTimestamp.MAX))
                .noneMatch(each ->
                        new String(each.value().orElse(new byte[0]), StandardCharsets.ISO_8859_1)
                                .contains(word));
    }

    /** One of two new people is left out. The review quotes them, so an erasure has to reach it. */
    private void trim() {
        String branch = "b" + serial++;
        ok(post("/branches", Map.of("name", branch, "lifetime", Map.of("deleteOnMerge", true))));
        write(branch, new TreeMap<>());
        String review = "/reviews/" + ok(post("/reviews", Map.of("from", branch))).text("id");
        String first =
                ok(server.get(SHOP + review + "/groups")).json().at("/groups/0/id").asString();
        var added = new TreeMap<String, Person>();
        String seen = write(branch, added);
        String rest =
                ok(post(
                                review + "/leave-out",
                                Map.of("ids", List.of(first), "ifFrom", seen, "reason", mention())))
                        .text("commit");
        ok(post(review + "/merge", Map.of("ifFrom", rest)));
        main.putAll(added);
        assertThat(branches()).doesNotContain('"' + branch + '"');
    }

    /** An approval outlasts what other features do, but neither its user nor a new commit. */
    private void approve() {
        String branch = "b" + serial++;
        ok(post("/branches", Map.of("name", branch)));
        var added = new TreeMap<String, Person>();
        write(branch, added);
        if (random.nextBoolean()) {
            ok(post("/branches", Map.of("name", branch + "-stacked", "from", branch)));
            branch += "-stacked";
        }
        String review =
                "/reviews/"
                        + ok(post("/reviews", Map.of("from", branch, "title", mention())))
                                .text("id");
        ok(
                server.ask(
                        server.token(),
                        "PUT",
                        SHOP + "/branches/main",
                        Map.of("protected", true, "approvals", 1)));
        String user = "user" + serial++;
        ok(server.ask(provider.jwt(user, "staff"), "POST", SHOP + review + "/approve", Map.of()));
        approvals++;
        int choice = random.nextInt(5);
        switch (choice) {
            case 0 -> write(branch, added);
            case 1 -> ok(server.delete("/v1/users/" + user));
            case 2 -> move();
            case 3 -> hibernate();
            default -> restoreBackup();
        }
        String head = ok(server.get(SHOP + review)).json().at("/effect/fromCommit").asString();
        Answer merged =
                server.ask(
                        provider.jwt("mia", "staff"),
                        "POST",
                        SHOP + review + "/merge",
                        Map.of("ifFrom", head));
        if (choice < 2) {
            assertThat(merged.body()).contains("has 0 of the 1");
            merged = post(review + "/merge", Map.of("ifFrom", head, "reason", mention()));
        }
        ok(merged);
        main.putAll(added);
        protect(false);
    }

    private String branches() {
        return ok(server.get(SHOP + "/branches?limit=1000")).body();
    }

    /** The rule was set at the beginning, and takes only new rows. */
    private void mergeAutomatically() {
        String branch = "b" + serial++;
        ok(post("/branches", Map.of("name", branch)));
        var theirs = new TreeMap<>(main);
        write(branch, theirs);
        protect(true);
        boolean isMerged =
                ok(post("/reviews", Map.of("from", branch, "title", mention())))
                        .text("state")
                        .equals("merged");
        protect(false);
        assertThat(isMerged).isEqualTo(theirs.size() > main.size());
        if (isMerged) {
            main.putAll(theirs);
        }
    }

    private void protect(boolean is) {
        ok(server.ask(server.token(), "PUT", SHOP + "/branches/main", Map.of("protected", is)));
    }

    /** A branch expires with its commit, except while the graph hibernates. */
    private void expire() {
        String branch = "old/" + serial++;
        ok(post("/branches", Map.of("name", branch)));
        ok(
                post(
                        "/query",
                        Map.of(
                                "at",
                                branch,
                                "cypher",
                                "CREATE (:P {k: 'x', mail: 'x', name: 'x', v: 1})")));
        story.add("expire");
        var request =
                Map.of("tasks", List.of(Map.of("action", "expire-branches", "graph", "shop")));
        Consumer<Boolean> expires =
                sleeps -> {
                    server.ended(
                            ok(server.post("/v1/operations", request))
                                    .json()
                                    .at("/operations/0/id")
                                    .asString());
                    assertThat(ok(server.get(SHOP)).json().get("hibernated").asBoolean())
                            .isEqualTo(sleeps);
                };
        if (random.nextInt(3) == 0) {
            // The search for missing vectors after the last write can wake the graph.
            Eventually.holds(() -> {
                hibernate();
                expires.accept(true);
            });
        }
        while (branches().contains('"' + branch + '"')) {
            expires.accept(false);
        }
        assertThat(ok(server.get(SHOP + "/schedules")).body()).contains("expire-branches");
    }

    /** Picks a commit of another branch, and perhaps reverts that. */
    private void pick() {
        String branch = "b" + serial++;
        ok(post("/branches", Map.of("name", branch)));
        var theirs = new TreeMap<>(main);
        String picked =
                ok(post("/cherry-pick", Map.of("commit", write(branch, theirs)))).text("commit");
        if (random.nextBoolean()) {
            ok(post("/revert", Map.of("commit", picked)));
        } else {
            main.clear();
            main.putAll(theirs);
        }
    }

    private void promote(String reason) {
        ok(post("/release", Map.of("action", "promote", "reason", reason)));
        released = new TreeMap<>(main);
    }

    private void follow() {
        ok(post("/release", Map.of("action", "follow")));
        released = main;
    }

    private void tag(String message) {
        String name = "t" + serial++;
        ok(post("/tags", Map.of("name", name, "at", head(SHOP), "message", message)));
        tags.put(name, new TreeMap<>(main));
    }

    private void erase() {
        String k = oneOf(known);
        List<String> words = Objects.requireNonNull(known.remove(k));
        tag("about " + words.get(1));
        promote("about " + words.get(2));
        feed.consumer().follow();
        if (random.nextBoolean() && main.remove(k) != null) {
            run("main", "MATCH (p:P {k: '%s'}) DETACH DELETE p".formatted(k));
        }
        feed.consumer().requireSnapshot();
        String lock = ok(post("/lock", Map.of("holder", "job of " + words.get(1)))).text("token");
        ok(
                server.ask(
                        server.token(),
                        "DELETE",
                        SHOP + "/lock",
                        null,
                        Map.of("X-Materialization-Lock-Token", lock)));
        var node = Map.of("type", isOpen ? "Node" : "P", "key", List.of(words.getFirst()));
        Erasures.purgingPredecessors(server, () -> ok(post("/erase", node)).text("id"));
        main.remove(k);
        released.remove(k);
        tags.values().forEach(people -> people.remove(k));
        tree.all().values().forEach(people -> people.remove(k));
        assertInNoFile(List.of(words));
    }

    /** Backups are in the report of an erasure, and keep what they have. */
    private void assertInNoFile(List<List<String>> people) {
        List<String> words = people.stream().flatMap(each -> each.stream().skip(1)).toList();
        for (String cell : List.of("control", "east")) {
            assertThat(FileSearch.filesWithAny(folder.resolve(cell).resolve("data"), words))
                    .as("files with one of %s", words)
                    .isEmpty();
        }
    }

    /** In the open graph, each person of main has the vector of the present name. */
    private void searchByMeaning() {
        if (!isOpen) {
            return;
        }
        float[] target = {1, 3, 7, 17, 41, 97};
        String cypher =
                "CALL hedgerow.search.vector('meaning', $target, {limit: 1000}) YIELD entity, distance RETURN entity.k, distance";
        JsonNode rows =
                ok(post(
                                "/query",
                                Map.of(
                                        "at",
                                        head(SHOP),
                                        "cypher",
                                        cypher,
                                        "parameters",
                                        Map.of("target", target),
                                        "waitForVectors",
                                        true,
                                        "timeoutMs",
                                        120_000)))
                        .json()
                        .get("rows");
        assertThat(rows).hasSize(main.size());
        for (JsonNode row : rows) {
            String name = Objects.requireNonNull(main.get(row.get(0).asString())).name();
            assertThat(row.get(1).asDouble())
                    .isCloseTo(
                            Metric.COSINE.distance(target, EmbeddingServer.vector(name)),
                            offset(1e-6));
        }
    }

    /**
     * The review of a memory keeps its commit, what was left out, and the notice for its agent,
     * whatever happens to the graph.
     */
    private void remember() {
        if (!isOpen) {
            return;
        }
        String agent =
                ok(server.post(
                                "/v1/tokens",
                                Map.of("name", "robin", "right", "write", "branches", "agent/")))
                        .text("token");
        BiFunction<String, Map<String, ?>, JsonNode> tool =
                (name, body) ->
                        ok(server.ask(agent, "POST", SHOP + "/memory/" + name, body)).json();
        Consumer<String> remember =
                text -> {
                    var _ =
                            tool.apply(
                                    "remember",
                                    Map.of(
                                            "facts",
                                            List.of(Map.of("text", text)),
                                            "propose",
                                            false));
                };
        story.add("remember");
        String wrong = word();
        facts.add(word());
        List.of(facts.getLast(), wrong).forEach(remember);
        JsonNode old = tool.apply("recall", Map.of("query", facts.getFirst())).at("/facts/0");
        assertThat(old.get("text").asString()).isEqualTo(facts.set(0, word()));
        var replacement = Map.of("text", facts.getFirst(), "replaces", List.of(old.get("id")));
        var _ = tool.apply("remember", Map.of("facts", List.of(replacement), "propose", false));
        String review = "/reviews/" + tool.apply("propose", Map.of()).get("review").asString();
        String commit = ok(server.get(SHOP + review)).text("commit");
        String later = word();
        remember.accept(later);
        JsonNode row =
                ok(server.get(SHOP + review + "/changes"))
                        .json()
                        .get("changes")
                        .valueStream()
                        .filter(each -> each.at("/data/text").asString().equals(wrong))
                        .findFirst()
                        .orElseThrow();
        ok(
                post(
                        review + "/leave-out",
                        Map.of(
                                "ids",
                                List.of(row.at("/view/id").asString()),
                                "ifFrom",
                                commit,
                                "reason",
                                "untrue")));
        List.<Runnable>of(
                        this::move,
                        this::hibernate,
                        this::erase,
                        () -> done(server, post("/compact", Map.of())))
                .get(random.nextInt(4))
                .run();
        ok(post(review + "/comments", Map.of("message", "Fine")));
        ok(post(review + "/merge", Map.of()));
        assertThat(
                        run(head(SHOP), "MATCH (f:Fact) RETURN f.text")
                                .get("rows")
                                .valueStream()
                                .map(each -> each.get(0).asString()))
                .containsExactlyInAnyOrderElementsOf(facts);
        facts.add(later);
        JsonNode recalled = tool.apply("recall", Map.of("limit", 100));
        assertThat(recalled.get("facts").findValuesAsString("text"))
                .containsExactlyInAnyOrderElementsOf(facts);
        assertThat(recalled.get("notices").findValuesAsString("text"))
                .containsExactly("untrue", "Fine");
    }

    /**
     * A projection stays that of its commit, unless an erasure or a move ends it. Each person knows
     * only itself.
     */
    private void project() {
        String at = "b" + serial++;
        ok(post("/branches", Map.of("name", at)));
        run(at, "CALL gds.graph.project('g', '*', '*') YIELD graphName RETURN 1");
        int nodes = run(at, "MATCH (n) RETURN count(n)").at("/rows/0/0").asInt();
        run(
                at,
                "CALL gds.graph.project('people', 'P', 'Knows') YIELD graphName CALL gds.wcc.write('people', {writeProperty: 'v'}) YIELD componentCount RETURN 1");
        assertThat(run(at, "MATCH (p:P) WHERE p.v = id(p) RETURN count(*)").at("/rows/0/0").asInt())
                .isEqualTo(main.size());
        run(at, "MATCH (p:P) DETACH DELETE p");
        int choice = random.nextInt(3);
        List.<Runnable>of(() -> done(server, post("/compact", Map.of())), this::erase, this::move)
                .get(choice)
                .run();
        assertThat(
                        run(at, "CALL gds.graph.list('g') YIELD nodeCount RETURN sum(nodeCount)")
                                .at("/rows/0/0")
                                .asInt())
                .isEqualTo(choice == 0 ? nodes : 0);
        ok(server.delete(SHOP + "/branches/" + at));
    }

    /** Vectors that are computed meanwhile keep a graph awake. */
    private void hibernate() {
        Eventually.holds(() -> done(server, post("/hibernate", Map.of())));
    }

    private void move() {
        story.add("move");
        String to = fleet.cellOf("shop").equals("east") ? "control" : "east";
        done(server, server.post("/v1/moves", Map.of("graph", "shop", "to", to)));
    }

    private void restoreBackup() {
        done(server, post("/backups", Map.of()));
        ok(server.post("/v1/restores", Map.of("graph", "shop", "name", "copy")));
        check("/v1/graphs/copy");
        // As if a retention had ended. The original keeps the history in which erasures find names.
        Core core = coreOf("copy");
        KeyRange keys = core.graphs().find("default", "copy").orElseThrow().keys();
        var _ =
                core.store()
                        .transact(tx -> {
                            Store.Scope.find(tx, keys).orElseThrow().dropHistory(tx);
                            return keys;
                        });
        done(server, server.post("/v1/graphs/copy/compact", Map.of()));
        check("/v1/graphs/copy");
        done(server, server.delete("/v1/graphs/copy?purge=true"));
    }

    private Core coreOf(String graph) {
        return (fleet.cellOf(graph).equals("east") ? fleet.cell("east") : server).runtime().core();
    }

    private String head(String graph) {
        return ok(server.get(graph + "/log?limit=1")).json().at("/commits/0/commit").asString();
    }

    private void check(String graph) {
        check(graph, head(graph), main);
        check(graph, "main", released);
        tags.forEach((name, people) -> check(graph, name, people));
        tree.checkParents(server, graph);
        tree.sample().forEach((name, people) -> check(graph, name, people));
    }

    private void check(String graph, String at, Map<String, Person> people) {
        JsonNode rows =
                ok(server.post(graph + "/query", Map.of("at", at, "cypher", PEOPLE)))
                        .json()
                        .get("rows");
        var found = new TreeMap<String, Person>();
        for (JsonNode row : rows) {
            found.put(
                    row.get(0).asString(),
                    new Person(row.get(1).asString(), row.get(2).asString(), row.get(3).asInt()));
            assertThat(row.get(4).asInt()).as("edges of %s", row).isOne();
        }
        assertThat(found).as("%s at %s", graph, at).isEqualTo(people).hasSize(rows.size());
    }
}
