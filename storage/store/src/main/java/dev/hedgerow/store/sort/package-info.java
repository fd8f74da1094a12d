/**
 * The parts of the external merge sort (Knuth, TAOCP volume 3, section 5.4): the sort buffer,
 * spilled runs, and their k-way merge.
 */
@NullMarked
package dev.hedgerow.store.sort;

import org.jspecify.annotations.NullMarked;
