package dev.hedgerow.columns;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeConflict.Kind;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Merges of open graphs, in one transaction and as bulk loads. */
@ParameterizedClass(name = "bulk: {0}")
@ValueSource(booleans = {false, true})
@SystemTier
class OpenMergeTest {
    private static final MergeRequest MERGE = MergeRequest.of("dev", "main", "ann");
    private static final String UNIQUE = "node P { mail: Any? @unique }";

    private final Environment environment = Environment.system();
    private final Store store =
            Stores.open(new MemoryDisk(environment.clock()).attach(), environment);

    @Parameter private boolean isBulk;
    @TempDir private Path folder;
    private int graphs;

    @AfterEach
    void close() {
        store.close();
    }

    /** A graph with a statement before the fork, and one on each branch. */
    private OpenStore forked(String rules, String base, String ours, String theirs) {
        var open =
                OpenStore.create(
                        store,
                        new GraphVersions(environment.clock(), 64 << 20),
                        "g" + graphs++,
                        rules,
                        isBulk
                                ? new LoadRequest.Limits(folder, -1, 2_000, 2)
                                : LoadRequest.Limits.temporary());
        run(open, "main", base);
        open.graph().createBranch(CreateBranch.of("dev", "ann"));
        run(open, "main", ours);
        run(open, "dev", theirs);
        return open;
    }

    private static void run(OpenStore open, String branch, String statements) {
        Stream.of(statements.split(";", -1))
                .filter(each -> !each.isBlank())
                .forEach(each -> open.run(branch, each));
    }

    private static String merged(OpenStore open, MergeRequest request, String query) {
        assertThat(open.graph().merge(TRUSTED, request)).isInstanceOf(MergeOutcome.Merged.class);
        return open.run("main", query).toString();
    }

    private static List<MergeConflict> conflicts(OpenStore open) {
        return open.graph().previewMerge(MERGE, MergePreview.Page.FIRST).conflicts();
    }

    @Test
    void branchesThatMergeEqualKeysGetOneNodeWithTheRelationshipsOfBoth() {
        var open =
                forked(
                        "",
                        "",
                        "MERGE (a:A {k: 1}) MERGE (b:B {k: 1}) MERGE (a)-[:R]->(b) CREATE (a)-[:OURS]->(b)",
                        "MERGE (a:A {k: 1.0}) MERGE (b:B {k: 1}) MERGE (a)-[:R]->(b) CREATE (a)-[:THEIRS]->(b)");

        assertThat(
                        merged(
                                open,
                                MERGE,
                                "MATCH (a:A)-[r]->(:B) WITH a, r ORDER BY type(r) RETURN a.k, collect(type(r))"))
                .isEqualTo("[[1, [OURS, R, THEIRS]]]");
    }

    @Test
    void equalChildrenOfDifferentParentsStayTwoNodes() {
        String child = "MATCH (p:P {k: %d}) MERGE (p)-[:HAS]->(:Child {name: 'x'})";
        var open =
                forked(
                        "",
                        "CREATE (:P {k: 1}), (:P {k: 2})",
                        child.formatted(1),
                        child.formatted(2));

        assertThat(merged(open, MERGE, "MATCH (c:Child) RETURN count(c)")).isEqualTo("[[2]]");
    }

    @Test
    void nodeThatTakesTheFormerKeyOfADeletedOneIsNotTakenForIt() {
        var open =
                forked(
                        "",
                        "MERGE (:A {k: 'a'}); MATCH (n) SET n.k = 'b'",
                        "MATCH (n) DELETE n; MERGE (:A {k: 'a'})",
                        "MATCH (n) SET n.ofB = true");

        assertThat(conflicts(open))
                .extracting(MergeConflict::kind)
                .containsExactly(Kind.DELETED_AND_CHANGED);
        assertThat(
                        merged(
                                open,
                                MERGE.otherwise(new Resolution.Theirs()),
                                "MATCH (n) RETURN n.k, n.ofB ORDER BY n.k"))
                .isEqualTo("[[a, null], [b, true]]");
    }

