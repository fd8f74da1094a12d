package dev.hedgerow.database.host;

import dev.hedgerow.database.ErasureReport.Copy;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.Erasure;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.Optional;

/**
 * Rows that belong to a graph and are outside of its key range. Whatever treats a graph as a whole
 * (deletion, erasure, dumps, moves, hibernation) loops over the parts, and knows none of them.
 */
public interface GraphPart {
    /** The store records it, so it never changes. */
    String name();

    /** The rows that are moved, purged and erased as they are. */
    List<KeyRange> keys(GraphId graph);

    /** What dumps and backups contain. */
    default List<Graphs.Attachment> attachments() {
        return List.of();
    }

    /** Stops work, in the transaction that deletes the graph. An undelete can follow. */
    default void deleted(Transaction tx, GraphId graph) {}

    /**
     * Hands what a restore in place keeps to the restored graph, before {@link #deleted} and in the
     * same transaction.
     *
     * @return what the successor does not get, beyond the rows that are newer than its backup
     */
    default List<Omission> replaced(Transaction tx, CatalogEntry graph, GraphId successor) {
        return List.of();
    }

    /**
     * Something that a restore does not carry over.
     *
     * @param kind such as {@code source}
     */
    record Omission(String kind, String detail) {}

    /** In the transaction that deletes a branch. */
    default void branchDeleted(Transaction tx, GraphId graph, String branch, String actor) {}

    /** Removes the rows outside of {@link #keys} of a graph that leaves this store for good. */
    default void remove(Transaction tx, CatalogEntry graph) {}

    /**
     * Rewrites the versions that quote erased data.
     *
     * @param upTo from {@link Store.Versions#settle}
     * @return the number of changed versions
     */
    default long redact(GraphId graph, Erasure.Mentions mentions, CommitTimestamp upTo) {
        return 0;
    }

    /**
     * Erases versions outside of {@link #keys}, and returns the ranges whose files can have some.
     *
     * @param isWhole whether the complete graph is erased
     */
    default List<KeyRange> erase(GraphId graph, boolean isWhole, CommitTimestamp upTo) {
        return List.of();
    }

    /** Erases copies outside of this store, and returns those that remain. Can be repeated. */
    default List<Copy> eraseCopies(GraphId graph, Steps steps) {
        return List.of();
    }

    /** Why the graph cannot hibernate, to follow "because". */
    default Optional<String> needsAwake(Reader reader, CatalogEntry graph) {
        return Optional.empty();
    }

    /** How a move carries the rows outside of {@link #keys}; empty if it leaves them behind. */
    default Optional<State> state() {
        return Optional.empty();
    }

    /** The settings of a server that the part depends on. A move checks them at its destination. */
    default Optional<Needs> needs() {
        return Optional.empty();
    }

    /** What a graph uses of the settings of its servers, as texts without secrets. */
    interface Needs {
        List<String> of(Reader reader, CatalogEntry graph);

        /** What this server lacks for it, such as {@code HOST in webhook-hosts}. */
        Optional<String> lack(String need);
    }

    /** Rows that change on their way to another cell, such as those with its secrets. */
    interface State {
        /** Whether the move has to wait for work in flight. */
        default boolean isBusy(Reader reader, CatalogEntry graph) {
            return false;
        }

        /** At the source, with the secrets in clear. */
        Tuple export(Reader reader, CatalogEntry graph);

        /** At the destination: fails if there is no room, and seals the secrets. */
        default Tuple accept(Reader reader, CatalogEntry graph, Tuple exported) {
            return exported;
        }

        /** In the transaction that makes the destination the owner. */
        void install(Transaction tx, CatalogEntry graph, Tuple accepted);
    }
}
