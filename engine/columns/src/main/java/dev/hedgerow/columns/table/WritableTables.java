package dev.hedgerow.columns.table;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.ColumnUpdate;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Statement.ReadSet;
import dev.hedgerow.kernel.CommitTimestamp;
import java.util.List;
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

    /** After {@link #finish}, the changes that make the base version equal to this one. */
    List<Change> changes();

    /**
     * After {@link #finish}, the same as columns, if they are an update of at least so many rows.
     */
    Optional<ColumnUpdate> update(int rowsMin);

    /** After {@link #finish}, the entities that were written. */
    List<EntityKey> touched();

    /**
     * What the changes depend on.
     *
     * @param at the commit of the base version
     */
    ReadSet reads(CommitTimestamp at);
}
