package dev.hedgerow.columns;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cypher.TestEngine;
import dev.hedgerow.graph.Statement;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A commit believes its statement only about rows that nobody has changed since. */
class PremisesTest {
    private static final String LINK = "MATCH (a:A), (b:B) CREATE (a)-[:R]->(b)";

    private final Environment environment = Environment.system();
    private final Store store =
            Stores.open(new MemoryDisk(environment.clock()).attach(), environment);
    private final OpenStore open =
            OpenStore.create(store, new GraphVersions(environment.clock(), 16 << 20), "g", "");

    @BeforeEach
    void fill() {
        var _ = open.run("main", "CREATE (:A {n: 1}), (:B)");
    }

    @AfterEach
    void close() {
        store.close();
    }

    private WritableVersion.Changes draft(String cypher) {
        var writable = new WritableVersion(open.version("main"), environment);
        var _ = TestEngine.rows(writable.data(), cypher);
        return writable.finish();
    }

    /** Without a read set, so that only the validator stands between the rows and the store. */
    private WriteOutcome commit(WritableVersion.Changes changes, CommitTimestamp at, long epoch) {
        var reads = new Statement.ReadSet(at, Set.of(), List.of(), List.of(), List.of());
        return open.graph()
                .commit(
                        TRUSTED,
                        new Statement.Write(
                                new Statement("", reads),
                                "main",
                                changes.version().schema().version(),
                                epoch,
                                changes.rows(),
                                changes.unchanged(),
                                "",
                                "ann",
                                Optional.empty()),
                        Runnable::run);
    }

    private WriteOutcome commit(WritableVersion.Changes changes) {
        return commit(changes, changes.version().commit(), changes.version().epoch());
    }

    @Test
    void endThatWasUpdatedGetsItsRelationship() {
        var link = draft(LINK);
        var _ = open.run("main", "MATCH (a:A) SET a.n = 2");

        assertThat(commit(link)).isInstanceOf(WriteOutcome.Committed.class);
    }

    @Test
    void rowThatWasDeletedIsNeitherLinkedNorUpdated() {
        var link = draft(LINK);
        var update = draft("MATCH (a:A) SET a.n = 2");
        var _ = open.run("main", "MATCH (a:A) DELETE a");

        assertThat(commit(link)).isInstanceOf(WriteOutcome.Rejected.class);
        assertThat(commit(update)).isInstanceOf(WriteOutcome.Conflict.class);
        assertThat(open.run("main", "MATCH (n) RETURN count(n)")).containsExactly(List.of(1L));
    }

    @Test
    void deletionConflictsWithARelationshipThatItsStatementHasNotSeen() {
        var deletion = draft("MATCH (a:A) DELETE a");
        var _ = open.run("main", LINK);

        assertThat(commit(deletion)).isInstanceOf(WriteOutcome.Conflict.class);
        assertThat(open.run("main", "MATCH (:A)-[r]->(:B) RETURN count(r)"))
                .containsExactly(List.of(1L));
    }

    /** After an erasure the log does not name the row, as if the statement had run later. */
    @Test
    void statementOfAnotherEpochIsNotBelieved() {
        var update = draft("MATCH (a:A) SET a.n = 2");
        var _ = open.run("main", "MATCH (a:A) DELETE a");

        assertThat(commit(update, open.graph().head("main"), update.version().epoch() + 1))
                .isInstanceOf(WriteOutcome.Conflict.class);
    }

    @Test
    void writeWithoutEffectConflictsWithADeletionThatTheLogDoesNotShow() {
        var withoutEffect = draft("MATCH (a:A), (b:B) SET a.n = 7, b.n = 1 SET a.n = 1");
        var _ = open.run("main", "MATCH (a:A) DELETE a");

        assertThat(commit(withoutEffect, withoutEffect.version().commit(), 1))
                .isInstanceOf(WriteOutcome.Conflict.class);
    }

    @Test
    void rowsThatTheLogCannotVouchForAreComparedByTheirVersions() {
        var ofA = draft("MATCH (a:A) SET a.n = a.n + 1");
        var withoutEffect = draft("MATCH (a:A) SET a.n = 7 SET a.n = 1");
        var ofB = draft("MATCH (b:B) SET b.n = 1");
        var _ = open.run("main", "MATCH (a:A) SET a.n = 5");
        CommitTimestamp at = ofA.version().commit();

        assertThat(commit(ofA, at, 1)).isInstanceOf(WriteOutcome.Conflict.class);
        assertThat(commit(withoutEffect, at, 1)).isInstanceOf(WriteOutcome.Conflict.class);
        assertThat(commit(ofB, at, 1)).isInstanceOf(WriteOutcome.Committed.class);
    }
}
