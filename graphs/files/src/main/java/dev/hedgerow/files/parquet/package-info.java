/** Reads Apache Parquet files through Hardwood, which needs no Hadoop. */
@NullMarked
package dev.hedgerow.files.parquet;

import org.jspecify.annotations.NullMarked;
