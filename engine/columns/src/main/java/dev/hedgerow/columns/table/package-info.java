/**
 * Node and relationship tables: the columns of one type, a hash index on its key, and adjacency
 * lists in chunked compressed sparse row (CSR) form.
 */
@NullMarked
package dev.hedgerow.columns.table;

import org.jspecify.annotations.NullMarked;
