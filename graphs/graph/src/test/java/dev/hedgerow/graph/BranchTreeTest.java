package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.graph.EntityKey.NodeKey;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Tuple;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deep and wide trees of branches: what they cost, and that they read like shallow ones. */
@SystemTier
final class BranchTreeTest {
    private static final String SCHEMA = TestGraph.PEOPLE.replace("age: I32?", "age: I32? @index");
    private static final NodeKey ANN = NodeKey.of("Person", "ann");

    @TempDir private Path folder;
    private TestGraph test;
    private Graph graph;
    private int measured;

    @BeforeEach
    void open() {
        open(StoreKind.MEMORY);
    }

    private void open(StoreKind kind) {
        test = new TestGraph(kind, folder, SCHEMA, LoadRequest.Limits.temporary());
        graph = test.graph;
        test.commit(test.person("ann", "age", 0), test.person("bob"));
    }

    @AfterEach
    void close() {
        test.close();
    }

    private void fork(String name, String parent) {
        graph.createBranch(
                CreateBranch.of(name, "ann").from(new ViewAddress.Head(parent)),
                new Branch.Quota(10_001, 10_001));
    }

    private void addOldRows() {
        test.commit(
                IntStream.range(0, 20).mapToObj(i -> test.person("old" + i)).toArray(Row[]::new));
    }

    private void merge(String from, String into) {
        assertThat(graph.merge(TRUSTED, MergeRequest.of(from, into, "ann")))
                .isInstanceOf(MergeOutcome.Merged.class);
    }

    private static String at(int depth) {
        return depth == 0 ? Branch.MAIN : "b" + depth;
    }

    /** Each branch adds a person and a relationship. */
    private void chain(int from, int to) {
        for (int depth = from; depth <= to; depth++) {
            fork(at(depth), at(depth - 1));
            test.commitTo(
                    at(depth),
                    test.person("p" + depth, "mail", depth + "@x"),
                    test.knows("p" + depth, "bob"));
        }
    }

    /** The reads of a new branch, of small writes to it, and of two merges into its parent. */
    private List<Integer> readsBelow(String parent, String name) {
        // a row of main is the dearest to find
        String old = "old" + measured++;
        var reads = new ArrayList<Integer>();
        for (Runnable step :
                List.<Runnable>of(
                        () -> fork(name, parent),
                        () -> test.commitTo(name, test.person(old, "age", 1)),
                        () -> merge(name, parent),
                        () ->
                                test.commitTo(
                                        name,
                                        test.person(name, "mail", name),
                                        test.knows(name, "ann")),
                        () -> merge(name, parent),
                        () -> test.commitTo(name, test.noPerson(name)),
                        () -> graph.view(new ViewAddress.AtCommit(graph.head(name))).close(),
                        () -> graph.deleteBranch(name))) {
            reads.add(test.store.accessesOf(step));
        }
        return reads;
    }

    private static void assertAtMostThreeTimes(List<Integer> large, List<Integer> small) {

        for (int i = 0; i < small.size(); i++) {
            assertThat(large.get(i))
                    .as("step %d of %s", i, small)
                    .isLessThanOrEqualTo(3 * small.get(i));
        }
    }

    @Test
    void depthAddsNoReads() {
        addOldRows();
        chain(1, 9);

        List<Integer> shallow = readsBelow(at(9), "shallow");
        chain(10, 999);

        // every position in a run of ancestors
        for (int depth = 1_000; depth <= 1_000 + Segment.RUN; depth++) {
            assertAtMostThreeTimes(readsBelow(at(depth - 1), "deep" + depth), shallow);
            chain(depth, depth);
        }
    }

    @Test
    void growingAChainCostsTheSameForEachBranchWithItsSummaries() {
        chain(1, 9);
        int shallow = test.store.accessesOf(() -> chain(10, 10));
        int all = test.store.accessesOf(() -> chain(11, 1_010));

        assertAtMostThreeTimes(List.of(all / 1_000), List.of(shallow));
    }

    @Test
    void otherBranchesAddNoReads() {
        addOldRows();
        chain(1, 1);
        IntStream.range(1, 100).forEach(i -> fork("w" + i, at(i % 2)));
        List<Integer> ofMain = readsBelow(at(0), "few");
        List<Integer> ofFork = readsBelow(at(1), "some");
        IntStream.range(100, 10_000).forEach(i -> fork("w" + i, at(i % 2)));

        assertAtMostThreeTimes(readsBelow(at(0), "many"), ofMain);
        assertAtMostThreeTimes(readsBelow(at(1), "more"), ofFork);
    }

