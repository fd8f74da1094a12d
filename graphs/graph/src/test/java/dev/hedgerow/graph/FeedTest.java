package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Feed.Position;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Schemas;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.io.TempDir;

/** The pages, positions and schema changes of the change feed. */
class FeedTest {
    private static final String ITEMS =
            "node Item { k: I64 @key  a: I64?  b: I64? }\nedge Next: Item -> Item { w: I64? }";

    @TempDir private Path folder;

    private static void assertFails(Failure failure, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        HedgerowException.class, e -> assertThat(e.failure()).isEqualTo(failure));
    }

    private static Position head(TestGraph test) {
        return Position.after(test.graph.head(Branch.MAIN));
    }

    @EveryStore
    void G8_pageOfALargeCommitReadsOnlyItsOwnRows(StoreKind kind) {
        for (long transactionBytes : List.of(-1L, 15L << 20)) {
            var limits = new LoadRequest.Limits(folder, transactionBytes, 1 << 20, 2);
            Path store = folder.resolve("store" + transactionBytes);
            try (var test = new TestGraph(kind, store, TestGraph.PEOPLE, limits)) {
                Position at = head(test);
                // The keys fill several chunks.
                List<Row> rows =
                        IntStream.range(0, 1_800)
                                .mapToObj(i -> test.person("p".repeat(900) + i))
                                .toList();
                var request = LoadRequest.of(Branch.MAIN, List.of(RowSource.of("r", rows)), "ann");
                CommitTimestamp commit = test.graph.load(TRUSTED, request).orThrow().commit();

                var keys = new ArrayList<EntityKey>();
                var reads = new ArrayList<Integer>();
                for (int page = 1; page <= 12; page++) {
                    test.store.takeReads();
                    Feed feed = test.graph.feed(Branch.MAIN, at, 10, 150);
                    reads.add(test.store.takeReads());
                    assertThat(feed.parts()).hasSize(1);
                    assertThat(feed.parts().getFirst().isLast()).isEqualTo(page == 12);
                    feed.parts().getFirst().changes().forEach(change -> keys.add(change.key()));
                    at = Position.parse(feed.next().toString());
                }

                assertThat(keys.stream().distinct().count())
                        .isEqualTo(keys.size())
                        .isEqualTo(1_800);
                assertThat(at).isEqualTo(Position.after(commit));
                assertThat(reads).allMatch(count -> count <= reads.getFirst() + 2);
                assertThat(test.graph.feed(Branch.MAIN, at, 10, 150).parts()).isEmpty();
            }
        }
    }

    @EveryStore
    void pageEndsAtItsByteLimit(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            Position at = head(test);
            test.commit(
                    IntStream.range(0, 100)
                            .mapToObj(i -> test.person("p" + i, "city", "x".repeat(60_000)))
                            .toArray(Row[]::new));

            Feed first = test.graph.feed(Branch.MAIN, at, 10, 10_000);

            assertThat(first.parts().getFirst().isLast()).isFalse();
            assertThat(first.parts().getFirst().changes()).hasSizeBetween(30, 70);
        }
    }

    @EveryStore
    void positionMustBeACommitOfTheBranch(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            Position inherited = head(test);
            test.commit(test.person("ann"), test.person("bob"));
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            Position ofMain = Position.after(test.commit(test.person("cy")).commit());
            Position ofDev = Position.after(test.commitTo("dev", test.person("di")).commit());
            test.commit(test.person("ed"));

            Position inside = test.graph.feed("dev", inherited, 9, 1).next();
            assertThat(test.graph.feed("dev", inside, 9, 9).parts())
                    .extracting(part -> part.changes().getFirst().key().toString())
                    .containsExactly("Person[bob]", "Person[di]");
            assertFails(Failure.COMMIT_NOT_FOUND, () -> test.graph.feed("dev", ofMain, 9, 9));
            assertFails(Failure.COMMIT_NOT_FOUND, () -> test.graph.feed("main", ofDev, 9, 9));

            test.graph.deleteBranch("dev");
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            assertFails(Failure.COMMIT_NOT_FOUND, () -> test.graph.feed("dev", ofDev, 9, 9));
            assertFails(Failure.INVALID_REQUEST, () -> Position.parse(ofDev + ".1"));
        }
    }

    @EveryStore
    void graphHasTheCommitsOfAMergedBranchAfterItsDeletion(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            CommitTimestamp merged = test.commitTo("dev", test.person("ann")).commit();
            assertThat(test.graph.hasCommit(merged)).isTrue();
            // Without a transaction in between, the next timestamp can be that of the merge.
            test.graph.createBranch(CreateBranch.of("other", "ann"));
            test.graph.merge(TRUSTED, MergeRequest.of("dev", Branch.MAIN, "ann"));
            test.graph.deleteBranch("dev");

            assertThat(test.graph.hasCommit(merged)).isTrue();
            assertThat(test.graph.hasCommit(test.graph.head(Branch.MAIN))).isTrue();
            assertThat(Stream.of(merged.next(), CommitTimestamp.ZERO, CommitTimestamp.MAX))
                    .noneMatch(test.graph::hasCommit);
        }
    }

    @EveryStore
    void erasureChangesTheEpochAndEndsPositionsInsideACommit(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            Position start = head(test);
            test.commit(test.person("ann"), test.person("bob"), test.person("cy"));
            Feed before = test.graph.feed(Branch.MAIN, start, 9, 1);

            Erasure erasure = test.graphs.erasure(test.graph.id(), "e");
            test.store.transact(
                    tx -> erasure.plan(tx, RowSelection.of(EntityKey.NodeKey.of("Person", "ann"))));
            assertThat(erasure.run("ann", _ -> {}, _ -> {})).isEmpty();

            // The offset would now skip bob.
            assertFails(Failure.HISTORY_GONE, () -> test.graph.feed("main", before.next(), 9, 9));
            assertThat(test.graph.feed(Branch.MAIN, start, 9, 9).epoch())
                    .isNotEqualTo(before.epoch());
        }
    }

    private static void apply(TestGraph test, String branch, String text) {
        var requested = Schemas.parse("items.pg", text);
        SchemaMigrationResult result =
                test.store.transact(tx ->
                        test.graph.changeSchema(
                                TRUSTED, tx, branch, requested, Optional.empty(), "ann"));
        test.graph.completeSchema(TRUSTED, branch, result.version(), "ann", (_, _) -> {});
    }

    /** Applies the texts to a branch, and returns how the feed describes its merge. */
    private Feed.Migration merged(StoreKind kind, String name, String... texts) {
        try (var test = new TestGraph(kind, folder.resolve(name), ITEMS)) {
            test.commit(test.node(RowOperation.INSERT, "Item", "k", 1, "a", 2, "b", 3));
            Position before = head(test);
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            Stream.of(texts).forEach(text -> apply(test, "dev", text));
            test.graph.merge(TRUSTED, MergeRequest.of("dev", Branch.MAIN, "ann"));
            Feed feed = test.graph.feed(Branch.MAIN, before, 9, 9);
            return feed.parts().getFirst().migration().orElseThrow();
        }
    }

    @EveryStore
    void renamesAreComputedFromNumbers(StoreKind kind) {
        Feed.Migration twice =
                merged(
                        kind,
                        "twice",
                        ITEMS.replace("a: I64?", "c: I64? @rename_from(\"a\")"),
                        """
                        node Thing @rename_from("Item") { k: I64 @key  d: I64? @rename_from("c")  e: I64 @default(1) }
                        edge Then: Thing -> Thing @rename_from("Next") { v: I64? @rename_from("w") }
                        """);

        assertThat(twice.needsSnapshot()).isFalse();
        assertThat(twice.text())
                .contains(
                        "node Thing @rename_from(\"Item\")",
                        "d: I64? @rename_from(\"a\")",
                        "edge Then: Thing -> Thing @rename_from(\"Next\")",
                        "v: I64? @rename_from(\"w\")");
    }

    @EveryStore
    void revertOfARenameIsARename(StoreKind kind) {
        try (var test = new TestGraph(kind, folder, ITEMS)) {
            var first = new ViewAddress.AtCommit(test.graph.head(Branch.MAIN));
            String renamed = ITEMS.replace("a: I64?", "c: I64? @rename_from(\"a\")");
            apply(test, Branch.MAIN, renamed);
            // A revert keeps a schema that has no stricter rule.
            apply(test, Branch.MAIN, renamed.replace("b: I64?", "b: I64? @unique"));
            test.graph
                    .revertTo(TRUSTED, MergeRequest.RevertTo.of("main", first, "ann"), _ -> {})
                    .orThrow();

            List<Feed.Migration> all =
                    test.graph.feed(Branch.MAIN, Position.START, 9, 9).parts().stream()
                            .map(part -> part.migration().orElseThrow())
                            .toList();

            assertThat(all).hasSize(4).noneMatch(Feed.Migration::needsSnapshot);
            assertThat(all.get(1).text()).contains("c: I64? @rename_from(\"a\")");
            assertThat(all.get(2).text()).doesNotContain("@rename_from");
            assertThat(all.get(3).text()).contains("a: I64? @rename_from(\"c\")");
        }
    }

    @EveryStore
    void changeThatNoTextExpressesNeedsASnapshot(StoreKind kind) {
        String aside = ITEMS.replace("a: I64?", "c: I64? @rename_from(\"a\")");
        String added = ITEMS.replace("b: I64?", "b: I64?  n: I64 @default(1)");

        assertThat(
                        List.of(
                                merged(kind, "cast", ITEMS.replace("a: I64?", "a: String?")),
                                merged(kind, "key", ITEMS.replace("k: I64", "k: String")),
                                merged(kind, "again", ITEMS.replace("a: I64?", ""), ITEMS),
                                merged(kind, "reused", aside, aside.replace("b:", "a: I64?  b:")),
                                merged(kind, "filler", added, added.replace("(1)", "(2)"))))
                .allMatch(Feed.Migration::needsSnapshot);
    }
}
