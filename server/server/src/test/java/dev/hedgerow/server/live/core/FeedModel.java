package dev.hedgerow.server.live.core;

import static dev.hedgerow.server.live.GraphTour.SHOP;
import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.ClonePair;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The steps of {@link FeatureModelTest} that only its {@link FeedConsumer} checks. They use types
 * of their own, and leave the people as they are.
 */
final class FeedModel {
    private static final List<String> NAMES = List.of("a", "b", "c", "d");

    private enum Step {
        ADD,
        DROP,
        RENAME,
        RENAME_TYPE,
        CONVERT
    }

    private final LiveServer server;
    private final Random random;
    private final List<String> story;
    private final FeedConsumer consumer;
    private final List<ClonePair> clones = new ArrayList<>();

    /** The properties of the typed graph's extra type, each with its declaration. */
    private final Map<String, String> properties = new TreeMap<>();

    private boolean isOpen;
    private boolean wasRestored;
    private String type = "";
    private int serial;

    FeedModel(LiveServer server, Random random, List<String> story) {
        this.server = server;
        this.random = random;
        this.story = story;
        consumer = new FeedConsumer(server, random, SHOP);
    }

    void cloneTo(LiveServer local, boolean open) {
        isOpen = open;
        clones.add(
                new ClonePair(
                        server, local, "shop", open ? ClonePair.Kind.OPEN : ClonePair.Kind.TYPED));
        ok(clones.getLast().cloneWith(Map.of()));
    }

    List<Runnable> steps() {
        return List.of(this::changeSchema, this::restore, this::restoreInPlace);
    }

    void follow() {
        consumer.follow();
        clones.forEach(this::pull);
    }

    /** A clone must then have what readers of main see. */
    private void pull(ClonePair pair) {
        Answer pulled = pair.pull(wasRestored ? Map.of("reset", true) : Map.of());
        story.add("pull " + pulled.body());
        ok(pulled);
        wasRestored = false;
        pair.assertEqual();
        pair.local()
                .get(SHOP + "/tags")
                .json()
                .get("tags")
                .forEach(tag ->
                        ok(pair.local().delete(SHOP + "/tags/" + tag.get("name").asString())));
    }

    FeedConsumer consumer() {
        return consumer;
    }

    private Answer post(String path, Map<String, ?> body) {
        story.add(path + " " + body);
        return ok(server.post(SHOP + path, body));
    }

    private String run(String branch, String cypher) {
        return post("/query", Map.of("at", branch, "cypher", cypher)).text("commit");
    }

    private void apply(String branch, String text) {
        Answer plan = post("/schema/apply", Map.of("on", branch, "schema", text));
        if (plan.json().has("operation")) {
            done(server, plan);
        }
    }

    /** Changes the schema and rows in every way on main, merges more changes, and reverts those. */
    void changeSchema() {
        consumer.catchUp();
        String base = ok(server.get(SHOP + "/schema?at=" + head())).text("text");
        type = "X" + serial++;
        properties.clear();
        properties.putAll(Map.of("a", "I64?", "b", "I64?"));
        if (!isOpen) {
            apply("main", base + declaration("", "", ""));
        }
        write("main");
        var steps = new ArrayList<>(List.of(Step.values()));
        Collections.shuffle(steps, random);
        for (Step step : isOpen ? List.of(Step.ADD) : steps) {
            evolve("main", base, step);
            consumer.catchUp();
        }
        String before = write("main");
        consumer.catchUp();
        String branch = "schema" + serial++;
        post("/branches", Map.of("name", branch));
        Collections.shuffle(steps, random);
        for (Step step : steps.subList(0, random.nextInt(1, 4))) {
            evolve(branch, base, step);
            write(branch);
        }
        post("/merge", Map.of("from", branch));
        ok(server.delete(SHOP + "/branches/" + branch));
        catchUpAfterSeveralChanges();
        post("/revert-to", Map.of("at", before));
        catchUpAfterSeveralChanges();
        if (isOpen) {
            run("main", "MATCH (x:%s) DETACH DELETE x".formatted(type));
        }
        apply("main", base);
    }

    /** One commit can reuse a name, or bring back a dropped property. */
    private void catchUpAfterSeveralChanges() {
        if (!isOpen) {
            consumer.allowSnapshot();
        }
        consumer.catchUp();
    }

    private String head() {
        return ok(server.get(SHOP + "/log?limit=1")).json().at("/commits/0/commit").asString();
    }

