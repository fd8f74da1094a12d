package dev.hedgerow.columns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.graph.MergeRequest.Source;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A deletion takes effect or conflicts, also if the other side has created the row again. */
@ParameterizedClass(name = "bulk: {0}")
@ValueSource(booleans = {false, true})
final class DeletionMergeTest {
    private static final String TYPED =
            """
            node Account { name: String @key }
            node Role { name: String @key }
            edge HAS: Account -> Role {}
            """;
    private static final String NODES =
            "MERGE (a:Account {name: 'mallory'}) MERGE (r:Role {name: 'root'})";
    private static final String GRANT = NODES + " MERGE (a)-[:HAS]->(r)";
    private static final String REVOKE = "MATCH ()-[r:HAS]->() DELETE r";
    private static final String REMOVE = "MATCH (a:Account) DETACH DELETE a";
    private static final String CLEAR = "MATCH (n) DETACH DELETE n";
    private static final MergeRequest MERGE = MergeRequest.of("dev", "main", "ann");

    private final Environment environment = Environment.system();
    private final Store store =
            Stores.open(new MemoryDisk(environment.clock()).attach(), environment);
    @Parameter private boolean isBulk;
    @TempDir private Path folder;
    private int graphs;

    /** How a deletion meets the row that was created again. */
    enum Route {
        MERGE_OF_DELETION,
        MERGE_INTO_DELETION,
        PICK_OF_DELETION,
        REVERT_OF_CREATION,
        UNDO_OF_CREATION
    }

    /**
     * @param deletion removes the right
     * @param reindex removes what {@link #GRANT} then creates again
     */
    private record Case(String deletion, String reindex) {}

    private static final List<Case> CASES =
            List.of(new Case(REVOKE, REVOKE), new Case(REVOKE, CLEAR), new Case(REMOVE, CLEAR));

    @AfterEach
    void close() {
        store.close();
    }

    private OpenStore create(String schema) {
        var limits =
                isBulk ? new LoadRequest.Limits(folder, -1, 2_000) : LoadRequest.Limits.temporary();
        var request = new CreateGraph("default", "g" + graphs++, schema, "g.pg", "ann");
        return new OpenStore(
                store,
                new Graphs(store, environment, limits).create(request),
                new GraphVersions(environment.clock(), 64 << 20),
                environment);
    }

    /** Prepares a deletion and a re-index, and returns the merge into main that combines them. */
    private static MergeRequest prepare(OpenStore test, Route route, Case given) {
        test.run("main", GRANT);
        test.run("main", given.deletion());
        CommitTimestamp before = test.graph().head("main");
        test.run("main", GRANT);
        CommitTimestamp creation = test.graph().head("main");
        test.graph().createBranch(CreateBranch.of("dev", "ann"));
        boolean isReversed = route == Route.MERGE_INTO_DELETION;
        if (route == Route.UNDO_OF_CREATION) {
            var undo =
                    new MergeRequest.RevertTo(
                            "dev",
                            new ViewAddress.AtCommit(before),
                            Optional.empty(),
                            "",
                            "ann",
                            Optional.empty());
            var _ = test.graph().revertTo(undo, _ -> {}).orThrow();
        } else {
            test.run(isReversed ? "main" : "dev", given.deletion());
        }
        test.run(isReversed ? "dev" : "main", given.reindex());
        test.run(isReversed ? "dev" : "main", GRANT);
        return switch (route) {
            case PICK_OF_DELETION -> ofCommit(test.graph().head("dev"), Source.CHERRY_PICK);
            case REVERT_OF_CREATION -> ofCommit(creation, Source.REVERT);
            case MERGE_OF_DELETION, MERGE_INTO_DELETION, UNDO_OF_CREATION -> MERGE;
        };
    }

    private static MergeRequest ofCommit(CommitTimestamp commit, Source source) {
        return MergeRequest.of(commit.toString(), "main", "ann").source(source);
    }

    private static List<MergeConflict> conflicts(OpenStore test, MergeRequest request) {
        return test.graph().previewMerge(request, MergePreview.Page.FIRST).conflicts();
    }

    /** Checks the accounts and rights that main has after the merge. */
    private static void assertMerges(OpenStore test, MergeRequest merge, int accounts, int rights) {
        assertThat(test.graph().merge(merge))
                .isInstanceOfAny(MergeOutcome.Merged.class, MergeOutcome.UpToDate.class);
        assertThat(test.run("main", "RETURN COUNT { (:Account) }, COUNT { ()-[:HAS]->() }"))
                .hasToString("[[%d, %d]]", accounts, rights);
    }

    @ParameterizedTest
    @EnumSource
    void deletionConflictsWithARecreatedEntityUntilASideIsChosen(Route route) {
        for (Case given : CASES) {
            for (boolean takesTheirs : List.of(true, false)) {
                OpenStore test = create(Schemas.OPEN);
                MergeRequest merge = prepare(test, route, given);
                boolean deletesNode = given.deletion().equals(REMOVE);
                assertThat(conflicts(test, merge))
                        .as("%s", given)
                        .hasSize(deletesNode ? 2 : 1)
                        .allMatch(each -> each.kind() == MergeConflict.Kind.DELETED_AND_CHANGED)
                        .allMatch(each -> each.problem().contains("deleted and created again"));
                assertThat(test.graph().merge(merge)).isInstanceOf(MergeOutcome.Conflicts.class);

                boolean deletes = takesTheirs != (route == Route.MERGE_INTO_DELETION);
                Resolution side = takesTheirs ? new Resolution.Theirs() : new Resolution.Ours();
                assertMerges(
                        test,
                        merge.otherwise(side),
                        deletes && deletesNode ? 0 : 1,
                        deletes ? 0 : 1);
                if (merge.source() == Source.BRANCH) {
                    assertThat(test.graph().merge(merge)).isInstanceOf(MergeOutcome.UpToDate.class);
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void deletionTakesEffectOnAnEqualRowOfATypedGraph(Route route) {
        for (Case given : CASES) {
            OpenStore test = create(TYPED);
            MergeRequest merge = prepare(test, route, given);
            assertMerges(test, merge, given.deletion().equals(REMOVE) ? 0 : 1, 0);
        }
    }

    @Test
    void revertOfAReindexDoesNotBringBackADeletedEntity() {
        OpenStore test = create(Schemas.OPEN);
        test.run("main", GRANT);
        test.run("main", REVOKE + " WITH 1 AS one " + GRANT);
        MergeRequest revert = ofCommit(test.graph().head("main"), Source.REVERT);
        test.run("main", REVOKE);
        assertThat(test.graph().merge(revert)).isInstanceOf(MergeOutcome.Conflicts.class);
    }

    @Test
    void baseCannotResolveTheConflictBecauseNeitherSideHasItsEntity() {
        OpenStore test = create(Schemas.OPEN);
        MergeRequest merge = prepare(test, Route.MERGE_OF_DELETION, CASES.getFirst());
        assertThat(test.graph().merge(merge.otherwise(new Resolution.Base())))
                .isNotInstanceOfAny(MergeOutcome.Merged.class, MergeOutcome.UpToDate.class);
    }

    @Test
    void creationAfterAMergedDeletionDoesNotConflict() {
        OpenStore test = create(Schemas.OPEN);
        test.run("main", GRANT);
        test.graph().createBranch(CreateBranch.of("dev", "ann"));
        test.run("dev", REVOKE);
        assertMerges(test, MERGE, 1, 0);
        test.run("main", GRANT);
        test.run("dev", "CREATE (:Note)");
        assertMerges(test, MERGE, 1, 1);
    }
}
