package dev.hedgerow.cypher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.cypher.SchemaRule.Kind;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.ResourceAccount;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** What the recorded answers of Neo4j cannot show: rules, files, and virtual entities. */
final class ProceduresTest {
    private final MemoryGraph graph = new MemoryGraph();
    private final AtomicInteger openFiles = new AtomicInteger();
    private final Cypher cypher = new Cypher(Environment.system(), this::open, Embedder.NONE);

    /** The URL is the content: records with {@code /} between them. */
    private CsvSource.Records open(String url, char delimiter, ResourceAccount account) {
        Iterator<String> lines = List.of(url.split("/", -1)).iterator();
        var isOpen = new AtomicBoolean(true);
        openFiles.incrementAndGet();
        return new CsvSource.Records() {
            @Override
            public @Nullable List<@Nullable String> next() {
                return lines.hasNext()
                        ? Arrays.<@Nullable String>asList(
                                lines.next().split(String.valueOf(delimiter), -1))
                        : null;
            }

            @Override
            public void close() {
                openFiles.addAndGet(isOpen.getAndSet(false) ? -1 : 0);
            }
        };
    }

    private List<List<@Nullable Object>> rows(String query) {
        return TestEngine.run(cypher.prepare(query, graph), graph, Map.of()).rows();
    }

    private void declare() {
        rows("CREATE (:A {x: 1, y: 1}), (:A:B {x: 2, y: 1}), (:A {x: 3})");
        graph.declare(new SchemaRule("u", Kind.UNIQUENESS, true, "A", List.of("x"), ""));
        graph.declare(new SchemaRule("i", Kind.RANGE_INDEX, true, "A", List.of("y"), ""));
        graph.declare(new SchemaRule("t", Kind.TEXT_INDEX, false, "R`S", List.of("a b"), ""));
        graph.declare(new SchemaRule("k", Kind.KEY, false, "R", List.of("x", "y"), ""));
        graph.declare(new SchemaRule("e", Kind.EXISTENCE, true, "B", List.of("x"), ""));
        graph.declare(
                new SchemaRule(
                        "p", Kind.PROPERTY_TYPE, true, "B", List.of("z"), "LIST<STRING NOT NULL>"));
    }

    @ParameterizedTest
    @org.junit.jupiter.params.provider.CsvSource(
            delimiterString = " # ",
            quoteCharacter = '^',
            textBlock =
                    """
                    SHOW INDEXES YIELD name, type, owningConstraint # [[i, RANGE, null], [k, RANGE, k], [t, TEXT, null], [u, RANGE, u]]
                    SHOW TEXT INDEXES YIELD name, entityType, labelsOrTypes RETURN * # [[t, RELATIONSHIP, [R`S]]]
                    SHOW CONSTRAINTS YIELD type # [[NODE_PROPERTY_EXISTENCE], [RELATIONSHIP_KEY], [NODE_PROPERTY_TYPE], [UNIQUENESS]]
                    SHOW NODE KEY CONSTRAINTS YIELD name # []
                    SHOW REL KEY CONSTRAINTS YIELD name, ownedIndex # [[k, k]]
                    CALL db.awaitIndex('u') RETURN 1 # [[1]]
                    CALL apoc.schema.nodes({labels: ['A']}) YIELD type, size, valuesSelectivity RETURN type, size, valuesSelectivity # [[RANGE, 2, 0.5], [UNIQUENESS, 0, 0.0], [RANGE, 3, 1.0]]
                    CALL apoc.schema.relationships({excludeRelationships: ['R']}) YIELD type RETURN type # [[TEXT]]
                    CALL apoc.schema.properties.distinct('A', 'y') # [[[1]]]
                    CALL apoc.meta.data() YIELD label, property, unique, index, existence WHERE property = 'x' RETURN label, unique, index, existence # [[A, true, true, false], [B, false, false, true]]
                    CALL apoc.meta.data({sample: 1}) YIELD label, otherLabels WHERE label = 'A' RETURN DISTINCT otherLabels # [[[]]]
                    CALL apoc.meta.graph() YIELD nodes UNWIND nodes AS n OPTIONAL MATCH (n)--(m) DETACH DELETE n RETURN n.name, m # [[A, null], [B, null]]
                    LOAD CSV FROM 'a,b/c' AS row RETURN row, linenumber(), file() # [[[a, b], 1, a,b/c], [[c], 2, a,b/c]]
                    LOAD CSV WITH HEADERS FROM 'a;b/1/2;3;4' AS row FIELDTERMINATOR ';' RETURN row, linenumber() # [[{a=1, b=null}, 2], [{a=2, b=3}, 3]]
                    UNWIND ['a/b', 'c/d'] AS url CALL (url) { LOAD CSV FROM url AS row RETURN row LIMIT 1 } RETURN row # [[[a]], [[c]]]
                    LOAD CSV FROM 'a/b/c' AS row CALL (row) { CREATE (:C) } IN TRANSACTIONS OF 2 ROWS RETURN count(*) # [[3]]
                    """)
    void queryHasItsRows(String query, String expected) {
        declare();

        assertThat(rows(query)).hasToString(expected);
        assertThat(openFiles).hasValue(0);
    }

    @Test
    void shownStatementsCreateTheSameRules() {
        declare();
        var parsed = new HashSet<SchemaRule>();
        for (List<@Nullable Object> row :
                rows(
                        "SHOW INDEXES YIELD createStatement RETURN * UNION SHOW CONSTRAINTS YIELD createStatement RETURN *")) {
            parsed.add(
                    ((SchemaRule.Command.Create)
                                    cypher.prepare(String.valueOf(row.getFirst()), graph)
                                            .command(Map.of())
                                            .orElseThrow())
                            .rule());
        }

        assertThat(parsed).containsExactlyInAnyOrderElementsOf(graph.vocabulary().rules());
    }

    @Test
    void preparedQueryShowsLaterRules() {
        PreparedQuery query = cypher.prepare("SHOW INDEXES", graph);
        declare();

        assertThat(TestEngine.run(query, graph, Map.of()).rows()).hasSize(4);
    }

    @ParameterizedTest
    @org.junit.jupiter.params.provider.CsvSource(
            delimiterString = " # ",
            quoteCharacter = '^',
            textBlock =
                    """
                    CALL apoc.meta.data({includeLabels: ['A']}) # is not supported
                    CALL apoc.meta.graph() YIELD nodes UNWIND nodes AS n SET n.x = 1 # Cannot change the properties
                    CALL apoc.meta.graph() YIELD nodes CALL apoc.create.addLabels(nodes, ['C']) YIELD node RETURN node # has no node
                    CALL `attach row`([]) # must not contain a space
                    LOAD CSV FROM 'a' AS row WITH row RETURN linenumber() # not defined
                    LOAD CSV FROM 'a/b' AS row RETURN 1 / 0 # Division by zero
                    """)
    void queryIsRefused(String query, String message) {
        declare();

        assertThatThrownBy(() -> rows(query)).hasMessageContaining(message);
        assertThat(openFiles).hasValue(0);
    }
}
