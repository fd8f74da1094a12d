package dev.hedgerow.graph.branch;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.files.Row;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.EveryStore;
import dev.hedgerow.graph.Feed;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.StoreKind;
import dev.hedgerow.graph.TestGraph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;

class HistoryTest {
    @TempDir private Path folder;

    @EveryStore
    void G8_anyCommitCanBeReadAgain(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            CommitTimestamp first = test.commit(test.person("ann", "age", 1)).commit();
            CommitTimestamp second =
                    test.commit(test.person("ann", "age", 2), test.person("bob")).commit();
            test.commit(test.noPerson("ann"));

            assertThat(test.state(new ViewAddress.AtCommit(first)))
                    .isEqualTo(Map.of("Person[ann]", "{age=1, city=Bonn, name=ann}"));
            assertThat(test.state(new ViewAddress.AtCommit(second))).hasSize(2);
            assertThat(test.state(ViewAddress.parse(second.toString())))
                    .isEqualTo(test.state(new ViewAddress.AtCommit(second)));
            assertThat(test.state(Branch.MAIN).keySet()).containsExactly("Person[bob]");
            try (GraphView view = test.graph.view(new ViewAddress.AtCommit(first))) {
                assertThat(view.commit()).isEqualTo(first);
                assertThat(view.count(view.schema().node("Person").orElseThrow())).isEqualTo(1);
            }
        }
    }

    @EveryStore
    void G8_branchCanBeReadAsOfATime(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            CommitTimestamp first = test.commit(test.person("ann", "age", 1)).commit();
            Environment.system().clock().sleep(Duration.ofMillis(3));
            test.commit(test.person("ann", "age", 2));

            var then = new ViewAddress.AtTime(Branch.MAIN, first.instant());
            assertThat(test.state(then)).containsValue("{age=1, city=Bonn, name=ann}");
            Instant now = Environment.system().clock().instant();
            // a minute without seconds is not over
            assertThat(test.state(new ViewAddress.AtTime(Branch.MAIN, now.plusSeconds(50))))
                    .containsValue("{age=2, city=Bonn, name=ann}");
            var future = new ViewAddress.AtTime(Branch.MAIN, now.plusSeconds(120));
            assertThatThrownBy(() -> test.state(future)).hasMessageContaining("future");
        }
    }

    @EveryStore
    void dateOfTodayShowsTheNewestCommit(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.commit(test.person("ann"));
            Instant now = Environment.system().clock().instant();
            Instant today =
                    now.truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(1)).minusMillis(1);

            assertThat(test.state(new ViewAddress.AtTime(Branch.MAIN, today))).hasSize(1);
            var tomorrow = new ViewAddress.AtTime(Branch.MAIN, today.plus(Duration.ofDays(1)));
            assertThatThrownBy(() -> test.state(tomorrow)).hasMessageContaining("future");
        }
    }

    @EveryStore
    void timeBeforeTheGraphSaysWhenItWasCreated(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            var before = new ViewAddress.AtTime(Branch.MAIN, Instant.parse("2020-01-01T00:00:00Z"));

            assertThatThrownBy(() -> test.state(before))
                    .hasMessageStartingWith(
                            "The graph did not exist at 2020-01-01T00:00:00Z: it was created at");
        }
    }

    @EveryStore
    void unknownCommitIsNotFound(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            test.commit(test.person("ann"));
            assertThatThrownBy(() -> test.state(new ViewAddress.AtCommit(new CommitTimestamp(1))))
                    .isInstanceOfSatisfying(
                            HedgerowException.class,
                            e -> assertThat(e.failure()).isEqualTo(Failure.COMMIT_NOT_FOUND));
            assertThatThrownBy(() -> test.state("nowhere"))
                    .isInstanceOfSatisfying(
                            HedgerowException.class,
                            e -> assertThat(e.failure()).isEqualTo(Failure.BRANCH_NOT_FOUND));
        }
    }

    @EveryStore
    void logIsPagedNewestFirstAndContinuesInTheParent(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            CommitTimestamp created = test.graph.head(Branch.MAIN);
            CommitTimestamp first = test.commit(test.person("ann")).commit();
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            CommitTimestamp later = test.commit(test.person("late")).commit();
            CommitTimestamp own =
                    test.graph
                            .write(
                                    TRUSTED,
                                    WriteRequest.of("dev", List.of(test.person("bob")), "bea")
                                            .message("hello"))
                            .orThrow()
                            .commit();

            List<Commit> log = test.graph.log("dev", Optional.empty(), 10);

            assertThat(log).extracting(Commit::id).containsExactly(own, first, created);
            assertThat(log).extracting(Commit::branch).containsExactly("dev", "main", "main");
            assertThat(log.getFirst().message()).isEqualTo("hello");
            assertThat(log.getFirst().actor()).isEqualTo("bea");
            assertThat(log.getFirst().counts())
                    .isEqualTo(TestGraph.counts("Person", TestGraph.of(1, 0, 0)));
            assertThat(test.graph.log("dev", Optional.of(own), 1))
                    .extracting(Commit::id)
                    .containsExactly(first);
            assertThat(test.graph.log("dev", Optional.of(created), 1)).isEmpty();
            assertThat(test.graph.head(Branch.MAIN)).isEqualTo(later);
        }
    }

    @EveryStore
    void G8_feedGivesWholeCommitsWithTheRowsTheyLeft(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            CommitTimestamp start = test.graph.head(Branch.MAIN);
            test.commit(test.person("ann", "age", 1), test.person("bob"), test.knows("ann", "bob"));
            CommitTimestamp middle = test.commit(test.person("ann", "age", 2)).commit();
            test.commit(test.noPerson("bob"));

            List<Feed.Part> feed = TestGraph.feed(test.graph, Branch.MAIN, start, 10);

            assertThat(feed).hasSize(3);
            assertThat(feed.getFirst().changes())
                    .extracting(HistoryTest::text)
                    .containsExactly(
                            "INSERTED Person[ann] {age=1, city=Bonn, name=ann}",
                            "INSERTED Person[bob] {city=Bonn, name=bob}",
                            "INSERTED Knows[ann]->[bob] {}");
            assertThat(feed.get(1).changes())
                    .extracting(HistoryTest::text)
                    .containsExactly("UPDATED Person[ann] {age=2, city=Bonn, name=ann}");
            assertThat(feed.get(2).changes())
                    .extracting(HistoryTest::text)
                    .containsExactly("DELETED Person[bob]", "DELETED Knows[ann]->[bob]");
            assertThat(TestGraph.feed(test.graph, Branch.MAIN, middle, 10)).hasSize(1);
            assertThat(TestGraph.feed(test.graph, Branch.MAIN, start, 2))
                    .isEqualTo(feed.subList(0, 2));
        }
    }

    static String text(Change change) {
        String after =
                switch (change) {
                    case Change.OfNode node ->
                            node.after().map(n -> " " + TestGraph.text(n.properties())).orElse("");
                    case Change.OfEdge edge ->
                            edge.after().map(e -> " " + TestGraph.text(e.properties())).orElse("");
                };
        return change.kind() + " " + change.key() + after;
    }

    @EveryStore
    void changedKeysOfALargeCommitAreAllInTheFeed(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            CommitTimestamp start = test.graph.head(Branch.MAIN);
            var rows = new ArrayList<Row>();
            for (int i = 0; i < 9_000; i++) {
                rows.add(test.person("person-with-a-rather-long-name-" + i, "age", i % 100));
                rows.add(test.knows(name(i), name(i / 2)));
            }
            test.commit(rows.toArray(Row[]::new));

            Feed.Part all = TestGraph.feed(test.graph, Branch.MAIN, start, 1).getFirst();

            assertThat(all.changes()).hasSize(18_000);
            assertThat(all.changes()).extracting(Change::key).doesNotHaveDuplicates();
        }
    }

    private static String name(int i) {
        return "person-with-a-rather-long-name-" + i;
    }

    @EveryStore
    void watchFiresForACommit(StoreKind kind) {
        try (var test = new TestGraph(kind, folder);
                var watch = test.graph.watch(Branch.MAIN)) {
            test.commit(test.person("ann"));
            assertThat(watch.await(Duration.ofMinutes(1))).isTrue();
        }
    }
}
