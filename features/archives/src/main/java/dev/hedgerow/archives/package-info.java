/**
 * Exports, and hibernation and backups in the archive location of the server
 * (docs/internals/backups.md). Objects never change.
 *
 * <pre>
 * keys/KEY-WRITER                                     empty: this key has written
 * hibernated/GRAPH/ATTEMPT/N                          page N of the graph's versions
 * graphs/TENANT/NAME/backups/GRAPH/TIME.json          the manifest of a dump
 * graphs/TENANT/NAME/chunks/GRAPH/SHA-256
 * cells/NAME/backups/CLUSTER/TIME.json              the manifest of a backup of the store
 * cells/NAME/chunks/CLUSTER/SHA-256
 * </pre>
 *
 * <p>Pages and chunks are compressed with gzip. With keys, all objects are encrypted, and the name
 * of a chunk is {@code KEY-HMAC}. Subspace 32 has records as JSON:
 *
 * <pre>
 * ("hibernated", graph)    the archive, and how far the graph is dropped or restored
 * ("unused", directory)    an archive that no graph needs now
 * ("used", graph)          the last request
 * ("backup", graph)        the last backup, also of "cell"
 * ("failed-check", graph)  why a check of a backup has failed, also of "cell"
 * </pre>
 */
@NullMarked
package dev.hedgerow.archives;

import org.jspecify.annotations.NullMarked;