    @Test
    void forksAddNoReadsToAMergeThatReplacesTheirBase() {
        chain(1, 1);
        var reads = new ArrayList<Integer>();
        for (int forks : List.of(0, 1, 1_000)) {
            IntStream.range(0, forks).forEach(i -> fork("idle" + forks + "-" + i, Branch.MAIN));
            test.commitTo(at(1), test.person("ann", "age", forks + 1));
            reads.add(test.store.accessesOf(() -> merge(at(1), Branch.MAIN)));
        }

        assertAtMostThreeTimes(reads.subList(2, 3), reads.subList(1, 2));
    }

    @Test
    @LongTier
    void mergeBasesOfOneOwnerHaveALimitThatDeletionsFree() {
        chain(1, 100);
        IntStream.rangeClosed(1, 101).forEach(i -> fork("into" + i, Branch.MAIN));
        for (int i = 1; i <= 100; i++) {
            for (int level = 1; level <= 100; level++) {
                merge(at(level), "into" + i);
            }
        }

        assertThatThrownBy(() -> merge(at(1), "into101"))
                .hasMessageContaining("10,000 merge bases");
        merge(at(1), Branch.MAIN);
        graph.deleteBranch("into1");
        merge(at(1), "into101");
    }

    @Test
    void mergeOfATipBringsExactlyTheDifferenceAndHistoryNamesTheWriter() {
        chain(1, 1);
        CommitTimestamp written = test.commitTo(at(1), test.person("ann", "age", 41)).commit();
        chain(2, 500);
        test.commitTo(at(500), test.noPerson("p7"));
        chain(501, 1_001);
        IntStream.rangeClosed(1, 1_000)
                .filter(i -> i % 3 != 0)
                .forEach(i -> graph.deleteBranch(at(i)));
        String tip = at(1_001);
        Counts difference =
                TestGraph.counts(
                        "Person", TestGraph.of(1_000, 1, 0), "Knows", TestGraph.of(1_000, 0, 0));

        assertThat(graph.history(tip, ANN, Optional.empty(), 1).getFirst().commit())
                .extracting(Commit::id, Commit::branch)
                .containsExactly(written, at(1));
        assertThat(graph.history(tip, NodeKey.of("Person", "p7"), Optional.empty(), 9))
                .extracting(each -> each.commit().branch())
                .containsExactly(at(500), at(7));
        assertThat(
                        graph.diff(
                                        ViewAddress.MAIN,
                                        new ViewAddress.Head(tip),
                                        Commit.Difference.Selection.first(1))
                                .counts())
                .isEqualTo(difference);
        assertThat(graph.previewMerge(tip, Branch.MAIN).counts()).isEqualTo(difference);
        merge(tip, Branch.MAIN);
        assertThat(test.state(Branch.MAIN)).isEqualTo(test.state(tip));

        graph.branches(Optional.empty(), 1_000).stream()
                .filter(each -> each.parent().isPresent())
                .forEach(each -> graph.deleteBranch(each.name()));
        var _ = test.store.collect();
        assertWrittenBy(written);
    }

    private void assertWrittenBy(CommitTimestamp written) {
        assertThat(graph.history(Branch.MAIN, ANN, Optional.empty(), 1).getFirst().merged())
                .extracting(each -> each.commit().id())
                .containsExactly(written);
        // these graphs have read no lineage yet
        assertThat(
                        new Graphs(test.store, Environment.system())
                                .open(graph.id())
                                .origins(ViewAddress.MAIN, List.of(ANN), "age", row -> row)
                                .get(ANN))
                .extracting(origin -> origin.commit().orElseThrow().id())
                .isEqualTo(written);
    }

    @Test
    void historyFollowsAValueThroughAnyNumberOfMerges() {
        IntStream.rangeClosed(1, 100).forEach(i -> fork(at(i), at(i - 1)));
        CommitTimestamp written = test.commitTo(at(100), test.person("ann", "age", 41)).commit();
        for (int depth = 100; depth > 0; depth--) {
            merge(at(depth), at(depth - 1));
            graph.deleteBranch(at(depth));
        }

        assertWrittenBy(written);
    }

    @Test
    void historySaysThatAMergeContainsMoreThanItLists() {
        fork("dev", Branch.MAIN);
        for (int changes : List.of(Commit.Revision.MERGED_MAX, Commit.Revision.MERGED_MAX + 1)) {
            IntStream.range(0, changes)
                    .forEach(i -> test.commitTo("dev", test.person("ann", "age", i + 1)));
            merge("dev", Branch.MAIN);
        }

        assertThat(graph.history(Branch.MAIN, ANN, Optional.empty(), 2))
                .allMatch(each -> each.merged().size() == Commit.Revision.MERGED_MAX)
                .extracting(Commit.Revision::mergedTruncated)
                .containsExactly(true, false);
    }

