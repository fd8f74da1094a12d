/** Deletes versions that no readable timestamp shows. */
@NullMarked
package dev.hedgerow.store.gc;

import org.jspecify.annotations.NullMarked;
