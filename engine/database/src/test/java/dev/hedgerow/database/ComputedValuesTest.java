package dev.hedgerow.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Values that are computed from old ones, in merges and in transactions. Each stock begins at 5.
 */
@ParameterizedClass
@ValueSource(booleans = {false, true})
final class ComputedValuesTest {
    private static final String ITEM = "MATCH (i:Item {id: 1}) ";
    private static final String SELL = ITEM + "SET i.stock = i.stock - 1";
    private static final String READ = ITEM + "RETURN i.stock";
    private static final String SCHEMA =
            """
            node Item { id: I64 @key  stock: I64? %s  name: String?  @range(stock, 0..100) }
            node Shelf { id: I64 @key  stock: I64 }
            edge HOLDS: Shelf -> Item { stock: I64 }
            """;

    @TempDir static Path folder;
    private static Database db;
    private static int graphs;

    @Parameter boolean isOpen;
    private Session main;

    @BeforeAll
    static void open() {
        db = Database.open(folder);
    }

    @AfterAll
    static void close() {
        db.close();
    }

    @BeforeEach
    void create() {
        String name = "g" + graphs++;
        main = isOpen ? db.createGraph(name) : db.createGraph(name, SCHEMA.formatted(""));
        main.run(
                "CREATE (:Shelf {id: 1, stock: 4})-[:HOLDS {stock: 5}]->(:Item {id: 1, stock: 5}), (:Item {id: 2, stock: 5})");
    }

    private void declare(String policy) {
        String mark = "@merge(%s)".formatted(policy);
        main.applySchema(
                isOpen
                        ? "open\nnode Item { stock: Any? %s }".formatted(mark)
                        : SCHEMA.formatted(mark));
    }

    private static Object stock(Session session) {
        return session.run(READ).rows().getFirst().values().getFirst();
    }

    private Session branch(String name, String... statements) {
        Session branch = main.createBranch(name);
        List.of(statements).forEach(branch::run);
        return branch;
    }

    private static void merge(String from, Session into) {
        assertThat(into.merge(from)).isInstanceOf(MergeOutcome.Merged.class);
    }

    private static List<Conflict> conflicts(MergeOutcome outcome) {
        return outcome instanceof MergeOutcome.Conflicts all ? all.conflicts() : List.of();
    }

    private boolean conflictsWithItself(Consumer<Session> change) {
        create();
        change.accept(branch("a"));
        change.accept(branch("b"));
        merge("a", main);
        return !conflicts(main.merge("b")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"sum, 2", "max, 4", "ours, 4", "manual, 3"})
    void sideForAllConflictsLeavesWhatAPolicyMerges(String policy, long result) {
        declare(policy);
        branch("a", SELL, SELL, ITEM + "SET i.name = 'theirs'");
        main.run(SELL + ", i.name = 'ours'");

        main.merge("a", MergeOptions.DEFAULT.resolveAll(Conflict.Side.THEIRS));

        assertThat(main.run(READ + ", i.name").rows().getFirst().values())
                .containsExactly(result, "theirs");
    }

    @Test
    void equalValuesConflictIfTheyDependOnTheOldOne() {
        for (String each :
                List.of(
                        SELL,
                        ITEM + "WITH i, i.stock AS old SET i.stock = old - 1",
                        ITEM + "SET i += {stock: i.stock - 1}",
                        ITEM + "SET i.name = toString(i.stock) SET i.stock = toInteger(i.name) - 1",
                        ITEM + "WITH i, {stock: i.stock - 1} AS m SET i += m",
                        ITEM + "WITH i, properties(i) AS m SET i.stock = m.stock - 1",
                        ITEM + "WITH i {.stock} AS m, i SET i.stock = m.stock - 1",
                        ITEM + "WITH i, 'stock' AS k SET i[k] = i[k] - 1",
                        ITEM + "WITH {node: i} AS m SET m.node.stock = m.node.stock - 1",
                        ITEM
                                + "WITH collect(i) AS l FOREACH (x IN l | SET x.stock = l[0].stock - 1)",
                        ITEM + "SET i.stock = CASE i.stock WHEN 5 THEN 4 ELSE 0 END",
                        ITEM + "SET i.stock = reduce(n = -1, x IN [i] | n + x.stock)",
                        ITEM
                                + "SET i.stock = COLLECT { MATCH (j:Item {id: 1}) RETURN j.stock }[0] - 1",
                        ITEM + "WITH max(i.stock) AS n MATCH (j {id: 1}) SET j.stock = n + 1",
                        ITEM + "CALL (i) { RETURN i.stock AS old } SET i.stock = old - 1",
                        ITEM
                                + "WITH i, i.stock AS n CALL (i, n) { SET i.stock = n - 1 } IN TRANSACTIONS",
                        ITEM
                                + "CALL apoc.create.setProperty(i, 'stock', i.stock - 1) YIELD node FINISH",
                        ITEM
                                + "CALL apoc.do.when(true, 'SET i.stock = i.stock - 1', '', {i: i}) YIELD value FINISH",
                        "CALL apoc.periodic.iterate('MATCH (i:Item) RETURN i, i.stock AS n', 'SET i.stock = n - 1', {})",
                        "MERGE (i:Item {id: 3}) ON CREATE SET i.stock = 1 ON MATCH SET i.stock = i.stock + 1",
                        "MATCH ()-[h:HOLDS]->() SET h.stock = h.stock - 1")) {
            assertThat(conflictsWithItself(session -> session.run(each))).as(each).isTrue();
        }
    }

