/**
 * Temporary files of column batches. An import parses each of its files once, and reads the columns
 * that it needs again from such a file.
 *
 * <p>A file is a sequence of batches. A batch is a chunk with its names and lines, and a chunk for
 * each column, so that a reader can skip columns. A chunk is {@code [4 B length][4 B CRC-32C]
 * [bytes]}. The files do not outlive their process, so the format has no version.
 */
@NullMarked
package dev.hedgerow.imports.batch;

import org.jspecify.annotations.NullMarked;
