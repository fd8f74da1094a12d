package dev.hedgerow.database;

import static dev.hedgerow.database.Failures.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.query.Queries;
import dev.hedgerow.query.QueryRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The oracle is plain Cypher on each of the versions. */
@Timeout(300)
final class VersionProceduresTest {
    private static final String SCHEMA =
            """
            interface Vip {}
            node P %s { k: I64 @key  n: I64?  day: Date?  tags: [String]? %s }
            edge R: P -> P @multi { w: F64? }
            """;
    private static final String STATE =
            "MATCH (e) RETURN elementId(e) AS id, labels(e) AS labels, properties(e) AS values, [] AS ends UNION ALL"
                    + " MATCH (a)-[e]->(b) RETURN elementId(e) AS id, [type(e)] AS labels, properties(e) AS values, [elementId(a), elementId(b)] AS ends";

    @TempDir Path folder;
    private Database db;

    private record Entity(Set<Object> labels, Map<?, ?> properties, List<?> ends) {}

    @BeforeEach
    void open() {
        db = Database.open(folder);
    }

    @AfterEach
    void close() {
        db.close();
    }

    private static Map<String, Entity> state(Session session) {
        var all = new TreeMap<String, Entity>();
        session.run(STATE)
                .forEach(row ->
                        all.put(
                                row.string("id"),
                                new Entity(
                                        new HashSet<>(row.list("labels")),
                                        row.get("values", Map.class),
                                        row.list("ends"))));
        return all;
    }

    private static String rows(Session session, String cypher) {
        return session.run(cypher).rows().stream().map(Row::values).toList().toString();
    }

    private static void write(Session session, Random random, boolean isOpen) {
        String some = "WITH e ORDER BY elementId(e) SKIP %d LIMIT 2".formatted(random.nextInt(5));
        int n = random.nextInt(3);
        session.run(
                switch (random.nextInt(isOpen ? 8 : 6)) {
                    case 0, 1 ->
                            "MERGE (a:P {k: %d}) MERGE (b:P {k: %d}) CREATE (a)-[:R]->(b)"
                                    .formatted(random.nextInt(9), n);
                    case 2 ->
                            "MATCH (e) %s SET e.n = nullIf(%d, 0), e.day = date('2020-01-0%d'), e.tags = ['a']"
                                    .formatted(some, n, n + 1);
                    case 3 -> "MATCH ()-[e]->() %s SET e.w = %d.5".formatted(some, n);
                    case 4 -> "MATCH ()-[e]->() %s DELETE e".formatted(some);
                    case 5 -> "MATCH (e) %s DETACH DELETE e".formatted(some);
                    case 6 ->
                            "MATCH (e) %s SET e:Vip, e.at = point({x: 1, y: %d})"
                                    .formatted(some, n);
                    default -> "MATCH (e) %s REMOVE e:Vip".formatted(some);
                });
    }

