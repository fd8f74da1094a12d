package dev.hedgerow.graph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.files.Row;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.Commit.Difference.Selection;
import dev.hedgerow.kernel.CommitTimestamp;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;

/** The pages of a difference cost what they show, and together they are the whole difference. */
class DiffPagesTest {
    private static final ViewAddress HEAD = new ViewAddress.Head(Branch.MAIN);
    private static final int PAGE = 20;

    @TempDir private Path folder;

    /** Inserts, updates and deletes rows, and returns the state before. */
    private static ViewAddress change(TestGraph test, int people) {
        test.commit(
                IntStream.range(0, people).mapToObj(i -> test.person("p" + i)).toArray(Row[]::new));
        var before = new ViewAddress.AtCommit(test.graph.head(Branch.MAIN));
        var rows = new ArrayList<Row>();
        for (int i = 0; i < people; i += 2) {
            rows.add(test.person("p" + i, "age", i));
            rows.add(test.noPerson("p" + (i + 1)));
            rows.add(test.knows("p" + i, "p0"));
        }
        test.commit(rows.toArray(Row[]::new));
        return before;
    }

    private static Selection after(Selection first, Optional<String> position) {
        return new Selection(first.type(), first.kind(), position, first.limit());
    }

    @EveryStore
    void laterPageReadsOnlyItsOwnRows(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            ViewAddress before = change(test, 400);
            Selection first = Selection.first(PAGE);
            Optional<String> next = test.graph.diff(before, HEAD, first).next();
            while (next.isPresent()) {
                test.store.takeReads();
                next = test.graph.diff(before, HEAD, after(first, next)).next();
                assertThat(test.store.takeReads()).isLessThan(4 * PAGE);
            }
        }
    }

    @EveryStore
    void pagesOfEverySelectionAddUpAndHaveAllCounts(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            ViewAddress before = change(test, 120);
            for (var type : List.of(Optional.<String>empty(), Optional.of("Knows"))) {
                for (var op :
                        List.of(Optional.<Change.Kind>empty(), Optional.of(Change.Kind.DELETED))) {
                    Difference whole =
                            test.graph.diff(
                                    before, HEAD, new Selection(type, op, Optional.empty(), 999));
                    var first = new Selection(type, op, Optional.empty(), PAGE);
                    var listed = new ArrayList<Change>();
                    Optional<String> next = Optional.empty();
                    do {
                        Difference page = test.graph.diff(before, HEAD, after(first, next));
                        assertThat(page.counts()).isEqualTo(whole.counts());
                        assertThat(page.counted()).isTrue();
                        assertThat(page.truncated()).isEqualTo(page.next().isPresent());
                        listed.addAll(page.changes());
                        next = page.next();
                    } while (next.isPresent());
                    assertThat(listed).isEqualTo(whole.changes());
                }
            }
        }
    }

    @EveryStore
    void pagesFollowCommitsAndErasures(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            ViewAddress before = change(test, 40);
            Selection first = Selection.first(PAGE);
            Selection second = after(first, test.graph.diff(before, HEAD, first).next());
            var changed = new ViewAddress.AtCommit(test.graph.head(Branch.MAIN));
            assertThat(test.graph.diff(before, changed, second).counts().total()).isEqualTo(60);

            test.commit(test.person("new"));
            assertThat(test.graph.diff(before, HEAD, second).counts().total()).isEqualTo(61);
            assertThat(test.graph.diff(before, HEAD, first).changes().getFirst().key())
                    .isEqualTo(EntityKey.NodeKey.of("Person", "new"));

            Erasure erasure = test.graphs.erasure(test.graph.id(), "e");
            test.store.transact(
                    tx -> erasure.plan(tx, RowSelection.of(EntityKey.NodeKey.of("Person", "p39"))));
            assertThat(erasure.run("ann", _ -> {}, _ -> {})).isEmpty();
            CommitTimestamp upTo = test.store.versions().settle(_ -> {});
            test.store.transact(tx -> erasure.finish(tx, "ann", upTo));
            assertThat(test.graph.diff(before, changed, second).counts().total()).isEqualTo(59);
        }
    }

    @EveryStore
    void purgeDropsDerivedValuesAndRefusesThoseUnderWay(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            var slot = test.graphs.derived().slot(test.graph.id(), String.class, "name");
            slot.keep("secret", 1);
            assertThat(slot.get()).contains("secret");

            test.graphs.purgeDerived(test.graph.id());
            assertThat(slot.get()).isEmpty();
            slot.keep("secret", 1);
            assertThat(slot.get()).isEmpty();
        }
    }
}
