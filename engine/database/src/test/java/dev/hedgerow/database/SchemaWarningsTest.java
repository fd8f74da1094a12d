package dev.hedgerow.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SchemaWarningsTest {
    private static final String SCHEMA =
            """
            interface Named { name: String }
            node Race { id: I64 @key  year: I64  day: Date  start: DateTime  wet: Bool
              state: enum(planned, run)  tags: [String]  notes: Json  uuid: Uuid? }
            node Track implements Named { id: String @key  length: F64 }
            node Driver implements Named { id: I64 @key }
            edge HeldAt: Race -> Track { since: Date }
            edge Won: Driver -> Race
            """;
    private static final String RACE = "MATCH (r:Race) WHERE %s RETURN r.id";
    private static final Map<String, Object> PARAMETERS =
            Map.of(
                    "naive",
                    LocalDateTime.parse("2020-01-01T00:00"),
                    "zoned",
                    ZonedDateTime.parse("2024-05-01T14:00+02:00"),
                    "years",
                    List.of("2024"),
                    "rows",
                    List.of(Map.of("year", "2024", "id", 1L)),
                    "blank",
                    "");

    private static Database db;
    private static Session session;

    @BeforeAll
    static void open(@TempDir Path folder) {
        db = Database.open(folder);
        session = db.createGraph("races", SCHEMA);
        session.run(
                """
                CREATE (:Driver {id: 1, name: 'Ann'})-[:Won]->(:Race {id: 1, year: 2024, day: date('2024-05-01'),
                  start: datetime('2024-05-01T12:00Z'), wet: true, state: 'run', tags: ['night'], notes: 5})
                  -[:HeldAt {since: date('2020-01-01')}]->(:Track {id: '7', name: 'Spa', length: 7.0})\
                """);
    }

    @AfterAll
    static void close() {
        db.close();
    }

    private static List<String> warnings(Result result) {
        return result.warnings().stream().map(Result.Notification::message).toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '"',
            textBlock =
                    """
                    r.day >= %s ; '2020-01-01' ; r.day is a DATE and '2020-01-01' is a STRING ; date('2020-01-01')
                    %s < r.start ; '2020-01-01' ; r.start is a ZONED DATETIME and ; datetime('2020-01-01')
                    %s >= date('2020-01-01') ; r.start ; is a DATE, so >= is never true ; date(r.start)
                    %s = date('2024-05-01') ; r.start ; is a DATE, so = is never true ; date(r.start)
                    %s <= r.day ; r.start ; r.day is a DATE ; date(r.start)
                    r.start = %s ; '2024-05-01 12:00' ; is a STRING ; datetime(replace('2024-05-01 12:00', ' ', 'T'))
                    r.start >= %s ; $naive ; $naive is a LOCAL DATETIME ; datetime({datetime: $naive})
                    r.day >= %s ; $naive ; $naive is a LOCAL DATETIME ; date($naive)
                    r.year IN %s ; $years ; an element of $years is a STRING ; [x IN $years | toInteger(x)]
                    r.year IN [1, %s] ; '2024' ; r.year is an INTEGER ; toInteger('2024')
                    r.day.year = %s ; '2024' ; r.day.year is an INTEGER ; toInteger('2024')
                    r.wet = %s ; 'true' ; r.wet is a BOOLEAN ; toBoolean('true')
                    r.wet = %s ; 1 ; 1 is an INTEGER ; toBoolean(1)
                    %s STARTS WITH '2024' ; r.day ; r.day is a DATE and not a STRING ; toString(r.day)
                    %s ; r.tags = 'night' ; r.tags is a LIST ; 'night' IN r.tags
                    EXISTS { (t:Track {id: %s}) } ; 7 ; t.id is a STRING ; toString(7)
                    EXISTS { (r)-->(t) WHERE %s > 5 } ; t.id ; t.id is a STRING ; toInteger(t.id)
                    any(row IN $rows WHERE r.year = %s) ; row.year ; row.year is a STRING ; toInteger(row.year)
                    CASE r.year WHEN %s THEN true END ; '2024' ; r.year is an INTEGER ; toInteger('2024')
                    """)
    void adviceForAnImpossibleComparisonFindsTheRow(
            String condition, String wrong, String types, String advice) {
        Result silent = session.run(RACE.formatted(condition.formatted(wrong)), PARAMETERS);
        Result fixed = session.run(RACE.formatted(condition.formatted(advice)), PARAMETERS);

        assertThat(silent.rows()).isEmpty();
        assertThat(warnings(silent))
                .singleElement()
                .asString()
                .startsWith("Impossible comparison: ")
                .contains(types)
                .endsWith("Write " + advice + ".");
        assertThat(fixed.rows()).hasSize(1);
        assertThat(fixed.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '"',
            textBlock =
                    """
                            MATCH (r:Race) WHERE NOT r.year <> '1' ; <> is never false
                            MATCH (:Race {state: 'ran'}) ; Race.state has the type enum(planned, run), and 'ran' is not a value of that type
                            MATCH (r:Race {uuid: 'A'}) ; Write a UUID with hyphens
                            MATCH (r:Race) WHERE r.year IN split('2024', ',') ; is a STRING, so they never match
                    MATCH (r:Race) WHERE r.day > '2020' + '-01-01' ; is a STRING
                    MATCH (r:Race) WHERE r.year = $years[0] ; is a STRING
                    MATCH (r:Race {start: '2024-05-01'}) ; Write date('2024-05-01'). Write date(r.start).
                    MATCH (r:Race {day: '1.5.2024'}) ; Write date('1.5.2024', PATTERN).
                    MATCH (r:Race) WHERE 1 IN r.tags ; an element of r.tags is a STRING and 1 is an INTEGER
                            MATCH (r:Race) WHERE r.start > date() - duration('P9000D') ; is a DATE
                            MATCH (r:Race)-->(t) WHERE t = 'Spa' ; Compare a property of t.
                            MATCH (r:Race), (t:Track) WHERE r.id = t.id ; r.id is an INTEGER and t.id is a STRING
                            MATCH (r:Race) WITH max(r.day) AS last WHERE last > '2020' ; last is a DATE
                            MATCH (n) WHERE n:Track AND n.id = 7 ; n.id is a STRING
                            CALL () { MATCH (r:Race) RETURN r } WITH r WHERE r.year = '1' ; r.year is an INTEGER
                            CALL hedgerow.algo.pageRank() YIELD node WHERE node.year = '1' ; node.year is an INTEGER
                            MATCH ()-[h:HeldAt*]->() WHERE all(x IN h WHERE x.since > 2000) ; Write x.since.year
                            MATCH (r:Race) WHERE r.length > 1 ; Race has no property 'length', so it is always null. Read it from Track.
                            MATCH ()-[:Won {since: date()}]->() ; Won has no property 'since'
                            MATCH (:Track)-[:HeldAt]->(:Race) ; no relationship of HeldAt goes from Track to Race. Reverse the arrow.
                            MATCH (:Driver)-[:HeldAt]->(:Race) ; Write (:Race)-[:HeldAt]->(:Track) or (:Driver)-[:Won]->(:Race).
                            MATCH ()-[:HeldAt]->()-[:Won]->() ; from Track to
                            MATCH (:Race)-[:HeldAt*2..]->() ; no such path of HeldAt
                            MATCH (:Driver)-[*0..1]->(:Track) ; no such path goes from Driver to Track
                            MATCH (:Race:Track) ; write :A|B
                            MATCH (r:Race) WHERE r:Named ; this node has the type Race, and never Driver|Track
                    """)
    void impossiblePartHasOneWarning(String clauses, String expected) {
        Result result = session.run(clauses + " RETURN 1", PARAMETERS);

        assertThat(result.rows()).isEmpty();
        assertThat(warnings(result)).singleElement().asString().contains(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MATCH (n) WHERE n.id = '7' OR n.id = 1",
                "MATCH (n:Named) WHERE n.length > 1",
                "MATCH (r:Race {year: 2024.0, notes: 5}) WHERE r.state > 'a' AND r.tags <> []",
                "MATCH (r:Race) WHERE $blank = '' OR r.year = $blank",
                "MATCH (r:Race) WHERE coalesce(r.uuid, 'none') = 'none'",
                "MATCH (n) OPTIONAL MATCH (n:Race)-[:HeldAt]->() WITH n WHERE n.length > 1",
                "MATCH (n) WHERE NOT (n:Race)-->() AND NOT n:Driver AND n.length > 1",
                "MATCH (n) WHERE n:Race OR n.length > 1",
                "MATCH (n:Race) WITH 1 AS one MATCH (n:Track) WHERE n.length > 1",
                "MATCH (n:Race) WHERE any(n IN [{length: 2}] WHERE n.length > 1)",
                "MATCH (:Track)-[:HeldAt*0..]->(:Track) MATCH (:Driver)-[*2]->(t) MATCH (t)--(:Race)",
                "MATCH (:Driver) (()-->())+ (:Track)",
                "CALL () { MATCH (n:Race) RETURN n UNION MATCH (n:Track) RETURN n } WITH n WHERE n.id = 1",
                "UNWIND $rows AS row MATCH (r:Race {id: row.id})",
                "MERGE (r:Race {start: $zoned})"
            })
    void possibleQueryHasNoWarning(String clauses) {
        Result result = session.run(clauses + " RETURN 1", PARAMETERS);

        assertThat(result.rows()).isNotEmpty();
        assertThat(result.warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "RETURN 1",
                "SET r.wet = true",
                "CALL (r) { SET r.wet = true } IN TRANSACTIONS"
            })
    void cachedPlanWarnsByTheParametersOfEachRun(String end) {
        String cypher = "MATCH (r:Race) WHERE r.day > $day " + end;
        for (Object day : List.of(LocalDate.EPOCH, "1970-01-01", LocalDate.EPOCH)) {
            assertThat(session.run(cypher, Map.of("day", day)).warnings())
                    .hasSize(day instanceof String ? 1 : 0);
        }
    }

    @Test
    void nameThatARuleOfAnOpenGraphDeclaresIsKnown() {
        Session open = db.createGraph("open");
        open.run("CREATE CONSTRAINT FOR (w:Widget) REQUIRE w.code IS UNIQUE");
        open.run("CREATE INDEX FOR ()-[u:USES]-() ON (u.since)");

        assertThat(
                        warnings(
                                open.run(
                                        "MATCH (:Widget {code: 1})-[:USES {since: 1}]->(n) RETURN n.since")))
                .containsExactly("No node has the property 'since'.");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    (r:Race) WHERE r.rain = NULL ; r.rain IS NULL
                    (r:Race) WHERE null <> r.rain ; r.rain IS NOT NULL
                    """)
    void comparisonWithNullNamesTheTestForNull(String pattern, String test) {
        Session open = db.createGraph("null" + Integer.toHexString(pattern.hashCode()));
        open.run("CREATE (:Race {rain: 1}), (:Race)");
        Result result = open.run("MATCH " + pattern + " RETURN r");

        assertThat(result.rows()).isEmpty();
        assertThat(warnings(result)).singleElement().asString().endsWith("Test for " + test + ".");
        assertThat(open.run("MATCH (r:Race) WHERE " + test + " RETURN r").rows()).hasSize(1);
    }
}
