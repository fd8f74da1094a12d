/** What cells cost: a forwarded request, many graphs, and one server beside an earlier build. */
@NullMarked
package dev.hedgerow.bench.fleet;

import org.jspecify.annotations.NullMarked;
