package dev.hedgerow.database.host;

import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.cypher.SchemaRule.Command;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Who calls, and what the caller may do. The server answers from a token; a program that embeds the
 * database may do everything. Each check throws {@link HedgerowException} to refuse.
 */
public interface Access {
    /** The tenant of an embedded database, and of the operator of a server. */
    String OPERATOR = "default";

    /** The actor and tenant of the caller's commits and operations. */
    Origin origin();

    /** The same for a schema change, which can be preemptible. */
    default Origin schemaOrigin(Graph graph) {
        return origin();
    }

    /**
     * Stores with a schema change what {@link ApplySchema#authorizeWith} needs to know of its
     * caller.
     */
    default void recordCaller(Transaction tx, OperationId change) {}

    /** Whose share of memory and CPU the caller uses. */
    String account();

    /** Whose projections the caller sees. The tokens of one user share an account, but not this. */
    default String client() {
        return account();
    }

    /** The key with which a commit finds out an unknown outcome; empty if there can be none. */
    Optional<String> commitKey();

    /** The caller is still known, and the graph is there for it, at the reader's timestamp. */
    void checkRead(Reader reader, Graph graph);

    void checkCommit(GraphId graph, String branch);

    /**
     * The caller may use a command, or a procedure that reaches beyond the version of the graph
     * that its statement reads and writes.
     *
     * @param name of the procedure, or {@link Command#title}
     */
    default void checkCall(Graph graph, String name) {}

    /** Whether the graph has hidden properties that the caller may not read. */
    default boolean isMasked(Graph graph) {
        return false;
    }

    /** What can have changed since {@link #checkCommit}, in the transaction of the commit. */
    void confirmCommit(Transaction tx, Graph graph, String branch);

    /**
     * @param addsRule whether the change needs room on the disk
     */
    void checkSchemaChange(GraphId graph, String branch, boolean addsRule);

    /** The other graphs and transactions, as far as the caller may see and change them. */
    Dbms.Catalog catalog();

    /** The branches and reviews of a graph, as far as the caller may see and change them. */
    VersionControl versionControl(Graph graph);

    /** What the client has attached to its transaction. */
    default Map<String, @Nullable Object> metadata() {
        return Map.of();
    }
}