    private static void migrate(Session session, Random random) {
        String extra =
                session.schema().contains("admin")
                        ? "boss: Bool @default(true) @rename_from(\"admin\")"
                        : "admin: Bool @default(true)";
        session.applySchema(
                SCHEMA.formatted(
                        random.nextBoolean() ? "implements Vip" : "",
                        random.nextInt(4) == 0 ? "" : extra));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rowsOfADiffTurnTheFirstVersionIntoTheSecond(boolean isOpen) {
        long seed = Seeds.next();
        var random = new Random(seed);
        var branches =
                new ArrayList<>(
                        List.of(
                                isOpen
                                        ? db.createGraph("g")
                                        : db.createGraph("g", SCHEMA.formatted("", ""))));
        var versions = new LinkedHashMap<String, Map<String, Entity>>();
        for (int step = 0; step < Scale.of(200, 40); step++) {
            Session session = branches.get(random.nextInt(branches.size()));
            int kind = random.nextInt(12);
            if (kind == 0) {
                branches.add(session.createBranch("b" + step));
            } else if (kind == 1 && !isOpen) {
                migrate(session, random);
            } else {
                write(session, random, isOpen);
            }
            versions.put(session.log(1).getFirst().id(), state(session));
        }
        List<String> commits = List.copyOf(versions.keySet());
        for (int pair = 0; pair < Scale.of(500, 60); pair++) {
            String from = commits.get(random.nextInt(commits.size()));
            String to = commits.get(random.nextInt(commits.size()));
            var applied = new TreeMap<>(versions.get(from));
            db.session("g@" + to)
                    .run("CALL hedgerow.diff($from)", Map.of("from", from))
                    .forEach(row -> apply(row, applied, seed));
            assertThat(applied).as("seed %d", seed).isEqualTo(versions.get(to));
        }
    }

    private static void apply(Row row, Map<String, Entity> state, long seed) {
        String id = row.string("elementId");
        Entity old = state.remove(id);
        assertThat(row.get("before"))
                .as("seed %d", seed)
                .isEqualTo(old == null ? null : old.properties());
        assertThat(row.string("change"))
                .isEqualTo(
                        old == null ? "created" : row.get("after") == null ? "deleted" : "updated");
        assertThat(row.get("entity") == null).isEqualTo(row.get("after") == null);
        if (row.get("after") instanceof Map<?, ?> after) {
            var labels = new HashSet<Object>(old == null ? Set.of() : old.labels());
            labels.addAll(row.list("addedLabels"));
            assertThat(labels).isEqualTo(new HashSet<>(row.list("labels")));
            labels.removeAll(row.list("removedLabels"));
            var properties = new HashMap<Object, Object>(old == null ? Map.of() : old.properties());
            row.list("changed")
                    .forEach(name -> properties.compute(name, (_, _) -> after.get(name)));
            var next =
                    new Entity(
                            labels,
                            properties,
                            row.get("startId") == null
                                    ? List.of()
                                    : List.of(row.string("startId"), row.string("endId")));
            assertThat(next).as("seed %d", seed).isNotEqualTo(old);
            state.put(id, next);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void historyFollowsNodesAndRelationshipsThroughMergesAndDeletions(boolean isOpen) {
        Session main = isOpen ? db.createGraph("g") : db.createGraph("g", SCHEMA.formatted("", ""));
        main.run("CREATE (:P {k: 1})-[:R {w: 0.0}]->(:P {k: 2})");
        main.createBranch("dev").withMessage("heavier").run("MATCH ()-[r]->() SET r.w = 1.0");
        main.withMessage("merge").merge("dev");
        for (int i = 0; i < 40; i++) {
            main.run("MATCH (p:P {k: 1}) SET p.n = " + i);
        }
        assertThat(
                        rows(
                                main,
                                "MATCH ()-[r]->() CALL hedgerow.history(r) YIELD change, before, after, merged RETURN change, before.w, after.w, merged[0].message"))
                .isEqualTo("[[updated, 0.0, 1.0, heavier], [created, null, 0.0, null]]");
        Row ids =
                main.run("MATCH (a)-[r]->() RETURN elementId(a) AS a, elementId(r) AS r").single();
        String last = main.log(1).getFirst().id();
        main.run("MATCH (p:P {k: 1}) DETACH DELETE p");
        String counted =
                "CALL hedgerow.history('%s') YIELD change WITH collect(change) AS kinds RETURN size(kinds), kinds[0], kinds[-1]";
        assertThat(rows(main, counted.formatted(ids.string("a"))))
                .isEqualTo("[[42, deleted, created]]");
        assertThat(rows(main, counted.formatted(ids.string("r"))))
                .isEqualTo("[[3, deleted, created]]");
        assertThat(rows(db.session("g@" + last), counted.formatted(ids.string("r"))))
                .isEqualTo("[[2, updated, created]]");
        assertThat(rows(main, counted.formatted("nothing"))).isEqualTo("[[0, null, null]]");
        assertThat(main.run("CALL hedgerow.log()").rows())
                .extracting(row -> row.string("commit"))
                .isEqualTo(main.log(99).stream().map(each -> each.id()).toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void equalValuesOfEveryTypeAreNoChange(boolean isOpen) {
        Session main =
                isOpen
                        ? db.createGraph("g")
                        : db.createGraph(
                                "g",
                                "node P { k: I64 @key  n: I64?  b: Blob?  v: Vector(2)?  f: [F64]?  x: F64? }");
        main.run(
                "CREATE (:P {k: 1, b: $b, v: vector([1.0, 2.0], 2, FLOAT32), f: [1.0, 2.0]})",
                Map.of("b", new byte[] {1}));
        Session dev = main.createBranch("dev");
        dev.run("MATCH (p) SET p.n = 1");
        assertThat(rows(dev, "CALL hedgerow.changes() YIELD changed")).isEqualTo("[[[n]]]");
        dev.run("MATCH (p) SET p.n = null");
        assertThat(rows(dev, "CALL hedgerow.changes() YIELD changed")).isEqualTo("[]");
    }

    @Test
    void historyOfAnEarlierVersionIgnoresLaterTypesOfTheSameName() {
        Session main = db.createGraph("g", SCHEMA.formatted("", ""));
        main.run("CREATE (:P {k: 1, n: 1})");
        Session then = db.session("g@" + main.log(1).getFirst().id());
        main.applySchema("node Other { k: I64 @key }");
        main.applySchema(SCHEMA.formatted("", ""));
        assertThat(rows(then, "CALL hedgerow.history('P[1]') YIELD change"))
                .isEqualTo("[[created]]");
    }

    @Test
    void deletionIsFoundBeforeARenameOfItsType() {
        Session main = db.createGraph("g", "node P { k: I64 @key }");
        main.run("CREATE (:P {k: 1})");
        main.run("MATCH (p) DELETE p");
        main.applySchema("node Q @rename_from(\"P\") { k: I64 @key }");
        assertThat(rows(main, "CALL hedgerow.history('Q[1]') YIELD change"))
                .isEqualTo("[[deleted], [created]]");
    }

    @Test
    void erasedNodeIsInNoChangeAndNoHistory() {
        Session main = db.createGraph("g", SCHEMA.formatted("", ""));
        main.createTag("empty");
        main.run("CREATE (:P {k: 1, tags: ['secret']})-[:R]->(:P {k: 2})");
        main.createTag("full");
        main.run("MATCH (p:P {k: 1}) DETACH DELETE p");
        var _ = db.eraseNode("g", "P", 1L);
        assertThat(
                        rows(
                                main,
                                "CALL hedgerow.diff('empty', 'full') YIELD elementId RETURN elementId"))
                .isEqualTo("[[P[2]]]");
        assertThat(rows(main, "CALL hedgerow.history('P[1]')")).isEqualTo("[]");
    }

    @Test
    void costFollowsTheChangesThatAreRead() {
        Session main = db.createGraph("g", SCHEMA.formatted("", ""));
        main.createTag("empty");
        main.run("UNWIND range(1, 20000) AS k CREATE (:P {k: k})");
        main.createBranch("dev").run("MATCH (p:P) WHERE p.k <= 10 SET p.n = 1");
        assertThat(keysRead(main, "main", "dev", 1_000)).isEqualTo(10);
        assertThat(keysRead(main, "empty", "main", 3)).isEqualTo(3);
        assertThat(rows(main, "CALL hedgerow.diff('empty') YIELD change RETURN count(*)"))
                .isEqualTo("[[20000]]");
    }

    @Test
    void diffCanBeStoppedAmongChangesOfOneRow() {
        Session main = db.createGraph("g", SCHEMA.formatted("", ""));
        main.createTag("empty");
        for (int n = 0; n < 5; n++) {
            main.run("MERGE (p:P {k: 1}) SET p.n = " + n);
        }
        assertThat(keysRead(main, "empty", "main", 2)).isEqualTo(5);
    }

    @Test
    void checkNeverReadsTheChangesOfALaterBranchOfTheSameName() {
        Session main = db.createGraph("g");
        main.createBranch("dev").run("CREATE ({admin: true})");
        Queries queries = db.program().engine().queries();
        var merged =
                queries.versions(
                        main.graph(),
                        Optional.empty(),
                        MergeRequest.of("dev", "main", ""),
                        Duration.ofMinutes(1));
        var check =
                new QueryRequest(
                        "CALL hedgerow.changes() YIELD changed WHERE changed = ['admin'] RETURN 1",
                        Map.of(),
                        Optional.empty(),
                        QueryRequest.Limits.INTERACTIVE);
        db.session("g@dev").run("MATCH (n) SET n.admin = null");
        assertThat(queries.hasRows(main.graph(), merged, check)).isTrue();
        main.deleteBranch("dev");
        main.createBranch("dev");
        assertFails(
                ErrorCode.TRANSACTION_CONFLICT,
                () -> ApiErrors.translate(() -> queries.hasRows(main.graph(), merged, check)));
    }

    private static int keysRead(Session session, String from, String to, int changes) {
        var keys = new AtomicInteger();
        try (var cursor =
                session.graph().candidates(ViewAddress.parse(from), ViewAddress.parse(to))) {
            var _ =
                    Stream.generate(() ->
                                    Optional.ofNullable(cursor.next(_ -> keys.incrementAndGet())))
                            .limit(changes)
                            .takeWhile(Optional::isPresent)
                            .toList();
        }
        return keys.get();
    }

    @Test
    void secondRunOfEachCallChangesNothing() {
        Session main = db.createGraph("g");
        main.run("CREATE (:P {n: 0})");
        for (String created : List.of("[[true]]", "[[false]]")) {
            assertThat(rows(main, "CALL hedgerow.branch.create('dev') YIELD created"))
                    .isEqualTo(created);
            assertThat(
                            rows(
                                    main,
                                    "CALL hedgerow.tag.create('v1', {at: 'main'}) YIELD created AS c RETURN c AS d"))
                    .isEqualTo(created);
        }
        Session dev = db.session("g@dev");
        dev.run("MATCH (p) SET p.n = 1");
        assertFails(ErrorCode.ALREADY_EXISTS, () -> main.run("CALL hedgerow.branch.create('dev')"));
        assertFails(ErrorCode.ALREADY_EXISTS, () -> dev.run("CALL hedgerow.tag.create('v1')"));
        assertThat(rows(dev, "CALL hedgerow.changes() YIELD changed RETURN changed"))
                .isEqualTo("[[[n]]]");
        assertThat(rows(main, "CALL hedgerow.merge('dev', {dryRun: true}) YIELD outcome"))
                .isEqualTo("[[mergeable]]");
        String commit =
                main.run("CALL hedgerow.merge($from)", Map.of("from", "dev"))
                        .single()
                        .string("commit");
        assertThat(rows(main, "CALL hedgerow.merge('dev') YIELD outcome"))
                .isEqualTo("[[unchanged]]");
        assertThat(rows(dev, "CALL hedgerow.changes()") + rows(main, "CALL hedgerow.changes()"))
                .isEqualTo("[][]");
        for (String outcome : List.of("reverted", "unchanged")) {
            assertThat(
                            main.run("CALL hedgerow.revert($commit)", Map.of("commit", commit))
                                    .single()
                                    .string("outcome"))
                    .isEqualTo(outcome);
            assertThat(rows(main, "MATCH (p) RETURN p.n")).isEqualTo("[[0]]");
        }
        dev.run("MATCH (p) SET p.n = 2");
        assertThat(rows(main, "CALL hedgerow.merge('dev') YIELD outcome, commit"))
                .isEqualTo("[[conflicts, null]]");
    }

    @Test
    void failedCallChangesNothing() {
        Session main = db.createGraph("g");
        main.createBranch("dev").run("CREATE ()");
        String merge = "CALL hedgerow.merge('dev')";
        Stream.of(
                        merge + " YIELD outcome RETURN 1 / 0",
                        merge + " YIELD outcome WHERE false",
                        "CREATE () WITH 1 AS one " + merge + " YIELD outcome RETURN one",
                        merge + " YIELD nothing",
                        "CALL apoc.cypher.doIt(\"%s\", {})".formatted(merge),
                        "CALL hedgerow.merge('d' + toString(rand()))",
                        "CALL hedgerow.merge(1)",
                        "CALL hedgerow.merge()")
                .forEach(cypher -> assertFails(ErrorCode.CYPHER_INVALID, () -> main.run(cypher)));
        Stream.of(
                        "CALL hedgerow.merge('dev', {take: 'ours'})",
                        "CALL hedgerow.merge('dev', {dryRun: 1})",
                        "CALL hedgerow.branch.create('x', {ttl: 5})",
                        "CALL hedgerow.reviews()")
                .forEach(cypher -> assertFails(ErrorCode.INVALID_REQUEST, () -> main.run(cypher)));
        assertFails(
                ErrorCode.PRECONDITION_FAILED,
                () ->
                        main.run(
                                "CALL hedgerow.merge('dev', {ifFrom: $old})",
                                Map.of("old", main.head())));
        assertFails(ErrorCode.BRANCH_NOT_FOUND, () -> main.run("CALL hedgerow.diff('nothing')"));
        try (var transaction = main.begin()) {
            transaction.run("RETURN 1");
            assertFails(ErrorCode.INVALID_REQUEST, () -> transaction.run(merge));
        }
        main.run("EXPLAIN " + merge);
        assertThat(main.log(9)).hasSize(1);
        assertThat(rows(main, "CALL hedgerow.branches() YIELD name, parent, protected"))
                .isEqualTo("[[dev, main, false], [main, null, false]]");
    }
}
