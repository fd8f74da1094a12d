package dev.hedgerow.bench.fleet;

import dev.hedgerow.bench.HttpConnection;
import dev.hedgerow.bench.HttpLoad;
import dev.hedgerow.client.Address;
import java.util.concurrent.atomic.AtomicLong;

/** The smallest requests of each kind, in which the overhead of routing shows most. */
enum Requests implements HttpLoad.Request {
    QUERY,
    COMMIT,
    CREATE;

    private static final AtomicLong NAMES = new AtomicLong();
    private static final int ROWS = 1_000;
    private static final String GRAPH = "/v1/graphs/people";

    /** Creates the graph of the queries and commits. */
    static void prepare(Address server) {
        try (var connection = new HttpConnection(server)) {
            create(connection, "people");
            var _ =
                    connection.post(
                            GRAPH + "/query",
                            "{\"cypher\":\"UNWIND range(0, %d) AS i CREATE (:Person {id: i, age: 0})\"}"
                                    .formatted(ROWS));
        }
    }

    private static void create(HttpConnection connection, String name) {
        var _ =
                connection.post(
                        "/v1/graphs",
                        "{\"name\":\"%s\",\"schema\":\"node Person { id: I64 @key  age: I64 }\"}"
                                .formatted(name));
    }

    @Override
    public void send(HttpConnection connection, long number) {
        switch (this) {
            case QUERY -> query(connection, "RETURN p.age", number);
            case COMMIT -> query(connection, "SET p.age = p.age + 1", number);
            case CREATE -> create(connection, "cust/" + NAMES.incrementAndGet());
        }
    }

    private static void query(HttpConnection connection, String clause, long number) {
        var _ =
                connection.post(
                        GRAPH + "/query",
                        "{\"cypher\":\"MATCH (p:Person {id: $id}) %s\",\"parameters\":{\"id\":%d}}"
                                .formatted(clause, number % ROWS));
    }
}
