package dev.hedgerow.server.live;

import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.neo4j.driver.AuthTokens;
import org.neo4j.driver.Config;
import org.neo4j.driver.Driver;
import org.neo4j.driver.GraphDatabase;
import org.neo4j.driver.SimpleQueryRunner;
import org.neo4j.driver.exceptions.Neo4jException;

/** The instances of Neo4j's driver that a test has opened. */
public final class BoltDrivers implements AutoCloseable {
    private final List<Driver> open = new ArrayList<>();

    public Driver connect(
            String scheme, int port, String user, String token, Config.ConfigBuilder config) {
        open.add(
                GraphDatabase.driver(
                        scheme + "://127.0.0.1:" + port,
                        AuthTokens.basic(user, token),
                        config.withEventLoopThreads(1).build()));
        return open.getLast();
    }

    public Driver connect(int port, String user, String token) {
        return connect("bolt", port, user, token, Config.builder());
    }

    /** The rows of a statement as text. */
    public static String rows(SimpleQueryRunner runner, String cypher) {
        return runner.run(cypher).list(row -> row.values()).toString();
    }

    /** The same in a transaction of its own, which is not repeated. */
    public static String rows(Driver driver, String cypher) {
        try (var session = driver.session()) {
            return rows(session, cypher);
        }
    }

    /** The status code of a failure, without {@code Neo.}. */
    public static String code(ThrowingCallable call) {
        return catchThrowable(call) instanceof Neo4jException failure
                ? failure.code().substring("Neo.".length())
                : "no status code";
    }

    @Override
    public void close() {
        open.parallelStream().forEach(Driver::close);
    }
}
