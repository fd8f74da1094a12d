/**
 * What the store keeps of a graph and for how long: its size and the tenant's quota, compaction,
 * the end of deleted graphs, and erasure with its report (decisions 0059 to 0061).
 */
@NullMarked
package dev.hedgerow.service.retention;

import org.jspecify.annotations.NullMarked;
