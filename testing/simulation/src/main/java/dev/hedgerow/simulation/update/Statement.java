package dev.hedgerow.simulation.update;

import dev.hedgerow.query.QueryRequest;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * A statement with its parameters.
 *
 * @param number belongs to this statement only
 */
record Statement(Kind kind, long number, long a, long b, long by) {
    /** The number of counters that statements choose from. Few of them make many conflicts. */
    private static final int COUNTERS = 4;

    static final String SCHEMA =
            """
            node Counter { id: I64 @key  value: I64 @index }
            node Total { id: I64 @key  sum: I64 }
            edge Next: Counter -> Counter
            """;

    /** What statements do. Each one computes its changes from what it reads. */
    enum Kind {
        INCREMENT("MATCH (c:Counter {id: $a}) SET c.value = c.value + $by RETURN c.value"),
        MOVE(
                """
                MATCH (a:Counter {id: $a}), (b:Counter {id: $b})
                SET a.value = a.value - $by, b.value = b.value + $by
                RETURN a.value + b.value
                """),
        MERGE(
                """
                MERGE (c:Counter {id: $a})
                ON CREATE SET c.value = $by
                ON MATCH SET c.value = c.value * 2 % 1000
                RETURN c.value
                """),
        DELETE("MATCH (c:Counter {id: $a}) DETACH DELETE c RETURN count(*)"),
        SUM(
                "MATCH (c:Counter) WITH sum(c.value) AS sum CREATE (t:Total {id: $number, sum: sum}) RETURN t.sum"),
        CONNECT(
                """
                MATCH (a:Counter {id: $a}), (b:Counter {id: $b})
                MERGE (a)-[:Next]->(b)
                RETURN COUNT { (a)-[:Next]->() }
                """),
        DISCONNECT("MATCH (:Counter {id: $a})-[n:Next]->(b) DELETE n RETURN sum(b.id)"),
        COUNT(
                """
                MATCH (a:Counter {id: $a})
                SET a.value = COUNT { (a)-[:Next]->() } + 10 * COUNT { (a)<-[:Next]-() }
                RETURN a.value
                """),
        RESET("MATCH (c:Counter {id: $a}) SET c.value = $b RETURN c.value"),
        SEEK(
                """
                MATCH (c:Counter {value: $b})
                WITH count(c) AS found CREATE (t:Total {id: $number, sum: found}) RETURN t.sum
                """),
        SEEK_RANGE(
                """
                MATCH (c:Counter) WHERE c.value >= $by
                WITH count(c) AS found CREATE (t:Total {id: $number, sum: found}) RETURN t.sum
                """);

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        String text() {
            return text;
        }
    }

    static Statement random(long number, RandomGenerator random) {
        Kind[] kinds = Kind.values();
        // more than half of all statements are increments
        int kind = Math.max(0, random.nextInt(-kinds.length, kinds.length));
        return new Statement(
                kinds[kind],
                number,
                random.nextInt(COUNTERS),
                random.nextInt(COUNTERS),
                random.nextInt(1, 100));
    }

    QueryRequest request() {
        return new QueryRequest(
                kind.text(),
                Map.of("number", number, "a", a, "b", b, "by", by),
                Optional.empty(),
                QueryRequest.Limits.INTERACTIVE);
    }
}
