/**
 * Shares CPU and memory between the queries and imports of all callers (decision 0153), and queues
 * writes that keep conflicting (decision 0054).
 */
@NullMarked
package dev.hedgerow.query.admission;

import org.jspecify.annotations.NullMarked;
