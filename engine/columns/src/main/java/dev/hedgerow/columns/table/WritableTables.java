package dev.hedgerow.columns.table;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.graph.Statement.ReadSet;
import dev.hedgerow.kernel.CommitTimestamp;
import java.util.Optional;

/**
 * The private workspace of one write statement, which reads its own writes. Confined to one thread.
 */
public interface WritableTables extends GraphData {
    /**
     * Ends the changes, so that results can show deleted entities.
     *
     * @return the tables with all changes
     */
    Tables finish();

    /**
     * After {@link #finish}, the changes that make the base version equal to this one.
     *
     * @param isOnDemand whether to keep no object for each change, as a large statement never does
     */
    WrittenRows changes(boolean isOnDemand);

    /**
     * After {@link #finish}, the name of the type, if at least so many existing rows of one type
     * were updated, and nothing else was written.
     */
    Optional<String> updatedType(int rowsMin);

    /**
     * Stops recording searches, which is the costly part of {@link #reads}. That must not be called
     * then.
     */
    void skipReadSet();

    /**
     * What the changes depend on.
     *
     * @param at the commit of the base version
     */
    ReadSet reads(CommitTimestamp at);
}
