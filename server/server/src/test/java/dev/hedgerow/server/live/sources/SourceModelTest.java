package dev.hedgerow.server.live.sources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.AlsoOtherPostgres;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.server.live.FedGraph;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/**
 * Two tenants follow one PostgreSQL through random writes, DDL, crashes, restores and failovers.
 * The database's own answers are the oracle, and each of its writes must succeed.
 */
@SystemTier
@AlsoOtherPostgres
@Timeout(3_600)
class SourceModelTest extends PostgresFixture {
    /** A source may take this long to notice an event, and say {@code fresh} meanwhile. */
    private static final Duration QUIET = Duration.ofSeconds(15);

    private static final Duration RECOVERY = Duration.ofMinutes(2);
    private static final List<Integer> TENANTS = List.of(1, 2);

    private static final String SCHEMA =
            """
            CREATE TYPE mood AS ENUM ('m0'); CREATE DOMAIN known_mood AS mood;
            CREATE TABLE lands (id int PRIMARY KEY, n int);
            CREATE TABLE people (id int PRIMARY KEY, org int, n int, mood known_mood DEFAULT enum_first(NULL::mood), secret text DEFAULT 'secret', nick text DEFAULT 'nick');
            ALTER TABLE people REPLICA IDENTITY FULL;
            CREATE TABLE events (id int, org int, n int, PRIMARY KEY (id, org)) PARTITION BY RANGE (id);
            CREATE TABLE early PARTITION OF events FOR VALUES FROM (0) TO (4);
            CREATE TABLE late PARTITION OF events FOR VALUES FROM (4) TO (8);
            CREATE TABLE posts (id int PRIMARY KEY, person int REFERENCES people ON DELETE CASCADE, n int, title text DEFAULT 'title');
            CREATE TABLE tags (id int PRIMARY KEY, post int REFERENCES posts ON DELETE CASCADE, land int REFERENCES lands);
            CREATE TABLE noise (n int)
            """;

    /** X and Y are small numbers, T is a tenant, and U is new each time. */
    private static final List<String> WRITES =
            List.of(
                    "INSERT INTO people (id, org, n) VALUES (X, T, U) ON CONFLICT (id) DO UPDATE SET n = U",
                    "INSERT INTO people (id, org, n) VALUES (X, T, U) ON CONFLICT (id) DO UPDATE SET org = T",
                    "UPDATE people SET org = NULL WHERE id = X",
                    "DELETE FROM people WHERE id = X",
                    "INSERT INTO events VALUES (X, T, U) ON CONFLICT (id, org) DO UPDATE SET n = U",
                    "UPDATE events SET id = Y, org = T WHERE id = X AND org = 1 AND NOT EXISTS (SELECT FROM events WHERE id = Y AND org = T)",
                    "DELETE FROM events WHERE id = X AND org = T",
                    "INSERT INTO lands VALUES (X, U) ON CONFLICT (id) DO UPDATE SET n = U",
                    "INSERT INTO posts SELECT Y, id, U FROM people ORDER BY (id + X) % 8 LIMIT 1 ON CONFLICT (id) DO UPDATE SET person = excluded.person, n = U",
                    "INSERT INTO posts SELECT U + id * 100000, id, U FROM people",
                    "DELETE FROM posts WHERE id % 8 = X",
                    "INSERT INTO tags SELECT X, p.id, l.id FROM posts p, ONLY lands l ORDER BY (p.id + l.id + Y) % 8, 2, 3 LIMIT 1 ON CONFLICT (id) DO UPDATE SET post = excluded.post, land = excluded.land",
                    "DELETE FROM tags WHERE id = X",
                    "UPDATE people SET nick = 'nick_U' WHERE id <= X",
                    "INSERT INTO noise SELECT generate_series(1, X * 500)");

