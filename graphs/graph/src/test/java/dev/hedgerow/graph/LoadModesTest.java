package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.files.Csv;
import dev.hedgerow.files.CsvLayout;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.WriteOutcome.Committed;
import dev.hedgerow.graph.WriteOutcome.Rejected;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HedgerowException;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The modes of loads, each in one transaction and as a bulk load. */
class LoadModesTest {
    private static final String SCHEMA =
            """
            node Person {
              name: String @key
              mail: String? @unique
              age: I32? @index
              city: String @default("Bonn")
              rank: I32
            }
            node Dog { chip: I64 @key }
            node Note { text: String }
            edge Knows: Person -> Person { since: I32?  how: String? }
            edge Owns: Person -> Dog @card(in: 0..1)
            """;

    @TempDir private Path folder;

    private TestGraph graph(boolean large) {
        LoadRequest.Limits limits =
                large
                        ? new LoadRequest.Limits(folder, -1, 2_000, 2)
                        : new LoadRequest.Limits(folder, 15 << 20, 2_000, 2);
        return new TestGraph(StoreKind.MEMORY, folder.resolve("store"), SCHEMA, limits);
    }

    private static RowSource csv(String mapping, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        CsvLayout parsed =
                mapping.startsWith("Knows") || mapping.startsWith("Owns")
                        ? CsvLayout.edge(mapping)
                        : CsvLayout.node(mapping);
        return Csv.of(parsed, new ByteArrayInputStream(bytes), OptionalLong.of(bytes.length));
    }

    private static WriteOutcome load(TestGraph test, LoadRequest.Mode mode, RowSource... sources) {
        return test.graph.load(TRUSTED, LoadRequest.of("main", List.of(sources), "ann").mode(mode));
    }

