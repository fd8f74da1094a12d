/** Measurements of clusters: the log and the store in three processes, and three packaged nodes. */
@NullMarked
package dev.hedgerow.bench.cluster;

import org.jspecify.annotations.NullMarked;