    private static final List<String> DDL =
            List.of(
                    "ALTER TABLE people ADD secret_U text DEFAULT 'secret'",
                    "ALTER TABLE people ADD secret_U text GENERATED ALWAYS AS (secret) STORED",
                    "ALTER TABLE people RENAME secret TO secret_U; ALTER TABLE people ADD secret text DEFAULT 'secret'",
                    "ALTER TABLE people ALTER n TYPE int USING n + 1",
                    "DO $$ BEGIN EXECUTE format('ALTER TYPE mood RENAME VALUE %L TO ''m_U''', enum_first(NULL::mood)); END $$",
                    "ALTER TABLE events DETACH PARTITION late; UPDATE late SET n = U; ALTER TABLE events ATTACH PARTITION late FOR VALUES FROM (4) TO (8)",
                    "CREATE TABLE brief PARTITION OF events DEFAULT; INSERT INTO events VALUES (9, T, U); DROP TABLE brief",
                    "ALTER TABLE early SET UNLOGGED; UPDATE events SET n = U",
                    "ALTER TABLE people REPLICA IDENTITY DEFAULT; DELETE FROM people WHERE id = X",
                    "CREATE TABLE heirs () INHERITS (lands); INSERT INTO heirs VALUES (U, U)",
                    "ALTER TABLE lands RENAME TO former; UPDATE former SET n = U; ALTER TABLE former RENAME TO lands",
                    "DO $$ BEGIN ALTER TABLE posts RENAME title TO headline; EXCEPTION WHEN undefined_column THEN ALTER TABLE posts RENAME headline TO title; END $$",
                    "TRUNCATE late");

    /** The first depends only on its tenant, and the second on all. */
    private static final String SCORES =
            "SELECT p.id, org, sum(o.n) AS score FROM people p JOIN posts o ON person = p.id GROUP BY 1, 2";

    private static final String RANKS =
            "SELECT id, org, id AS person, rank() OVER (ORDER BY n, id) FROM people";

    /** The documented refusals of the DDL above, each with its correction. */
    private static final Map<String, String> CORRECTIONS =
            Map.of(
                    "early is unlogged", "ALTER TABLE early SET LOGGED",
                    "REPLICA IDENTITY FULL", "ALTER TABLE people REPLICA IDENTITY FULL",
                    "inherits from it", "DROP TABLE IF EXISTS heirs");

    private static final Map<String, String> QUERIES =
            Map.of(
                    "MATCH (p:Person) RETURN p.id, p.org, p.n, p.mood ORDER BY p.id",
                    "SELECT id, org, n, mood FROM people WHERE org = %d ORDER BY id",
                    "MATCH (p:Person) RETURN p.id, p.label, coalesce(p.score, 0) ORDER BY p.id",
                    "SELECT id, upper(nick) || id, coalesce(score, 0) FROM people LEFT JOIN ("
                            + SCORES
                            + ") s USING (id, org) WHERE org = %d ORDER BY id",
                    "MATCH (r:Rank)-[:Of]->(p) RETURN p.id, r.rank ORDER BY p.id",
                    "SELECT id, rank FROM (" + RANKS + ") r WHERE org = %d ORDER BY id",
                    "MATCH (p:Post) RETURN p.id, p.person, p.n, p.title ORDER BY p.id",
                    "SELECT o.* FROM posts o JOIN people p ON person = p.id WHERE org = %d ORDER BY o.id",
                    "MATCH (p)-[t:Tag]->(l) RETURN t.id, p.id, l.id ORDER BY t.id",
                    "SELECT t.* FROM tags t JOIN posts o ON post = o.id JOIN people p ON person = p.id WHERE org = %d ORDER BY t.id",
                    "MATCH (e:Event) RETURN e.id, e.org, e.n ORDER BY e.id",
                    "SELECT * FROM events WHERE org = %d ORDER BY id",
                    "MATCH (l:Land) RETURN l.id, l.n ORDER BY l.id",
                    "SELECT * FROM lands ORDER BY id");

    private enum Event {
        WRITE,
        DDL,
        CRASH,
        COPY,
        RESTORE,
        FAILOVER,
        PAUSE,
        VERIFY,
        ANNOTATE
    }

    private static final List<Event> OF_DATABASE =
            List.copyOf(EnumSet.range(Event.WRITE, Event.FAILOVER));

    private final Random random = new Random(Seeds.next());
    private final List<String> trace = new ArrayList<>();
    private final List<String> copies = new ArrayList<>();
    private int unique = 100;

