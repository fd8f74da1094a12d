package dev.hedgerow.graph;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Finds the entities of an open graph at one commit by label, type or property value, for which the
 * store has no index. The columns of queries implement it (docs/internals/loads.md). Not
 * thread-safe.
 */
public interface EntityIndex extends AutoCloseable {
    /** Provides indexes. */
    @FunctionalInterface
    interface Source {
        Source NONE = (_, _, _) -> Optional.empty();

        /**
         * The index of exactly one commit. Empty if it does not fit into memory, or if it would
         * cost much more than a scan of the nodes.
         *
         * @param branch has or had the commit as its head
         */
        Optional<EntityIndex> open(GraphId graph, String branch, CommitTimestamp commit);
    }

    /** What identifies a stored relationship. */
    record Relationship(UUID source, UUID target, String type, UUID id) {}

    /**
     * The number of nodes with one of these labels, or of relationships with one of these types.
     */
    long count(boolean ofNodes, Set<String> names);

    /** Passes the nodes that have one of these labels. */
    void nodes(Set<String> labels, Consumer<UUID> out);

    /**
     * Passes the nodes of a label whose property equals a value, as Cypher compares them.
     *
     * @return false, without a node, if the property has no column or no memory for its index
     */
    boolean seek(String label, String property, Object value, Consumer<UUID> out);

    void relationships(Set<String> types, Consumer<Relationship> out);

    @Override
    void close();
}
