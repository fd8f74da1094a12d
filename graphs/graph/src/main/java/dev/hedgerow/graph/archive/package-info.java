/**
 * Copies of a graph: a fork of one state, and a dump of all retained versions
 * (docs/internals/graphs.md). Both become a new graph by one bulk load, which the transaction that
 * registers the name publishes.
 *
 * <p>A dump has lines of JSON: a header, pages, and a trailer. {@code data} is a deflated tuple of
 * records in base64. Each checksum is the CRC-32C of the header and all inflated pages so far.
 *
 * <pre>
 * {"hedgerowDump":11,"graph":"shop","at":"co_…"}
 * {"page":1,"crc32c":…,"data":"…"}
 * {"pages":1,"crc32c":…}
 *
 * ('graph', key, commit, value or null)      a version; ordered by key, then the newest first
 * ('row', attachment, key, value)            a current row of another layer
 * ('protection', attachment or 'graph', name, timestamp)
 * ('scope', retention in ms or null, horizon)
 * </pre>
 *
 * <p>Keys and names are without their prefix, which ends with the id of the graph.
 */
@NullMarked
package dev.hedgerow.graph.archive;

import org.jspecify.annotations.NullMarked;