    private FedGraph graph(int tenant) {
        return new FedGraph(server, "t" + tenant);
    }

    @Test
    void freshGraphEqualsTheRowsOfItsTenant() throws IOException {
        sql(SCHEMA);
        sql(
                "INSERT INTO lands VALUES (0, 0); INSERT INTO people (id, org, n) VALUES (1, 1, 1), (2, 2, 2)");
        List<Map<String, Object>> mapping = mapping();
        for (int tenant : TENANTS) {
            follow("t" + tenant, Map.of("mapping", mapping, "where", where("org", tenant)))
                    .editSchema("node Land", "node Note {}\nedge About: Note -> Person\nnode Land");
        }
        for (int round = 0; round < Scale.of(100); round++) {
            write();
            readOwnWrites();
        }
        happen(Event.COPY);
        var deck = new ArrayList<Event>();
        for (int round = 0; round < Scale.of(100); round++) {
            if (deck.isEmpty()) {
                deck.addAll(List.of(Event.values()));
                deck.addAll(List.of(Event.DDL, Event.DDL));
                Collections.shuffle(deck, random);
            }
            write();
            happen(deck.removeLast());
            write();
            settle();
        }
        TENANTS.forEach(this::checkEveryCommit);
    }

    private static List<Map<String, Object>> mapping() {
        Map<String, Object> people = table("people", "Person", "id", "org", "n", "mood");
        people.put(
                "computed",
                List.of(
                        Map.of(
                                "property",
                                "label",
                                "type",
                                "String",
                                "expression",
                                "toUpper(nick) + id")));
        Map<String, Object> events = table("events", "Event");
        events.put("key", List.of("id", "org"));
        Map<String, Object> lands = table("lands", "Land");
        lands.put("shared", true);
        Map<String, Object> posts = table("posts", "Post");
        posts.put("renamedColumns", Map.of("title", "headline"));
        Map<String, Object> tags = table("tags", "Tag");
        tags.put(
                "ends",
                List.of(
                        Map.of("columns", List.of("post"), "target", "public.posts"),
                        Map.of("columns", List.of("land"), "target", "public.lands")));
        Map<String, Object> scores = table("scores", "Person");
        scores.put("query", SCORES);
        Map<String, Object> ranks = table("ranks", "Rank");
        ranks.put("query", RANKS);
        ranks.put(
                "references",
                List.of(
                        Map.of(
                                "edge",
                                "Of",
                                "columns",
                                List.of("person"),
                                "target",
                                "public.people")));
        return List.of(people, events, lands, posts, tags, scores, ranks);
    }

    private void run(List<String> statements) {
        String statement =
                statements
                        .get(random.nextInt(statements.size()))
                        .replaceAll("\\bX\\b", "" + random.nextInt(8))
                        .replaceAll("\\bY\\b", "" + random.nextInt(8))
                        .replaceAll("\\bT\\b", "" + (1 + random.nextInt(2)))
                        .replaceAll("(?<![A-Z])U\\b", "" + unique++);
        trace.add(statement);
        sql(statement);
    }

    /** Often nothing, because an idle log proves its history in another way. */
    private void write() {
        for (int left = random.nextInt(-3, 8); left > 0; left--) {
            run(WRITES);
        }
    }

    private void happen(Event event) throws IOException {
        FedGraph one = graph(1 + random.nextInt(2));
        // a stopped server sees only the end of what has happened
        boolean isUnseen = OF_DATABASE.contains(event) && random.nextInt(3) == 0;
        trace.add(event + (isUnseen ? ", unseen" : ""));
        if (isUnseen) {
            server.close();
        }
        switch (event) {
            case WRITE -> write();
            case DDL -> run(DDL);
            case CRASH -> {
                postgres.stop("immediate");
                postgres.startAgain();
            }
            case COPY -> {
                copies.add("copy" + copies.size() % 3);
                postgres.copy(copies.getLast());
            }
            case RESTORE, FAILOVER ->
                    postgres.restore(
                            copies.get(random.nextInt(copies.size())), event == Event.FAILOVER);
            case PAUSE -> {
                one.act("pause");
                happen(OF_DATABASE.get(random.nextInt(OF_DATABASE.size())));
                write();
                new FedGraph(server, one.path("").replaceAll(".*/", "")).act("resume");
            }
            case VERIFY -> one.act("verify");
            case ANNOTATE ->
                    FedGraph.ok(one.query("MATCH (p:Person) CREATE (:Note)-[:About]->(p)"));
        }
        if (isUnseen) {
            write();
            server = server();
        }
    }

