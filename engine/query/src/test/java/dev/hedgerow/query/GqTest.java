package dev.hedgerow.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Schemas;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The rules in which {@code .gq} differs from Cypher, and its errors. */
class GqTest {
    private static final String SCHEMA =
            """
            node Person {
                name: String @key
                age: I32? @range(0..150)
                tags: [String]?
                role: enum(user, admin) @default("user")
                seen: DateTime?
                photo: Blob?
                face: Vector(2)?
            }
            node Company { name: String @key }
            node Shift { @key(day, slot, site) day: Date  slot: I64  site: String }
            node Note { text: String }
            edge Knows: Person -> Person @multi { since: I32? }
            edge Likes: Person -> Person
            edge WorksAt: Person -> Company { title: String? }
            edge Pays: Company -> Person
            edge Covers: Person -> Shift
            edge About: Note -> Person
            """;
    private static final String ROWS =
            """
            {'type': 'Person', 'data': {'name': 'ann', 'age': 30, 'tags': ['a', 'b'], 'photo': 'AAAA', 'face': [1, 2]}}
            {'type': 'Person', 'data': {'name': 'bob', 'age': 25, 'role': 'admin'}}
            {'type': 'Person', 'data': {'name': 'cyd'}}
            {'type': 'Person', 'data': {'name': 'dan', 'age': 30}}
            {'type': 'Company', 'data': {'name': 'acme'}}
            {'type': 'Shift', 'data': {'day': '1970-01-11', 'slot': 2, 'site': 'a,b'}}
            {'type': 'Note', 'id': 'n]1', 'data': {'text': 'hi'}}
            {'edge': 'Knows', 'id': 'k1', 'from': 'ann', 'to': 'bob', 'data': {'since': 1}}
            {'edge': 'Knows', 'id': 'k2', 'from': 'ann', 'to': 'bob', 'data': {'since': 2}}
            {'edge': 'Knows', 'id': 'k3', 'from': 'bob', 'to': 'cyd'}
            {'edge': 'Likes', 'from': 'ann', 'to': 'bob'}
            {'edge': 'WorksAt', 'from': 'ann', 'to': 'acme', 'data': {'title': 'cook'}}
            {'edge': 'Pays', 'from': 'acme', 'to': 'bob'}
            """;

    private static QueryFixture node;
    private static GqFixture people;
    private static int graphs;

