package dev.hedgerow.simulation.cells;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.moves.Cargo;
import dev.hedgerow.moves.Custody;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Transfers;
import dev.hedgerow.store.Tuple;
import java.util.List;

/** A graph of plain rows. Its state is one counter, which the seal does not cover. */
final class TestCargo implements Cargo {
    static final String GRAPH = "graph";
    static final Subspace SPACE = new Subspace(1003, "cells");
    static final KeyRange SCOPE = KeyRange.prefix(SPACE, Tuple.of(GRAPH));
    static final KeyRange NOTES = KeyRange.prefix(SPACE, Tuple.of("notes"));
    static final Key OWNED = SPACE.key("owned");

    private boolean isBackedUp = true;

    @Override
    public Transfers.Extent extent(String graph) {
        return new Transfers.Extent(SCOPE, List.of(NOTES), List.of());
    }

    @Override
    public boolean exists(Reader reader, String graph) {
        return reader.get(OWNED).isPresent();
    }

    @Override
    public boolean isBusy(Reader reader, String graph) {
        return false;
    }

    @Override
    public Tuple state(Reader reader, String graph) {
        return owned(reader);
    }

    static Tuple owned(Reader reader) {
        return reader.get(OWNED).orElseThrow(() -> HedgerowException.of(Failure.MOVED)).tuple();
    }

    @Override
    public Tuple accept(Reader reader, String graph, Tuple state) {
        return state;
    }

    @Override
    public void install(Transaction tx, String graph, Tuple accepted) {
        tx.put(OWNED, accepted);
    }

    @Override
    public void release(Transaction tx, String graph, int cell) {
        tx.delete(OWNED);
    }

    @Override
    public void retain(Transaction tx, String graph, Tuple accepted, int source) {}

    @Override
    public void evict(String graph) {}

    @Override
    public boolean mayDrop(Custody row) {
        return isBackedUp;
    }

    void backedUp(boolean now) {
        isBackedUp = now;
    }
}
