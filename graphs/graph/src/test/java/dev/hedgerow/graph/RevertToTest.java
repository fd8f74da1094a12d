package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.EntityKey.NodeKey;
import dev.hedgerow.graph.WriteOutcome.Committed;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Layer;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Tuple;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reverts to earlier states, in one transaction and as bulk loads. */
class RevertToTest {
    private static final int NAMES = 9;
    private static final int PROGRESS_ROWS = 100;

    @TempDir private Path folder;
    private final long seed = Seeds.next();

    /** Limits with which every revert is a bulk load. */
    private TestGraph large(StoreKind kind) {
        return new TestGraph(
                kind,
                folder.resolve("large"),
                TestGraph.PEOPLE,
                new LoadRequest.Limits(folder, -1, 2_000, 2).withProgressRows(PROGRESS_ROWS));
    }

    private static MergeRequest.RevertTo to(String branch, CommitTimestamp commit) {
        return MergeRequest.RevertTo.of(branch, new ViewAddress.AtCommit(commit), "ann");
    }

    private static Committed revertTo(TestGraph test, MergeRequest.RevertTo request) {
        return test.graph.revertTo(TRUSTED, request, _ -> {}).orThrow();
    }

    @EveryStore
    void revertedBranchEqualsARandomEarlierCommit(StoreKind kind) {
        try (var small = new TestGraph(kind, folder.resolve("small"));
                var large = large(kind)) {
            for (TestGraph test : List.of(small, large)) {
                revertOften(test, new Random(seed));
            }
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("seed " + seed + " on " + kind, e);
        }
    }

    private static void revertOften(TestGraph test, Random random) {
        var commits = new ArrayList<>(List.of(test.graph.head(Branch.MAIN)));
        for (int round = 0; round < 25; round++) {
            for (int i = 0; i < 6; i++) {
                commits.add(write(test, Branch.MAIN, random));
            }
            String dev = "dev" + round;
            var fork = new ViewAddress.AtCommit(pick(commits, random));
            test.graph.createBranch(CreateBranch.of(dev, "ann").from(fork));
            var onBranch = new ArrayList<>(List.of(fork.commit(), write(test, dev, random)));
            onBranch.add(write(test, dev, random));
            if (random.nextInt(3) == 0) {
                var theirs = new MergeRequest.Resolution.Theirs();
                var merge = MergeRequest.of(dev, Branch.MAIN, "ann").otherwise(theirs);
                var _ = test.graph.merge(TRUSTED, merge);
                commits.add(test.graph.head(Branch.MAIN));
            }

            CommitTimestamp target = pick(commits, random);
            LoadRequest.Preview preview = test.graph.previewRevertTo(to(Branch.MAIN, target));
            Committed committed = revertTo(test, to(Branch.MAIN, target));

            assertThat(committed.counts()).isEqualTo(preview.counts());
            assertThat(test.graph.head(Branch.MAIN)).isEqualTo(committed.commit());
            assertThat(stored(test, committed.commit())).isEqualTo(stored(test, target));
            commits.add(committed.commit());

            CommitTimestamp earlier = pick(onBranch, random);
            revertTo(test, to(dev, earlier));
            assertThat(test.state(dev)).isEqualTo(test.state(new ViewAddress.AtCommit(earlier)));
            assertThat(counts(test, new ViewAddress.Head(dev)))
                    .isEqualTo(counts(test, new ViewAddress.AtCommit(earlier)));
        }
    }

    private static <T> T pick(List<T> list, Random random) {
        return list.get(random.nextInt(list.size()));
    }

    /** The stored rows of main at a commit, with indexes, unique values and counters. */
    private static Map<Tuple, String> stored(TestGraph test, CommitTimestamp commit) {
        var stored = new TreeMap<Tuple, String>();
        try (Store.Snapshot then = test.store.snapshot(commit)) {
            for (Entry entry : then.stream(new BranchKeys(test.graph.id(), 0).all())) {
                Tuple key = GraphKeys.inBranch(entry.key());
                boolean history =
                        List.of("h", "l", "k", "m", "j", "v", "w").contains(key.string(0));
                boolean zero =
                        key.string(0).equals("c") && Arrays.equals(entry.value(), new byte[8]);
                if (!history && !zero && Layer.isRow(entry)) {
                    stored.put(key, Arrays.toString(entry.value()));
                }
            }
        }
        return stored;
    }

