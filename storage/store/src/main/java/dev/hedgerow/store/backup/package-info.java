/**
 * Online backups: a consistent copy of the store's files at one timestamp, with a manifest of
 * checksums.
 */
@NullMarked
package dev.hedgerow.store.backup;

import org.jspecify.annotations.NullMarked;
