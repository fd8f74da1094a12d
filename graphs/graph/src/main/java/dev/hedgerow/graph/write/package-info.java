/**
 * The transactional write path: rows are parsed, applied to a change set, checked against the
 * constraints as a whole (deferred checking), and written in one transaction.
 */
@NullMarked
package dev.hedgerow.graph.write;

import org.jspecify.annotations.NullMarked;
