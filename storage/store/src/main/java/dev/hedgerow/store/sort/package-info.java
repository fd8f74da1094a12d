/** Parts of the external merge sort: the sort buffer, temporary runs, and their merge. */
@NullMarked
package dev.hedgerow.store.sort;

import org.jspecify.annotations.NullMarked;
