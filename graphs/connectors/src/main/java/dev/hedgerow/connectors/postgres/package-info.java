/**
 * PostgreSQL 14 and later: exported snapshots, and logical replication with {@code pgoutput} (the
 * manual's chapters "Streaming Replication Protocol" and "Logical Replication Message Formats"). A
 * position is an LSN. Snapshots and the log both deliver the text format, so one function converts
 * the values of both.
 */
@NullMarked
package dev.hedgerow.connectors.postgres;

import org.jspecify.annotations.NullMarked;