    private static Map<String, Long> counts(TestGraph test, ViewAddress address) {
        var counts = new TreeMap<String, Long>();
        try (GraphView view = test.graph.view(address)) {
            var types = new ArrayList<EntityType>(view.schema().nodes());
            types.addAll(view.schema().edges());
            types.forEach(type -> counts.put(type.name(), view.count(type)));
        }
        return counts;
    }

    /** Commits random rows that are valid: new values, deletions, and rows with generated ids. */
    private static CommitTimestamp write(TestGraph test, String branch, Random random) {
        while (true) {
            String name = "p" + random.nextInt(NAMES);
            String other = "p" + random.nextInt(NAMES);
            List<Row> rows =
                    switch (random.nextInt(6)) {
                        case 0 -> List.of(test.noPerson(name));
                        case 1 -> List.of(test.person(name, "mail", name + random.nextInt(3)));
                        case 2 ->
                                List.of(
                                        test.person(name),
                                        note("n" + name),
                                        wrote(test, name, "n" + name));
                        case 3 -> List.of(test.node(RowOperation.DEFAULT, "Dog", "chip", 7L));
                        default ->
                                List.of(
                                        test.person(name, "age", random.nextInt(90)),
                                        test.person(other, "age", random.nextInt(90)),
                                        test.knows(name, other, "since", random.nextInt(90)));
                    };
            if (test.writeTo(branch, rows.toArray(Row[]::new)) instanceof Committed committed) {
                return committed.commit();
            }
        }
    }

    private static Row note(String id) {
        return new Row.NodeRow(
                new SourceLocation("ops", 1),
                RowOperation.DEFAULT,
                "Note",
                Optional.of(id),
                Optional.empty(),
                Map.of("text", "first"));
    }

    private static Row wrote(TestGraph test, String name, String note) {
        return test.edge(RowOperation.DEFAULT, "Wrote", name, note, "at", 1);
    }

    @EveryStore
    void deletedNodesComeBackWithTheirEdgesAndGeneratedIds(StoreKind kind) {
        for (boolean large : List.of(false, true)) {
            try (var test =
                    large ? large(kind) : new TestGraph(kind, folder.resolve("ids" + kind))) {
                test.commit(test.person("ann"), note("n1"));
                test.commit(wrote(test, "ann", "n1"), wrote(test, "ann", "n1"));
                CommitTimestamp good = test.graph.head(Branch.MAIN);
                Map<String, String> before = test.state(Branch.MAIN);
                assertThat(before).hasSize(4);
                test.commit(test.noPerson("ann"));

                LoadRequest.Preview preview = test.graph.previewRevertTo(to(Branch.MAIN, good));
                Committed reverted = revertTo(test, to(Branch.MAIN, good));

                assertThat(test.state(Branch.MAIN)).isEqualTo(before);
                assertThat(reverted.counts())
                        .isEqualTo(preview.counts())
                        .isEqualTo(
                                TestGraph.counts(
                                        "Person",
                                        TestGraph.of(1, 0, 0),
                                        "Wrote",
                                        TestGraph.of(2, 0, 0)));
                assertThat(preview.changes()).hasSize(3);
                assertThat(revertTo(test, to(Branch.MAIN, good)).counts()).isEqualTo(Counts.NONE);
                assertThat(test.graph.log(Branch.MAIN, Optional.empty(), 1).getFirst().message())
                        .isEqualTo("revert to " + good);
            }
        }
    }