    /** The first answer at the position of the last write is right. */
    private void readOwnWrites() {
        String position = sql("SELECT pg_current_wal_lsn()").getFirst();
        for (int tenant : TENANTS) {
            FedGraph graph = graph(tenant);
            graph.post(
                    "/query",
                    Map.of(
                            "cypher",
                            "RETURN 1",
                            "minSourcePosition",
                            position,
                            "timeoutMs",
                            60_000));
            QUERIES.forEach((cypher, select) ->
                    assertThat(graph.rows(cypher))
                            .as("%s", trace)
                            .isEqualTo(sql(select.formatted(tenant))));
        }
    }

    /** Waits until both graphs are fresh and equal, and answers the refusals on the way. */
    private void settle() {
        Clock clock = server.environment().clock();
        Deadline quiet = clock.deadline(QUIET);
        Deadline recovery = clock.deadline(RECOVERY);
        for (boolean isSettled = false; !isSettled; clock.sleep(Duration.ofMillis(100))) {
            isSettled = true;
            for (int tenant : TENANTS) {
                boolean isQuiet = quiet.passed(clock);
                FedGraph graph = graph(tenant);
                JsonNode source = graph.source();
                String state = source.get("state").asString();
                String context = "%s%n%s".formatted(source, String.join("\n", trace));
                assertThat(recovery.passed(clock)).as("no recovery: %s", context).isFalse();
                assertThat(source.at("/failure/detail").asString(""))
                        .as(context)
                        .doesNotContain("at the same position");
                if (state.equals("paused")) {
                    answer(graph, source.get("failure"), context);
                    quiet = clock.deadline(QUIET);
                }
                List<List<String>> actual = QUERIES.keySet().stream().map(graph::rows).toList();
                List<List<String>> expected =
                        QUERIES.values().stream().map(each -> sql(each.formatted(tenant))).toList();
                if (isQuiet && state.equals("fresh")) {
                    assertThat(actual).as(context).isEqualTo(expected);
                }
                isSettled &= state.equals("fresh") && actual.equals(expected);
            }
        }
    }

    private void answer(FedGraph graph, JsonNode failure, String context) {
        trace.add("paused: " + failure);
        switch (failure.get("code").asString()) {
            case "migration_required" -> {
                assertThat(failure.toString()).as(context).doesNotContain("posts");
                graph.act("migrate");
            }
            case "confirmation_required" -> graph.act("confirm");
            default -> {
                String detail = failure.get("detail").asString();
                List<String> corrections =
                        CORRECTIONS.keySet().stream()
                                .filter(detail::contains)
                                .map(CORRECTIONS::get)
                                .toList();
                assertThat(corrections).as("an undocumented refusal: %s", context).hasSize(1);
                sql(corrections.getFirst());
                graph.act("resume");
            }
        }
    }

    private void checkEveryCommit(int tenant) {
        FedGraph graph = graph(tenant);
        List<JsonNode> commits =
                Stream.of("snapshot", "follow", "refresh")
                        .flatMap(each -> graph.commits(each).stream())
                        .toList();
        assertThat(commits).hasSizeGreaterThan(2);
        for (JsonNode commit : commits) {
            String leaks =
                    "MATCH (n) WHERE n.org <> %d OR (n:Person AND n.org IS NULL) OR any(key IN keys(n) WHERE key STARTS WITH 'secret' OR key = 'nick') OR (n:Post AND NOT EXISTS { (:Person {id: n.person}) }) RETURN n"
                            .formatted(tenant);
            assertThat(
                            graph.post(
                                            "/query",
                                            Map.of(
                                                    "at",
                                                    commit.get("commit").asString(),
                                                    "cypher",
                                                    leaks))
                                    .get("rows"))
                    .as("%s", commit)
                    .isEmpty();
        }
    }
}
