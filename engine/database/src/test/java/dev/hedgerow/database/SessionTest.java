package dev.hedgerow.database;

import static dev.hedgerow.database.Failures.assertFails;
import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.database.host.Access;
import dev.hedgerow.database.host.CheckedTransaction;
import dev.hedgerow.graph.ViewAddress;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
final class SessionTest {
    private static final String SECRET = "Zq8secretXw";

    @TempDir Path folder;

    private Database db;

    @BeforeEach
    void open() {
        db = Database.open(folder);
    }

    @AfterEach
    void close() {
        db.close();
    }

    private static long count(Session session) {
        return session.run("MATCH (n) RETURN count(n) AS n").single().integer("n");
    }

    @Test
    void constraintHoldsWhenItsCommandReturns() {
        Session shop = db.createGraph("shop");
        shop.run("CREATE CONSTRAINT FOR (c:Customer) REQUIRE c.id IS UNIQUE");

        Result first = shop.run("CREATE (:Customer {id: $id})", Map.of("id", 7));

        assertThat(first.counters().nodesCreated()).isEqualTo(1);
        assertThat(first.commit()).contains(shop.head());
        assertFails(ErrorCode.ROWS_INVALID, () -> shop.run("CREATE (:Customer {id: 7})"));
    }

    @Test
    void branchIsIsolatedUntilItsMergeAndThePastStaysReadable() {
        Session main = db.createGraph("shop");
        String first = main.run("CREATE (:Item {price: 1})").commit().orElseThrow();
        Session trial = main.createBranch("trial");
        trial.run("CREATE (:Item {price: 2})");
        assertThat(count(main)).isEqualTo(1);

        assertThat(main.merge("trial")).isInstanceOf(MergeOutcome.Merged.class);

        assertThat(count(db.session("shop@main"))).isEqualTo(2);
        Session past = db.session("shop@" + first);
        assertThat(count(past)).isEqualTo(1);
        assertFails(ErrorCode.INVALID_REQUEST, () -> past.run("CREATE ()"));
        assertFails(ErrorCode.BRANCH_NOT_FOUND, () -> past.merge("trial"));
        main.deleteBranch("trial");
        assertThat(main.branches()).containsExactly("main");
        assertFails(ErrorCode.BRANCH_NOT_FOUND, () -> count(trial));
        assertFails(ErrorCode.BRANCH_NOT_FOUND, () -> db.session("shop@trial"));
    }

    @Test
    void conflictIsAnOutcomeThatAResolutionSettles() {
        Session main = db.createGraph("shop", "node Item { id: I64 @key  price: I64 }");
        main.run("CREATE (:Item {id: 1, price: 1})");
        main.createBranch("trial").run("MATCH (i) SET i.price = 2");
        main.run("MATCH (i) SET i.price = 3");

        assertThat(main.merge("trial")).isInstanceOf(MergeOutcome.Conflicts.class);
        assertThat(main.merge("trial", MergeOptions.DEFAULT.resolveAll(Conflict.Side.THEIRS)))
                .isInstanceOf(MergeOutcome.Merged.class);

        assertThat(main.run("MATCH (i) RETURN i.price AS p").single().integer("p")).isEqualTo(2);
    }

    @Test
    void transactionIsInvisibleUntilItsCommitAndEndsWithAFailure() {
        Session shop = db.createGraph("shop");
        try (var tx = shop.begin()) {
            tx.run("CREATE (:A)");
            assertThat(tx.run("MATCH (a:A) RETURN a").rows()).hasSize(1);
            assertThat(count(shop)).isZero();
            assertThat(tx.commit()).isPresent();
            assertFails(ErrorCode.WRONG_STATE, () -> tx.run("CREATE (:B)"));
        }
        try (var tx = shop.begin()) {
            tx.run("CREATE (:C)");
            assertFails(ErrorCode.CYPHER_INVALID, () -> tx.run("RETURN 1 / 0"));
            assertFails(ErrorCode.WRONG_STATE, tx::commit);
        }
        try (var tx = shop.begin()) {
            tx.run("CREATE (:D)");
        }

        assertThat(count(shop)).isEqualTo(1);
    }

    @Test
    void serializableTransactionFailsIfWhatItReadHasChanged() {
        Session shop = db.createGraph("shop");
        try (var tx = shop.beginSerializable()) {
            tx.run("MATCH (a:A) RETURN count(a)");
            shop.run("CREATE (:A)");

            assertFails(
                    ErrorCode.TRANSACTION_CONFLICT,
                    () -> {
                        tx.run("CREATE (:B)");
                        tx.commit();
                    });
        }
    }