    @Test
    void otherEqualValuesMerge() {
        for (String each :
                List.of(
                        ITEM + "SET i.stock = 4",
                        ITEM + "WHERE i.stock > 0 SET i.stock = 4",
                        ITEM + "WITH i ORDER BY i.stock SET i.stock = 4 RETURN i.stock",
                        ITEM + "SET i.stock = i.id, i.name = toString(i.stock)",
                        "MATCH (s:Shelf), (i:Item) SET i.stock = s.stock",
                        "UNWIND [{id: 1, stock: 4}] AS row MERGE (i:Item {id: row.id}) SET i.stock = row.stock",
                        "UNWIND [{id: 1, stock: 4}] AS row MATCH (i:Item {id: row.id}) SET i += row",
                        "CALL apoc.periodic.iterate('RETURN {stock: 4} AS row', 'MATCH (i:Item) SET i.stock = row.stock', {})")) {
            assertThat(conflictsWithItself(session -> session.run(each))).as(each).isFalse();
        }
    }

    private static Consumer<Session> transaction(boolean isSerializable, String first) {
        return session -> {
            try (var tx = isSerializable ? session.beginSerializable() : session.begin()) {
                tx.run(first);
                tx.run(ITEM + "SET i.stock = $n", Map.of("n", 4));
                tx.commit();
            }
        };
    }

    @Test
    void valueThatTheClientHasSeenCountsAsComputed() {
        for (boolean isSerializable : List.of(false, true)) {
            SEES.forEach((read, sees) ->
                    assertThat(conflictsWithItself(transaction(isSerializable, read)))
                            .as(read)
                            .isEqualTo(sees));
        }
    }

    /** By statement, whether it shows the stock of the first item. */
    private static final Map<String, Boolean> SEES =
            Map.of(
                    READ,
                    true,
                    ITEM + "RETURN i",
                    true,
                    ITEM + "RETURN i {.*}",
                    true,
                    "MATCH p = ()-->() RETURN [p]",
                    true,
                    "MATCH (i:Item) RETURN sum(i.stock)",
                    true,
                    ITEM + "RETURN i.name",
                    false,
                    ITEM + "WHERE i.stock > 0 RETURN count(i)",
                    false,
                    "MATCH (i:Item {id: 2}) RETURN i, i.stock",
                    false);

    @Test
    void transactionCannotOverwriteWhatHasChangedSinceItSawIt() {
        // The other writer's value can equal the new one.
        for (int other : List.of(4, 9)) {
            SEES.forEach((read, sees) -> {
                create();
                try (var tx = main.begin()) {
                    tx.run(read);
                    main.run(ITEM + "SET i.stock = " + other);
                    tx.run(ITEM + "SET i.name = 'tea'");
                    if (sees) {
                        assertThatThrownBy(() -> tx.run(ITEM + "SET i.stock = 4"), read)
                                .isInstanceOfSatisfying(
                                        DatabaseException.class,
                                        e ->
                                                assertThat(e.code())
                                                        .isEqualTo(ErrorCode.TRANSACTION_CONFLICT))
                                .hasMessageContaining("'stock'");
                    } else {
                        tx.run(ITEM + "SET i.stock = 4");
                        tx.commit();
                    }
                }
                assertThat(stock(main)).as(read).isEqualTo(sees ? other : 4L);
            });
        }
    }

