package dev.hedgerow.graph.archive;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A graph that begins empty, and gets ordinary commits before it has a name. */
public final class UnlistedGraph extends StagedGraph {
    private final Consumer<Transaction> inPublish;

    /**
     * @param inPublish joins the transaction that names the graph
     */
    public UnlistedGraph(GraphContext context, Consumer<Transaction> inPublish) {
        super(context, List.of(context.keys()));
        // Its commits take their own locks.
        load.close();
        this.inPublish = inPublish;
    }

    @Override
    public Optional<CommitTimestamp> publish(Transaction tx, String actor, Branch.Rules rules) {
        unmark(tx);
        BranchRecord main = BranchRecord.read(tx, id(), Branch.MAIN);
        protect(tx, main, rules);
        inPublish.accept(tx);
        return Optional.of(main.created());
    }
}