    @EveryStore
    void revertUndoesACommitThatOvertakesIt(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            CommitTimestamp good = test.commit(test.person("ann")).commit();
            test.commit(test.person("bob"));
            test.store.beforeNextCommit(() -> test.commit(test.person("late")));
            revertTo(test, to(Branch.MAIN, good));
            assertThat(test.state(Branch.MAIN).keySet()).containsExactly("Person[ann]");
        }
    }

    @EveryStore
    void revertKeepsTheSchemaAndFillsNewProperties(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            CommitTimestamp good = test.commit(test.person("ann", "age", 3)).commit();
            String wider =
                    TestGraph.PEOPLE.replace("age: I32?", "age: I32?\n  rank: I32 @default(7)")
                            + "node Cat { name: String @key }\nedge Has: Person -> Cat";
            var schema = Schemas.parse("people.pg", wider);
            test.store.transact(tx ->
                    test.graph.changeSchema(
                            TRUSTED, tx, Branch.MAIN, schema, Optional.empty(), "a"));
            test.commit(
                    test.person("ann", "age", 4, "rank", 9),
                    test.node(RowOperation.DEFAULT, "Cat", "name", "tom"),
                    test.edge(RowOperation.DEFAULT, "Has", "ann", "tom"));

            revertTo(test, to(Branch.MAIN, good));

            assertThat(test.state(Branch.MAIN))
                    .containsExactly(
                            Map.entry("Person[ann]", "{age=3, city=Bonn, name=ann, rank=7}"));
            assertThat(test.graph.schema(Branch.MAIN).node("Cat")).isPresent();
        }
    }

    @EveryStore
    void largeRevertCanBeCancelledAndIsOneCommit(StoreKind kind) {
        try (var test = large(kind)) {
            CommitTimestamp good = test.commit(test.person("hub")).commit();
            int count = 2 * PROGRESS_ROWS + 10;
            var rows = new ArrayList<Row>();
            for (int i = 0; i < count; i++) {
                rows.add(test.person("p" + i, "age", i));
            }
            var load = LoadRequest.of(Branch.MAIN, List.of(RowSource.of("ops", rows)), "ann");
            Committed loaded = test.graph.load(TRUSTED, load).orThrow();

            MergeRequest.Progress cancel =
                    _ -> {
                        throw HedgerowException.of(Failure.CANCELLED);
                    };
            assertThatThrownBy(() -> test.graph.revertTo(TRUSTED, to(Branch.MAIN, good), cancel))
                    .isInstanceOf(HedgerowException.class);
            assertThat(test.graph.head(Branch.MAIN)).isEqualTo(loaded.commit());

            revertTo(test, to(Branch.MAIN, good));
            assertThat(test.state(Branch.MAIN)).hasSize(1);
            revertTo(test, to(Branch.MAIN, loaded.commit()));
            assertThat(test.state(Branch.MAIN)).hasSize(count + 1);
            assertThat(test.graph.log(Branch.MAIN, Optional.empty(), 9)).hasSize(5);
        }
    }

    @Test
    void revertChecksHeadHistoryAndKey() {
        try (var test = new TestGraph(StoreKind.MEMORY, folder)) {
            CommitTimestamp good = test.commit(test.person("ann")).commit();
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            CommitTimestamp there = test.commitTo("dev", test.person("eve")).commit();
            CommitTimestamp head = test.commit(test.person("bob")).commit();
            assertThatThrownBy(() -> revertTo(test, to(Branch.MAIN, there)))
                    .hasMessageContaining("does not have the commit " + there);

            var key = new IdempotencyKey("r1", Environment.system().clock().instant());
            var address = new ViewAddress.AtCommit(good);
            var moved = request(address, good, key);
            assertThat(test.graph.revertTo(TRUSTED, moved, _ -> {}))
                    .isEqualTo(new WriteOutcome.Conflict(head, List.of()));

            Committed first = revertTo(test, request(address, head, key));
            Committed again = revertTo(test, request(address, head, key));
            assertThat(again.commit()).isEqualTo(first.commit());
            assertThat(again.replayed()).isTrue();
            try (GraphView view = test.graph.view(ViewAddress.MAIN)) {
                assertThat(view.node(NodeKey.of("Person", "bob"))).isEmpty();
            }
        }
    }

    private static MergeRequest.RevertTo request(
            ViewAddress at, @Nullable CommitTimestamp head, IdempotencyKey key) {
        return new MergeRequest.RevertTo(
                Branch.MAIN, at, Optional.ofNullable(head), "", "ann", Optional.of(key));
    }
}
