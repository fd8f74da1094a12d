package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.harness.AlsoReplicated;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.testsupport.TestStores;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An erasure changes every commit by exactly its subject, in random histories. */
@AlsoReplicated
@Timeout(300)
final class ErasureTest {
    private static final String SECRET = "Zq8secret";
    private static final List<String> NAMES = List.of(SECRET, "ann", "bob", "cy");
    private static final String SCHEMA =
            """
            node Person { name: String @key  mail: String? @unique  age: I32? @index  note: String? @index }
            edge Knows: Person -> Person { since: I32? @index  @unique(@src, since) }
            """;

    private final long seed = Seeds.next();
    private final Environment environment = Environment.system();

    @TempDir private Path folder;

    /** A graph with a random history, and what each of its commits has shown. */
    private final class Site implements AutoCloseable {
        final MemoryDisk disk = new MemoryDisk(environment.clock());
        final Store store = TestStores.open(disk, environment);
        final Random random;
        final Graphs graphs;
        final Graph graph;
        final List<String> branches = new ArrayList<>(List.of(Branch.MAIN));
        final Map<ViewAddress, Map<String, String>> states = new LinkedHashMap<>();

        Site(long seed) {
            random = new Random(seed);
            graphs =
                    new Graphs(
                            store,
                            environment,
                            new LoadRequest.Limits(
                                    folder, random.nextBoolean() ? -1 : 1 << 20, 2_000, 2));
            graph = graphs.create(new CreateGraph("t", "g", SCHEMA, "g.pg", "ann"));
        }

        void play(int steps, List<String> names) {
            for (int step = 0; step < steps; step++) {
                String branch = any(branches);
                try {
                    act(branch, names);
                } catch (HedgerowException e) {
                    assertThat(e.failure())
                            .isIn(
                                    Failure.WRONG_STATE,
                                    Failure.INVALID_REQUEST,
                                    Failure.ALREADY_EXISTS);
                }
                for (String each : branches) {
                    var at = new ViewAddress.AtTimestamp(each, graph.head(each));
                    states.computeIfAbsent(at, this::state);
                }
            }
        }

        private void act(String branch, List<String> names) {
            switch (random.nextInt(12)) {
                case 0 -> {
                    String name = "b" + random.nextInt(1_000);
                    graph.createBranch(
                            CreateBranch.of(name, "ann")
                                    .from(
                                            states.isEmpty()
                                                    ? ViewAddress.MAIN
                                                    : any(List.copyOf(states.keySet()))));
                    branches.add(name);
                }
                case 1, 2 -> graph.merge(TRUSTED, MergeRequest.of(any(branches), branch, "ann"));
                case 3 -> {
                    graph.deleteBranch(branch);
                    branches.remove(branch);
                    states.keySet()
                            .removeIf(at -> ((ViewAddress.AtTimestamp) at).branch().equals(branch));
                }
                case 4 -> write(branch, person(RowOperation.DELETE, Map.of("name", any(names))));
                case 5 -> write(branch, edge(RowOperation.DELETE, names, Map.of()));
                case 6, 7, 8 ->
                        write(
                                branch,
                                edge(
                                        RowOperation.UPSERT,
                                        names,
                                        Map.of("since", random.nextInt(3))));
                default -> {
                    String name = any(names);
                    // some unique values go from one person to another
                    String mail =
                            random.nextBoolean()
                                    ? name + random.nextInt(3)
                                    : "shared" + random.nextInt(2);
                    Row row =
                            person(
                                    RowOperation.UPSERT,
                                    Map.of(
                                            "name",
                                            name,
                                            "mail",
                                            mail,
                                            "age",
                                            random.nextInt(3),
                                            "note",
                                            "of " + name));
                    graph.load(
                            TRUSTED,
                            LoadRequest.of(
                                    branch, List.of(RowSource.of("test", List.of(row))), "ann"));
                }
            }
        }

        private void write(String branch, Row row) {
            graph.write(
                    TRUSTED, WriteRequest.of(branch, List.of(row), "ann").message(row.toString()));
        }

        private Row edge(RowOperation operation, List<String> names, Map<String, Object> values) {
            return new Row.EdgeRow(
                    new SourceLocation("test", 1),
                    operation,
                    "Knows",
                    Optional.empty(),
                    List.of(any(names)),
                    List.of(any(names)),
                    Optional.empty(),
                    new LinkedHashMap<>(values));
        }

