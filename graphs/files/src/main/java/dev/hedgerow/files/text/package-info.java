/** Readers of CSV and JSONL files. */
@NullMarked
package dev.hedgerow.files.text;

import org.jspecify.annotations.NullMarked;
