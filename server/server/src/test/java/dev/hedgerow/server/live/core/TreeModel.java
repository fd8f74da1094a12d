package dev.hedgerow.server.live.core;

import static dev.hedgerow.server.live.GraphTour.SHOP;
import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import tools.jackson.databind.JsonNode;

/**
 * The tree of branches of {@link FeatureModelTest}: a long line with side branches, which grows and
 * loses inner branches between the other features. Its writes copy the rows of main, so an erasure
 * has to reach them.
 */
final class TreeModel {
    static final String SCHEMA =
            "node P { k: String @key  mail: String @unique  name: String  v: I64  text: String? }\nedge Knows: P -> P";
    static final String PEOPLE =
            "MATCH (p:P) RETURN p.k, p.mail, p.name, p.v, COUNT { (p)-[:Knows]->(p) }";

    private static final int DEPTH = 45;

    private final Random random;
    private final BiConsumer<String, String> run;
    private final Map<String, Map<String, Person>> people = new TreeMap<>();
    private final Map<String, String> parents = new TreeMap<>();

    /** From the first branch to the tip. */
    private final List<String> line = new ArrayList<>();

    /** The branches of the line with a commit that the tip lacks. */
    private final Set<String> diverged = new HashSet<>();

    private int serial;
    private int deepest;
    private int innerDeletions;

    record Person(String mail, String name, int v) {}

    /**
     * @param run runs Cypher on a branch
     */
    TreeModel(Random random, BiConsumer<String, String> run) {
        this.random = random;
        this.run = run;
    }

    void plant(LiveServer server, Map<String, Person> main) {
        line.add(fork(server, "main", main));
        while (line.size() < DEPTH) {
            extend(server);
        }
    }

    private Map<String, Person> of(String branch) {
        return Objects.requireNonNull(people.get(branch));
    }

    private String fork(LiveServer server, String parent, Map<String, Person> state) {
        String name = "tree" + serial++;
        ok(server.post(SHOP + "/branches", Map.of("name", name, "from", parent)));
        people.put(name, new TreeMap<>(state));
        parents.put(name, parent);
        return name;
    }

    private void extend(LiveServer server) {
        line.add(fork(server, line.getLast(), of(line.getLast())));
        if (random.nextInt(4) > 0) {
            write(line.getLast());
        }
    }

    private void write(String branch) {
        Map<String, Person> state = of(branch);
        int v = 1_000_000 + serial++;
        int choice = state.isEmpty() ? 0 : random.nextInt(5);
        if (choice == 0) {
            String k = "leaf" + v;
            run.accept(
                    branch,
                    "CREATE (p:P {k: '%1$s', mail: '%1$s', name: '%1$s', v: %2$d})-[:Knows]->(p)"
                            .formatted(k, v));
            state.put(k, new Person(k, k, v));
            return;
        }
        String k = oneOf(List.copyOf(state.keySet()));
        Person old = Objects.requireNonNull(state.remove(k));
        // the people of main stay, for the erasures
        boolean deletes = choice == 1 && k.startsWith("leaf");
        run.accept(
                branch,
                "MATCH (p:P {k: '%s'}) ".formatted(k)
                        + (deletes ? "DETACH DELETE p" : "SET p.v = " + v));
        if (!deletes) {
            state.put(k, new Person(old.mail(), old.name(), v));
        }
    }

    private <T> T oneOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    /** Replaces an inner branch of the line by a new tip, and does something else to another. */
    void change(LiveServer server) {
        extend(server);
        delete(server, line.remove(random.nextInt(line.size() - 1)));
        innerDeletions++;
        String inner = line.get(random.nextInt(line.size() - 1));
        switch (random.nextInt(3)) {
            case 0 -> {
                write(inner);
                diverged.add(inner);
            }
            case 1 -> write(fork(server, inner, of(inner)));
            default -> mergeTip(server, inner);
        }
    }

    private void delete(LiveServer server, String branch) {
        ok(server.delete(SHOP + "/branches/" + branch));
        people.remove(branch);
        String above = Objects.requireNonNull(parents.remove(branch));
        parents.replaceAll((_, parent) -> parent.equals(branch) ? above : parent);
    }

    /** A fork of an ancestor gets the state of the tip, through all branches between them. */
    private void mergeTip(LiveServer server, String ancestor) {
        if (!diverged.contains(ancestor)) {
            String side = fork(server, ancestor, of(line.getLast()));
            ok(server.post(SHOP + "/merge", Map.of("from", line.getLast(), "into", side)));
        }
    }

    /** The people of each branch, which the caller can change. */
    Map<String, Map<String, Person>> all() {
        return people;
    }

    /** The tip and another branch. */
    Map<String, Map<String, Person>> sample() {
        var some = new TreeMap<String, Map<String, Person>>();
        List.of(line.getLast(), oneOf(List.copyOf(people.keySet())))
                .forEach(name -> some.put(name, of(name)));
        return some;
    }

    void checkParents(LiveServer server, String graph) {
        var found = new TreeMap<String, String>();
        for (JsonNode entry :
                ok(server.get(graph + "/branches/main/tree")).json().get("branches")) {
            if (entry.get("name").asString().startsWith("tree")) {
                found.put(entry.get("name").asString(), entry.get("parent").asString());
                deepest = Math.max(deepest, entry.get("depth").asInt());
            }
        }
        assertThat(found).isEqualTo(parents);
    }

    void assertDeepAndPruned() {
        assertThat(deepest).as("the depth that the node has reported").isGreaterThan(40);
        assertThat(innerDeletions).isGreaterThan(10);
    }
}