    /**
     * Each rung has two merge bases, which disagree on the age, since one side keeps raising it.
     */
    @Test
    void ladderOfCrissCrossMergesHasNoFalseConflict() {
        fork("left", Branch.MAIN);
        fork("right", Branch.MAIN);
        for (int rung = 1; rung <= 40; rung++) {
            test.commitTo("left", test.person("ann", "age", rung));
            test.commitTo("right", test.person("bob", "age", rung));
            fork("earlier", "left");
            merge("right", "left");
            merge("earlier", "right");
            graph.deleteBranch("earlier");
        }
        test.commitTo("right", test.person("ann", "age", 99));

        merge("right", "left");
        assertThat(test.property("left", "ann", "age")).hasToString("99");
    }

    @Test
    void forksOfADeletedBranchKeepStateAndLogAndGetItsParent() {
        chain(1, 3);
        fork("sibling", at(2));
        test.commitTo(at(2), test.person("late"));
        Map<String, String> state = test.state(at(3));
        List<Commit> log = graph.log(at(3), Optional.empty(), 10);
        CommitTimestamp fork = graph.branch(at(2)).fork();

        graph.deleteBranch(at(2));
        fork(at(2), at(3));

        assertThat(graph.branch(at(3)))
                .extracting(Branch::parent, Branch::fork)
                .containsExactly(Optional.of(at(1)), fork);
        assertThat(test.store.<List<Branch>>transact(tx -> graph.forks(tx, at(1))))
                .extracting(Branch::name)
                .containsExactly(at(3), "sibling");
        assertThat(test.state(at(2))).isEqualTo(state);
        assertThat(graph.log(at(2), Optional.empty(), 10)).isEqualTo(log);
        assertThat(graph.mergeBase(at(3), "sibling"))
                .map(test::state)
                .contains(test.state("sibling"));
    }

    @Test
    void deletionInAnyOrderFreesEverythingWithTheLastBranch() {
        long seed = Seeds.next();
        test.store.transact(tx -> {
            Store.Scope.find(tx, graph.keys()).orElseThrow().retain(tx, Optional.of(Duration.ZERO));
            return seed;
        });
        Set<String> before = kindsOfRows();
        chain(1, 250);
        var order = new ArrayList<>(IntStream.range(1, 250).boxed().toList());
        Collections.shuffle(order, new Random(seed));
        Map<String, String> state = test.state(at(250));
        order.forEach(depth -> graph.deleteBranch(at(depth)));
        var _ = test.store.collect();
        assertThat(test.state(at(250))).as("seed %d", seed).isEqualTo(state);

        graph.deleteBranch(at(250));

        assertThat(kindsOfRows())
                .filteredOn(kind -> !before.contains(kind))
                .containsOnly("bc", "bt", "bu");
        assertThat(protections()).isZero();
    }

    private int protections() {
        try (var now = test.store.snapshot()) {
            return Store.Scope.find(now, graph.keys()).orElseThrow().protections(now).size();
        }
    }

    /** Each level then has an entry for all levels above it. */
    @Test
    void chainThatIsMergedLevelByLevelProtectsEachBaseOnceAndCanBeDeleted() {
        // A thousand levels end with a million rows, which a disk in the heap cannot hold.
        close();
        open(StoreKind.ROCKS);
        int depth = Scale.of(1_000, 100);
        chain(1, depth);
        for (int level = depth; level > 0; level--) {
            merge(at(level), at(level - 1));
        }
        assertThat(protections()).isEqualTo(2 * depth);

        IntStream.rangeClosed(1, depth).forEach(level -> graph.deleteBranch(at(level)));

        assertThat(protections()).isZero();
        assertThat(test.state(Branch.MAIN)).hasSize(2 + 2 * depth);
    }

    @Test
    @LongTier
    void chainThatDeletesEachParentEndsAtALimitAndCanThenBeMerged() {
        var quota = new Branch.Quota(10_000, 2_500);
        IntConsumer step =
                depth -> {
                    graph.createBranch(
                            CreateBranch.of(at(depth), "ann")
                                    .from(new ViewAddress.Head(at(depth - 1))),
                            quota);
                    test.commitTo(at(depth), test.person("p" + depth));
                    graph.deleteBranch(at(depth - 1));
                };
        chain(1, 1);
        IntStream.rangeClosed(2, 10_001).forEach(step);
        assertThatThrownBy(() -> step.accept(10_002))
                .hasMessageContaining("10,000 deleted branches");
        graph.createBranch(CreateBranch.of("other", "ann"), quota);

        merge(at(10_001), Branch.MAIN);
        assertThat(
                        TestGraph.state(
                                test.loadDump("copy", test.dump(graph)),
                                new ViewAddress.Head(at(10_001))))
                .isEqualTo(test.state(Branch.MAIN));
        graph.deleteBranch(at(10_001));

        graph.createBranch(
                CreateBranch.of("again", "ann").from(new ViewAddress.Head("other")), quota);
        assertThat(protections()).isEqualTo(2);
    }