    @BeforeAll
    static void start() {
        node = new QueryFixture();
        people = fresh();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static GqFixture fresh() {
        return GqFixture.create(node, "people" + ++graphs, SCHEMA, ROWS);
    }

    private static String names(String clauses) {
        return people.rows(
                        "match { $p: Person " + clauses + " } return { $p.name } order { $p.name }")
                .replaceAll("[\\[\\],]", "");
    }

    @Test
    void tripleIsASetOfPairsUnlessItBindsItsEdge() {
        assertThat(people.rows("match { $a knows $b } return { $a.name } order { $b.name }"))
                .isEqualTo("[[ann], [bob]]");
        assertThat(
                        people.rows(
                                "match { $a $e:knows $b } return { $e.@id, $e.since, $e.@src, $e.@dst, $e.@type } order { $a.name }"))
                .isEqualTo(
                        "[[k1, 1, ann, bob, Knows], [k2, 2, ann, bob, Knows], [k3, null, bob, cyd, Knows]]");
        assertThat(people.rows("match { $a (knows | likes) $b } return { count($b) as n }"))
                .isEqualTo("[[2]]");
        assertThat(people.rows("match { $a likes $b  $c likes $b } return { $c.name }"))
                .isEqualTo("[[ann]]");
    }

    @Test
    void typesOfTheEndsDecideTheDirection() {
        assertThat(names("$c: Company  $c worksAt $p")).isEqualTo("ann");
        assertThat(names("$c: Company  $p (worksAt | pays) $c")).isEqualTo("ann bob");
        assertThat(
                        people.rows(
                                "match { $p: Person  $c: Company  $p $e:* $c } return { $e.@type, $e.@id } order { $p.name }"))
                .isEqualTo("[[WorksAt, [\"ann\",\"acme\"]], [Pays, [\"acme\",\"bob\"]]]");
        assertThat(
                        people.rows(
                                "match { $c worksAt $p  $c pays $b  $b: Person } return { $p.name }"))
                .isEqualTo("[[ann]]");
    }

    @Test
    void logicHasThreeValues() {
        assertThat(names("not ($p.age > 26)")).isEqualTo("bob");
        assertThat(names("not { $p.age > 26 }")).isEqualTo("bob cyd");
        assertThat(names("not ($p.age in [])")).isEqualTo("ann bob dan");
        assertThat(names("$p.age = 25 or $p.age = 30 and $p.name starts_with 'd'"))
                .isEqualTo("bob dan");
        assertThat(names("$p.age is null")).isEqualTo("cyd");
        assertThat(names("$p.tags contains 'a'  $p.name contains 'n'")).isEqualTo("ann");
        assertThat(names("{ tags: 'b', role: 'user' }")).isEqualTo("ann");
        assertThat(
                        people.rows(
                                "query q($n: I32?, $on: Bool) { match { $p: Person  $on  $p.age != $n } return { $p.name } }",
                                "n",
                                null,
                                "on",
                                true))
                .isEqualTo("[]");
    }

    @Test
    void blocksAggregateTheirDistinctMatches() {
        assertThat(names("count { $p knows $_ } = 1")).isEqualTo("ann bob");
        assertThat(names("count { $p $e:knows $_ } = 2")).isEqualTo("ann");
        assertThat(names("sum($f.age) { $p knows $f } = 25")).isEqualTo("ann");
        assertThat(names("sum($f.age) { $p knows $f } < 1")).isEmpty();
        assertThat(names("count($f.age) { $p knows $f } = 0")).isEqualTo("bob cyd dan");
        assertThat(names("max($f.age) { $f knows $p } > $p.age")).isEqualTo("bob");
        assertThat(names("exists { $p knows $f  not { $f knows $_ } }")).isEqualTo("bob");
    }

    @Test
    void nullIsSmallestAndIdsBreakTies() {
        assertThat(people.rows("match { $p: Person } return { $p.name } order { $p.age }"))
                .isEqualTo("[[cyd], [bob], [ann], [dan]]");
        assertThat(
                        people.rows(
                                "match { $p: Person } return { $p.name, $p.age as age } order { age desc } limit 3"))
                .isEqualTo("[[ann, 30], [dan, 30], [bob, 25]]");
        assertThat(
                        people.rows(
                                "match { $p: Person } return { $p.age, count($p) as n } order { n }"))
                .isEqualTo("[[null, 1], [25, 1], [30, 2]]");
        assertThat(
                        people.rows(
                                "match { $p: Person } return distinct { $p.age } order { $p.age desc }"))
                .isEqualTo("[[30], [25], [null]]");
    }

    @Test
    void aggregatesOfNoRowsAreNull() {
        String items =
                " return { 'all' as what, count($p) as n, sum($p.age) as total, avg($p.age) as mean, count(distinct $p.age) as ages, count($p) > 0 as some }";
        assertThat(people.rows("match { $p: Person }" + items))
                .isEqualTo("[[all, 4, 85.0, 28.333333333333332, 2, true]]");
        assertThat(people.rows("match { $p: Person { name: 'none' } }" + items))
                .isEqualTo("[[all, 0, null, null, 0, false]]");
    }

    @Test
    void nodeIsAnObjectWithoutNullsBlobsAndVectors() {
        QueryAnswer answer =
                people.run("match { $p knows $f } return { $p, $p.@id, count($f) } order { $p }");

        assertThat(answer.columns()).containsExactly("p", "p.@id", "f");
        assertThat(answer.rows())
                .hasToString(
                        "[[{@id=ann, name=ann, age=30, tags=[a, b], role=user}, ann, 1], [{@id=bob, name=bob, age=25, role=admin}, bob, 1]]");
    }

    @Test
    void idsNameNodesWithAnyKey() {
        GqFixture graph = fresh();
        String shift = "[\"10\",\"2\",\"a,b\"]";
        assertThat(graph.run("match { $s: Shift  $n: Note } return { $s.@id, $n.@id }").rows())
                .containsExactly(List.of(shift, "n]1"));

        graph.run(
                "query q($s: String) { insert Covers { from: 'ann', to: $s }  insert About { from: 'n]1', to: 'bob' } }",
                "s",
                shift);

        assertThat(
                        graph.run("match { $p covers $s  $n about $b } return { $s.day, $b.name }")
                                .rows())
                .containsExactly(List.of(LocalDate.ofEpochDay(10), "bob"));
        assertThat(graph.rows("match { $s: Shift  not ($s.@id = 'junk') } return { $s.slot }"))
                .isEqualTo("[[2]]");
        graph.run(
                "query q($s: String) { delete Covers where to = $s  delete Note where @id = 'n]1' }",
                "s",
                shift);
        assertThat(
                        graph.rows(
                                "match { $p: Person  not { $p covers $_ }  not { $_: Note } } return { count($p) }"))
                .isEqualTo("[[4]]");
    }

    @Test
    void insertReplacesTheRowWithItsKey() {
        GqFixture graph = fresh();

        graph.run(
                "insert Person { name: 'bob', seen: now() }  insert WorksAt { from: 'ann', to: 'acme' }  insert Knows { from: 'ann', to: 'bob' }  insert Note { text: 'hi' }");

        assertThat(
                        graph.rows(
                                "match { $p: Person { name: 'bob' }  $p.seen <= now()  $_ $k:knows $p } return { $p.age, $p.role, count($k) }"))
                .isEqualTo("[[null, user, 3]]");
        assertThat(graph.rows("match { $_ $w:worksAt $_  $n: Note } return { $w.title }"))
                .isEqualTo("[[null], [null]]");
    }

    @Test
    void statementsSeeEarlierOnesAndMakeOneCommit() {
        GqFixture graph = fresh();

        QueryAnswer answer =
                graph.run(
                        "insert Likes { from: 'eve', to: 'ann' }  insert Person { name: 'eve', age: 99 }  update Person set { role: 'admin' } where age > 26 and not name = 'ann'");

        assertThat(graph.graph().head("main")).isEqualTo(answer.commit());
        assertThat(
                        graph.rows(
                                "match { $p: Person { role: 'admin' } } return { $p.name } order { $p.name }"))
                .isEqualTo("[[bob], [dan], [eve]]");
        graph.run(
                "delete Person where name = 'cyd'  delete Knows where from = 'ann' and since = 1");
        assertThat(graph.rows("match { $_ $e:knows $_ } return { $e.@id }")).isEqualTo("[[k2]]");
        graph.run("delete Person where name = 'none'");
    }

    @Test
    void failureAtRunTimeHasItsPositionAndWritesNothing() {
        GqFixture graph = fresh();
        var head = graph.graph().head("main");
        String gq =
                "query q($age: I32, $to: String?) {\n  insert Person { name: 'eve', age: $age }\n  insert Likes { from: 'eve', to: $to }\n}";

        assertThat(
                        QueryFixture.refused(
                                Failure.ROWS_INVALID,
                                () -> graph.run(gq, "age", 200L, "to", "ann")))
                .hasMessageStartingWith("Nothing was written: 2:37: age");
        assertThat(
                        QueryFixture.refused(
                                Failure.ROWS_INVALID, () -> graph.run(gq, "age", 20L, "to", "zoe")))
                .hasMessageStartingWith(
                        "Nothing was written: 3:35: there is no Person with the id 'zoe'");
        assertThat(graph.graph().head("main")).isEqualTo(head);
    }

    /**
     * Each line has a body with {@code ^} before the token of the error, and a part of the message.
     */
    private static final String ERRORS =
            """
            match { $p: ^Persn } return { $p } | did you mean
            match { $p: ^Knows } return { $p } | is a relationship type
            match { $p: Person } return { $p.^nme } | did you mean
            match { $p: Person } return { ^$q } | neither a parameter nor bound
            match { $p: Person not { $p knows $f } } return { ^$f } | neither a parameter nor bound
            match { $p ^kows $f } return { $p } | did you mean
            match { $p ^Knows $f } return { $p } | write 'knows'
            match { $c: Company $c ^knows $f } return { $c } | leads from Person to Person
            match { $p: Person ^$p: Company } return { $p } | cannot also be
            match { ^$p <worksAt> $c } return { $p } | undirected
            match { ^$p worksAt{1,2} $c } return { $p } | Several hops
            match { $p knows^{2,1} $f } return { $p } | min <= max
            match { $p knows{1,^} $f } return { $p } | maximum
            match { $p ^$e:knows{1,2} $f } return { $p } | to several hops
            match { $p: Person $p * ^$x } return { $p } | types of both ends
            match { $p $e:knows $f } return { ^$e } | as a whole
            match { $p: Person $p.age ^= 'x' } return { $p } | cannot compare I32 with String
            match { $p: Person $p.^age } return { $p } | Expected a condition
            match { $p: Person 1 < $p.age ^< 3 } return { $p } | cannot be chained
            match { $p: Person $p.age ^in ['a'] } return { $p } | cannot be an element
            match { $p: Person ^count($p) > 1 } return { $p } | needs a block
            match { $p: Person } return { $p.^photo } | Blob
            match { $p: Person } return { $p.age ^> 1 } | needs a name
            match { $p: Person } return { $p.age, $p.^age } | Two columns
            match { $p: Person } return { ^sum($p.name) } | does not accept
            match { $p: Person } return { count(^count($p)) } | is allowed only as an item
            match { $p: Person } return { count($p) > ^$p.age as x } | grouping key
            match { $p: Person } return { count($p) } order { $p.^age } | must be an item
            match { $p: Person } return { $p } order { ^age } | Unknown name
            match { $p: Person } return { $p } order { $p.^tags } | Cannot order by
            match { $p: Person } return { $p } order { ^nearest($p.face, [1, 2]) } | needs a 'limit'
            match { $p: Person } return { $p } order { $p.age, ^bm25($p.name, 'x') } | first key
            match { $p: Person search($p.^age, 'x') } return { $p } | String property
            match { $p: Person $p.seen > datetime(^'soon') } return { $p } | Expected a value such as
            match { $p: Person $p.name = ^'open } return { $p } | Unterminated
            insert ^Person { age: 1 } | the required property 'name'
            insert Person { name: ^1 } | must be of type String
            insert ^Likes { from: 'ann' } | needs 'to'
            update Person set { ^name: 'x' } where age = 1 | part of the key
            update ^Likes set { a: 1 } where from = 'ann' | cannot change relationships
            insert Note { text: 'x' } ^delete Note where text = 'x' | cannot combine
            match { $p: Person } ^where $p.age > 1 return { $p } | GQ 3
            match { $p: Person, ^optional { $p knows $f } } return { $p } | GQ 3
            match { ^let $x = 1 } return { $x } | GQ 3
            match { $p: Person } return { $p.age ^+ 1 as a } | GQ 3
            match { $p: Person } return { ^lower($p.name) } | GQ 3
            match { $p: Person } return { $p } limit ^$k | GQ 3
            match { $p: Person } ^delete $p | GQ 3
            ^upsert Person { name: 'x' } | GQ 3
            """;

    @Test
    void errorsHaveTheirPositions() {
        ERRORS.lines()
                .forEach(line -> {
                    String[] parts = line.split(" \\| ", 2);
                    String gq = "query q() { /* a comment */\n" + parts[0].replace("^", "") + " }";
                    assertThatThrownBy(() -> people.run(gq))
                            .as(line)
                            .isInstanceOf(HedgerowException.class)
                            .hasMessageStartingWith("2:%d: ", parts[0].indexOf('^') + 1)
                            .hasMessageContaining(parts[1]);
                });
    }

    @Test
    void schemaAndExportOfOmniGraphLoad() {
        String schema =
                """
                omnigraph
                node Slot { @key(day, room) day: Date  room: I32 }
                node Doc { slug: String @key  body: String @index  a: Vector(2, distance = "dot")? @index  b: Vector(2)?  c: Vector(2, distance = "cosine")?  @index(b) }
                node Chunk { text: String  e: Vector(2) @embed("text") }
                edge Cites: Doc -> Doc
                edge Next: Doc -> Doc { @key(@src, @dst) }
                edge At: Doc -> Slot { n: I32  @key(@src, @dst, n) }
                """;
        GqFixture graph =
                GqFixture.create(
                        node,
                        "exported",
                        schema,
                        """
                        {'type': 'Slot', 'id': '[\\'10\\',\\'7\\']', 'data': {'day': '1970-01-11', 'room': 7}}
                        {'type': 'Doc', 'id': 'd', 'data': {'slug': 'd', 'body': 'x'}}
                        {'edge': 'Cites', 'from': 'd', 'to': 'd'}
                        {'edge': 'Cites', 'from': 'd', 'to': 'd'}
                        {'edge': 'Next', 'id': '[\\'d\\',\\'d\\']', 'from': 'd', 'to': 'd'}
                        {'edge': 'Next', 'from': 'd', 'to': 'd'}
                        {'edge': 'At', 'from': 'd', 'to': '[\\'10\\',\\'7\\']', 'data': {'n': 1}}
                        """);
        String id =
                String.valueOf(
                        graph.run("match { $_ $e:at $_ } return { $e.@id }")
                                .rows()
                                .getFirst()
                                .getFirst());
        String row =
                "{'edge': 'At', 'id': '%s', 'from': 'd', 'to': ['1970-01-11', 7], 'data': {'n': %d}}";
        String quoted = id.replace("\\", "\\\\").replace("\"", "\\\"");

        graph.load(row.formatted(quoted, 1));

        assertThatThrownBy(() -> graph.load(row.formatted(quoted, 2)))
                .hasMessageContaining("the id is");
        assertThat(
                        graph.rows(
                                "match { $d: Doc  $d $e:* $d } return { $e.@type, count($e) } order { $e.@type }"))
                .isEqualTo("[[Cites, 2], [Next, 1]]");
        assertThat(graph.graph().schema("main").toString())
                .contains(
                        "Cites: Doc -> Doc @multi",
                        "a: Vector(2)? @index(metric: dot)",
                        "b: Vector(2)? @index(metric: l2)",
                        "c: Vector(2)? @index(metric: cosine)",
                        "e: Vector(2)? @embed",
                        "english_v1");
        assertThatThrownBy(() ->
                        Schemas.parse(
                                "s.pg",
                                "node A { v: Vector(2, distance = \"dot\") @index(metric: l2) }"))
                .hasMessageContaining("conflicts with the vector's distance dot");
    }

    private static GqFixture documents() {
        return GqFixture.create(
                node,
                "documents" + ++graphs,
                """
                node Doc { slug: String @key  title: String @index(fulltext, analyzer = "english_v1")  body: String?  open: Bool  v: Vector(2)?  c: Vector(2, distance = "cosine")? }
                edge Cites: Doc -> Doc @multi
                """,
                """
                {'type': 'Doc', 'data': {'slug': 'a', 'title': 'Graph databases', 'body': 'running', 'open': true, 'v': [0, 0], 'c': [9, 0]}}
                {'type': 'Doc', 'data': {'slug': 'b', 'title': 'A graph of graphs', 'open': false, 'v': [1, 0], 'c': [1, 1]}}
                {'type': 'Doc', 'data': {'slug': 'c', 'title': 'Trees', 'open': true, 'v': [3, 0], 'c': [0, 1]}}
                {'type': 'Doc', 'data': {'slug': 'd', 'title': 'Graph theory', 'open': true}}
                {'edge': 'Cites', 'from': 'c', 'to': 'a'}
                {'edge': 'Cites', 'from': 'c', 'to': 'a'}
                {'edge': 'Cites', 'from': 'd', 'to': 'b'}
                """);
    }

    @Test
    void textSearchFiltersAnywhereInAPattern() {
        GqFixture graph = documents();
        Map.of(
                        "search($d.title, 'the graphs')", "[[a], [b], [d]]",
                        "match_text($d.body, 'runs')", "[[a]]",
                        "fuzzy($d.title, 'tre', 1)", "[[c]]",
                        "search($d.title, 'graph')  search($d.title, 'theory')", "[[d]]",
                        "not search($d.title, 'graph') or not $d.open", "[[b], [c]]",
                        "exists { $d cites $x  search($x.title, 'database') }", "[[c]]",
                        "$x cites $d  search($x.title, 'tree')", "[[a]]",
                        "search($d.title, $none)", "[]")
                .forEach((clauses, rows) ->
                        assertThat(
                                        graph.rows(
                                                "query q($none: String?) { match { $d: Doc  %s } return { $d.slug } order { $d.slug } }"
                                                        .formatted(clauses),
                                                "none",
                                                null))
                                .as(clauses)
                                .isEqualTo(rows));
    }

    @Test
    void patternAppliesBeforeARankingAndAfterAFusion() {
        GqFixture graph = documents();
        String near = "nearest($d.v, [1, 0])";

        assertThat(
                        graph.rows(
                                "match { $d: Doc } return { $d.slug, "
                                        + near
                                        + " } order { "
                                        + near
                                        + " } limit 9"))
                .isEqualTo("[[b, 0.0], [a, 1.0], [c, 4.0]]");
        assertThat(
                        graph.rows(
                                "match { $d cites $_ } return { $d.slug } order { "
                                        + near
                                        + " } limit 1"))
                .isEqualTo("[[c]]");
        assertThat(
                        graph.rows(
                                "match { $d: Doc { open: true } } return { count($d) } order { "
                                        + near
                                        + " } limit 1"))
                .isEqualTo("[[1]]");
        assertThat(
                        graph.rows(
                                "match { $d: Doc } return { $d.slug } order { nearest($d.c, [1, 0]) } limit 1"))
                .isEqualTo("[[a]]");
        assertThat(
                        graph.rows(
                                "match { $d: Doc } return { $d.slug } order { bm25($d.title, 'graph') } limit 2"))
                .isEqualTo("[[b], [a]]");
        assertThat(
                        graph.rows(
                                "match { $d: Doc  $d.open } return { $d.slug } order { bm25($d.title, 'graph'), $d.slug desc } limit 1"))
                .isEqualTo("[[d]]");
        assertThat(
                        graph.run(
                                        "match { $d: Doc  $d.open } return { $d.slug, rrf("
                                                + near
                                                + ", bm25($d.title, 'graph'), 1) as score } order { score desc } limit 2")
                                .rows())
                .containsExactly(List.of("a", 1.0 / 3 + 1.0 / 3), List.of("d", 1.0 / 4));
        assertThatThrownBy(() ->
                        graph.run(
                                "match { $d: Doc }\nreturn { $d } order { nearest($d.v, [1, 2, 3]) } limit 1"))
                .hasMessageStartingWith("2:23: ");
    }

    @Test
    void hopsSearchFromTheBoundEndAndNotForEachPair() {
        var request =
                new QueryRequest(
                        "query q() { match { $a knows{1,2} $b  $b <knows>{2,9} $c  $c: Person { name: \"cyd\" } } return { $a } }",
                        Map.of(),
                        Optional.empty(),
                        QueryRequest.Limits.INTERACTIVE);

        var plan =
                node.queries
                        .prepare(people.graph(), ViewAddress.MAIN, request.in(Cypher.Language.GQ2))
                        .plan();

        assertThat(plan)
                .filteredOn(step -> step.toString().contains("BreadthFirstExpand"))
                .hasSize(2);
        assertThat(plan)
                .filteredOn(step -> step.toString().matches("(?s).*(Scan|Seek).*"))
                .hasSize(1);
    }

    @Test
    void hostileTextsAreRefusedOrCheap() {
        assertThatThrownBy(() -> names("(".repeat(5_000))).hasMessageContaining("levels deep");
        assertThatThrownBy(() -> names("not { ".repeat(5_000))).hasMessageContaining("levels deep");
        assertThatThrownBy(() -> names("(".repeat(60) + "$p.age" + " in [true])".repeat(60)))
                .isInstanceOf(HedgerowException.class);
        assertThat(names("$p.age = 25" + " or $p.age = 1".repeat(2_000))).isEqualTo("bob");
    }
}