    @Test
    void parametersOfJavaBecomeValuesOfCypher() {
        Session shop = db.createGraph("shop");
        UUID id = new UUID(1, 2);
        Map<String, Object> values =
                Map.of(
                        "id",
                        id,
                        "vector",
                        new float[] {0.5f, 2},
                        "counts",
                        Set.of((short) 3),
                        "at",
                        Instant.EPOCH,
                        "took",
                        Duration.ofMillis(1500));

        Node node =
                shop.run("CREATE (n $values) RETURN n", Map.of("values", values))
                        .single()
                        .node("n");

        assertThat(node.properties())
                .isEqualTo(
                        Map.of(
                                "id",
                                id.toString(),
                                "vector",
                                List.of(0.5, 2.0),
                                "counts",
                                List.of(3L),
                                "at",
                                Instant.EPOCH.atZone(ZoneOffset.UTC),
                                "took",
                                new CypherDuration(0, 0, 1, 500_000_000)));
        assertFails(ErrorCode.INVALID_REQUEST, () -> shop.run("RETURN $p", Map.of("p", folder)));
    }

    @Test
    void resultBeyondTheWorkingMemoryCanOnlyBeStreamed() {
        db.close();
        db = Database.open(folder, DatabaseOptions.DEFAULT.withWorkingBytes(4 << 20));
        Session shop = db.createGraph("shop");
        String many = "UNWIND range(1, 1000000) AS i RETURN i";
        var sum = new AtomicLong();

        assertFails(ErrorCode.LIMIT_EXCEEDED, () -> shop.run(many));
        shop.stream(many, Map.of(), row -> sum.addAndGet(row.integer("i")));

        assertThat(sum).hasValue(500_000_500_000L);
    }

    @Test
    void schemaIsMigratedUnlessARowPreventsIt() {
        Session shop = db.createGraph("shop", "node Item { id: I64 @key  name: String? }");
        shop.run("CREATE (:Item {id: 1})");

        assertFails(
                ErrorCode.SCHEMA_INVALID,
                () -> shop.applySchema("node Item { id: I64 @key  name: String }"));
        shop.applySchema("node Item { id: I64 @key  name: String?  price: F64? @index }");

        assertThat(shop.schema()).contains("price");
    }

    @Test
    void searchRanksByWords() {
        Session notes = db.createGraph("notes");
        notes.run("CREATE FULLTEXT INDEX words FOR (n:Note) ON EACH [n.text]");
        notes.run("CREATE (:Note {text: 'a hawthorn hedge'}), (:Note {text: 'a stone wall'})");

        assertThat(notes.search(Search.of("hawthorn", 5)).hits())
                .extracting(hit -> hit.entity().property("text"))
                .containsExactly("a hawthorn hedge");
    }

    @Test
    void replacedGraphIsEmpty() {
        Session shop = db.createGraph("shop");
        shop.run("CREATE ()");

        shop.run("CREATE OR REPLACE DATABASE shop");

        assertThat(db.graphs()).containsExactly("shop");
        assertThat(count(db.session("shop"))).isZero();
    }

