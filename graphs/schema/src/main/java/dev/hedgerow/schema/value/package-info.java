/**
 * Property values: strict parsing from raw rows, conversion to JSON, and the encoding in rows and
 * keys.
 *
 * <p>A stored row is a tuple of pairs, {@code number of the property, element}, sorted by number.
 * Null properties are omitted. Elements:
 *
 * <pre>
 * String, enum, Uuid, Bool    themselves          Decimal    the unscaled integer
 * I32, I64, U32, U64          an integer          Date       days since 1970-01-01
 * F32, F64                    a double            DateTime   microseconds since 1970-01-01T00:00Z
 * Json                        its text            Blob       its bytes
 * Vector                      4 bytes each, big-endian
 * [T]                         a nested tuple of elements
 * null (only where a default would be taken otherwise)       null
 * </pre>
 *
 * <p>Keys contain the same elements, whose encoding preserves order.
 */
@NullMarked
package dev.hedgerow.schema.value;

import org.jspecify.annotations.NullMarked;
