/**
 * Shares CPU and memory between the queries and imports of all callers
 * (docs/internals/resources.md), and queues writes that keep conflicting
 * (docs/internals/writes.md).
 */
@NullMarked
package dev.hedgerow.query.admission;

import org.jspecify.annotations.NullMarked;
