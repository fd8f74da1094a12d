package dev.hedgerow.columns;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.TestEngine;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The target of a merge shares the version of the merged branch only if both have the same rows.
 */
class FastForwardTest {
    private static final MergeRequest MERGE = MergeRequest.of("dev", "main", "ann");
    private static final String ALL =
            "MATCH (n) OPTIONAL MATCH (n)-[r]->(m) RETURN n.k, labels(n), n.v, type(r), m.k ORDER BY n.k, m.k";

    private final Environment environment = Environment.system();
    private final Store store =
            Stores.open(new MemoryDisk(environment.clock()).attach(), environment);
    private final OpenStore open = OpenStore.create(store, versions(), "g", "");

    @BeforeEach
    void fork() {
        var _ = open.run("main", "UNWIND range(1, 4) AS k MERGE (:P {k: k})");
        open.graph().createBranch(CreateBranch.of("dev", "ann"));
        var _ =
                open.run(
                        "dev",
                        "MATCH (a {k: 1}), (b {k: 2}) SET a.v = 1, a:Q CREATE (a)-[:R]->(b)");
        var _ = open.run("dev", "MATCH (n {k: 3}) DELETE n");
        var _ = open.version("dev");
    }

    @AfterEach
    void close() {
        store.close();
    }

    private GraphVersions versions() {
        return new GraphVersions(environment.clock(), 64 << 20);
    }

    /**
     * Merges, compares the head with a scan of the store, and returns whether it had to be derived.
     */
    private boolean isDerivedAfter(MergeRequest request) {
        return isDerivedAfter(request, TRUSTED);
    }

    private boolean isDerivedAfter(MergeRequest request, CommitPolicy policy) {
        open.versions()
                .adopt(
                        open.graph(),
                        "main",
                        (MergeOutcome.Merged) open.graph().merge(policy, request));
        long before = open.versions().statistics().derived();
        assertThat(open.run("main", ALL))
                .isEqualTo(
                        new OpenStore(store, open.graph(), versions(), environment)
                                .run("main", ALL));
        return open.versions().statistics().derived() > before;
    }

    @Test
    void targetThatHasNotMovedSharesTheVersionOfTheBranch() {
        assertThat(isDerivedAfter(MERGE)).isFalse();
        assertThat(open.run("main", ALL)).isEqualTo(open.run("dev", ALL));
    }

    @Test
    void targetThatHasMovedKeepsItsCommit() {
        var _ = open.run("main", "MATCH (n {k: 4}) SET n.v = 4");

        assertThat(isDerivedAfter(MERGE)).isTrue();
    }

    @Test
    void commitDuringTheMergeIsNotHidden() {
        var isFirst = new AtomicBoolean(true);

        assertThat(
                        isDerivedAfter(
                                MERGE,
                                CommitPolicy.of(_ -> {
                                    if (isFirst.getAndSet(false)) {
                                        var _ = open.run("main", "MATCH (n {k: 4}) SET n.v = 4");
                                    }
                                })))
                .isTrue();
        assertThat(open.run("main", "MATCH (n {k: 4}) RETURN n.v")).hasToString("[[4]]");
    }

    @Test
    void commitOfTheBranchAfterTheMergeDoesNotReachTheTarget() {
        var merged = (MergeOutcome.Merged) open.graph().merge(TRUSTED, MERGE);
        var _ = open.run("dev", "MATCH (n {k: 4}) SET n.v = 4");
        var _ = open.version("dev");

        open.versions().adopt(open.graph(), "main", merged);

        assertThat(open.run("main", "MATCH (n {k: 4}) RETURN n.v")).hasToString("[[null]]");
    }

    @Test
    void commitOnARecreatedBranchDoesNotHideWhatThatInherits() {
        open.graph().createBranch(CreateBranch.of("again", "ann"));
        var writable = new WritableVersion(open.version("again"), environment);
        var _ =
                TestEngine.run(
                        new Cypher(environment)
                                .prepare("CREATE (:New {k: 9})", open.version("again").data()),
                        writable.data(),
                        Map.of());
        WritableVersion.Changes changes = writable.finish();
        var _ = open.run("main", "MATCH (n {k: 4}) SET n.v = 4");
        open.graph().deleteBranch("again");
        open.graph().createBranch(CreateBranch.of("again", "ann"));

        open.versions()
                .adopt(
                        open.graph(),
                        "again",
                        changes.version(),
                        open.commit("again", changes).orThrow());

        assertThat(open.run("again", "MATCH (n {k: 4}) RETURN n.v")).hasToString("[[4]]");
    }
}
