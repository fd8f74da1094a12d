package dev.hedgerow.graph.archive;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.BulkLoad;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Transaction;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The rows of a new graph, which are durable but invisible. Closing it unpublished deletes them.
 */
public abstract class StagedGraph implements AutoCloseable {
    final GraphContext context;
    final BulkLoad load;
    private final NavigableSet<String> hidden = new TreeSet<>();

    StagedGraph(GraphContext context, List<KeyRange> ranges) {
        this.context = context;
        this.load = context.store().bulkLoad(ranges);
    }

    /** Runs the work that writes the rows, and makes them durable. */
    final void fill(Runnable work) {
        try {
            work.run();
            load.finish();
        } catch (RuntimeException | Error e) {
            load.close();
            throw e;
        }
    }

    /** Removes the mark of an unlisted graph, unless the cleanup has come first. */
    final void unmark(Transaction tx) {
        if (tx.get(GraphKeys.unlisted(id())).isEmpty()) {
            throw HedgerowException.of(
                    Failure.UNAVAILABLE,
                    "Creation of graph %s was aborted because it stalled and the server removed the unfinished graph: try again"
                            .formatted(id()));
        }
        tx.delete(GraphKeys.unlisted(id()));
    }

    /** Gives main at least the protection of new graphs. */
    final void protect(Transaction tx, BranchRecord main, Branch.Rules rules) {
        if (rules.isProtected()) {
            tx.put(
                    GraphKeys.branch(id(), Branch.MAIN),
                    main.withRules(main.rules().atLeast(rules)).value(false));
        }
    }

    /** The marks of hidden properties that the graph will have. */
    public final List<String> hidden() {
        return List.copyOf(hidden);
    }

    public final void hide(Collection<String> marks) {
        hidden.addAll(marks);
    }

    public final GraphId id() {
        return context.id();
    }

    /**
     * Writes everything but the catalog entry.
     *
     * @param rules of main, unless the rows have stricter ones
     * @return the first commit of main; empty if it is that of the transaction
     */
    public abstract Optional<CommitTimestamp> publish(
            Transaction tx, String actor, Branch.Rules rules);

    @Override
    public final void close() {
        load.close();
    }
}
