package dev.hedgerow.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.testsupport.EmbeddingServer;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each scenario runs on a typed and an open graph: twice, and once more after reopening the
 * directory.
 */
@Timeout(120)
final class PublicApiTest {
    private static final String SCHEMA =
            """
            node Town { code: String @key  size: I64?  seen: DateTime?  raw: Blob?  v: Vector(2)?  tags: [String]? }
            edge ROAD: Town -> Town { km: F64? }
            """;
    private static final MergeOptions PLAIN = MergeOptions.DEFAULT;
    private static final ZonedDateTime EPOCH = Instant.EPOCH.atZone(ZoneOffset.UTC);

    @TempDir Path directory;

    /** Passes a new branch with the towns a and b and a road between them, and a unique name. */
    private void repeat(boolean isTyped, BiConsumer<Session, String> scenario) {
        for (List<String> rounds : List.of(List.of("first", "second"), List.of("reopened"))) {
            try (Database db = Database.open(directory.resolve("data"))) {
                if (db.graphs().isEmpty()) {
                    Session main = isTyped ? db.createGraph("map", SCHEMA) : db.createGraph("map");
                    main.run(
                            "CREATE (:Town {code: 'a', size: 1})-[:ROAD {km: 1.5}]->(:Town {code: 'b', size: 1})");
                }
                rounds.forEach(name ->
                        scenario.accept(db.session("map").createBranch(name + "-target"), name));
            }
        }
    }

    /**
     * Asserts that only public types and unmodifiable JDK collections are reachable from a value.
     */
    private static <T> T checked(T value) {
        check(value);
        return value;
    }

    private static void check(@Nullable Object value) {
        if (value == null) {
            return;
        }
        assertThat(value.getClass().getName())
                .matches("java\\..*|dev\\.hedgerow\\.database\\.[A-Z].*");
        switch (value) {
            case Collection<?> all -> {
                all.forEach(PublicApiTest::check);
                assertThatThrownBy(all::clear).isInstanceOf(UnsupportedOperationException.class);
            }
            case Map<?, ?> map -> check(map.values());
            case Optional<?> optional -> optional.ifPresent(PublicApiTest::check);
            case Throwable failure -> check(failure.getCause());
            case Record _ ->
                    Stream.of(value.getClass().getRecordComponents())
                            .forEach(part ->
                                    check(
                                            assertDoesNotThrow(
                                                    () -> part.getAccessor().invoke(value))));
            default -> {}
        }
    }

    private static DatabaseException failure(ErrorCode code, ThrowingCallable call) {
        DatabaseException failure = checked(catchThrowableOfType(DatabaseException.class, call));
        assertThat(failure.code()).as(failure.getMessage()).isEqualTo(code);
        return failure;
    }

    private static Node town(Session session, String code) {
        return checked(session.run("MATCH (t:Town {code: $code}) RETURN t", Map.of("code", code)))
                .single()
                .node("t");
    }

    private static Relationship road(Session session) {
        return session.run("MATCH ()-[r]->() RETURN r").single().relationship("r");
    }

