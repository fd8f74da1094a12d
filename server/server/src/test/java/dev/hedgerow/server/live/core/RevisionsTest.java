package dev.hedgerow.server.live.core;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.graph.Graph;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.store.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Any commit that can be queried also works with export, diff, log, history, fork and revert. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RevisionsTest {
    private static final String SCHEMA =
            "node Tea { name: String @key }\nedge LIKE: Tea -> Tea {}\n";

    private LiveServer server;
    private Path folder;
    private String name = "";
    private String graph = "";
    private boolean isOpen;
    private int serial;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        this.folder = folder;
        server = new LiveServer(folder);
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private void restart() throws IOException {
        server.close();
        server = new LiveServer(folder);
    }

    private void create(boolean open) {
        isOpen = open;
        name = "g" + serial++;
        graph = "/v1/graphs/" + name;
        ok(
                server.post(
                        "/v1/graphs",
                        open ? Map.of("name", name) : Map.of("name", name, "schema", SCHEMA)));
    }

    private List<String> column(String at, String cypher) {
        return ok(server.cypher(server.token(), name, at, cypher))
                .json()
                .get("rows")
                .valueStream()
                .map(row -> row.get(0).asString())
                .toList();
    }

    /** Adds a node with a relationship, because a diff reads the captions of its ends. */
    private String write(String branch, String tea) {
        var _ = column(branch, "CREATE (t:Tea {name: '%s'})-[:LIKE]->(t)".formatted(tea));
        return ok(server.get(graph + "/log?on=" + branch))
                .json()
                .at("/commits/0/commit")
                .asString();
    }

    private void fork(String branch, String from) {
        ok(server.post(graph + "/branches", Map.of("name", branch, "from", from)));
    }

    private void delete(String branch) {
        ok(server.delete(graph + "/branches/" + branch));
    }

    /** Commits elsewhere, so that the next protected timestamp is not that of a commit. */
    private void advanceStore() {
        ok(server.post("/v1/graphs", Map.of("name", "other" + serial++)));
    }

    private void expireHistory() {
        Store store = server.runtime().core().store();
        Graph open = server.runtime().core().graphs().find("default", name).orElseThrow();
        store.transact(tx -> {
            Store.Scope.find(tx, open.keys()).orElseThrow().retain(tx, Optional.of(Duration.ZERO));
            return open;
        });
        var _ = store.collect();
    }

    /**
     * @param at shows the commit, which has added Sencha, the only node
     */
    private void assertReadable(String at, String commit) {
        assertThat(column(at, "MATCH (t:Tea) RETURN t.name")).containsExactly("Sencha");
        assertThat(ok(server.get(graph + "/export?at=" + at)).body())
                .contains("Sencha")
                .doesNotContain("Assam");
        assertThat(server.get(graph + "/export?format=csv&at=" + at).body()).contains("Sencha");
        assertThat(ok(server.get(graph + "/diff?to=main&from=" + at)).body()).contains("Assam");
        assertThat(
                        column(
                                "main",
                                "CALL hedgerow.diff('main', '%s') YIELD before WHERE before.name IS NOT NULL RETURN before.name"
                                        .formatted(at)))
                .contains("Assam");
        assertThat(
                        ok(server.get(graph + "/log?on=" + at))
                                .json()
                                .at("/commits/0/commit")
                                .asString())
                .isEqualTo(commit);
        assertThat(column(at, "CALL hedgerow.log() YIELD commit RETURN commit")).startsWith(commit);
        assertThat(column(at, "MATCH (t) CALL hedgerow.history(t) YIELD commit RETURN commit"))
                .containsExactly(commit);
        String key = isOpen ? column(at, "MATCH (t) RETURN elementId(t)").getFirst() : "Sencha";
        assertThat(ok(server.get(graph + "/nodes/Tea/%s/history?on=%s".formatted(key, at))).body())
                .contains(commit);
        String branch = "copy" + serial++;
        fork(branch, at);
        var _ = write(branch, "Oolong");
        ok(server.post(graph + "/revert-to", Map.of("on", branch, "at", commit)));
        assertThat(column(branch, "MATCH (t:Tea) RETURN t.name")).containsExactly("Sencha");
        delete(branch);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void commitOfADeletedBranchIsNotReadFromItsNamesake(boolean open) throws IOException {
        create(open);
        fork("draft", "main");
        String commit = write("draft", "Sencha");
        fork("fork", "draft");
        var _ = write("draft", "Matcha");
        var _ = write("main", "Assam");
        delete("draft");
        assertReadable(commit, commit);

        fork("draft", "main");
        var _ = write("draft", "Ceylon");
        assertReadable(commit, commit);
        String sinceThen = "CALL hedgerow.diff(datetime()) YIELD after RETURN count(*)";
        assertThat(column(commit, sinceThen)).containsExactly("0");

        expireHistory();
        restart();
        assertReadable(commit, commit);
        assertReadable("fork", commit);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void commitOfATagOutlastsTheRetention(boolean open) {
        create(open);
        String commit = write("main", "Sencha");
        advanceStore();
        ok(server.post(graph + "/tags", Map.of("name", "v1")));
        var _ = write("main", "Assam");
        expireHistory();
        assertReadable("v1", commit);
        assertReadable(commit, commit);

        ok(server.post(graph + "/tags", Map.of("name", "v2", "at", commit)));
        ok(server.delete(graph + "/tags/v1"));
        expireHistory();
        assertReadable(commit, commit);

        ok(server.delete(graph + "/tags/v2"));
        expireHistory();
        assertThat(server.get(graph + "/export?at=" + commit).code()).isEqualTo("history_gone");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void ancestorsAndAbbreviationsNameCommits(boolean open) {
        create(open);
        String commit = write("main", "Sencha");
        String next = write("main", "Assam");
        fork("dev", "main");
        var _ = write("dev", "Matcha");
        String abbreviated = "co_" + commit.substring(7);
        for (String at :
                List.of(
                        "main~",
                        "dev~2",
                        "dev~1~1",
                        next + "~1",
                        abbreviated,
                        "dev@" + abbreviated)) {
            assertReadable(at, commit);
        }
        assertThat(server.get(graph + "/log?on=main~3").body())
                .contains("commit_not_found", "ends at main~2");
        assertThat(server.get(graph + "/log?on=main~x").code()).isEqualTo("invalid_request");
        assertThat(server.get(graph + "/log?on=co_zzzzzzzzz").code()).isEqualTo("commit_not_found");
        assertThat(server.post(graph + "/branches", Map.of("name", abbreviated)).code())
                .isEqualTo("invalid_request");

        String names = "MATCH (t:Tea) RETURN t.name ORDER BY t.name";
        String review = ok(server.post(graph + "/reviews", Map.of("from", "dev"))).text("id");
        ok(server.post(graph + "/cherry-pick", Map.of("commit", "dev")));
        assertThat(server.get(graph + "/reviews/" + review).text("state")).isEqualTo("open");
        assertThat(column("main~", names)).containsExactly("Assam", "Sencha");
        for (int retry = 0; retry < 2; retry++) {
            ok(server.post(graph + "/revert", Map.of("commit", "main~1"), "Idempotency-Key", name));
        }
        assertThat(column("main", names)).containsExactly("Matcha", "Sencha");
        ok(server.post(graph + "/release", Map.of("action", "promote", "commit", abbreviated)));
        assertThat(column("main", names)).containsExactly("Sencha");
    }

    @Test
    void tagKeepsACommitThatWasOlderThanTheRetentionAlready() {
        create(true);
        String commit = write("main", "Sencha");
        expireHistory();
        ok(server.post(graph + "/tags", Map.of("name", "v1")));
        var _ = write("main", "Assam");
        expireHistory();
        assertReadable(commit, commit);
    }

    @Test
    void releaseOfAnInheritedCommitOutlastsTheNameOfItsBranch() throws IOException {
        create(true);
        fork("draft", "main");
        String commit = write("draft", "Sencha");
        var _ = write("draft", "Matcha");
        fork("live", "draft");
        var promotion = Map.of("action", "promote", "branch", "live", "commit", commit);
        ok(server.post(graph + "/release", promotion));
        var _ = write("main", "Assam");
        delete("draft");
        fork("draft", "main");
        expireHistory();
        restart();
        assertThat(column("live", "MATCH (t:Tea) RETURN t.name")).containsExactly("Sencha");
        assertReadable(commit, commit);
    }

    @Test
    void mergedReviewIsNotShownOrUndoneOnANamesakeOfItsTarget() {
        create(true);
        fork("staging", "main");
        fork("feature", "staging");
        var _ = write("feature", "Sencha");
        var request = Map.of("from", "feature", "into", "staging");
        String review =
                graph + "/reviews/" + ok(server.post(graph + "/reviews", request)).text("id");
        ok(server.post(review + "/merge", Map.of()));
        fork("keeper", "staging");
        delete("staging");
        var _ = write("main", "Assam");
        fork("staging", "main");
        for (var answer :
                List.of(server.get(review + "/changes"), server.post(review + "/undo", Map.of()))) {
            assertThat(answer.code()).as(answer.body()).isEqualTo("branch_not_found");
        }
    }
}
