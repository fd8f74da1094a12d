package dev.hedgerow.columns;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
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
import dev.hedgerow.harness.Scale;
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
import org.junit.jupiter.params.provider.CsvSource;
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
    private static final String GENERATED =
            """
            node Account { name: String }
            node Role { name: String @key }
            edge HAS: Account -> Role %s { level: I64? }
            """;
    private static final String LINK = NODES + " CREATE (a)-[:HAS]->(r)";
    private static final String CREATE =
            "MERGE (r:Role {name: 'root'}) CREATE (:Account {name: 'mallory'})-[:HAS]->(r)";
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
                isBulk
                        ? new LoadRequest.Limits(folder, -1, 2_000, 2)
                        : LoadRequest.Limits.temporary();
        var request = new CreateGraph("default", "g" + graphs++, schema, "g.pg", "ann");
        return new OpenStore(
                store,
                new Graphs(store, environment, limits).create(request),
                new GraphVersions(environment.clock(), 64 << 20),
                environment);
    }

    /** Prepares a deletion and a re-index, and returns the merge into main that combines them. */
    private static MergeRequest prepare(OpenStore test, Route route, Case given) {
        return prepare(test, route, given, GRANT, GRANT);
    }

    private static MergeRequest prepare(
            OpenStore test, Route route, Case given, String grant, String again) {
        test.run("main", grant);
        test.run("main", given.deletion());
        CommitTimestamp before = test.graph().head("main");
        test.run("main", grant);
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
            var _ = test.graph().revertTo(TRUSTED, undo, _ -> {}).orThrow();
        } else {
            test.run(isReversed ? "main" : "dev", given.deletion());
        }
        test.run(isReversed ? "dev" : "main", given.reindex());
        test.run(isReversed ? "dev" : "main", again);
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
        assertThat(test.graph().merge(TRUSTED, merge))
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
                assertThat(test.graph().merge(TRUSTED, merge))
                        .isInstanceOf(MergeOutcome.Conflicts.class);

                boolean deletes = takesTheirs != (route == Route.MERGE_INTO_DELETION);
                Resolution side = takesTheirs ? new Resolution.Theirs() : new Resolution.Ours();
                assertMerges(
                        test,
                        merge.otherwise(side),
                        deletes && deletesNode ? 0 : 1,
                        deletes ? 0 : 1);
                if (merge.source() == Source.BRANCH) {
                    assertThat(test.graph().merge(TRUSTED, merge))
                            .isInstanceOf(MergeOutcome.UpToDate.class);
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

    /** A right that is created again under another id, with the number of its conflicts. */
    private record Copy(String schema, String grant, String again, Case given, int conflicts) {}

    private static List<Copy> copies() {
        String multi = GENERATED.formatted("@multi");
        var ofEdge = new Case(REVOKE, REVOKE);
        var ofNode = new Case(REMOVE, CLEAR);
        return List.of(
                new Copy(Schemas.OPEN, GRANT, LINK, ofEdge, 1),
                new Copy(Schemas.OPEN, LINK, GRANT, ofEdge, 1),
                new Copy(Schemas.OPEN, LINK, LINK, new Case(REVOKE, CLEAR), 1),
                new Copy(Schemas.OPEN, GRANT, CREATE, new Case(REVOKE, REMOVE), 1),
                new Copy(Schemas.OPEN, LINK, LINK, ofNode, 2),
                new Copy(Schemas.OPEN, CREATE, CREATE, ofNode, 2),
                new Copy(multi, LINK, LINK, ofEdge, 1),
                new Copy(multi, CREATE, CREATE, ofNode, 2),
                new Copy(GENERATED.formatted(""), GRANT, CREATE, new Case(REVOKE, REMOVE), 1));
    }

    @ParameterizedTest
    @EnumSource
    void deletionConflictsWithAnEqualRowUnderANewIdUntilASideIsChosen(Route route) {
        int combination = List.of(Route.values()).indexOf(route);
        for (Copy copy : copies()) {
            for (boolean takesTheirs : List.of(true, false)) {
                // the short tier runs each combination on one route
                if (combination++ % Route.values().length >= Scale.of(Route.values().length)) {
                    continue;
                }
                OpenStore test = create(copy.schema());
                MergeRequest merge = prepare(test, route, copy.given(), copy.grant(), copy.again());
                assertThat(conflicts(test, merge))
                        .as("%s", copy)
                        .hasSize(copy.conflicts())
                        .allMatch(each -> each.kind() == MergeConflict.Kind.DELETED_AND_CHANGED);
                assertThat(test.graph().merge(TRUSTED, merge))
                        .isInstanceOfSatisfying(
                                MergeOutcome.Conflicts.class,
                                found -> assertThat(found.total()).isEqualTo(copy.conflicts()));

                boolean deletes = takesTheirs != (route == Route.MERGE_INTO_DELETION);
                Resolution side = takesTheirs ? new Resolution.Theirs() : new Resolution.Ours();
                int accounts = deletes && copy.given().deletion().equals(REMOVE) ? 0 : 1;
                assertMerges(test, merge.otherwise(side), accounts, deletes ? 0 : 1);
                if (merge.source() == Source.BRANCH) {
                    assertThat(test.graph().merge(TRUSTED, merge))
                            .isInstanceOf(MergeOutcome.UpToDate.class);
                    assertThat(test.graph().merge(TRUSTED, MergeRequest.of("main", "dev", "ann")))
                            .isInstanceOfAny(
                                    MergeOutcome.Merged.class, MergeOutcome.UpToDate.class);
                    assertThat(test.run("dev", "RETURN COUNT { ()-[:HAS]->() }"))
                            .hasToString(deletes ? "[[0]]" : "[[1]]");
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void discardedCopyOfANodeTakesItsOtherRelationshipsAlong(Route route) {
        OpenStore test = create(Schemas.OPEN);
        String again = CREATE + " WITH r MATCH (a:Account) CREATE (a)<-[:HAS {level: 1}]-(r)";
        MergeRequest merge = prepare(test, route, new Case(REMOVE, REMOVE), CREATE, again);
        assertThat(conflicts(test, merge))
                .extracting(MergeConflict::problem)
                .hasSize(2)
                .allMatch(problem -> problem.contains("created again under a new id"))
                .anyMatch(problem -> problem.endsWith("the choice includes its 2 relationships"));
        Resolution deletion =
                route == Route.MERGE_INTO_DELETION
                        ? new Resolution.Ours()
                        : new Resolution.Theirs();
        assertThat(test.graph().merge(TRUSTED, merge.otherwise(new Resolution.Base())))
                .isNotInstanceOfAny(MergeOutcome.Merged.class, MergeOutcome.UpToDate.class);
        assertMerges(test, merge.otherwise(deletion), 0, 0);
    }

    @ParameterizedTest
    @EnumSource
    void copyOfARelationshipAtADeletedNodeHasOneConflict(Route route) {
        OpenStore test = create(Schemas.OPEN);
        MergeRequest merge = prepare(test, route, new Case(REMOVE, REVOKE), LINK, LINK);
        boolean isReversed = route == Route.MERGE_INTO_DELETION;
        // a relationship of the target branch also gives its deleted node a conflict
        assertThat(test.graph().merge(TRUSTED, merge))
                .isInstanceOfSatisfying(
                        MergeOutcome.Conflicts.class,
                        found -> assertThat(found.total()).isEqualTo(isReversed ? 1 : 2));
        Resolution deletion = isReversed ? new Resolution.Ours() : new Resolution.Theirs();
        assertMerges(test, merge.otherwise(deletion), 0, 0);
    }

    /** Both branches delete all rights of the base, and create some again. */
    @ParameterizedTest
    @CsvSource({"1, 0, 0, 0", "1, 1, 1, 0", "1, 2, 1, 0", "1, 3, 0, 3", "2, 2, 1, 1", "2, 0, 1, 1"})
    void copiesConflictIfTheOtherSideHasFewerThanTheBase(
            int base, int ours, int theirs, int conflicts) {
        OpenStore test = create(GENERATED.formatted("@multi"));
        String links = NODES + " WITH a, r UNWIND range(1, %d) AS i CREATE (a)-[:HAS]->(r)";
        test.run("main", links.formatted(base));
        test.graph().createBranch(CreateBranch.of("dev", "ann"));
        test.run("main", REVOKE);
        test.run("main", links.formatted(ours));
        test.run("dev", REVOKE);
        test.run("dev", links.formatted(theirs));
        assertThat(conflicts(test, MERGE)).hasSize(conflicts);
    }

    @ParameterizedTest
    @ValueSource(strings = {NODES + " CREATE (a)<-[:HAS]-(r)", CREATE})
    void rowWithOtherEndsIsNoCopy(String other) {
        OpenStore test = create(Schemas.OPEN);
        MergeRequest merge = prepare(test, Route.MERGE_OF_DELETION, CASES.getFirst(), LINK, other);
        assertMerges(test, merge, other.equals(CREATE) ? 2 : 1, 1);
    }

    @Test
    void relationshipWithOtherValuesBetweenTheSameNodesIsAConflict() {
        OpenStore test = create(Schemas.OPEN);
        String other = NODES + " CREATE (a)-[:HAS {level: 1}]->(r)";
        MergeRequest merge = prepare(test, Route.MERGE_OF_DELETION, CASES.getFirst(), LINK, other);
        assertThat(conflicts(test, merge)).hasSize(1);
        test.run("main", "MATCH (a)-[old:HAS]->(r) DELETE old CREATE (a)-[:HAD {level: 1}]->(r)");
        assertThat(conflicts(test, merge)).as("another type").isEmpty();
    }

    @Test
    void copyIsFoundWithSeveralMergeBases() {
        OpenStore test = create(Schemas.OPEN);
        test.run("main", LINK);
        for (String branch : List.of("dev", "one", "two")) {
            test.graph().createBranch(CreateBranch.of(branch, "ann"));
        }
        for (String feature : List.of("one", "two")) {
            test.run(feature, "CREATE (:Note)");
            for (String into : List.of("main", "dev")) {
                assertThat(test.graph().merge(TRUSTED, MergeRequest.of(feature, into, "ann")))
                        .isInstanceOf(MergeOutcome.Merged.class);
            }
        }
        test.run("dev", REVOKE);
        test.run("main", REVOKE);
        test.run("main", LINK);
        assertThat(conflicts(test, MERGE)).hasSize(1);
        assertMerges(test, MERGE.otherwise(new Resolution.Theirs()), 1, 0);
    }

    @Test
    void revertOfAReindexDoesNotBringBackADeletedEntity() {
        OpenStore test = create(Schemas.OPEN);
        test.run("main", GRANT);
        test.run("main", REVOKE + " WITH 1 AS one " + GRANT);
        MergeRequest revert = ofCommit(test.graph().head("main"), Source.REVERT);
        test.run("main", REVOKE);
        assertThat(test.graph().merge(TRUSTED, revert)).isInstanceOf(MergeOutcome.Conflicts.class);
    }

    @Test
    void baseCannotResolveTheConflictBecauseNeitherSideHasItsEntity() {
        OpenStore test = create(Schemas.OPEN);
        MergeRequest merge = prepare(test, Route.MERGE_OF_DELETION, CASES.getFirst());
        assertThat(test.graph().merge(TRUSTED, merge.otherwise(new Resolution.Base())))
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
