/**
 * PackStream version 1, the encoding of the values and messages of Bolt, with the structures of
 * Bolt 5. Decoded values have the types of queries.
 */
@NullMarked
package dev.hedgerow.bolt.packstream;

import org.jspecify.annotations.NullMarked;
