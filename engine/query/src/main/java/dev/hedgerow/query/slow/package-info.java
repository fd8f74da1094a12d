/** Query statistics: latency histograms, and query fingerprints with literals removed. */
@NullMarked
package dev.hedgerow.query.slow;

import org.jspecify.annotations.NullMarked;
