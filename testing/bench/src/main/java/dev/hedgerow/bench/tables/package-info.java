/**
 * Benchmarks of the DynamoDB API: load generators, request signing, and the comparison with other
 * servers.
 */
@NullMarked
package dev.hedgerow.bench.tables;

import org.jspecify.annotations.NullMarked;
