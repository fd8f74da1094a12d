/** Trees of branches as agents grow them, on Hedgerow and on DoltLite. */
@NullMarked
package dev.hedgerow.bench.trees;

import org.jspecify.annotations.NullMarked;