    @Test
    void deletedGraphEndsItsSessionsAndComesBack() {
        Session shop = db.createGraph("shop");
        shop.run("CREATE ()");
        shop.run("CREATE DATABASE other");

        db.deleteGraph("shop");

        assertThat(db.graphs()).containsExactly("other");
        assertFails(ErrorCode.GRAPH_NOT_FOUND, () -> count(shop));
        assertThat(count(db.undeleteGraph("shop"))).isEqualTo(1);
        db.compactGraph("shop");
        assertThat(count(shop)).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void erasureLeavesNothingInTheFiles(boolean isWhole) throws IOException {
        Session shop = db.createGraph("shop");
        String id =
                shop.run(
                                "CREATE (p:Person {name: $name}), (:Person) RETURN elementId(p) AS id",
                                Map.of("name", SECRET))
                        .single()
                        .string("id");
        shop.createBranch("trial");
        assertThat(filesWith(SECRET)).isNotEmpty();

        ErasureReport report = isWhole ? db.eraseGraph("shop") : db.eraseNode("shop", "Node", id);

        assertThat(report.graph()).isEqualTo("shop");
        if (isWhole) {
            assertThat(db.graphs()).isEmpty();
        } else {
            assertThat(count(db.session("shop@trial"))).isEqualTo(1);
        }
        db.close();
        assertThat(filesWith(SECRET)).isEmpty();
    }

    private List<Path> filesWith(String text) throws IOException {
        var found = new ArrayList<Path>();
        try (var files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                    found.add(file);
                }
            }
        }
        return found;
    }

    @Test
    void exceptionOfAConsumerReachesTheCallerUnchanged() {
        var own = new ArithmeticException("mine");

        assertThatThrownBy(() ->
                        db.createGraph("shop").stream(
                                "UNWIND range(1, 5000) AS i RETURN i",
                                Map.of(),
                                _ -> {
                                    throw own;
                                }))
                .isSameAs(own);
    }

    @Test
    void differentNodesAtTheSamePositionOfTwoGraphsAreNotEqual() {
        String create = "CREATE (n)-[r:R]->() RETURN n, r";

        Row one = db.createGraph("one").run(create).single();
        Row other = db.createGraph("other").run(create).single();

        assertThat(one.node("n")).isNotEqualTo(other.node("n"));
        assertThat(one.relationship("r")).isNotEqualTo(other.relationship("r"));
    }

    @Test
    void nameCannotPassForTheIdOfAnotherGraph() {
        String id = db.createGraph("victim").graph().id().value();

        assertFails(ErrorCode.INVALID_REQUEST, () -> db.createGraph(id));
    }

    @Test
    void erasureOfAnUnknownNodeIsNoSuccess() {
        db.createGraph("shop").run("CREATE ()");

        assertFails(
                ErrorCode.ENTITY_NOT_FOUND,
                () -> db.eraseNode("shop", "Node", new UUID(1, 2).toString()));
    }

    @Test
    void duplicatesOfTwoBranchesMergeAfterTheyAreUnified() {
        Session main = db.createGraph("shop");
        main.run("CREATE CONSTRAINT FOR (c:Customer) REQUIRE c.id IS UNIQUE");
        Session trial = main.createBranch("trial");
        main.withMessage("Ann has called").run("CREATE (c:Customer) SET c.id = 1");
        trial.run("CREATE (c:Customer)-[:BUYS]->()");
        trial.run("MATCH (c:Customer) SET c.id = 1");
        main.createTag("before");
        assertThat(main.log(1)).extracting(Commit::message).containsExactly("Ann has called");
        assertThat(main.merge("trial")).isInstanceOf(MergeOutcome.Conflicts.class);

        trial.unify("main");

        assertThat(main.merge("trial")).isInstanceOf(MergeOutcome.Merged.class);
        assertThat(count(main)).isEqualTo(2);
        assertThat(count(db.session("shop@before"))).isEqualTo(1);
    }

    @Test
    void entityThatUnifyHasMovedIsNotTakenForADeletedOne() {
        String sale = "MERGE (s:Seat {no: 1}) MERGE (p:Plane {no: 1}) MERGE (s)-[:IN]->(p)";
        for (String entity : List.of("(e:Seat)", "()-[e:IN]->()")) {
            Session main = db.createGraph("plane" + entity.length());
            main.run(sale);
            Session trial = main.createBranch("trial");
            trial.run("MATCH %s SET e.meal = 'vegan'".formatted(entity));
            main.run("MATCH %s DETACH DELETE e".formatted(entity));
            main.run(sale);
            assertThat(main.merge("trial")).isInstanceOf(MergeOutcome.Conflicts.class);

            trial.unify("main");

            assertThat(main.merge("trial")).isInstanceOf(MergeOutcome.Merged.class);
            assertThat(main.run("MATCH %s RETURN e".formatted(entity)).rows()).hasSize(2);
        }
    }

    @Test
    void typedGraphTakesBytesAndSearchesByAVector() {
        Session notes =
                db.createGraph(
                        "notes",
                        "node Note { id: I64 @key  raw: Blob  v: Vector(2) @index(metric: cosine) }");
        for (int id = 0; id < 2; id++) {
            notes.run(
                    "CREATE (:Note {id: $id, raw: $raw, v: $v})",
                    Map.of("id", id, "raw", new byte[] {1, 2}, "v", new float[] {id, 1 - id}));
        }

        Row row = notes.run("MATCH (n {id: 1}) RETURN n.raw AS raw, n.v AS v").single();

        assertThat(row.get("raw", Bytes.class).toArray()).containsExactly(1, 2);
        assertThat(notes.search(Search.of("", 1).vector(row.vector("v"))).hits())
                .extracting(hit -> hit.entity().property("id"))
                .containsExactly(1L);
    }

    @Test
    void commitDoesNotReachABranchThatWasCreatedAgainAfterItsLastCheck() {
        Session shop = db.createGraph("shop");
        Session draft = shop.createBranch("draft");
        var program = db.program();
        var isArmed = new AtomicBoolean();
        // This is the last call before the store's transaction.
        InvocationHandler racing =
                (_, method, arguments) -> {
                    if (method.getName().equals("commitKey") && isArmed.getAndSet(false)) {
                        shop.deleteBranch("draft");
                        var _ = shop.createBranch("draft");
                    }
                    return method.invoke(program, arguments);
                };
        var access =
                (Access)
                        Proxy.newProxyInstance(
                                Access.class.getClassLoader(),
                                new Class<?>[] {Access.class},
                                racing);
        var settings =
                new CheckedTransaction.Settings(
                        false,
                        false,
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        new Cancellation());

        try (var tx =
                new CheckedTransaction(
                        TRUSTED,
                        db.program().engine(),
                        access,
                        shop.graph(),
                        new ViewAddress.Head("draft"),
                        settings)) {
            var _ = tx.run("CREATE (:Late)", Map.of(), Duration.ofMinutes(1));
            isArmed.set(true);

            assertThatThrownBy(() -> tx.commit(Duration.ofMinutes(1)))
                    .hasMessageContaining("deleted and created again");
        }
        assertThat(count(draft)).isZero();
    }
}
