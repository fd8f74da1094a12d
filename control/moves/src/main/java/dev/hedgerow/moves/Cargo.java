package dev.hedgerow.moves;

import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Transfers;
import dev.hedgerow.store.Tuple;

/**
 * What the layers above know about a graph. Its <em>state</em> is the few rows outside of its
 * extent, which would take effect as soon as they are stored, or differ between cells: name,
 * schedules, credentials.
 */
public interface Cargo {
    Transfers.Extent extent(String graph);

    /** Whether this cell owns the graph. */
    boolean exists(Reader reader, String graph);

    /** Whether work is in flight that a seal must wait for. */
    boolean isBusy(Reader reader, String graph);

    /** Equal rows give an equal state. Throws if the graph cannot move. */
    Tuple state(Reader reader, String graph);

    /**
     * Converts the source's state to what this cell can store. Throws if it cannot take the graph.
     */
    Tuple accept(Reader reader, String graph, Tuple state);

    /** Writes an accepted state. It must not reject it. */
    void install(Transaction tx, String graph, Tuple accepted);

    /** Removes the state, so that requests fail with MOVED. */
    void release(Transaction tx, String graph, int cell);

    /**
     * Records a graph whose source was lost before the activation, as {@link #release} leaves one,
     * so that its rows can be archived. Nothing of the state takes effect.
     */
    void retain(Transaction tx, String graph, Tuple accepted, int source);

    /** Frees what this server has derived from a released graph. */
    void evict(String graph);

    /** Whether the retained copy of a completed move can be dropped. */
    boolean mayDrop(Custody row);
}
