/**
 * Removes unreadable versions from the files of all members (docs/internals/store.md). The server
 * that is asked drives the {@code PurgeStep}s, and each member runs them on its own replica. No
 * step stores progress: after a failure, the caller repeats all of them.
 */
@NullMarked
package dev.hedgerow.store.purge;

import org.jspecify.annotations.NullMarked;
