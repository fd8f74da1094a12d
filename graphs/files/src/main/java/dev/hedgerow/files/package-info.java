/**
 * Reads and writes files. JSON Lines and CSV become one {@link dev.hedgerow.files.RowSource stream
 * of rows}, each with its position. Rows are written as JSON Lines in the same form.
 *
 * <p>A reader checks the form of a row and not its meaning: that a line is JSON with the expected
 * members, and that a record has as many fields as the header. An invalid row becomes a {@link
 * dev.hedgerow.files.Row.BadRow}, so that a load can report the first problems of all files and
 * write nothing. The graph checks types, keys and endpoints.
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