    @Test
    void scanThatDoesNotReturnAValueLeavesItStale() {
        try (var tx = main.begin()) {
            tx.run(READ);
            main.run(SELL);
            tx.run("MATCH (i:Item) RETURN i.stock ORDER BY i.stock DESC LIMIT 1");

            assertThatThrownBy(() -> tx.run(ITEM + "SET i.stock = 4"))
                    .hasMessageContaining("since this transaction read it");
        }
    }

    @Test
    void equalValuesOfSeveralMergeBasesStayDisputed() {
        var sum = MergeOptions.DEFAULT.resolveAll(Conflict.Side.SUM);
        Session a = branch("a", SELL);
        branch("b", SELL);
        merge("a", main);
        List.of(main, a).forEach(each -> each.merge("b", sum));
        main.run(ITEM + "SET i.stock = i.stock + 1");

        assertThat(conflicts(main.merge("a"))).hasSize(1);
        main.merge("a", sum);
        assertThat(stock(main)).isEqualTo(4L);
    }

    @Test
    void sumCountsAnUpdateThatTheBaseHasPickedToo() {
        declare("sum");
        Session a = branch("a");
        Session b = branch("b", SELL);
        String sale = b.head();
        List.of(a, main).forEach(each -> each.cherryPick(sale, MergeOptions.DEFAULT));
        List.of(a, b).forEach(each -> merge("main", each));
        a.run(SELL);

        merge("a", b);

        assertThat(stock(b)).isEqualTo(3L);
    }

    @Test
    void sumCountsTheRevertOfAPickedUpdate() {
        declare("sum");
        Session a = branch("a", SELL);
        String sale = a.head();
        main.cherryPick(sale, MergeOptions.DEFAULT);
        a.revert(sale, MergeOptions.DEFAULT);

        merge("a", main);
        assertThat(stock(main)).isEqualTo(5L);
        main.cherryPick(sale, MergeOptions.DEFAULT);
        assertThat(stock(main)).isEqualTo(4L);
    }

    @Test
    void transactionCanWriteWhatItHasReadAgainOrWrittenItself() {
        try (var tx = main.begin()) {
            tx.run(ITEM + "RETURN i");
            main.run(SELL);
            tx.run(READ);
            tx.run(ITEM + "WITH i, i.stock AS old SET i.stock = 9 RETURN old");
            tx.run(ITEM + "SET i.stock = 8 RETURN i");
            tx.run(SELL);
            tx.run("MATCH (i:Item {id: 2}) DELETE i RETURN i, [i]");
            tx.commit();
        }

        assertThat(stock(main)).isEqualTo(7L);
    }

    @Test
    void transactionProtectsMoreValuesThanItKeeps() {
        main.run("UNWIND range(3, 3000) AS id CREATE (:Item {id: id, stock: 5})");
        for (String read : List.of("MATCH (i:Item) RETURN i", "MATCH (i:Item) RETURN i.stock")) {
            try (var tx = main.begin()) {
                tx.run(read);
                main.run("MATCH (i:Item {id: 2999}) SET i.stock = i.stock + 1");
                tx.run("MATCH (i:Item WHERE i.id <> 2999) SET i.stock = 1");
                tx.run("MATCH (i:Item WHERE i.id <> 2999) SET i.stock = 2");

                assertThatThrownBy(() -> tx.run("MATCH (i:Item {id: 2999}) DELETE i"))
                        .hasMessageContaining("since this transaction read it");
            }
        }
    }

    @Test
    void conflictOffersTheSum() {
        branch("a", SELL);
        main.run(ITEM + "SET i.stock = 4");

        Conflict conflict = conflicts(main.merge("a")).getFirst();
        main.merge("a", MergeOptions.DEFAULT.resolve(conflict, Conflict.Side.SUM));

        assertThat(conflict.description()).contains("same value");
        assertThat(conflict.choices()).containsExactlyInAnyOrder(Conflict.Side.values());
        assertThat(stock(main)).isEqualTo(3L);
    }

    @Test
    void sumForAllLeavesOtherConflictsOpen() {
        branch("a", SELL, ITEM + "SET i.name = 'a'");
        main.run(ITEM + "SET i.stock = 9, i.name = 'b'");

        assertThat(conflicts(main.merge("a", MergeOptions.DEFAULT.resolveAll(Conflict.Side.SUM))))
                .extracting(each -> each.property().orElseThrow())
                .containsExactly("name");
    }

    @Test
    void sumThatDoesNotFitIsAConflict() {
        declare("sum");
        String change =
                ITEM + "SET i.stock = i.stock " + (isOpen ? "+ 9000000000000000000" : "- 3");
        branch("a", change);
        main.run(change);

        assertThat(conflicts(main.merge("a")).getFirst().choices())
                .doesNotContain(Conflict.Side.SUM);
    }

