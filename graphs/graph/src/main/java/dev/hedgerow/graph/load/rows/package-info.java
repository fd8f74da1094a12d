/**
 * The rows of a load as sorted records, and their join with the stored rows.
 *
 * <p>{@link BatchEncoder} makes the records of {@link LoadedRow} from columns, {@link LoadSorter}
 * sorts them, and {@link LoadedRows} turns them into changes. A <i>first</i> load, into types
 * without rows, is only a faster sort: while there is memory, {@link RankedRows} orders the records
 * and finds the ends of relationships.
 */
@NullMarked
package dev.hedgerow.graph.load.rows;

import org.jspecify.annotations.NullMarked;
