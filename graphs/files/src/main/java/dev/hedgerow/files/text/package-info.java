/** Readers of CSV (RFC 4180, through FastCSV) and JSON Lines (through Jackson). */
@NullMarked
package dev.hedgerow.files.text;

import org.jspecify.annotations.NullMarked;