        private <T> T any(List<T> list) {
            return list.get(random.nextInt(list.size()));
        }

        /** The rows of a view, after a check that its counters and its index agree with them. */
        Map<String, String> state(ViewAddress at) {
            try (GraphView view = graph.view(at)) {
                Map<String, String> state = TestGraph.state(view);
                NodeType person = view.schema().node("Person").orElseThrow();
                long people =
                        state.keySet().stream().filter(key -> key.startsWith("Person")).count();
                assertThat(view.count(person)).isEqualTo(people);
                assertThat(view.count(view.schema().edges().getFirst()))
                        .isEqualTo(state.size() - people);
                assertThat(
                                IntStream.range(0, 3)
                                        .map(age ->
                                                view.find(
                                                                person,
                                                                Map.of("age", age),
                                                                Optional.empty(),
                                                                9)
                                                        .size())
                                        .sum())
                        .isEqualTo(people);
                return state;
            }
        }

        /** The properties of a node, after a check that the index finds it by its note. */
        Map<String, Object> values(ViewAddress at, EntityKey.NodeKey key) {
            try (GraphView view = graph.view(at)) {
                var values = new HashMap<String, Object>();
                view.node(key)
                        .ifPresent(node -> {
                            values.putAll(node.properties());
                            values.values().removeIf(Objects::isNull);
                            assertThat(
                                            view.find(
                                                    node.type(),
                                                    Collections.singletonMap(
                                                            "note", values.get("note")),
                                                    Optional.empty(),
                                                    9))
                                    .extracting(Node::entity)
                                    .contains(key);
                        });
                return values;
            }
        }

        void erase() {
            erase(RowSelection.of(EntityKey.NodeKey.of("Person", SECRET)));
        }

        void erase(RowSelection rows) {
            Erasure erasure = graphs.erasure(graph.id(), "e");
            store.transact(tx -> erasure.plan(tx, rows));
            assertThat(erasure.run("ann", _ -> {}, _ -> {})).isEmpty();
            CommitTimestamp upTo = store.versions().settle(_ -> {});
            store.transact(tx -> erasure.finish(tx, "ann", upTo));
            store.versions().onPurge(_ -> true);
            var _ = store.versions().purge(List.of(graph.keys()), _ -> {});
        }

        @Override
        public void close() {
            store.close();
        }
    }

    private static Row person(RowOperation operation, Map<String, Object> values) {
        return new Row.NodeRow(
                new SourceLocation("test", 1),
                operation,
                "Person",
                Optional.empty(),
                Optional.empty(),
                new LinkedHashMap<>(values));
    }

    @Test
    void earlierValuesAreInNoCommitAndEverythingElseStays() {
        var ann = EntityKey.NodeKey.of("Person", "ann");
        for (int play = 0; play < Scale.of(200, 20); play++) {
            try (var site = new Site(seed + play)) {
                site.play(20, NAMES.subList(1, 4));
                site.write(
                        Branch.MAIN,
                        person(
                                RowOperation.UPSERT,
                                Map.of("name", "ann", "mail", SECRET, "age", 0, "note", SECRET)));
                site.play(30, NAMES.subList(1, 4));
                site.write(
                        Branch.MAIN,
                        person(
                                RowOperation.UPSERT,
                                Map.of(
                                        "name",
                                        "ann",
                                        "mail",
                                        "anonymous",
                                        "age",
                                        1,
                                        "note",
                                        "of ann")));
                site.play(1, NAMES.subList(2, 4));
                site.write(
                        Branch.MAIN,
                        person(
                                RowOperation.UPSERT,
                                Map.of(
                                        "name",
                                        "ann",
                                        "mail",
                                        "anonymous",
                                        "age",
                                        2,
                                        "note",
                                        "of ann")));
                var expected = new LinkedHashMap<ViewAddress, Map<String, Object>>();
                site.states.keySet().forEach(at -> expected.put(at, site.values(at, ann)));

                site.erase(
                        new RowSelection(
                                List.of(), Map.of(ann, List.of("mail", "note")), List.of(), false));

                String context = "seed %d, play %d".formatted(seed, play);
                assertThat(site.disk.contains(SECRET)).as(context).isFalse();
                expected.forEach((at, values) -> {
                    values.entrySet()
                            .removeIf(each ->
                                    Set.of("mail", "note").contains(each.getKey())
                                            && !Set.of("anonymous", "of ann")
                                                    .contains(each.getValue()));
                    assertThat(site.values(at, ann)).as(context).isEqualTo(values);
                    Map<String, String> state = site.state(at);
                    Map<String, String> before = Objects.requireNonNull(site.states.get(at));
                    Stream.of(state, before).forEach(each -> each.remove(ann.toString()));
                    assertThat(state).as(context).isEqualTo(before);
                });
                site.play(20, NAMES.subList(1, 4));
            }
        }
    }

