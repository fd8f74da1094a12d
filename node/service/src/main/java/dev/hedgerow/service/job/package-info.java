/**
 * The durable operations that use cases start: schema migrations of one or many graphs, graph
 * removal, and instance replacement.
 */
@NullMarked
package dev.hedgerow.service.job;

import org.jspecify.annotations.NullMarked;
