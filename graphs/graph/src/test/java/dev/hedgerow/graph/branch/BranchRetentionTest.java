package dev.hedgerow.graph.branch;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.DeletedGraphs;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Stores;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A graph without retention, and branches that need old versions. */
final class BranchRetentionTest {
    private static final SourceLocation PLACE = new SourceLocation("test", 1);
    private static final StoreOptions FORGETFUL = StoreOptions.DEFAULT.withRetention(Duration.ZERO);

    private final Environment environment = Environment.system();
    private final Store store =
            Stores.open(new MemoryDisk(environment.clock()).attach(), environment, FORGETFUL);
    private final Graphs graphs = new Graphs(store, environment);
    private final Graph graph =
            graphs.create(
                    new CreateGraph(
                            "t", "g", "node P { name: String @key age: I64? }", "g.pg", "ann"));

    @BeforeEach
    void keepNoHistory() {
        store.transact(tx -> {
            Store.Scope.find(tx, graph.keys()).orElseThrow().retain(tx, Optional.of(Duration.ZERO));
            return graph;
        });
    }

    @AfterEach
    void close() {
        store.close();
    }

    private CommitTimestamp age(String branch, String name, long age) {
        var row =
                new Row.NodeRow(
                        PLACE,
                        RowOperation.UPSERT,
                        "P",
                        Optional.empty(),
                        Optional.empty(),
                        Map.of("name", name, "age", age));
        return graph.write(TRUSTED, WriteRequest.of(branch, List.of(row), "ann"))
                .orThrow()
                .commit();
    }

    private Object ageAt(ViewAddress at, String name) {
        try (var view = graph.view(at)) {
            var node = view.node(EntityKey.NodeKey.of("P", name)).orElseThrow();
            return String.valueOf(node.properties().get("age"));
        }
    }

    private void assertGone(CommitTimestamp at) {
        assertThatThrownBy(() -> store.snapshot(graph.keys(), at).close())
                .isInstanceOfSatisfying(
                        HedgerowException.class,
                        e -> assertThat(e.failure()).isEqualTo(Failure.HISTORY_GONE));
    }

    @Test
    void K11_branchSeesItsForkPointHoweverLongAgoThatIs() {
        age(Branch.MAIN, "ann", 1);
        graph.createBranch(CreateBranch.of("dev", "ann"));
        CommitTimestamp fork = graph.branch("dev").fork();
        age(Branch.MAIN, "ann", 2);
        graph.createBranch(CreateBranch.of("next", "ann").from(new ViewAddress.Head("dev")));
        age(Branch.MAIN, "ann", 3);
        age("dev", "bob", 1);
        assertThat(store.collect()).isPositive();

        assertThat(ageAt(new ViewAddress.Head("dev"), "ann")).isEqualTo("1");
        assertThat(ageAt(new ViewAddress.Head("next"), "ann")).isEqualTo("1");
        assertThat(ageAt(new ViewAddress.Head(Branch.MAIN), "ann")).isEqualTo("3");

        graph.deleteBranch("next");
        graph.deleteBranch("dev");
        store.collect();
        assertGone(fork);
    }

    @Test
    void K11_nextMergeBeginsWhereTheLastOneEndedHoweverLongAgoThatIs() {
        age(Branch.MAIN, "ann", 1);
        age(Branch.MAIN, "bob", 1);
        graph.createBranch(CreateBranch.of("dev", "ann"));
        age("dev", "ann", 2);
        var toMain = MergeRequest.of("dev", Branch.MAIN, "ann");
        assertThat(graph.merge(TRUSTED, toMain)).isInstanceOf(MergeOutcome.Merged.class);
        age("dev", "ann", 3);
        age(Branch.MAIN, "bob", 2);
        store.collect();

        assertThat(graph.merge(TRUSTED, toMain)).isInstanceOf(MergeOutcome.Merged.class);
        assertThat(ageAt(new ViewAddress.Head(Branch.MAIN), "ann")).isEqualTo("3");
        assertThat(ageAt(new ViewAddress.Head(Branch.MAIN), "bob")).isEqualTo("2");
    }