    @Test
    void sumNeverCountsAConstantTwice() {
        String second = "MATCH (j:Item {id: 2}) ";
        List<Consumer<Session>> changes =
                List.of(
                        session -> session.run(second + SELL + ", j.stock = 10"),
                        session -> {
                            session.run(second + SELL + ", j.name = 'tea'");
                            session.run(second + "SET j.stock = 10");
                        },
                        session -> {
                            try (var tx = session.begin()) {
                                tx.run(READ);
                                tx.run(
                                        "UNWIND [[1, 4], [2, 10]] AS row MATCH (i:Item {id: row[0]}) SET i.stock = row[1]");
                                tx.commit();
                            }
                        });
        for (Consumer<Session> change : changes) {
            create();
            declare("sum");
            List.of(branch("a"), main).forEach(change);

            assertThat(conflicts(main.merge("a"))).extracting(Conflict::ours).contains(10L);
        }
    }

    @Test
    void sumCountsEqualValuesOfTransactionsTwice() {
        declare("sum");
        List.of(branch("a"), main).forEach(transaction(false, READ));

        merge("a", main);

        assertThat(stock(main)).isEqualTo(3L);
    }

    @Test
    void otherPoliciesSettleTheConflictToo() {
        declare("min");
        branch("a", SELL);
        main.run(SELL);

        merge("a", main);

        assertThat(stock(main)).isEqualTo(4L);
    }

    @Test
    void factSurvivesDeletedBranchesAndConcernsOnlyItsRows() {
        String constant = "MATCH (i:Item {id: 2}) SET i.stock = 0";
        branch("late", ITEM + "SET i.stock = 4", constant);
        branch("a", SELL, constant);
        merge("a", branch("b"));
        main.deleteBranch("a");
        merge("b", main);
        main.deleteBranch("b");

        assertThat(conflicts(main.merge("late"))).extracting(Conflict::ours).containsExactly(4L);
    }

    @Test
    void updateThatBothSidesContainIsNoRival() {
        Session late = branch("late");
        branch("a", SELL);
        merge("a", main);
        main.deleteBranch("a");
        merge("main", late);
        List.of(main, late).forEach(each -> each.run(ITEM + "SET i.stock = 9"));

        merge("late", main);
    }

    @Test
    void pickedCommitStillMerges() {
        Session release = branch("release");
        Session rival = branch("rival", SELL);
        String sale = branch("a", SELL).head();
        Session other = branch("other");
        other.cherryPick(sale, MergeOptions.DEFAULT);
        merge("a", main);
        release.cherryPick(main.head(), MergeOptions.DEFAULT);

        assertThat(conflicts(other.cherryPick(sale, MergeOptions.DEFAULT))).isEmpty();
        assertThat(conflicts(rival.cherryPick(sale, MergeOptions.DEFAULT))).hasSize(1);
        merge("other", main);
        merge("main", release);
        assertThat(stock(release)).isEqualTo(4L);
    }

    @Test
    void sumCountsPicksAndRevertsOnce() {
        declare("sum");
        Session a = branch("a", SELL);
        String sale = a.head();
        a.run(SELL);
        main.run(ITEM + "SET i.stock = 20");
        main.cherryPick(sale, MergeOptions.DEFAULT);
        main.cherryPick(sale, MergeOptions.DEFAULT);
        assertThat(stock(main)).isEqualTo(19L);

        merge("a", main);
        assertThat(stock(main)).isEqualTo(18L);
        String merged = main.head();
        main.run(SELL);
        main.revert(merged, MergeOptions.DEFAULT);
        main.revert(merged, MergeOptions.DEFAULT);
        main.merge("a");

        assertThat(stock(main)).isEqualTo(18L);
    }

    @Test
    void factFollowsAPropertyOfATypedGraph() {
        for (String type : List.of("I64", "F64")) {
            main = db.createGraph("g" + graphs++, "node Item { id: I64 @key  stock: I64 }");
            main.run("CREATE (:Item {id: 1, stock: 5})");
            branch("a", ITEM + "SET i.stock = 4");
            main.run(
                    ITEM
                            + "WITH i, i.stock AS old DELETE i CREATE (:Item {id: 1, stock: old - 1})");
            main.applySchema(
                    "node Item { id: I64 @key  left: %s @rename_from(\"stock\") }".formatted(type));

            assertThat(conflicts(main.merge("a"))).as(type).hasSize(1);
        }
    }
}
