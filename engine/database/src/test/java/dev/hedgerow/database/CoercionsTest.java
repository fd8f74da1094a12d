package dev.hedgerow.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Wherever a value meets a typed property, it counts as a write to that property would. */
final class CoercionsTest {
    private static final String SCHEMA =
            """
            node Booking { id: I64 @key  at: DateTime @index  f: F32  real: F64  amount: Decimal(36,18)  tree: Json }
            node Other { id: I64 @key  f: F64 }
            node Visit { day: Date  f: F32 }
            node Note { tree: Json }
            edge Of: Booking -> Other { at: DateTime }
            """;
    private static final ZonedDateTime MARCH =
            ZonedDateTime.parse("2026-03-01T00:00+01:00[Europe/Berlin]");
    private static final Map<String, Object> PARAMETERS =
            Map.of("t", MARCH, "times", List.of(MARCH), "x", 52.5200066);

    private static Database db;
    private static Session session;

    @BeforeAll
    static void open(@TempDir Path folder) {
        db = Database.open(folder);
        session = db.createGraph("books", SCHEMA);
        session.run(
                """
                CREATE (:Booking {id: 1, at: $t, f: $x, real: 3.14159265358979323846, amount: -1234567890123456.78,
                    tree: {a: [3.14159265358979323846]}})
                  -[:Of {at: $t}]->(:Other {id: 2, f: $x})\
                """,
                PARAMETERS);
    }

    @AfterAll
    static void close() {
        db.close();
    }

    private static List<Object> column(String query) {
        return session.run(query, PARAMETERS).rows().stream()
                .map(row -> row.get(row.columns().getFirst()))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MATCH (b:Booking) WHERE $t <= b.at <= $t RETURN true",
                "MATCH (b:Booking) RETURN b.at > $t OR b.at < $t OR b.at <> $t XOR true",
                "MATCH (b:Booking) WHERE b.at IN $times AND $t IN [b.at] RETURN true",
                "MATCH ()-[{at: $t}]->() RETURN true",
                "MATCH (b:Booking) RETURN CASE b.at WHEN $t THEN true END",
                "MATCH (b:Booking) RETURN b.at + duration('PT1H') = $t + duration('PT1H')",
                "MATCH (b:Booking) WITH max(b.at) AS last WHERE last = datetime(toString($t)) RETURN true",
                "MATCH (b:Booking) WITH b.at = $t AS same, count(*) AS n WHERE b.at = $t RETURN same",
                "MATCH (b:Booking) RETURN DISTINCT b.at = $t ORDER BY b.at = $t",
                "MATCH (b:Booking) RETURN coalesce(b.at, datetime()) = $t",
                "MATCH (b:Booking) UNWIND [x IN [b] | x] AS y RETURN y.at = $t",
                "WITH {at: $t} AS m RETURN m.at = $t",
                "UNWIND $times AS t RETURN EXISTS { MATCH (b:Booking) WHERE b.at = t }",
                "RETURN size([(b:Booking {f: 52.5200066})-->() WHERE b.at = $t | 1]) = 1",
                "UNWIND [1] AS i CALL { MATCH (b:Booking {at: $t}) RETURN true AS yes } IN TRANSACTIONS RETURN yes",
                "MATCH (b:Booking)-->(o) RETURN b.f = $x AND o.f = $x AND b.f IN [1, 52.5200066]",
                "MATCH (n) WHERE n.f = $x AND n.id = 2 RETURN true",
                "MATCH (n:Booking) RETURN n.f = $x AS a UNION MATCH (n:Other) RETURN n.f = $x AS a",
                "MATCH (b:Booking {real: 3.14159265358979323846, amount: -1234567890123456.78}) RETURN true",
                "MATCH (b:Booking) RETURN b.amount <> -1234567890123456.79",
                "RETURN $t <> datetime('2026-02-28T23:00Z')",
                "MATCH (b:Booking) RETURN NOT coalesce(b.at, $x) < $t AND CASE WHEN true THEN b.at END = $t",
                "MATCH (b:Booking) RETURN CASE $t WHEN b.at THEN true END",
                "MATCH (b:Booking) WHERE b.f = $x WITH {f: 1} AS b RETURN DISTINCT b.f <> $x ORDER BY b.f <> $x",
                "MATCH (b:Booking) WHERE b.f = $x WITH {f: $x} AS b RETURN DISTINCT b.f = $x ORDER BY b.f = $x",
                "MATCH (b:Booking) RETURN DISTINCT EXISTS { (b {f: $x}) } ORDER BY EXISTS { (b {f: $x}) }",
                "RETURN datetime({datetime: null, timezone: 'Europe/Berlin'}) IS NULL",
                "RETURN toFloat(3.14159265358979323846) IS :: FLOAT",
                "MATCH (b:Booking) RETURN properties(b).f = $x AND properties(b)['f'] >= $x AND properties(b).f <= $x",
                "MATCH (b:Booking) WITH b {.*} AS all, b {.f} AS one RETURN all.f = $x AND one.f = $x",
                "MATCH (b:Booking) WITH b {.*, f: $x} AS m RETURN m.f = $x",
                "MATCH (b:Booking) WITH collect({g: b.f, b: b}) AS all UNWIND all AS m RETURN m.g = $x AND m.b.f = $x",
                "MATCH (b:Booking) RETURN CASE WHEN b.id = 1 THEN b.f ELSE null END = $x",
                "MATCH (b:Booking {tree: {a: [3.14159265358979323846]}}) RETURN true",
                "MATCH (b:Booking) RETURN b.tree.a[0] = 3.14159265358979323846 AND 3.14159265358979323846 IN b.tree.a",
                "MATCH (b:Booking) RETURN b.tree.a[0] >= 3.14159265358979323846 AND b.tree.a <> [3.15]",
            })
    void holds(String query) {
        assertThat(column(query)).containsExactly(true);
    }

    @Test
    void literalKeepsItsDigits() {
        assertThat((BigDecimal) column("MATCH (b:Booking) RETURN b.amount").getFirst())
                .isEqualByComparingTo("-1234567890123456.78");
        assertThat(
                        db.createGraph("open")
                                .run("RETURN 3.14159265358979323846 AS pi")
                                .rows()
                                .getFirst()
                                .get("pi"))
                .isEqualTo(Math.PI);
    }

    @Test
    void mergeFindsWhatItHasCreated() {
        for (int run = 0; run < 2; run++) {
            session.run("MERGE (:Visit {day: '2026-03-01', f: 52.5200066})");
            session.run(
                    "CALL apoc.merge.node(['Visit'], {day: '2026-03-01', f: 52.5200066}) YIELD node RETURN node");
        }

        assertThat(column("MATCH (v:Visit) RETURN count(*)")).containsExactly(1L);
    }

    @Test
    void mergeFindsALongNumberInJson() {
        for (int run = 0; run < 2; run++) {
            session.run("MERGE (:Note {tree: {a: 3.14159265358979323846}})");
        }

        assertThat(column("MATCH (n:Note) RETURN n.tree.a")).containsExactly(Math.PI);
    }

    @Test
    void meanOfIntegersIsExactUntilItsDivision() {
        assertThat(column("UNWIND range(1, 100000) AS i RETURN avg(1767225600123) - 1767225600123"))
                .containsExactly(0.0);
        assertThat(
                        column(
                                "UNWIND [9223372036854775807, 9223372036854775807, -9223372036854775807, -9223372036854775805] AS i RETURN avg(i)"))
                .containsExactly(0.5);
    }
}