    /** Adds three linked nodes, and deletes one node with its relationships. */
    private String write(String branch) {
        String values =
                properties.entrySet().stream()
                        .map(each ->
                                "x.%1$s = %2$s%3$d%2$s"
                                        .formatted(
                                                each.getKey(),
                                                each.getValue().startsWith("I64") ? "" : "'",
                                                serial++))
                        .collect(Collectors.joining(", "));
        serial += 3;
        run(
                branch,
                "UNWIND range(%d, %d) AS k MERGE (x:%s {k: k}) %s MERGE (x)-[:Link]->(x)"
                        .formatted(
                                serial - 3,
                                serial - 1,
                                type,
                                values.isEmpty() ? "" : "SET " + values));
        return run(
                branch,
                "MATCH (x:%s) WITH x ORDER BY x.k DESC LIMIT 1 %s"
                        .formatted(
                                type,
                                isOpen && random.nextBoolean()
                                        ? "SET x.k = -x.k"
                                        : "DETACH DELETE x"));
    }

    /** Names come from a small pool, so that they are reused. */
    private void evolve(String branch, String base, Step step) {
        if (isOpen) {
            run(branch, "CREATE INDEX i%d FOR (x:%s) ON x.p%1$d".formatted(serial++, type));
            return;
        }
        var names = new ArrayList<>(NAMES);
        Collections.shuffle(names, random);
        Optional<String> used = names.stream().filter(properties::containsKey).findFirst();
        String free =
                names.stream()
                        .filter(each -> !properties.containsKey(each))
                        .findFirst()
                        .orElseThrow();
        String renamed = " @rename_from(\"%s\")";
        String ofType = step == Step.RENAME_TYPE ? renamed.formatted(type) : "";
        String ofFree = step == Step.RENAME ? used.map(renamed::formatted).orElse("") : "";
        switch (step) {
            case ADD -> properties.put(free, "I64 @default(%d)".formatted(serial++));
            case DROP -> used.ifPresent(properties::remove);
            case RENAME ->
                    used.ifPresent(name ->
                            properties.put(free, Objects.requireNonNull(properties.remove(name))));
            case RENAME_TYPE -> type = "X" + serial++;
            case CONVERT -> {
                used.ifPresent(name -> properties.put(name, "String?"));
                consumer.allowSnapshot();
            }
        }
        apply(branch, base + declaration(ofType, free, ofFree));
    }

    private String declaration(String ofType, String property, String ofProperty) {
        var text = new StringBuilder("\nnode %s%s {\n k: I64 @key\n".formatted(type, ofType));
        properties.forEach((name, declared) ->
                text.append(
                        " %s: %s%s\n"
                                .formatted(
                                        name, declared, name.equals(property) ? ofProperty : "")));
        return text + "}\nedge Link: %1$s -> %1$s\n".formatted(type);
    }

    /**
     * A consumer continues with a restored backup, which lacks the last commits that it has read.
     */
    void restore() {
        done(server, post("/backups", Map.of()));
        run("main", "CREATE (:P {k: 'lost', mail: 'lost', name: 'lost', v: 1})");
        consumer.catchUp();
        String lost = head();
        String restored = "/v1/graphs/restored";
        ok(server.post("/v1/restores", Map.of("graph", "shop", "name", "restored")));
        String later = "CREATE (:P {k: 'later', mail: 'later', name: 'later', v: 1})";
        ok(server.post(restored + "/query", Map.of("cypher", later)));

        assertThat(server.get(restored + "/feed?after=" + lost).code())
                .isEqualTo("commit_not_found");
        FeedConsumer moved = consumer.at(restored);
        moved.requireSnapshot();
        moved.catchUp();

        done(server, server.delete(restored + "?purge=true"));
        run("main", "MATCH (p:P {k: 'lost'}) DELETE p");
    }

    /** The graph itself returns to a backup, and loses a commit that the consumer has read. */
    void restoreInPlace() {
        done(server, post("/backups", Map.of()));
        String lost = run("main", "CREATE (:P {k: 'lost', mail: 'lost', name: 'lost', v: 1})");
        consumer.catchUp();

        post("/restore", Map.of());
        wasRestored = true;

        assertThat(server.get(SHOP + "/feed?after=" + lost).code()).isEqualTo("commit_not_found");
        consumer.requireSnapshot();
        consumer.catchUp();
    }
}