    private static List<Conflict> conflicts(MergeOutcome outcome) {
        assertThat(checked(outcome)).isInstanceOf(MergeOutcome.Conflicts.class);
        return ((MergeOutcome.Conflicts) outcome).conflicts();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void valuesRoundTripAsPublicTypes(boolean isTyped) {
        Map<String, Object> stored =
                Map.of(
                        "code",
                        "c",
                        "seen",
                        EPOCH,
                        "raw",
                        Bytes.of(new byte[] {1}),
                        "v",
                        FloatVector.of(1, 2),
                        "tags",
                        List.of("x"));
        List<Object> others =
                List.of(
                        new Point(4326, List.of(7.0, 50.0)),
                        new CypherDuration(1, 2, 3, 4),
                        new BigDecimal("1.50"),
                        EPOCH.toLocalDate(),
                        EPOCH.toLocalTime());
        repeat(
                isTyped,
                (session, _) -> {
                    session.run(
                            "CREATE (t:Town {code: 'c'}) SET t += $stored",
                            Map.of("stored", stored));
                    Row row =
                            checked(
                                            session.run(
                                                    "MATCH p = (a)-[r]->() RETURN p, {all: [a, r, null]} AS nested, range(1, 3) AS range, properties(a) AS map, $others AS others",
                                                    Map.of("others", others)))
                                    .single();

                    assertThat(town(session, "c").properties()).isEqualTo(stored);
                    assertThat(row.get("others")).isEqualTo(others);
                    assertThat(row.get("p"))
                            .isEqualTo(
                                    new GraphPath(
                                            List.of(town(session, "a"), town(session, "b")),
                                            List.of(road(session))));
                    assertThat(road(session).endId()).isEqualTo(town(session, "b").elementId());
                    assertThat(
                                    checked(session.run("PROFILE MATCH (t) RETURN t"))
                                            .plan()
                                            .getFirst()
                                            .integer("rows"))
                            .isEqualTo(3);
                    assertThat(checked(session.search(Search.of("b", 1).types("Town"))).hits())
                            .extracting(SearchResult.Hit::entity)
                            .containsExactly(town(session, "b"));
                    check(session.run("CALL db.schema.visualization()"));
                    assertThat(
                                    checked(
                                                    session.run(
                                                            "MATCH (a)-[r]->() DETACH DELETE a RETURN a, r"))
                                            .rows())
                            .hasSize(1);
                });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void diffAndLogDescribeACommitAndRevertsUndoIt(boolean isTyped) {
        repeat(
                isTyped,
                (session, name) -> {
                    Node a = town(session, "a");
                    Relationship road = road(session);
                    String before = session.head();
                    Session other = session.createBranch(name);
                    session.withMessage("Rebuild")
                            .run(
                                    "MATCH (a)-[r]->() SET a.size = 2%s DELETE r CREATE (:Town {code: 'c'})"
                                            .formatted(isTyped ? "" : ", a:City"));
                    Commit commit = checked(session.log(1)).getFirst();
                    var streamed = new ArrayList<Change>();
                    session.diff("main", streamed::add);

                    assertThat(checked(session.diff(before)))
                            .containsExactlyInAnyOrder(
                                    new Change.Updated(a, town(session, "a")),
                                    new Change.Deleted(road),
                                    new Change.Created(town(session, "c")))
                            .hasSameElementsAs(streamed);
                    assertThat(commit.message()).isEqualTo("Rebuild");
                    assertThat(commit.counts()).isEqualTo(new Change.Counts(1, 1, 1));
                    assertThat(other.cherryPick(commit.id(), PLAIN))
                            .isInstanceOf(MergeOutcome.Merged.class);
                    assertThat(other.diff(commit.id())).isEmpty();
                    assertThat(session.revert(commit.id(), PLAIN.dryRun()))
                            .isInstanceOf(MergeOutcome.Mergeable.class);
                    assertThat(session.revert(commit.id(), PLAIN))
                            .isInstanceOf(MergeOutcome.Merged.class);
                    assertThat(session.diff(before)).isEmpty();
                    assertThat(other.revertTo(before).counts()).isEqualTo(commit.counts());
                    assertThat(other.diff(before)).isEmpty();
                });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void conflictsAreResolvedBySideOrValue(boolean isTyped) {
        String update = "MATCH (a)-[r]->() SET a.seen = $seen, r.km = $km";
        repeat(
                isTyped,
                (session, name) -> {
                    Session source = session.createBranch(name);
                    session.run(update, Map.of("seen", EPOCH, "km", 2.5));
                    source.run(update, Map.of("seen", EPOCH.plusDays(1), "km", 3.5));
                    List<Conflict> found = conflicts(session.merge(name));
                    assertThat(conflicts(session.merge(name, PLAIN.dryRun()))).isEqualTo(found);
                    Conflict seen = found.get(isTyped ? 1 : 0);
                    Conflict km = found.get(isTyped ? 0 : 1);
                    assertThat(Arrays.asList(seen.base(), seen.ours(), seen.theirs()))
                            .containsExactly(null, EPOCH, EPOCH.plusDays(1));
                    assertThat(seen.elementId()).contains(town(session, "a").elementId());
                    assertThat(km.elementId()).contains(road(session).elementId());

                    MergeOptions options =
                            PLAIN.resolveWithValue(seen, EPOCH.plusDays(2))
                                    .resolve(km, Conflict.Side.THEIRS);
                    String outdated = source.head();
                    source.run("MATCH ()-[r]->() SET r.km = 4.5");
                    Conflict changed = conflicts(session.merge(name, options)).getFirst();
                    assertThat(changed.theirs()).isEqualTo(4.5);
                    options = options.resolve(changed, Conflict.Side.BASE).idempotencyKey(name);
                    assertThat(session.merge(name, options.ifSourceHead(outdated)))
                            .isEqualTo(new MergeOutcome.HeadMoved(name, source.head()));
                    assertThat(session.merge(name, options.ifTargetHead(outdated).dryRun()))
                            .isEqualTo(
                                    new MergeOutcome.HeadMoved(name + "-target", session.head()));

                    var counts = new Change.Counts(0, 2, 0);
                    assertThat(session.merge(name, options.dryRun()))
                            .isEqualTo(
                                    new MergeOutcome.Mergeable(
                                            source.head(), session.head(), counts));
                    assertThat(session.merge(name, options))
                            .isEqualTo(new MergeOutcome.Merged(session.head(), counts, false));
                    assertThat(session.merge(name, options))
                            .isEqualTo(new MergeOutcome.Merged(session.head(), counts, true));
                    assertThat(session.merge(name))
                            .isEqualTo(new MergeOutcome.UpToDate(session.head()));
                    assertThat(town(session, "a").property("seen")).isEqualTo(EPOCH.plusDays(2));
                    assertThat(road(session).property("km")).isEqualTo(1.5);
                });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void conflictWithADeletionShowsWholeEntities(boolean isTyped) {
        repeat(
                isTyped,
                (session, name) -> {
                    Session source = session.createBranch(name);
                    source.run("MATCH (a)-[r]->() SET a.size = 2, r.km = 2.5");
                    session.run("MATCH ()-[r]->() DELETE r");
                    assertThat(conflicts(session.merge(name)))
                            .extracting(Conflict::theirs)
                            .containsExactly(road(source));
                    session.run("MATCH (a:Town {code: 'a'}) DELETE a");
                    List<Conflict> found = conflicts(session.merge(name));

                    assertThat(found).extracting(Conflict::theirs).contains(town(source, "a"));
                    assertThat(found).extracting(Conflict::ours).containsOnlyNulls();
                    assertThat(
                                    checked(
                                            session.merge(
                                                    name,
                                                    PLAIN.resolveWithValue(found.getFirst(), 1)
                                                            .resolveAll(Conflict.Side.OURS))))
                            .isInstanceOf(MergeOutcome.Rejected.class);
                });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void loadIsOneIdempotentCommit(boolean isTyped) throws IOException {
        Path towns =
                Files.writeString(
                        directory.resolve("towns.csv"), "code,people,junk\na,5,x\nc,7,y\n");
        Path roads = Files.writeString(directory.resolve("roads.csv"), "origin,to,km\na,c,0.5\n");
        Load files =
                Load.of(
                        Load.nodes("Town", towns).column("size", "people").ignore("junk"),
                        Load.relationships("ROAD", roads).column("from", "origin"));
        Load load = isTyped ? files : files.key("Town", "code");
        var counts = new Change.Counts(2, 1, 0);
        repeat(
                isTyped,
                (session, name) -> {
                    String before = session.head();
                    assertThat(session.load(load.dryRun()))
                            .isEqualTo(new WriteResult(before, counts, false));
                    assertThat(
                                    failure(
                                                    ErrorCode.ROWS_INVALID,
                                                    () -> session.load(load.mode(Load.Mode.INSERT)))
                                            .violations())
                            .extracting(Violation::place)
                            .contains(towns + ":2");
                    assertThat(session.head()).isEqualTo(before);

                    assertThat(session.load(load.idempotencyKey(name)))
                            .isEqualTo(new WriteResult(session.head(), counts, false));
                    assertThat(session.load(load.idempotencyKey(name)))
                            .isEqualTo(new WriteResult(session.head(), counts, true));
                    assertThat(town(session, "c").properties())
                            .isEqualTo(Map.of("code", "c", "size", 7L));
                    assertThat(session.load(load.mode(Load.Mode.SYNC)).counts())
                            .isEqualTo(new Change.Counts(0, 0, 2));
                    failure(
                            ErrorCode.INPUT_OUTPUT,
                            () ->
                                    session.load(
                                            Load.of(Load.jsonLines(directory.resolve("missing")))));
                });
    }

    @Test
    void declaredTypesLookTheSameInRowsAndConflicts() {
        try (Database db = Database.open(directory)) {
            Session main =
                    db.createGraph(
                            "g",
                            "node T { id: I64 @key  u: Uuid?  j: Json?  d: Decimal(5,2)?  v: Vector(1)?  b: Blob?  at: [DateTime]? }");
            main.run("CREATE (:T {id: 1})");
            List<Session> branches = List.of(main, main.createBranch("source"));
            for (byte i = 0; i < 2; i++) {
                branches.get(i)
                        .run(
                                "MATCH (t:T) SET t += $p",
                                Map.of(
                                        "p",
                                        Map.of(
                                                "u",
                                                new UUID(1, i),
                                                "j",
                                                Map.of("k", List.of(i)),
                                                "d",
                                                i,
                                                "v",
                                                FloatVector.of(i),
                                                "b",
                                                new byte[] {i},
                                                "at",
                                                List.of(EPOCH.plusDays(i)))));
            }
            Node ours = checked(main.run("MATCH (t) RETURN t")).single().node("t");
            MergeOptions options = PLAIN;
            for (Conflict each : conflicts(main.merge("source"))) {
                assertThat(each.ours()).isEqualTo(ours.property(each.property().orElseThrow()));
                options = options.resolveWithValue(each, each.theirs());
            }

            assertThat(main.merge("source", options)).isInstanceOf(MergeOutcome.Merged.class);
            assertThat(main.diff("source")).isEmpty();
            assertThat(checked(main.planSchema("node T { id: I64 @key }")))
                    .hasSize(6)
                    .allMatch(SchemaStep::dropsData);
        }
    }

    @Test
    void copiedPropertiesCountAgainstTheWorkingMemory() {
        try (Database db =
                Database.open(directory, DatabaseOptions.DEFAULT.withWorkingBytes(4 << 20))) {
            Session main = db.createGraph("g");
            main.run("CREATE ({text: $text})", Map.of("text", "x".repeat(10_000)));
            String many = "MATCH (n) UNWIND range(1, 2000) AS i RETURN ";

            failure(ErrorCode.LIMIT_EXCEEDED, () -> main.run(many + "n"));
            failure(
                    ErrorCode.LIMIT_EXCEEDED,
                    () -> main.stream(many + "collect(n)", Map.of(), _ -> {}));
            assertThat(main.stream(many + "n", Map.of(), _ -> {}).columns()).containsExactly("n");
        }
    }

    @Test
    void configuredModelEmbedsRowsAndSearches() {
        try (var server = new EmbeddingServer();
                Database db =
                        Database.open(
                                directory,
                                DatabaseOptions.DEFAULT.withEmbeddingModels(
                                        List.of(server.model("vowels"))))) {
            Session main =
                    db.createGraph(
                            "g", "node Note { body: String @key  v: Vector(6)? @embed(\"body\") }");
            main.run("CREATE (:Note {body: 'banana'}), (:Note {body: 'kiwi'})");

            assertThat(checked(main.search(Search.of("iii", 1).weights(0, 1))).hits())
                    .extracting(hit -> hit.entity().property("body"))
                    .containsExactly("kiwi");
        }
    }

    @Test
    void errorsHaveCodesAndContext() {
        failure(
                ErrorCode.INVALID_CONFIGURATION,
                () ->
                        Database.open(
                                directory,
                                DatabaseOptions.DEFAULT.withEmbeddingModels(List.of("?"))));
        try (Database db = Database.open(directory)) {
            Session main = db.createGraph("g");

            assertThat(failure(ErrorCode.CYPHER_INVALID, () -> main.run("RETURN x")).context())
                    .containsEntry("line", "1")
                    .containsEntry("detail", "UndefinedVariable");
            assertThat(
                            failure(ErrorCode.SCHEMA_INVALID, () -> db.createGraph("h", "node {"))
                                    .violations())
                    .isNotEmpty();
            failure(ErrorCode.INVALID_REQUEST, () -> Search.of("x", 1).weights(-1, 2));
            failure(ErrorCode.BRANCH_NOT_FOUND, () -> main.diff("unknown"));
            failure(ErrorCode.INVALID_REQUEST, () -> main.search(Search.of("x", 0)));
            failure(ErrorCode.INVALID_REQUEST, () -> PLAIN.ifSourceHead("main"));
        }
        failure(
                ErrorCode.CORRUPT,
                () ->
                        ApiErrors.run(() -> {
                            throw HedgerowException.causedBy(
                                    HedgerowException.of(Failure.MOVED),
                                    Failure.CORRUPT,
                                    "wrapped");
                        }));
    }

    @Test
    void enumsMatchThoseOfTheEngine() {
        assertThat(Stream.of(Failure.values()).map(ApiErrors::code)).contains(ErrorCode.values());
        assertThat(Arrays.toString(Conflict.Kind.values()))
                .isEqualTo(Arrays.toString(MergeConflict.Kind.values()));
        assertThat(Arrays.toString(Load.Mode.values()))
                .isEqualTo(Arrays.toString(LoadRequest.Mode.values()));
    }
}
