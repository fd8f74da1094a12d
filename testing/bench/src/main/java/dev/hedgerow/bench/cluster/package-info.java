/**
 * Cluster benchmarks: throughput and latency of the log and the store in three processes, and
 * failover of three packaged servers.
 */
@NullMarked
package dev.hedgerow.bench.cluster;

import org.jspecify.annotations.NullMarked;