    @Test
    void erasedNodeIsInNoCommitAndEverythingElseStays() {
        int erased = 0;
        for (int play = 0; play < Scale.of(300, 30); play++) {
            try (var site = new Site(seed + play)) {
                site.play(60, NAMES);
                erased += site.disk.contains(SECRET) ? 1 : 0;

                site.erase();

                String context = "seed %d, play %d".formatted(seed, play);
                assertThat(site.disk.contains(SECRET)).as(context).isFalse();
                site.states.forEach((at, state) -> {
                    state.keySet().removeIf(key -> key.contains(SECRET));
                    assertThat(site.state(at)).as(context).isEqualTo(state);
                });
                for (Feed.Part commit :
                        TestGraph.feed(site.graph, Branch.MAIN, CommitTimestamp.ZERO, 100)) {
                    assertThat(commit.commit().counts().total())
                            .as(context)
                            .isEqualTo(commit.changes().size());
                }
                // merges and forks of erased history bring nothing back
                site.play(30, NAMES.subList(1, NAMES.size()));
                assertThat(site.disk.contains(SECRET)).as(context).isFalse();
                site.branches.forEach(branch -> assertUniqueValuesAreFreeUnlessHeld(site, branch));
            }
        }
        assertThat(erased).isGreaterThan(20);
    }

    private static void assertUniqueValuesAreFreeUnlessHeld(Site site, String branch) {
        for (String mail : List.of("shared0", "shared1")) {
            boolean isHeld = site.state(new ViewAddress.Head(branch)).toString().contains(mail);
            Row row =
                    person(
                            RowOperation.INSERT,
                            Map.of("name", "new" + mail, "mail", mail, "age", 0));
            assertThat(
                            site.graph.write(TRUSTED, WriteRequest.of(branch, List.of(row), "ann"))
                                    instanceof WriteOutcome.Rejected)
                    .isEqualTo(isHeld);
        }
    }

    @Test
    void restoreDuringTheErasureDoesNotSaveTheNode() {
        try (var site = new Site(seed)) {
            Row secret = person(RowOperation.INSERT, Map.of("name", SECRET, "age", 1));
            CommitTimestamp first =
                    site.graph
                            .write(TRUSTED, WriteRequest.of(Branch.MAIN, List.of(secret), "ann"))
                            .orThrow()
                            .commit();
            Erasure erasure = site.graphs.erasure(site.graph.id(), "e");
            site.store.transact(tx ->
                    erasure.plan(tx, RowSelection.of(EntityKey.NodeKey.of("Person", SECRET))));
            var restores = new AtomicInteger();

            var _ =
                    erasure.run(
                            "ann",
                            _ -> {
                                if (restores.getAndIncrement() == 0) {
                                    var request =
                                            new MergeRequest.RevertTo(
                                                    Branch.MAIN,
                                                    new ViewAddress.AtCommit(first),
                                                    Optional.empty(),
                                                    "",
                                                    "bob",
                                                    Optional.empty());
                                    assertThat(
                                                    site.graph
                                                            .revertTo(TRUSTED, request, _ -> {})
                                                            .orThrow()
                                                            .counts()
                                                            .total())
                                            .isOne();
                                }
                            },
                            _ -> {});

            site.graph
                    .log(Branch.MAIN, Optional.empty(), 9)
                    .forEach(commit ->
                            assertThat(site.state(new ViewAddress.AtCommit(commit.id())))
                                    .isEmpty());
        }
    }
}
