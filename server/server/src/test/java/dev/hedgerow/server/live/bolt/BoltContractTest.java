package dev.hedgerow.server.live.bolt;

import static dev.hedgerow.server.live.BoltDrivers.code;
import static dev.hedgerow.server.live.BoltDrivers.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.server.live.BoltDrivers;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.neo4j.driver.Bookmark;
import org.neo4j.driver.Config;
import org.neo4j.driver.Driver;
import org.neo4j.driver.Session;
import org.neo4j.driver.SessionConfig;
import org.neo4j.driver.Transaction;
import org.neo4j.driver.TransactionConfig;

/** What Neo4j's drivers and libraries rely on: bookmarks, metadata, errors and byte arrays. */
@Timeout(120)
final class BoltContractTest {
    private static final String COUNT = "MATCH (n) RETURN count(n)";
    private static final AtomicInteger GRAPHS = new AtomicInteger();

    @TempDir static Path folder;
    private static LiveServer server;
    private static int port;

    private final BoltDrivers drivers = new BoltDrivers();
    private final String graph = "g" + GRAPHS.incrementAndGet();
    private final String path = "/v1/graphs/" + graph;
    private Driver admin;

    @BeforeAll
    static void start() throws IOException {
        server = new LiveServer(folder);
        port = server.openBolt(BoltLimits.DEFAULT);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void connect() {
        admin = drivers.connect(port, graph, server.token());
    }

    @AfterEach
    void closeDrivers() {
        drivers.close();
    }

    private static LiveServer.Answer ok(LiveServer.Answer answer) {
        assertThat(answer.status()).as(answer.body()).isLessThan(300);
        return answer;
    }

    private void create(String schema) {
        ok(server.post("/v1/graphs", Map.of("name", graph, "schema", schema)));
    }

    private String head() {
        return server.get(path + "/log").json().at("/commits/0/commit").asString();
    }

    private static String bookmark(Session session) {
        return session.lastBookmarks().iterator().next().value();
    }

    private String countAfter(String bookmark) {
        try (Session session =
                admin.session(
                        SessionConfig.builder()
                                .withBookmarks(Set.of(Bookmark.from(bookmark)))
                                .build())) {
            return rows(session, COUNT);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {COUNT, "MERGE (:A)"})
    void bookmarkWithoutChangesNamesTheCommitAndNeverLeavesARelease(String statement) {
        create("open");
        String empty = head();
        rows(admin, "CREATE (:A)");
        try (Session explicit = admin.session();
                Session implicit = admin.session()) {
            var _ = explicit.executeWrite(tx -> rows(tx, statement));
            rows(implicit, statement);
            assertThat(List.of(bookmark(explicit), bookmark(implicit)))
                    .allMatch(each -> each.endsWith(head()));

            ok(server.post(path + "/release", Map.of("action", "promote", "commit", empty)));

            assertThat(List.of(rows(explicit, COUNT), rows(implicit, COUNT))).containsOnly("[[0]]");
            assertThat(bookmark(explicit)).endsWith(empty);
        }
    }

    @Test
    void readsKeepTheWritesOfEveryDatabaseVisible() {
        create("open");
        rows(admin, "CREATE DATABASE `%s@b`".formatted(graph));
        ok(server.post(path + "/release", Map.of("action", "promote")));
        try (Session session = admin.session()) {
            rows(session, "CREATE ()");
            for (String view : List.of("main", "b", head(), "main")) {
                rows(session, "USE `%s@%s` RETURN 1".formatted(graph, view));
            }
            assertThat(List.of(rows(session, COUNT), rows(session, COUNT))).containsOnly("[[1]]");
        }
        assertThat(rows(admin, COUNT)).isEqualTo("[[0]]");
    }

    @Test
    void readRepeatsOnlyItsOwnWriteAndTheNewestOthers() {
        create("open");
        ok(server.post(path + "/release", Map.of("action", "promote")));
        String own;
        try (Session session = admin.session()) {
            rows(session, "CREATE ()");
            own = bookmark(session);
        }
        String prefix = own.substring(0, own.indexOf(":main:"));
        List<String> others =
                IntStream.range(0, 300)
                        .mapToObj(i ->
                                "%s:b%d:%s"
                                        .formatted(
                                                prefix, i, new CommitTimestamp(Long.MAX_VALUE - i)))
                        .toList();
        var sent = Bookmark.from(own + " " + String.join(" ", others.reversed()));

        try (Session session =
                admin.session(SessionConfig.builder().withBookmarks(Set.of(sent)).build())) {
            assertThat(rows(session, COUNT)).isEqualTo("[[1]]");
            assertThat(bookmark(session).split(" "))
                    .hasSize(101)
                    .contains(own)
                    .containsAll(others.subList(0, 99));
        }
    }

    @Test
    void bookmarkWithAMalformedPartIsRejected() {
        create("open");
        try (Session session = admin.session()) {
            rows(session, "CREATE ()");
            String valid = bookmark(session);

            assertThat(countAfter(valid.replace(":main:", ":other:"))).isEqualTo("[[1]]");
            assertThat(
                            List.of(
                                    valid.replace("gr_", "gr_!"),
                                    valid.replace(":main:", ":"),
                                    valid.replace(":main:", ":a!:"),
                                    valid + "-",
                                    valid + " ",
                                    "hedgerow:"))
                    .allSatisfy(each ->
                            assertThat(code(() -> countAfter(each)))
                                    .isEqualTo("ClientError.Transaction.InvalidBookmark"));
        }
    }

    @Test
    void metadataBelongsToItsTransaction() {
        create("open");
        var config = TransactionConfig.builder().withMetadata(Map.of("job", "nightly")).build();
        String call = "CALL tx.getMetaData() YIELD metadata RETURN metadata.job";
        try (Session session = admin.session()) {
            assertThat(session.<String>executeRead(tx -> rows(tx, call), config))
                    .isEqualTo("[[\"nightly\"]]");
            assertThat(session.run(call, config).single().get(0).asString()).isEqualTo("nightly");
            assertThat(rows(session, call)).isEqualTo("[[NULL]]");
        }
    }

    @Test
    void timeoutAtALockIsLockClientStopped() {
        create("open");
        String write = "MATCH (a:A) SET a.n = a.n + 1";
        rows(admin, "CREATE (:A {n: 0})");
        rows(admin, write);
        var config = TransactionConfig.builder().withTimeout(Duration.ofSeconds(2)).build();
        try (Session first = admin.session();
                Session second = admin.session();
                Transaction holder = first.beginTransaction()) {
            rows(holder, write);
            assertThat(code(() -> second.run(write, config).consume()))
                    .isEqualTo("ClientError.Transaction.LockClientStopped");
        }
    }

    @Test
    void missingDatabaseHasTheWordsThatLibrariesLookFor() {
        create("open");
        for (String name : List.of("absent", graph + "@absent")) {
            String words = "Database does not exist. Database name: '%s'".formatted(name);
            try (Session session = admin.session(SessionConfig.forDatabase(name))) {
                assertThatThrownBy(() -> rows(session, "RETURN 1")).hasMessageContaining(words);
            }
            assertThatThrownBy(() -> rows(admin, "DROP DATABASE `%s`".formatted(name)))
                    .hasMessageContaining(words);
        }
        Driver routed = drivers.connect("neo4j", port, graph, server.token(), Config.builder());
        try (Session session = routed.session(SessionConfig.forDatabase("absent"))) {
            assertThatThrownBy(() -> rows(session, "RETURN 1"))
                    .hasMessageContaining(
                            "Unable to get a routing table for database 'absent' because this database does not exist");
        }
    }

    @Test
    void missingParameterFailsARunButNeitherAPlanNorACheck() {
        create(LiveServer.TOWNS);
        String query = "MATCH (t:Town {code: $code}) RETURN $other";

        assertThatThrownBy(() -> rows(admin, query))
                .hasMessageContaining("Expected parameter(s): code, other");
        assertThat(server.cypher(server.token(), graph, "main", query).body())
                .contains("ParameterMissing");
        assertThat(rows(admin, "EXPLAIN " + query)).isEqualTo("[]");
        assertThat(
                        ok(server.post(path + "/query/check", Map.of("cypher", query)))
                                .json()
                                .get("problems"))
                .isEmpty();
    }

    @Test
    void guardRejectsACallerOfAnEmptyGraph() {
        create(LiveServer.TOWNS);
        assertThatThrownBy(() ->
                        rows(
                                admin,
                                "MATCH (t:Town) WHERE t.code = 'A' AND apoc.util.validatePredicate(true, 'FORBIDDEN', []) RETURN t"))
                .hasMessageContaining("FORBIDDEN");
    }

    @ParameterizedTest
    @ValueSource(strings = {"open", "node File { name: String @key\n content: Blob }"})
    void byteArrayIsAListOfSignedIntegers(String schema) {
        create(schema);
        Map<String, Object> parameters = Map.of("bytes", new byte[] {6, -7}, "text", "logo");
        try (Session session = admin.session()) {
            var _ =
                    session.run("CREATE (:File {name: 'logo', content: $bytes})", parameters)
                            .consume();
            for (String condition :
                    List.of(
                            "f.content = [6, -7]",
                            "f.content IN [[5], [6, -7]]",
                            "f.content > [6] AND f.content < [7]",
                            "size(f.content) = 2 AND f.content[1] = -7 AND f.content[..1] = [6] AND last(f.content) = -7",
                            "6 IN f.content AND 6 IN $bytes AND f.content + 1 = [6, -7, 1] AND f.content IS :: LIST<INTEGER>",
                            "COLLECT { UNWIND f.content AS b RETURN b } = [b IN $bytes | b]",
                            "COUNT { UNWIND [f.content, [6, -7]] AS b RETURN DISTINCT b } = 1",
                            "COLLECT { UNWIND [[7], f.content, [5]] AS b RETURN b ORDER BY b }[1] = $bytes",
                            "all(i IN range(1, 9) WHERE f.content IN [1, 2, 3, 4, 5, 6, 7, [6, -7]])",
                            "'logo' IN f.name AND any(x IN f.name WHERE x = 'logo')")) {
                assertThat(
                                session.run(
                                                "MATCH (f:File) WHERE %s RETURN f.content"
                                                        .formatted(condition),
                                                parameters)
                                        .list(row -> row.get(0).asObject()))
                        .as(condition)
                        .containsExactly(new Object[] {new byte[] {6, -7}});
            }
            assertThatThrownBy(() ->
                            session.run("MATCH (f:File) WHERE f.name IN $text RETURN f", parameters)
                                    .list())
                    .hasMessageContaining("$text must be a list");
        }
    }
}
