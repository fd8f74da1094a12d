package dev.hedgerow.cypher;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The database management system around the graph of a statement, as its caller sees it. {@code
 * SHOW DATABASES}, {@code USE} and their like ask it. Its methods can block, and throw {@link
 * HedgerowException} to refuse.
 */
public interface Dbms {
    /** For a query that is not its caller's own text, such as a stored query or a check. */
    Dbms NONE = new Dbms() {};

    /** Like {@link #NONE}, for a caller who may not read hidden properties. */
    Dbms MASKED =
            new Dbms() {
                @Override
                public boolean isMasked() {
                    return true;
                }
            };

    /** Refuses a caller who may not use a procedure that calls any of the other methods. */
    default void checkCall(String procedure) {}

    /** Whether the caller reads the graph without its hidden properties. */
    default boolean isMasked() {
        return false;
    }

    /** Empty for the node itself. */
    default String user() {
        return "";
    }

    /** What the client has attached to its transaction. */
    default Map<String, @Nullable Object> metadata() {
        return Map.of();
    }

    default Catalog catalog() {
        throw refused();
    }

    /** The database of the statement. */
    default Identity current() {
        throw refused();
    }

    /** Whether a name after {@code USE} means the database of the statement. */
    default boolean isCurrent(String name) {
        throw refused();
    }

    /**
     * Executes commands for indexes and constraints together, as a part of the caller's
     * transaction.
     */
    default void change(List<SchemaRule.Command> commands) {
        throw refused();
    }

    /** Drops the cached plans of the graph, and returns their number. */
    default long clearPlans() {
        throw refused();
    }

    /**
     * Refuses a caller who may run this statement, but not read the graph's other versions. Without
     * a caller, the host has checked that.
     *
     * @param isOnlyBase whether the result depends on nothing but the version and its base
     */
    default void checkReadsHistory(boolean isOnlyBase) {}

    /** The next page of the graph's reviews, newest first; empty at the end. */
    default List<Review> reviews(Optional<String> before) {
        throw HedgerowException.of(
                Failure.FORBIDDEN,
                "A check or comparison cannot read reviews. Read them in a separate query.");
    }

    /** The caller's projections for the graph and view of the statement. */
    default ProjectionCatalog projections() {
        throw HedgerowException.of(
                Failure.FORBIDDEN,
                "A stored query, check or comparison cannot use graph projections. Use the hedgerow.algo procedures.");
    }

    /** Marks the beginning of a statement that can run again. Its caller closes the result. */
    default Savepoint savepoint() {
        return new Savepoint() {};
    }

    /** The state outside the graph that a statement can change: the {@link #projections}. */
    interface Savepoint extends AutoCloseable {
        /** Undoes what the statement has changed so far. */
        default void restore() {}

        @Override
        default void close() {}
    }

    static HedgerowException refused() {
        return HedgerowException.of(
                Failure.FORBIDDEN,
                "USE and the commands for databases, users and transactions are not allowed here. Send them to the server directly, not in a stored query, check or comparison.");
    }

    /** What a caller sees beyond one graph. A database is {@code GRAPH} or {@code GRAPH@BRANCH}. */
    interface Catalog {
        /** {@code read}, {@code write} or {@code administer}. */
        String right();

        /** The database of a session that names none; empty if each request names one. */
        Optional<String> home();

        /** The next page of the names of graphs, in their order; empty at the end. */
        List<String> graphs(Optional<String> after);

        /** The database that a name means, which can be an alias of the home. */
        default String resolve(String name) {
            return name;
        }

        boolean exists(String database);

        /** Creates an open graph, or a branch from the head of main. Fails with ALREADY_EXISTS. */
        void create(String database);

        /**
         * Deletes a graph, which can be undeleted, and gives its name to an empty open graph,
         * atomically.
         */
        void replace(String graph);

        /** Deletes a graph, which can be undeleted, or one branch. */
        void drop(String database);

        /** The oldest first. */
        List<Transaction> transactions();

        /** Cancels one of them; empty if the caller sees none with this id. */
        Optional<Transaction> terminate(String id);

        /** Returns whether it has changed anything. */
        default boolean changeUser(SchemaRule.Command.ChangeUser command) {
            throw refused();
        }

        /** The next page of the users, ordered by name; empty at the end. */
        default List<User> users(Optional<String> after) {
            throw refused();
        }
    }

    /**
     * A request for a merge.
     *
     * @param commit of the merge, once it is made
     * @param answer why the reviewer has returned or closed it
     */
    record Review(
            String id,
            String state,
            String from,
            String into,
            String title,
            String author,
            Optional<String> commit,
            Optional<String> reviewer,
            Optional<String> answer) {}

    /**
     * @param groups of the identity provider
     */
    record User(String name, List<String> groups, boolean isSuspended) {}

    /**
     * @param name with its branch, unless that is main
     */
    record Identity(String id, String name, Instant created) {}

    /**
     * An open transaction.
     *
     * @param query its running statement; empty between two
     * @param idle the time since its last statement; zero during one
     * @param waitsFor the ids of the transactions that hold the lock it waits for
     */
    record Transaction(
            String id,
            String database,
            String user,
            Optional<String> query,
            Instant since,
            Duration idle,
            int locks,
            List<String> waitsFor) {}
}
