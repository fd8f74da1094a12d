package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.MergeConflict.Side;
import dev.hedgerow.graph.MergeOutcome.Conflicts;
import dev.hedgerow.graph.MergeOutcome.HeadMoved;
import dev.hedgerow.graph.MergeOutcome.Merged;
import dev.hedgerow.graph.MergeRequest.Heads;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Transaction;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a merge needs from a reviewer: heads, the sources of conflicts, and decisions. */
class MergeDecisionTest {
    private static final MergeRequest TO_MAIN = MergeRequest.of("dev", Branch.MAIN, "mia");
    private static final String AGE = "Person[ann].age";

    @TempDir Path folder;

    private TestGraph branched() {
        var test = new TestGraph(StoreKind.MEMORY, folder);
        test.commit(test.person("ann", "age", 40), test.person("bob"), test.person("cid"));
        test.graph.createBranch(CreateBranch.of("dev", "ann"));
        return test;
    }

    private static CommitTimestamp commit(TestGraph test, String branch, String message, int age) {
        var row = test.person("ann", "age", age);
        return test.graph
                .write(
                        TRUSTED,
                        new WriteRequest(
                                branch,
                                List.of(row),
                                Optional.empty(),
                                message,
                                message,
                                Optional.empty()))
                .orThrow()
                .commit();
    }

    private static MergeConflict onlyConflict(TestGraph test) {
        return test.graph.previewMerge("dev", Branch.MAIN).conflicts().getFirst();
    }

    private static CommitTimestamp source(Side side) {
        return side.commit().orElseThrow().id();
    }

    @Test
    void mergeIsRefusedWhenTheMergedBranchHasAnotherHead() {
        try (var test = branched()) {
            CommitTimestamp seen = test.commitTo("dev", test.person("dan")).commit();
            CommitTimestamp unseen = test.commitTo("dev", test.person("eve")).commit();

            MergeRequest request = TO_MAIN.ifHeads(new Heads(Optional.of(seen), Optional.empty()));

            assertThat(test.graph.merge(TRUSTED, request)).isEqualTo(new HeadMoved("dev", unseen));
            assertThat(test.find("dan")).isEmpty();
            assertThat(
                            test.graph.merge(
                                    TRUSTED,
                                    TO_MAIN.ifHeads(
                                            new Heads(Optional.of(unseen), Optional.empty()))))
                    .isInstanceOf(Merged.class);
        }
    }

    @Test
    void conflictNamesTheCommitsThatSetItsValues() {
        try (var test = branched()) {
            CommitTimestamp base = test.graph.head(Branch.MAIN);
            CommitTimestamp theirs = commit(test, "dev", "there", 41);
            CommitTimestamp ours = commit(test, Branch.MAIN, "here", 42);
            // later commits that change other values do not count
            test.commitTo("dev", test.person("ann", "age", 41, "city", "Ulm"));

            MergeConflict conflict = onlyConflict(test);

            assertThat(source(conflict.base())).isEqualTo(base);
            assertThat(source(conflict.ours())).isEqualTo(ours);
            assertThat(source(conflict.theirs())).isEqualTo(theirs);
            assertThat(conflict.theirs().commit().orElseThrow().actor()).isEqualTo("there");
        }
    }

    @Test
    void conflictNamesTheCommitThatAMergeContains() {
        try (var test = branched()) {
            test.graph.createBranch(CreateBranch.of("other", "ann"));
            CommitTimestamp ours = commit(test, "other", "there", 42);
            assertThat(test.graph.merge(TRUSTED, MergeRequest.of("other", Branch.MAIN, "mia")))
                    .isInstanceOf(Merged.class);
            commit(test, "dev", "there", 41);

            assertThat(source(onlyConflict(test).ours())).isEqualTo(ours);
        }
    }

    @Test
    void conflictNamesTheCommitThatDeletedARow() {
        try (var test = branched()) {
            test.commitTo("dev", test.person("bob", "age", 9));
            CommitTimestamp ours = test.commit(test.noPerson("bob")).commit();
            test.commit(test.noPerson("cid"));

            assertThat(source(onlyConflict(test).ours())).isEqualTo(ours);
        }
    }

