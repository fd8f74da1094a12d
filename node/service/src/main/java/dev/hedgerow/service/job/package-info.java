/**
 * Operations that the use cases start: schema migrations of one or many graphs, the removal of
 * graphs, and the replacement of instances.
 */
@NullMarked
package dev.hedgerow.service.job;

import org.jspecify.annotations.NullMarked;
