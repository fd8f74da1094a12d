/** Parts of the statistics of queries. */
@NullMarked
package dev.hedgerow.query.slow;

import org.jspecify.annotations.NullMarked;
