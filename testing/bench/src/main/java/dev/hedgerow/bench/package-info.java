/**
 * Benchmarks. Each measures the work of a user and, in the same run on the same disk, a baseline
 * without Hedgerow, so that the ratio is meaningful on a noisy machine. {@code ./hedgerow bench
 * NAME} runs one, {@code ./hedgerow bench} runs all.
 */
@NullMarked
package dev.hedgerow.bench;

import org.jspecify.annotations.NullMarked;
