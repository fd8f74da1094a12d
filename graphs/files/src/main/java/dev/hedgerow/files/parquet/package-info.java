/**
 * Reads Apache Parquet files. The decoders and the record assembly are those of parquet-java. Its
 * file reader needs Hadoop and has no memory limit, so {@code ColumnPages} feeds them page by page
 * (docs/internals/loads.md).
 */
@NullMarked
package dev.hedgerow.files.parquet;

import org.jspecify.annotations.NullMarked;
