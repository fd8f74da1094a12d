/**
 * Streaming readers and writers of row files. CSV, JSON Lines and Parquet become one {@link
 * dev.hedgerow.files.RowSource stream of rows}, each with its position. Exports are JSON Lines of
 * the same shape. Tables are read in {@linkplain dev.hedgerow.files.RowBatch column batches}.
 *
 * <p>A reader checks syntax only: that a line is JSON with the expected members, and that a record
 * has as many fields as the header. A malformed row becomes a {@link
 * dev.hedgerow.files.Row.BadRow}, so that a load can report the first errors of all files and write
 * nothing. The graph checks types, keys and endpoints.
 *
 * <pre>
 * {"type": "Person", "data": {"email": "a@b", "age": 7}}
 * {"edge": "WorksAt", "from": "a@b", "to": "acme", "data": {"since": "2026-01-31"}}
 * {"op": "delete", "type": "Person", "data": {"email": "a@b"}}
 * </pre>
 */
@NullMarked
package dev.hedgerow.files;

import org.jspecify.annotations.NullMarked;