    @Test
    void forkKeepsTheMergeBaseThatItSharedWithMain() {
        graph.createBranch(CreateBranch.of("dev", "ann"));
        CommitTimestamp base = age("dev", "ann", 1);
        assertThat(graph.merge(TRUSTED, MergeRequest.of("dev", Branch.MAIN, "ann")))
                .isInstanceOf(MergeOutcome.Merged.class);
        graph.createBranch(CreateBranch.of("older", "ann"));
        graph.createBranch(CreateBranch.of("fork", "ann"));
        age("dev", "ann", 2);
        assertThat(graph.merge(TRUSTED, MergeRequest.of("dev", Branch.MAIN, "ann")))
                .isInstanceOf(MergeOutcome.Merged.class);
        // it has held the base for both
        graph.deleteBranch("older");
        store.collect();

        assertThat(graph.merge(TRUSTED, MergeRequest.of("dev", "fork", "ann")))
                .isInstanceOf(MergeOutcome.Merged.class);

        assertThat(ageAt(new ViewAddress.Head("fork"), "ann")).isEqualTo("2");
        List.of("fork", "dev").forEach(graph::deleteBranch);
        store.collect();
        assertGone(base);
    }

    /** Allocation stands for work. */
    @Test
    void branchCostsTheSameBesideManyMergedOnes() {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        var bytes = new ArrayList<Long>();
        for (int i = 0; i < 300; i++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            for (String name : List.of("kept" + i, "deleted")) {
                graph.createBranch(CreateBranch.of(name, "ann"), new Branch.Quota(1_000, 1_000));
                age(name, "ann", name.equals("deleted") ? -i : i + 1);
                assertThat(graph.merge(TRUSTED, MergeRequest.of(name, Branch.MAIN, "ann")))
                        .isInstanceOf(MergeOutcome.Merged.class);
            }
            graph.deleteBranch("deleted");
            bytes.add(threads.getCurrentThreadAllocatedBytes() - before);
        }
        assertThat(Collections.min(bytes.subList(290, 300)))
                .isLessThan(2 * Collections.min(bytes.subList(10, 20)));
    }

    @Test
    void transactionThatReadsAHeadConflictsWithTheNextCommit() {
        graph.createBranch(CreateBranch.of("dev", "ann"));
        var heads = new ArrayList<CommitTimestamp>();
        var _ =
                store.transact(tx -> {
                    heads.add(graph.head(tx, "dev"));
                    if (heads.size() == 1) {
                        CompletableFuture.runAsync(() -> age("dev", "ann", 1)).join();
                    }
                    graph.deleteBranch(tx, "dev");
                    return true;
                });
        assertThat(heads).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void K11_deletedGraphKeepsNothing() {
        age(Branch.MAIN, "ann", 1);
        graph.createBranch(CreateBranch.of("dev", "ann"));
        CommitTimestamp fork = graph.branch("dev").fork();
        age(Branch.MAIN, "ann", 2);
        new DeletedGraphs(store, graphs).delete(graph.id());
        store.collect();
        assertGone(fork);
    }

    @Test
    void blameTakesNoRowForNewWhoseSchemaACommitHasChanged() {
        CommitTimestamp written = age(Branch.MAIN, "ann", 1);
        age(Branch.MAIN, "bob", 1);
        graph.createBranch(CreateBranch.of("dev", "ann"));
        var wider =
                Schemas.parse("g.pg", "node P { name: String @key age: I64? n: I64 @default(1) }");
        store.transact(tx -> graph.changeSchema(TRUSTED, tx, "dev", wider, Optional.empty(), "a"));
        var noBob =
                new Row.NodeRow(
                        PLACE,
                        RowOperation.DELETE,
                        "P",
                        Optional.empty(),
                        Optional.empty(),
                        Map.of("name", "bob"));
        var _ = graph.write(TRUSTED, WriteRequest.of("dev", List.of(noBob), "ann")).orThrow();
        var _ = graph.merge(TRUSTED, MergeRequest.of("dev", Branch.MAIN, "ann"));
        graph.deleteBranch("dev");
        // It inserts a row, and takes the default away again.
        var _ =
                graph.merge(
                        TRUSTED,
                        new MergeRequest(
                                MergeRequest.Source.REVERT,
                                graph.head(Branch.MAIN).toString(),
                                Branch.MAIN,
                                Map.of(),
                                Optional.empty(),
                                MergeRequest.Heads.ANY,
                                "",
                                "eve",
                                Optional.empty()));
        age(Branch.MAIN, "cy", 1);
        store.collect();

        assertThat(ageAt(ViewAddress.MAIN, "bob")).isEqualTo("1");
        assertThat(graph.blame(ViewAddress.MAIN, EntityKey.NodeKey.of("P", "ann")).values())
                .isNotEmpty()
                .allMatch(origin ->
                        origin.commit().stream().allMatch(each -> each.id().equals(written)));
    }
}
