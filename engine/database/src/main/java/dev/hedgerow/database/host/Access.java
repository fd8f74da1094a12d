package dev.hedgerow.database.host;

import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.store.Reader;
import java.util.Optional;

/**
 * Who calls, and what the caller may do. The server answers from a token; a program that embeds the
 * database may do everything. Each check throws {@link HedgerowException} to refuse.
 */
public interface Access {
    /** The tenant of an embedded database, and of the operator of a server. */
    String OPERATOR = "default";

    /** The actor and tenant of the caller's commits and operations. */
    Origin origin();

    /** Whose share of memory and CPU the caller uses. */
    String account();

    /** The key with which a commit finds out an unknown outcome; empty if there can be none. */
    Optional<String> commitKey();

    /** The caller is still known, and the graph is there for it, at the reader's timestamp. */
    void checkRead(Reader reader, GraphId graph);

    void checkCommit(GraphId graph, String branch);

    /**
     * @param addsRule whether the change needs room on the disk
     */
    void checkSchemaChange(GraphId graph, String branch, boolean addsRule);

    /** Whether the caller sees {@code GRAPH} or {@code GRAPH@BRANCH}. */
    boolean exists(String address);

    /** Creates an open graph, or a branch from the head of main. Fails with ALREADY_EXISTS. */
    void create(String address);
}
