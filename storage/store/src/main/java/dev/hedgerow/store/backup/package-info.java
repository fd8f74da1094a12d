/** Backups: files of the store at one timestamp, with a manifest of checksums. */
@NullMarked
package dev.hedgerow.store.backup;

import org.jspecify.annotations.NullMarked;