    /** The kinds of the graph's catalog rows, and the numbers of the branches that have rows. */
    private Set<String> kindsOfRows() {
        var kinds = new TreeSet<String>();
        try (var now = test.store.snapshot()) {
            now.stream(graph.keys())
                    .forEach(row -> kinds.add(String.valueOf(row.key().tuple().get(1))));
        }
        return kinds;
    }

    @Test
    void positionalBranchRowIsRejected() {
        CommitTimestamp head = graph.head(Branch.MAIN);
        Tuple ancestors = Tuple.of(BranchRecord.MAIN, Branch.MAIN, head);
        test.store.transact(tx -> {
            tx.put(
                    GraphKeys.branch(graph.id(), "old"),
                    Tuple.of(1, 1, "ann", head, ancestors, false, false, false, 0));
            return head;
        });

        assertThatThrownBy(() -> test.state("old"))
                .isInstanceOfSatisfying(
                        HedgerowException.class,
                        e -> assertThat(e.failure()).isEqualTo(Failure.CORRUPT))
                .hasMessageContaining("must consist of named fields");
    }

    /**
     * The same writes go to the tip of a growing chain, and to main of a graph without branches.
     */
    @Test
    void deepBranchAcceptsAndReadsWhatAGraphWithoutBranchesDoes() {
        long seed = Seeds.next();
        var random = new Random(seed);
        try (var flat = new TestGraph(StoreKind.MEMORY, folder, SCHEMA)) {
            flat.commit(flat.person("ann", "age", 0), flat.person("bob"));
            for (int depth = 1; depth <= 120; depth++) {
                fork(at(depth), at(depth - 1));
                for (int i = random.nextInt(6); i > 0; i--) {
                    Row[] rows = depth == 20 ? crowd() : new Row[] {row(random)};
                    assertThat(test.writeTo(at(depth), rows))
                            .as("seed %d: %s", seed, rows[0])
                            .hasSameClassAs(flat.write(rows));
                }
                if (depth % 20 == 0) {
                    assertThat(answers(graph, at(depth)))
                            .as("seed %d", seed)
                            .isEqualTo(answers(flat.graph, Branch.MAIN));
                }
            }
        }
    }

    /** More rows than a summary takes of one layer. */
    private Row[] crowd() {
        return IntStream.rangeClosed(0, 5_000)
                .mapToObj(i -> test.node(RowOperation.DEFAULT, "Dog", "chip", i))
                .toArray(Row[]::new);
    }

    /** Some names are prefixes of others, and have the byte that ends a text in a key. */
    private static String name(int number) {
        return "n" + "\0".repeat(number % 3) + "x".repeat(number / 3);
    }

    private Row row(Random random) {
        String one = name(random.nextInt(24));
        String other = name(random.nextInt(24));
        return switch (random.nextInt(10)) {
            case 0 -> test.noPerson(one);
            case 1 -> test.forgets(one, other);
            case 2, 3, 4 -> test.knows(one, other);
            case 5 -> test.edge(RowOperation.DEFAULT, "Owns", one, 1_200 * random.nextInt(6));
            default -> test.person(one, "mail", name(random.nextInt(40)), "age", random.nextInt(5));
        };
    }

    private static Map<String, Object> answers(Graph of, String branch) {
        try (GraphView view = of.view(new ViewAddress.Head(branch))) {
            var answers = new TreeMap<String, Object>(TestGraph.state(view));
            answers.put("count", view.count());
            NodeType person = view.schema().node("Person").orElseThrow();
            var knows = view.schema().edge("Knows").orElseThrow();
            for (int i = 0; i < 24; i++) {
                var key = NodeKey.of("Person", name(i));
                var found = new ArrayList<Object>(List.of(view.node(key).isPresent()));
                view.outgoing(key, knows).forEach(edge -> found.add(edge.entity()));
                view.incoming(key, knows).forEach(edge -> found.add(edge.entity()));
                view.find(person, Map.of("age", i), Optional.empty(), 99)
                        .forEach(node -> found.add(node.entity()));
                view.nodes(person, Optional.of(key), 2).forEach(node -> found.add(node.entity()));
                answers.put("around " + i, found);
            }
            return answers;
        }
    }
}
