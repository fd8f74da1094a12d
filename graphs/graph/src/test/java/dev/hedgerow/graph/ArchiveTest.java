package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.harness.AlsoReplicated;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Tuple;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Dumps and forks. {@link GraphModelTest} compares all commits of random histories. */
@AlsoReplicated
class ArchiveTest {
    @TempDir private Path folder;
    private final long seed = Seeds.next();

    /** More than one page of values that do not compress. */
    private void fill(TestGraph test) {
        var random = new Random(seed);
        var rows = new ArrayList<Row>();
        for (int i = 0; i < 300; i++) {
            var bytes = new byte[2_000];
            random.nextBytes(bytes);
            rows.add(test.person("p" + i, "city", HexFormat.of().formatHex(bytes)));
        }
        test.commit(rows.toArray(Row[]::new));
    }

    @EveryStore
    void damagedOrCutDumpIsRefusedWithItsPositionAndLeavesNothing(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            fill(test);
            byte[] dump = test.dump(test.graph);
            List<String> lines = new String(dump, StandardCharsets.US_ASCII).lines().toList();
            assertThat(lines).hasSizeGreaterThan(4);
            var random = new Random(seed);
            for (int i = 0; i < 8; i++) {
                int at = random.nextInt(lines.getFirst().length() + 1, dump.length - 1);
                int line =
                        new String(dump, 0, at, StandardCharsets.US_ASCII).split("\n", -1).length;
                byte[] damaged = dump.clone();
                damaged[at] = '#';
                for (byte[] bad : List.of(damaged, Arrays.copyOf(dump, at))) {
                    assertThatThrownBy(() -> test.loadDump("copy", bad))
                            .as("seed " + seed)
                            .hasMessageContaining("Invalid dump at line " + line + " ");
                }
            }
            var withoutPage = new ArrayList<>(lines);
            withoutPage.remove(2);
            assertThatThrownBy(() -> test.loadDump("copy", file(withoutPage)))
                    .hasMessageContaining("line 3 ");
            assertThatThrownBy(
                            () -> test.loadDump("copy", file(lines.subList(0, lines.size() - 1))))
                    .hasMessageContaining("is truncated");
            assertThat(test.graphs.find("default", "copy")).isEmpty();
            assertThat(TestGraph.state(test.loadDump("copy", dump), ViewAddress.MAIN))
                    .isEqualTo(test.state("main"));
        }
    }

    private static byte[] file(List<String> lines) {
        return (String.join("\n", lines) + "\n").getBytes(StandardCharsets.US_ASCII);
    }

    @Test
    void dumpFromTheFutureIsRefused() {
        try (var test = new TestGraph(StoreKind.MEMORY, folder)) {
            var tomorrow = CommitTimestamp.endOf(test.store.time().plus(Duration.ofDays(1)));
            byte[] dump =
                    file(
                            List.of(
                                    "{\"hedgerowDump\":11,\"graph\":\"g\",\"at\":\"%s\"}"
                                            .formatted(tomorrow)));

            assertThatThrownBy(() -> test.loadDump("copy", dump))
                    .hasMessageContaining("later than this server's time");
        }
    }

    @EveryStore
    void unpublishedVersionsAreInvisible(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            CommitTimestamp commit = test.commit(test.person("ann")).commit();
            KeyRange all = KeyRange.all(GraphKeys.GRAPH);
            Store.Usage before = test.store.versions().usage(all);
            Store.Checksum state = test.store.checksum(commit);

            try (var _ =
                    test.graphs.stageDump(
                            new ByteArrayInputStream(test.dump(test.graph)), List.of())) {
                assertThat(test.store.checksum(commit)).isEqualTo(state);
                assertThat(test.store.versions().usage(all)).isEqualTo(before);
            }
        }
    }

    @EveryStore
    void dumpOfAGraphWithARetentionKeepsItsHorizonTagsAndForkPoints(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            var states = new ArrayList<Map<String, String>>();
            test.commit(test.person("ann", "age", 1));
            test.tag("one", ViewAddress.MAIN);
            states.add(test.state("main"));
            test.commit(test.person("ann", "age", 2));
            test.graph.createBranch(CreateBranch.of("two", "ann"));
            states.add(test.state("main"));
            CommitTimestamp lost = test.commit(test.person("ann", "age", 3)).commit();
            CommitTimestamp last = test.commit(test.person("ann", "age", 4)).commit();
            states.add(test.state("main"));
            test.store.transact(tx -> {
                Store.Scope.find(tx, test.graph.keys())
                        .orElseThrow()
                        .retain(tx, Optional.of(Duration.ZERO));
                return last;
            });
            var _ = test.store.collect();

            Graph copy = test.loadDump("copy", test.dump(test.graph));
            var _ = test.store.collect();

            assertThat(List.of("one", "two", "main"))
                    .map(name -> TestGraph.state(copy, new ViewAddress.Head(name)))
                    .isEqualTo(states);
            assertThatThrownBy(() -> copy.view(new ViewAddress.AtCommit(lost)))
                    .hasMessageContaining("no longer retained");
            assertThat(copy.log("main", Optional.empty(), 10))
                    .isEqualTo(test.graph.log("main", Optional.empty(), 10));
        }
    }

    @EveryStore
    void forkHasTheRowsAndIndexEntriesOfItsSourceAndIsIndependent(StoreKind kind) {
        try (var test =
                new TestGraph(
                        kind, folder, TestGraph.PEOPLE.replace("age: I32?", "age: I32? @index"))) {
            test.commit(
                    test.person("ann", "mail", "a", "age", 1),
                    test.person("bob"),
                    test.knows("ann", "bob"),
                    test.node(RowOperation.INSERT, "Note", "text", "t"));

            Graph fork = test.fork("fork", ViewAddress.MAIN);

            assertThat(entries(test, fork)).isEqualTo(entries(test, test.graph));
            assertThat(TestGraph.feed(fork, "main", CommitTimestamp.ZERO, 5))
                    .singleElement()
                    .satisfies(first -> assertThat(first.changes()).hasSize(4));
            fork.write(TRUSTED, WriteRequest.of("main", List.of(test.noPerson("ann")), "ann"))
                    .orThrow();
            assertThat(test.find("ann")).isPresent();
        }
    }

    private static Map<Tuple, String> entries(TestGraph test, Graph graph) {
        var stored = new TreeMap<Tuple, String>();
        try (var now = test.store.snapshot()) {
            for (Reader.Entry entry : now.stream(new BranchKeys(graph.id(), 0).all())) {
                Tuple key = GraphKeys.inBranch(entry.key());
                if (!List.of("h", "l", "k").contains(key.string(0))) {
                    stored.put(key, Arrays.toString(entry.value()));
                }
            }
        }
        return stored;
    }
}
