package dev.hedgerow.graph.storage;

import dev.hedgerow.store.Tuple;

/** A reference to a node or edge by the number of its type, as keys contain it. */
public sealed interface Ref {
    int type();

    record NodeRef(int type, Tuple key) implements Ref {}

    /**
     * An edge.
     *
     * @param key the key among parallel edges; empty if the type has none
     */
    record EdgeRef(int type, Tuple from, Tuple to, Tuple key) implements Ref {}
}