    private static void people(TestGraph test) {
        test.commit(
                test.person("ann", "mail", "a@b", "age", 3, "city", "Rome", "rank", 1),
                test.person("bob", "rank", 2),
                test.node(RowOperation.DEFAULT, "Dog", "chip", 7),
                test.knows("ann", "bob", "since", 1, "how", "work"),
                test.edge(RowOperation.DEFAULT, "Owns", "ann", 7));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void loadMergeRefusesNewRowsWithoutRequiredProperties(boolean large) {
        try (var test = graph(large)) {
            people(test);
            RowSource source = csv("Person=p.csv", "name,age\nann,\ncid,4\n");
            var rejected = (Rejected) load(test, LoadRequest.Mode.MERGE, source);
            assertThat(rejected.violations())
                    .singleElement()
                    .satisfies(v -> assertThat(v.toString()).startsWith("p.csv:3: `rank`"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void loadMergeKeepsAbsentColumns(boolean large) {
        try (var test = graph(large)) {
            people(test);
            load(
                            test,
                            LoadRequest.Mode.MERGE,
                            csv("Person=p.csv", "name,age,rank\nann,,1\ncid,4,9\n"),
                            csv("Knows=k.csv", "from,to\nann,bob\n"))
                    .orThrow();

            assertThat(test.state("main"))
                    .containsEntry("Person[ann]", "{city=Rome, mail=a@b, name=ann, rank=1}")
                    .containsEntry("Person[cid]", "{age=4, city=Bonn, name=cid, rank=9}")
                    .containsEntry("Knows[ann]->[bob]", "{how=work, since=1}");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void loadReplaceClearsAbsentColumns(boolean large) {
        try (var test = graph(large)) {
            people(test);
            load(
                            test,
                            LoadRequest.Mode.REPLACE,
                            csv("Person=p.csv", "name,rank\nann,5\n"),
                            csv("Knows=k.csv", "from,to\nann,bob\n"))
                    .orThrow();

            assertThat(test.state("main"))
                    .containsEntry("Person[ann]", "{city=Bonn, name=ann, rank=5}")
                    .containsEntry("Knows[ann]->[bob]", "{}");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void loadInsertRefusesExistingRows(boolean large) {
        try (var test = graph(large)) {
            people(test);
            RowSource source = csv("Person=p.csv", "name,rank\ncid,5\nann,5\n");
            var rejected = (Rejected) load(test, LoadRequest.Mode.INSERT, source);
            assertThat(rejected.violations())
                    .singleElement()
                    .satisfies(v ->
                            assertThat(v.toString())
                                    .startsWith("p.csv:3: Person[ann] already exists"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void loadRefusesRepeatedRowsAndNamesBothLines(boolean large) {
        try (var test = graph(large)) {
            people(test);
            RowSource nodes = csv("Person=p.csv", "name,rank\nx,5\ny,5\nx,6\n");
            RowSource edges = csv("Knows=k.csv", "from,to,since\nann,bob,1\nann,bob,2\n");
            var rejected = (Rejected) load(test, LoadRequest.Mode.MERGE, nodes, edges);
            assertThat(rejected.violations())
                    .extracting(v -> v.place() + ": " + v.problem())
                    .containsExactlyInAnyOrder(
                            "p.csv:4: Person[x] already appears in p.csv:2",
                            "k.csv:3: Knows[ann]->[bob] already appears in k.csv:2");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void syncDeletesWhatTheLoadLacksWithItsEdges(boolean large) {
        try (var test = graph(large)) {
            people(test);
            test.commit(
                    test.person("cid", "rank", 3),
                    test.knows("bob", "ann"),
                    test.knows("cid", "ann"),
                    test.knows("ann", "cid"));
            CommitTimestamp head = test.graph.head("main");
            var request =
                    LoadRequest.of("main", List.of(people("name\nann\ncid\n")), "ann")
                            .mode(LoadRequest.Mode.SYNC);

            LoadRequest.Preview preview = test.graph.previewLoad(request);
            assertThat(test.graph.head("main")).isEqualTo(head);
            var again =
                    LoadRequest.of("main", List.of(people("name\nann\ncid\n")), "ann")
                            .mode(LoadRequest.Mode.SYNC);
            Committed done = test.graph.load(TRUSTED, again).orThrow();

            assertThat(done.counts())
                    .isEqualTo(preview.counts())
                    .isEqualTo(
                            TestGraph.counts(
                                    "Person",
                                    TestGraph.of(0, 0, 1),
                                    "Knows",
                                    TestGraph.of(0, 0, 2)));
            assertThat(preview.changes())
                    .extracting(change -> change.kind() + " " + change.key())
                    .containsExactly(
                            "DELETED Person[bob]",
                            "DELETED Knows[ann]->[bob]",
                            "DELETED Knows[bob]->[ann]");
            assertThat(test.state("main"))
                    .containsOnlyKeys(
                            "Person[ann]",
                            "Person[cid]",
                            "Dog[7]",
                            "Owns[ann]->[7]",
                            "Knows[ann]->[cid]",
                            "Knows[cid]->[ann]")
                    .containsEntry("Person[ann]", "{age=3, city=Rome, mail=a@b, name=ann, rank=1}");
        }
    }

    private static RowSource people(String text) {
        return csv("Person=p.csv", text);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void previewRefusesWhatTheLoadRefuses(boolean large) {
        try (var test = graph(large)) {
            var request = LoadRequest.of("main", List.of(people("name,rank\nx,1\nx,2\n")), "ann");
            assertThatThrownBy(() -> test.graph.previewLoad(request))
                    .isInstanceOf(HedgerowException.class)
                    .hasMessageContaining("Person[x] already appears in p.csv:2");
        }
    }

    /** Relationships are deleted with their node. If the load contains them, they lack an end. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void loadKeepsNoEdgeOfANodeThatItDeletes(boolean large) {
        try (var test = graph(large)) {
            people(test);
            for (String deleted : List.of("ann", "bob")) {
                RowSource source =
                        RowSource.of(
                                "ops", List.of(test.noPerson(deleted), test.knows("ann", "bob")));
                var rejected = (Rejected) load(test, LoadRequest.Mode.MERGE, source);
                assertThat(rejected.violations())
                        .singleElement()
                        .satisfies(v ->
                                assertThat(v.problem())
                                        .startsWith("Knows[ann]->[bob]: the node Person[")
                                        .contains("[%s]".formatted(deleted)));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void unknownColumnIsOneProblemAndCanBeLeftOut(boolean large) {
        try (var test = graph(large)) {
            String text = "name,rank,nmae,note\na,1,x,y\nb,2,x,y\nc,x,x,y\n";
            var rejected = (Rejected) load(test, LoadRequest.Mode.MERGE, people(text));
            assertThat(rejected.violations())
                    .extracting(Object::toString)
                    .satisfiesExactly(
                            first ->
                                    assertThat(first)
                                            .startsWith("p.csv:2: Person has no property `nmae`; 2")
                                            .contains(
                                                    "column out with _=nmae; did you mean `name`?"),
                            second -> assertThat(second).contains("`note`; 2 more", "_=note"),
                            third ->
                                    assertThat(third)
                                            .startsWith("p.csv:4: rank: expected an integer"));

            String good = text.replace("c,x", "c,3");
            load(test, LoadRequest.Mode.MERGE, csv("Person=p.csv:_=note,_=nmae", good)).orThrow();
            assertThat(test.state("main")).containsKeys("Person[a]", "Person[b]", "Person[c]");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void loadComparesVersions(boolean large) {
        try (var test = graph(large)) {
            people(test);
            CommitTimestamp old = test.graph.head("main");
            test.commit(test.person("bob", "rank", 3));
            Row ann = versioned("ann", old);
            Row bob = versioned("bob", old);

            var both = RowSource.of("ops", List.of(ann, bob, test.person("cid", "rank", 1)));
            assertThat(load(test, LoadRequest.Mode.MERGE, both))
                    .isEqualTo(
                            new WriteOutcome.Conflict(
                                    test.graph.head("main"), List.of("Person[bob]")));
            load(test, LoadRequest.Mode.MERGE, RowSource.of("ops", List.of(ann))).orThrow();

            assertThat(test.state("main"))
                    .containsEntry("Person[ann]", "{age=3, city=Rome, mail=a@b, name=ann, rank=9}")
                    .doesNotContainKey("Person[cid]");
        }
    }

    private static Row versioned(String name, CommitTimestamp version) {
        return new Row.NodeRow(
                new SourceLocation("ops", 1 + name.charAt(0)),
                RowOperation.UPDATE,
                "Person",
                Optional.empty(),
                Optional.of(version.toString()),
                Map.of("name", name, "rank", 9));
    }

    /**
     * After random syncs of all types, the branch has exactly their rows, on main and on a child
     * branch.
     */
    @EveryStore
    void syncLeavesExactlyTheRowsOfTheLoad(StoreKind kind) {
        long seed = Seeds.next();
        var random = new Random(seed);
        var limits = new LoadRequest.Limits(folder, -1, 2_000, 2);
        try (var test = new TestGraph(kind, folder.resolve("store"), SCHEMA, limits)) {
            people(test);
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            for (int round = 0; round < 60; round++) {
                String branch = random.nextBoolean() ? "main" : "dev";
                Map<String, Row> rows = rows(test, random);
                var source = RowSource.of("ops", new ArrayList<>(rows.values()));
                var request =
                        LoadRequest.of(branch, List.of(source), "ann").mode(LoadRequest.Mode.SYNC);
                test.graph.load(TRUSTED, request).orThrow();
                assertThat(test.state(branch).keySet())
                        .as("seed %d round %d", seed, round)
                        .isEqualTo(rows.keySet());
            }
        }
    }

    private static Map<String, Row> rows(TestGraph test, Random random) {
        var rows = new TreeMap<String, Row>();
        for (int left = random.nextInt(2, 9); left > 0; left--) {
            String name = "p" + random.nextInt(12);
            rows.put(
                    "Person[" + name + "]",
                    test.person(name, "mail", "m" + name, "rank", random.nextInt(3)));
        }
        List<String> names =
                rows.keySet().stream().map(key -> key.substring(7, key.length() - 1)).toList();
        for (int left = random.nextInt(1, 9); left > 0; left--) {
            String from = names.get(random.nextInt(names.size()));
            String to = names.get(random.nextInt(names.size()));
            rows.put("Knows[" + from + "]->[" + to + "]", test.knows(from, to));
        }
        int chip = random.nextInt(5);
        rows.put("Dog[" + chip + "]", test.node(RowOperation.DEFAULT, "Dog", "chip", chip));
        String owner = names.get(random.nextInt(names.size()));
        rows.put(
                "Owns[" + owner + "]->[" + chip + "]",
                test.edge(RowOperation.DEFAULT, "Owns", owner, chip));
        return rows;
    }
}