    @Test
    void labelsAreFlagsAndPropertiesMergeByName() {
        var open =
                forked(
                        "",
                        "CREATE (:A:B {x: 0, y: 0, z: 0})",
                        "MATCH (n) REMOVE n:B, n.z SET n.x = 1",
                        "MATCH (n) SET n:C, n.y = 2");

        assertThat(merged(open, MERGE, "MATCH (n) RETURN labels(n), n.x, n.y, n.z"))
                .isEqualTo("[[[A, C], 1, 2, null]]");
    }

    @Test
    void conflictsOfOneLabelAndPropertyTakeOneResolutionOrAPolicy() {
        String create = "UNWIND [1, 2] AS k MERGE (n:A {k: k}) SET n.created = %d";
        var open = forked("", "", create.formatted(20), create.formatted(10));
        var declared =
                forked(
                        "node A { created: Any? @merge(min) }",
                        "",
                        create.formatted(20),
                        create.formatted(10));

        assertThat(conflicts(open))
                .extracting(MergeConflict::problem)
                .containsExactlyInAnyOrder(
                        "A {k: 1}: both branches changed created",
                        "A {k: 2}: both branches changed created");
        assertThat(
                        merged(
                                open,
                                MERGE.resolving(Map.of(":A.created", new Resolution.Theirs())),
                                "MATCH (n) RETURN n.created"))
                .isEqualTo("[[10], [10]]");
        assertThat(merged(declared, MERGE, "MATCH (n) RETURN n.created")).isEqualTo("[[10], [10]]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    n.a = 1, n.b = 1 | n.a = 2, n.c = 2 | [[2, 0, 2]]
                    n.a = 1 | n.b = 2, n.c = 2 | [[1, 0, 0]]
                    n.b = 1 | n.a = 2, n.c = null | [[2, 0, null]]
                    n.a = 1, n.b = 1 | n.a = 1, n.b = 2, n.c = 2 | [[1, 1, 2]]
                    """)
    void propertyTakesTheSideOfItsLeader(String ours, String theirs, String result) {
        var open =
                forked(
                        "node A { b: Any? @merge(with: \"a\")  c: Any? @merge(with: \"b\") }",
                        "CREATE (:A {a: 0, b: 0, c: 0})",
                        "MATCH (n) SET " + ours,
                        "MATCH (n) SET " + theirs);

        assertThat(
                        merged(
                                open,
                                MERGE.resolving(Map.of(":A.a", new Resolution.Theirs())),
                                "MATCH (n) RETURN n.a, n.b, n.c"))
                .isEqualTo(result);
    }

    @Test
    void constraintThatBothBranchesCreatedKnowsTheValuesOfBoth() {
        var open = forked("", "", "CREATE (:P {mail: 'ours'})", "CREATE (:P {mail: 'theirs'})");
        open.migrate("main", "node Q { q: Any? @unique }\n" + UNIQUE);
        open.migrate("dev", UNIQUE);

        assertThat(merged(open, MERGE, "MATCH (n) RETURN count(n)")).isEqualTo("[[2]]");
        for (String mail : List.of("ours", "theirs")) {
            assertThatThrownBy(() -> open.run("main", "CREATE (:P {mail: '%s'})".formatted(mail)))
                    .hasMessageContaining(mail);
        }
    }

    @Test
    void twoIdsWithOneUniqueValueAreADuplicateThatNoPolicyResolves() {
        var open =
                forked(
                        UNIQUE,
                        "",
                        "CREATE (:P {name: 'Ann'}); MATCH (p) SET p.mail = 'a@x'",
                        "CREATE (:P {mail: 'a@x'})");

        assertThat(conflicts(open)).extracting(MergeConflict::kind).containsExactly(Kind.DUPLICATE);
        assertThat(open.graph().merge(TRUSTED, MERGE.otherwise(new Resolution.Theirs())))
                .isInstanceOf(MergeOutcome.Conflicts.class);
    }

    @Test
    void constraintOfOneBranchFindsTheDuplicatesOfBoth() {
        var open = forked("", "", "CREATE (:P {mail: 'a@x'})", "CREATE (:P {mail: 'a@x'})");
        open.migrate("dev", UNIQUE);

        assertThat(conflicts(open)).extracting(MergeConflict::kind).containsExactly(Kind.DUPLICATE);
    }

    @Test
    void relationshipsWithOneUniqueValueBetweenOtherNodesHaveOtherIds() {
        String link = "MATCH (a:A), (b:%s) CREATE (a)-[:R {k: 1}]->(b)";
        var open =
                forked(
                        "edge R { k: Any? @unique }",
                        "CREATE (:A), (:B), (:C)",
                        link.formatted("B"),
                        link.formatted("C") + "; MATCH ()-[r]->() SET r.k = 2");

        assertThat(merged(open, MERGE, "MATCH ()-[r]->() RETURN count(DISTINCT elementId(r))"))
                .isEqualTo("[[2]]");
    }

    /**
     * A node whose id is derived from {@code k: 'a'}, and that a cherry-pick has given {@code k:
     * 'c'}.
     */
    private OpenStore picked() {
        var open =
                forked(
                        "node P { k: Any? @unique }",
                        "CREATE (:P {k: 'a', keep: 1})",
                        "",
                        "MATCH (n) SET n.k = 'b'; MATCH (n) SET n.k = 'c'");
        var pick =
                MergeRequest.of(open.graph().head("dev").toString(), "main", "ann")
                        .source(MergeRequest.Source.CHERRY_PICK);
        assertThat(merged(open, pick.otherwise(new Resolution.Theirs()), "MATCH (n) RETURN n.k"))
                .isEqualTo("[[c]]");
        return open;
    }

    @Test
    void idOfANodeThatACherryPickHasChangedIsNotDerivedAgain() {
        var open = picked();
        var id = open.run("main", "MATCH (n) RETURN elementId(n)");

        run(open, "main", "MATCH (n) DELETE n; MERGE (:P {k: 'a'})");

        assertThat(open.run("main", "MATCH (n) RETURN elementId(n)")).isNotEqualTo(id);
    }

    @Test
    void rowWithoutAnIdDoesNotReplaceANodeThatACherryPickHasChanged() {
        var open = picked();
        var row =
                new Row.NodeRow(
                        new SourceLocation("ops", 1),
                        RowOperation.DEFAULT,
                        "Node",
                        Optional.empty(),
                        Optional.empty(),
                        Map.of("labels", List.of("P"), "properties", Map.of("k", "a")));

        var _ =
                open.graph()
                        .load(
                                TRUSTED,
                                LoadRequest.of(
                                        "main", List.of(RowSource.of("ops", List.of(row))), "ann"))
                        .orThrow();

        assertThat(open.run("main", "MATCH (n) RETURN n.k, n.keep ORDER BY n.k"))
                .hasToString("[[a, null], [c, 1]]");
    }

    private static final String ORDER =
            "MERGE (c:Cart {user: 1}) CREATE (c)-[:HAS]->(:%s); MATCH (c:Cart) REMOVE c:Cart SET c:Order";

    @Test
    void entitiesThatHaveLostTheirCommonIdentityCollide() {
        String debt = "MATCH (a:A) MERGE (a)-[r:OWES {month: 1}]->(a) SET r.%s = 1, r.month = 2";
        for (var open :
                List.of(
                        forked("", "", ORDER.formatted("Tea"), ORDER.formatted("Coffee")),
                        forked("", "", ORDER.formatted("Tea"), "MERGE (:Cart {user: 1})"),
                        forked(
                                "",
                                "CREATE (:A)",
                                debt.formatted("tea"),
                                debt.formatted("coffee")))) {
            assertThat(conflicts(open))
                    .extracting(each -> each.kind().name())
                    .containsExactly("ID_COLLISION");
            assertThat(open.graph().merge(TRUSTED, MERGE.otherwise(new Resolution.Theirs())))
                    .isInstanceOf(MergeOutcome.Conflicts.class);
            assertThat(open.graph().merge(TRUSTED, naming(open, new Resolution.Base())))
                    .isInstanceOf(MergeOutcome.Rejected.class);
            assertThat(open.graph().merge(TRUSTED, naming(open, new Resolution.Ours())))
                    .isInstanceOf(MergeOutcome.Merged.class);
        }
    }

    /** The merge with a choice for each collision. */
    private static MergeRequest naming(OpenStore open, Resolution choice) {
        return MERGE.resolving(
                conflicts(open).stream()
                        .filter(each -> each.kind() == Kind.ID_COLLISION)
                        .collect(Collectors.toMap(MergeConflict::id, _ -> choice)));
    }

    private static MergeRequest ofHead(OpenStore open, String branch, MergeRequest.Source source) {
        return MergeRequest.of(open.graph().head(branch).toString(), "main", "ann").source(source);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET c.paid = true", "CREATE (c)-[:PAID]->(:Bank)"})
    void cherryPickChangesAnEntityThatLostItsIdentityOnlyIfBothBranchesInheritIt(String change) {
        String cart = "MERGE (:Cart {user: 1});";
        String ours = "MATCH (c:Cart) REMOVE c:Cart SET c:Order";
        String theirs = "MATCH (c:Cart) " + change;
        var own = forked("", "", cart + ours, cart + theirs);
        var inherited = forked("", cart, ours, theirs);

        assertThat(own.graph().merge(TRUSTED, ofHead(own, "dev", MergeRequest.Source.CHERRY_PICK)))
                .isInstanceOf(MergeOutcome.Conflicts.class);
        assertThat(
                        inherited
                                .graph()
                                .merge(
                                        TRUSTED,
                                        ofHead(inherited, "dev", MergeRequest.Source.CHERRY_PICK)))
                .isInstanceOf(MergeOutcome.Merged.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MERGE (p:Page {title: 'Hme'}) SET p.title = 'Home'",
                "MERGE (:A {k: 1})-[:R]->(:B) WITH 1 AS one MATCH (a:A) MERGE (a)-[p:Page {title: 'Hme'}]->(a) SET p.title = 'Home'"
            })
    void pickedEntityThatHasLostItsIdentityDoesNotCollideWithItself(String creation) {
        String page = creation.contains("[p") ? "MATCH ()-[p:Page]->() " : "MATCH (p:Page) ";
        var open = forked("", "", "", creation);
        var _ = open.graph().merge(TRUSTED, ofHead(open, "dev", MergeRequest.Source.CHERRY_PICK));
        run(open, "main", page + "SET p.views = 5");
        run(open, "dev", page + "SET p.body = 'new'");
        String read = page + "RETURN p.views, p.body, p.tag";

        assertThat(merged(open, ofHead(open, "dev", MergeRequest.Source.CHERRY_PICK), read))
                .isEqualTo("[[5, new, null]]");
        run(open, "dev", page + "SET p.tag = 1");
        assertThat(merged(open, MERGE, read)).isEqualTo("[[5, new, 1]]");
    }

    private static final String SEAT =
            "CREATE (:Plane); MATCH (p:Plane) MERGE (s:Seat {no: 1}) MERGE (p)-[r:SOLD {no: 1}]->(p) SET s.who = 'Ann', r.who = 'Ann'";
    private static final String NEW_SEAT =
            "MATCH (s:Seat) DETACH DELETE s; MERGE (s:Seat {no: 1}) SET s.who = 'Bob'";
    private static final String NEW_SALE =
            "MATCH (p)-[r:SOLD]->() DELETE r MERGE (p)-[n:SOLD {no: 1}]->(p) SET n.who = 'Bob'";
    private static final String MEALS =
            "MATCH (s:Seat) RETURN s.who AS who, s.meal IS NOT NULL OR EXISTS { (s)--() } AS eats UNION ALL MATCH ()-[r:SOLD]->() RETURN r.who AS who, r.meal IS NOT NULL AS eats";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MATCH (s:Seat) SET s.meal = 'vegan'",
                "MATCH (s:Seat) CREATE (s)-[:GETS]->(:Meal)",
                "MATCH (s:Seat) CREATE (s)<-[:FOR]-(:Meal)",
                "MATCH ()-[r:SOLD]->() SET r.meal = 'vegan'"
            })
    void entityThatIsCreatedAgainInheritsNothingFromTheDeletedOne(String meal) {
        String again = meal.contains("SOLD") ? NEW_SALE : NEW_SEAT;
        String inOne = again.replace(";", " WITH 1 AS one");
        for (String rules : List.of("", "node Seat { no: Any? @unique }")) {
            for (var source :
                    List.of(MergeRequest.Source.BRANCH, MergeRequest.Source.CHERRY_PICK)) {
                for (var open :
                        List.of(
                                forked(rules, SEAT, again, meal),
                                forked(rules, SEAT, meal, inOne))) {
                    MergeRequest request =
                            source == MERGE.source() ? MERGE : ofHead(open, "dev", source);
                    var before = open.run("main", MEALS);
                    var found = open.graph().previewMerge(request, MergePreview.Page.FIRST);

                    assertThat(found.conflicts())
                            .extracting(MergeConflict::kind)
                            .containsExactly(Kind.ID_COLLISION);
                    var ours =
                            Map.<String, Resolution>of(
                                    found.conflicts().getFirst().id(), new Resolution.Ours());
                    assertThat(open.graph().merge(TRUSTED, request.resolving(ours)))
                            .isInstanceOfAny(
                                    MergeOutcome.Merged.class, MergeOutcome.UpToDate.class);
                    assertThat(open.run("main", MEALS)).isEqualTo(before);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {"`` | " + NEW_SEAT, NEW_SEAT + " | " + NEW_SEAT})
    void entityThatIsCreatedAgainIsNewForAMerge(String ours, String theirs) {
        var open = forked("", SEAT + "; MATCH (s:Seat) SET s.meal = 'vegan'", ours, theirs);

        assertThat(merged(open, MERGE, "MATCH (s:Seat) RETURN s.who, s.meal"))
                .isEqualTo("[[Bob, null]]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "SET s.card = 1 | SET s.who = 2                          | true  | [[[card, no]]]",
                "SET s.card = 1 | SET s.who = 2; MATCH (s) SET s.tea = 3 | true  | [[[card, no]]]",
                "SET s.card = 1 | SET s.card = 1; MATCH (s) DELETE s     | true  | [[[card, no]]]",
                "SET s.who = 2  | SET s.who = 2; MATCH (s) SET s.tea = 3 | false | [[[no, tea, who]]]"
            })
    void cherryPickJoinsOnlyEqualEntities(
            String ours, String theirs, boolean collides, String names) {
        String seat = "MERGE (s:Seat {no: 1}) ";
        var open = forked("", "", seat + ours, seat + theirs);
        MergeRequest pick = ofHead(open, "dev", MergeRequest.Source.CHERRY_PICK);

        assertThat(open.graph().merge(TRUSTED, pick) instanceof MergeOutcome.Conflicts)
                .isEqualTo(collides);
        String read = "MATCH (s) UNWIND keys(s) AS k WITH k ORDER BY k RETURN collect(k)";
        assertThat(open.run("main", read)).hasToString(names);
    }

    @Test
    void revertsLeaveTheNextEntityWithTheIdAlone() {
        var open =
                forked(
                        "",
                        SEAT + "; MATCH (s:Seat) SET s.meal = 'fish'",
                        "MATCH (s:Seat) REMOVE s.meal",
                        "");
        MergeRequest ofChange = ofHead(open, "main", MergeRequest.Source.REVERT);
        run(open, "main", "MATCH (s:Seat) REMOVE s.who; MATCH (s:Seat) DELETE s");
        MergeRequest ofDeletion = ofHead(open, "main", MergeRequest.Source.REVERT);
        run(open, "main", "MERGE (s:Seat {no: 1}) SET s.who = 'Bob'");

        for (MergeRequest revert : List.of(ofChange, ofDeletion)) {
            assertThat(open.graph().previewMerge(revert, MergePreview.Page.FIRST).conflicts())
                    .extracting(MergeConflict::kind)
                    .containsExactly(Kind.ID_COLLISION);
        }
    }

    @Test
    void entityThatOutlivesItsDeletionIsNotJoinedWithTheNextOne() {
        String deletion = "MATCH (s:Seat) DELETE s";
        var changed = forked("", SEAT, deletion, "MATCH (s:Seat) SET s.meal = 'vegan'");
        var held = forked("", SEAT, deletion, "MATCH (s:Seat) CREATE (s)-[:GETS]->()");
        var reverted = forked("", SEAT + ";" + deletion, "", "");
        for (var open : List.of(changed, held)) {
            var _ =
                    open.graph()
                            .merge(
                                    TRUSTED,
                                    MergeRequest.of("main", "dev", "ann")
                                            .otherwise(new Resolution.Ours()));
        }
        var _ =
                reverted.graph()
                        .merge(
                                TRUSTED,
                                MergeRequest.of(
                                                reverted.graph().head("main").toString(),
                                                "dev",
                                                "ann")
                                        .source(MergeRequest.Source.REVERT));

        for (var open : List.of(changed, held, reverted)) {
            run(open, "main", "MERGE (:Seat {no: 1})");
            assertThat(conflicts(open))
                    .extracting(MergeConflict::kind)
                    .containsExactly(Kind.ID_COLLISION);
        }
    }

    @Test
    void rowsKeepTheEntityThatTheyReplaceUnlessItWasDeleted() {
        var open = forked("", "MERGE (:Seat {no: 1})", "", "MATCH (s) SET s.meal = 'vegan'");
        var place = new SourceLocation("ops", 1);
        Map<String, @Nullable Object> bob =
                Map.of(
                        "labels",
                        List.of("Seat"),
                        "identity",
                        List.of(":Seat", ".no"),
                        "properties",
                        Map.of("no", 1L, "who", "Bob"));
        Row seat =
                new Row.NodeRow(
                        place,
                        RowOperation.UPSERT,
                        "Node",
                        Optional.empty(),
                        Optional.empty(),
                        bob);
        var id =
                Optional.of(
                        open.run("main", "MATCH (s) RETURN elementId(s)").getFirst().getFirst()
                                + "");
        Row deletion =
                new Row.NodeRow(place, RowOperation.DELETE, "Node", id, Optional.empty(), Map.of());

        var _ =
                open.graph()
                        .write(TRUSTED, WriteRequest.of("main", List.of(seat), "ann"))
                        .orThrow();
        assertThat(conflicts(open)).isEmpty();

        var _ =
                open.graph()
                        .write(TRUSTED, WriteRequest.of("main", List.of(deletion, seat), "ann"))
                        .orThrow();
        assertThat(conflicts(open))
                .extracting(MergeConflict::kind)
                .containsExactly(Kind.ID_COLLISION);
    }

    @Test
    void entityThatSeveralBranchesCreatedStaysOneInLaterMerges() {
        var open = forked("", "", "", "");
        open.graph().createBranch(CreateBranch.of("sub", "ann"));
        for (String branch : List.of("main", "dev", "sub")) {
            run(open, branch, "MERGE (c:Cart {user: 1}) MERGE (c)-[:R]->(c)");
        }
        assertThat(open.graph().merge(TRUSTED, MergeRequest.of("sub", "dev", "ann")))
                .isInstanceOf(MergeOutcome.Merged.class);
        assertThat(open.graph().previewMerge(MERGE, MergePreview.Page.FIRST).changes())
                .allMatch(change -> change.key().type().equals("RetiredId"));
        var _ = open.graph().merge(TRUSTED, MERGE);
        run(open, "main", "MATCH (c:Cart) REMOVE c:Cart SET c:Order");
        run(open, "sub", "MATCH (c)-[r]->() SET c.tea = 1, r.tea = 2 CREATE (c)-[:HAS]->()");

        assertThat(
                        merged(
                                open,
                                MergeRequest.of("sub", "main", "ann"),
                                "MATCH (o:Order)-[r:R]->(o)-[:HAS]->() RETURN o.tea, r.tea"))
                .isEqualTo("[[1, 2]]");
    }

    @Test
    void changeOfADeletedEntityDoesNotReachTheNextOneWithItsId() {
        var open = forked("", "", ORDER.formatted("Tea"), "MERGE (:Cart {user: 1})");
        open.graph().createBranch(CreateBranch.of("pay", "ann"));
        run(open, "pay", "MATCH (o:Order) SET o.paid = true");
        run(open, "main", "MATCH (o:Order) DETACH DELETE o");
        var _ = open.graph().merge(TRUSTED, MERGE);

        assertThat(open.graph().merge(TRUSTED, MergeRequest.of("pay", "main", "ann")))
                .isInstanceOf(MergeOutcome.Conflicts.class);
    }

    @Test
    void revertOfADeletionDoesNotFuseTheNodeWithALaterOne() {
        var open = forked("", "MERGE (c:Cart {user: 1}) SET c.tea = 1; MATCH (c) DELETE c", "", "");
        MergeRequest revert = ofHead(open, "main", MergeRequest.Source.REVERT);
        run(open, "main", ORDER.formatted("Coffee"));

        assertThat(open.graph().merge(TRUSTED, revert)).isInstanceOf(MergeOutcome.Conflicts.class);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "zip: String?  | zip: I64? | conflicts with",
                "k: Any? @index | k: Any? @unique | conflicts with",
                "k: Any? @merge(min) | k: Any? @merge(max) | conflicts with",
                "a: Any? @index(name: \"lookup\") | b: Any? @index(name: \"lookup\") | lookup' on P(b)"
            })
    void rulesThatExcludeEachOtherAreNeitherMergedNorDeclared(
            String ours, String theirs, String reason) {
        var open = forked("", "", "", "");
        open.migrate("main", "node P { %s }".formatted(ours));
        open.migrate("dev", "node P { %s }".formatted(theirs));

        assertThatThrownBy(() -> open.graph().merge(TRUSTED, MERGE)).hasMessageContaining(reason);
        assertThatThrownBy(() -> open.migrate("main", "node P { %s  %s }".formatted(ours, theirs)))
                .isInstanceOf(HedgerowException.class);
    }

    private static String statement(Random random) {
        String node =
                "(a:%s {k: %d})".formatted(random.nextBoolean() ? "A" : "B", random.nextInt(3));
        String property = "p" + random.nextInt(3);
        return switch (random.nextInt(10)) {
            case 0, 1 -> "MERGE %s SET a.%s = %d".formatted(node, property, random.nextInt(3));
            case 2 -> "MATCH %s REMOVE a.%s".formatted(node, property);
            case 3 -> "MATCH %s SET a:L%d".formatted(node, random.nextInt(2));
            case 4 -> "MATCH %s REMOVE a:L%d".formatted(node, random.nextInt(2));
            case 5, 6 ->
                    "MERGE %s MERGE (b:A {k: %d}) MERGE (a)-[r:R]->(b) SET r.%s = %d"
                            .formatted(node, random.nextInt(3), property, random.nextInt(3));
            case 7 -> "MATCH %s-[r]->() DELETE r".formatted(node);
            case 8 ->
                    "MATCH %s SET a.first = coalesce(a.first, a.k), a.k = %d"
                            .formatted(node, random.nextInt(3));
            default -> "MATCH %s DETACH DELETE a".formatted(node);
        };
    }

    /** Every fact of a branch: the existence of an entity, each label and each property. */
    private static Map<String, Object> facts(OpenStore open, String branch) {
        var facts = new TreeMap<String, Object>();
        String all =
                "MATCH (n) RETURN elementId(n) AS id, labels(n) AS l, properties(n) AS p UNION ALL MATCH (a)-[r]->(b) RETURN elementId(a) + elementId(r) + elementId(b) AS id, [type(r)] AS l, properties(r) AS p";
        for (List<@Nullable Object> row : open.run(branch, all)) {
            facts.put(row.get(0) + "", true);
            ((List<?>) Objects.requireNonNull(row.get(1)))
                    .forEach(label -> facts.put(row.get(0) + ":" + label, true));
            ((Map<?, ?>) Objects.requireNonNull(row.get(2)))
                    .forEach((name, value) -> facts.put(row.get(0) + "." + name, value));
        }
        return facts;
    }

    /** The nodes that both sides have created, and of which one no longer has its first key. */
    private static List<String> collisions(
            Map<String, Object> base, Map<String, Object> ours, Map<String, Object> theirs) {
        return ours.keySet().stream()
                .filter(id -> theirs.containsKey(id) && !base.containsKey(id))
                .filter(id ->
                        Stream.of(ours, theirs)
                                .anyMatch(side ->
                                        side.containsKey(id + ".first")
                                                && !Objects.equals(
                                                        side.get(id + ".first"),
                                                        side.get(id + ".k"))))
                .toList();
    }

    private static boolean hasReplaced(Map<String, Object> base, Map<String, Object> side) {
        return side.keySet().stream()
                .map(id -> id + ".inherited")
                .anyMatch(mark -> base.containsKey(mark) && !side.containsKey(mark));
    }

    @Test
    void randomBranchesMergeFactByFact() {
        long seed = Seeds.next();
        var random = new Random(seed);
        int compared = 0;
        for (int round = 0; round < 60; round++) {
            Supplier<String> some =
                    () ->
                            Stream.generate(() -> statement(random))
                                    .limit(6)
                                    .collect(Collectors.joining(";"));
            String mark = "; MATCH (n) SET n.inherited = 1; MATCH ()-[r]->() SET r.inherited = 1";
            var open = forked("", some.get() + ";" + some.get() + mark, "", "");
            Map<String, Object> base = facts(open, "main");
            run(open, "main", some.get());
            run(open, "dev", some.get());
            Map<String, Object> expected = facts(open, "main");
            Map<String, Object> theirs = facts(open, "dev");
            // a side has created an entity of the base again; the next test has a model of that
            if (Stream.of(expected, theirs).anyMatch(side -> hasReplaced(base, side))) {
                Births.checkDeletions(base, expected, theirs, conflicts(open), seed);
                continue;
            }
            assertThat(
                            conflicts(open).stream()
                                    .filter(each -> each.kind() == Kind.ID_COLLISION)
                                    .map(each -> each.row().orElseThrow().id().toString()))
                    .as("seed %d, round %d", seed, round)
                    .containsExactlyInAnyOrderElementsOf(collisions(base, expected, theirs));
            Stream.concat(base.keySet().stream(), theirs.keySet().stream())
                    .filter(fact -> !Objects.equals(base.get(fact), theirs.get(fact)))
                    .forEach(fact -> expected.compute(fact, (_, _) -> theirs.get(fact)));
            boolean isByFacts =
                    conflicts(open).stream().allMatch(each -> each.kind() == Kind.PROPERTY);

            MergeOutcome outcome =
                    open.graph()
                            .merge(
                                    TRUSTED,
                                    naming(open, new Resolution.Ours())
                                            .otherwise(
                                                    isByFacts
                                                            ? new Resolution.Theirs()
                                                            : new Resolution.Ours()));

            assertThat(outcome)
                    .as("seed %d, round %d", seed, round)
                    .isInstanceOfAny(MergeOutcome.Merged.class, MergeOutcome.UpToDate.class);
            var rebuilt =
                    new OpenStore(
                            store,
                            open.graph(),
                            new GraphVersions(environment.clock(), 64 << 20),
                            environment);
            assertThat(facts(open, "main"))
                    .as("seed %d, round %d", seed, round)
                    .isEqualTo(isByFacts ? expected : facts(rebuilt, "main"));
            compared += isByFacts ? 1 : 0;
        }
        assertThat(compared).as("seed %d", seed).isGreaterThan(20);
    }

    @Test
    void randomHistoriesNeitherFuseTwoEntitiesNorSplitOne() {
        long seed = Seeds.next();
        var random = new Random(seed);
        for (int round = 0; round < Scale.of(180, 18); round++) {
            var history = new Births(forked("", "", "", ""), random, round % 3 == 0);
            try {
                for (int step = 0; step < 45; step++) {
                    history.step(step);
                }
            } catch (AssertionError e) {
                throw new AssertionError(
                        "seed %d, round %d%n%s"
                                .formatted(seed, round, String.join("\n", history.story)),
                        e);
            }
        }
    }

    @Test
    void rulesOfAllBranchesHaveDifferentNumbersAfterAMerge() {
        var open = forked("", "", "", "");
        open.graph().createBranch(CreateBranch.of("many", "ann"));
        open.migrate("main", "node A { a: Any? @index }");
        open.migrate("dev", "node B { a: Any? @index }");
        open.migrate("many", "node C { a: Any? @index  b: Any? @index }");
        assertThat(open.graph().merge(TRUSTED, MERGE)).isInstanceOf(MergeOutcome.Merged.class);
        open.migrate("main", "node A { a: Any? @index  b: Any? @index } node B { a: Any? @index }");

        assertThat(
                        Stream.of("main", "many")
                                .flatMap(each ->
                                        open
                                                .graph()
                                                .schema(each)
                                                .nodes()
                                                .getFirst()
                                                .constraints()
                                                .stream())
                                .map(Constraint::number))
                .hasSize(5)
                .doesNotHaveDuplicates();
    }
}