    @Test
    void decisionAppliesWhileTheThreeValuesStayTheSame() {
        try (var test = branched()) {
            commit(test, "dev", "there", 41);
            commit(test, Branch.MAIN, "here", 42);
            var decision =
                    new Resolution.Decision(
                            onlyConflict(test).digest(), new Resolution.Theirs(), "ann");
            MergeRequest request = TO_MAIN.resolving(Map.of(AGE, decision));

            commit(test, Branch.MAIN, "here", 43);
            assertThat(test.graph.merge(TRUSTED, request)).isInstanceOf(Conflicts.class);

            commit(test, Branch.MAIN, "here", 42);
            test.commit(test.person("new"));
            assertThat(test.graph.merge(TRUSTED, request)).isInstanceOf(Merged.class);
            assertThat(test.property(Branch.MAIN, "ann", "age")).isEqualTo(41L);
        }
    }

    @Test
    void baseRestoresTheValueBeforeBothChanges() {
        try (var test = branched()) {
            commit(test, "dev", "there", 41);
            commit(test, Branch.MAIN, "here", 42);
            test.commitTo("dev", test.person("bob", "age", 9));
            test.commit(test.noPerson("bob"));

            assertThat(test.graph.merge(TRUSTED, TO_MAIN.otherwise(new Resolution.Base())))
                    .isInstanceOf(Merged.class);

            assertThat(test.property(Branch.MAIN, "ann", "age")).isEqualTo(40L);
            assertThat(test.find("bob").orElseThrow().properties().get("age")).isNull();
        }
    }

    @Test
    void conflictsAndChangesAreListedInPages() {
        try (var test = new TestGraph(StoreKind.MEMORY, folder)) {
            int count = 25;
            write(test, Branch.MAIN, count, 0);
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            write(test, "dev", count, 1);
            write(test, Branch.MAIN, count, 2);

            var conflicts = new ArrayList<String>();
            List<MergeConflict> page = conflicts(test, Optional.empty());
            while (!page.isEmpty()) {
                page.forEach(conflict -> conflicts.add(conflict.id()));
                page = conflicts(test, Optional.of(conflicts.getLast()));
            }
            assertThat(conflicts).hasSize(count).doesNotHaveDuplicates().isSorted();

            var changes = new ArrayList<String>();
            Optional<String> after = Optional.empty();
            do {
                Difference difference =
                        test.graph.diff(
                                ViewAddress.MAIN,
                                new ViewAddress.Head("dev"),
                                new Difference.Selection(
                                        Optional.of("Person"),
                                        Optional.of(Change.Kind.UPDATED),
                                        after,
                                        10));
                difference.changes().forEach(change -> changes.add(change.key().toString()));
                assertThat(difference.counts().total()).isEqualTo(count);
                after = difference.next();
            } while (after.isPresent());
            assertThat(changes).hasSize(count).doesNotHaveDuplicates();
        }
    }

    private static List<MergeConflict> conflicts(TestGraph test, Optional<String> after) {
        var listing = new MergePreview.Page(Difference.Selection.first(1), 10, after);
        MergePreview preview = test.graph.previewMerge(TO_MAIN, listing);
        assertThat(preview.inConflict()).isEqualTo(25);
        return preview.conflicts();
    }

    private static void write(TestGraph test, String branch, int count, int age) {
        for (int i = 0; i < count; i++) {
            test.commitTo(branch, test.person("p" + i, "age", age));
        }
    }

    @Test
    void noFailedReadOfThePastIsTakenForLostHistory() {
        try (var test = new TestGraph(StoreKind.MEMORY, folder)) {
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            test.commitTo("dev", test.person("ann"));
            var request = MergeRequest.of("dev", "main", "ann");
            var untilFault = new AtomicInteger();
            test.store.wrap(tx -> failingOnce(untilFault, tx));

            for (int read = 1; ; read++) {
                untilFault.set(read);
                Throwable thrown = catchThrowable(() -> test.graph.merge(TRUSTED, request));
                if (untilFault.get() > 0) {
                    assertThat(read).isGreaterThan(1);
                    break;
                }
                assertThat(thrown)
                        .as("read %d", read)
                        .extracting("failure")
                        .isEqualTo(Failure.INPUT_OUTPUT);
            }
        }
    }

    /** Counts the snapshots of the past down, and fails to open the one that reaches zero. */
    private static Transaction failingOnce(AtomicInteger untilFault, Transaction tx) {
        InvocationHandler failing =
                (_, method, arguments) -> {
                    if (method.getName().equals("asOf") && untilFault.decrementAndGet() == 0) {
                        throw HedgerowException.of(Failure.INPUT_OUTPUT);
                    }
                    return method.invoke(tx, arguments);
                };
        return (Transaction)
                Proxy.newProxyInstance(
                        Transaction.class.getClassLoader(),
                        new Class<?>[] {Transaction.class},
                        failing);
    }
}
