/**
 * Export, import and drop of scopes (docs/internals/cells.md). A page is {@code [4 B CRC-32C of the
 * rest][4 B format]} and a list of versions, each with key, commit timestamp and stored value.
 */
@NullMarked
package dev.hedgerow.store.transfer;

import org.jspecify.annotations.NullMarked;
