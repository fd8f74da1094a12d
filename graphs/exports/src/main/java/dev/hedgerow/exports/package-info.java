/**
 * One commit of a graph as Parquet or CSV files, for Spark, DuckDB and pandas, and back as rows for
 * a load.
 *
 * <pre>
 * schema.pg
 * nodes/TYPE/part-00000.parquet   id, then the properties
 * edges/TYPE/part-00000.parquet   src and dst, then the properties
 * manifest.json                   written last, like Hadoop's _SUCCESS
 * </pre>
 *
 * <p>Values go from the store's blocks to the column encoders without an object for each row. A
 * part is built in memory and handed over whole, so a server writes no temporary file, and S3 needs
 * no multipart upload.
 */
@NullMarked
package dev.hedgerow.exports;

import org.jspecify.annotations.NullMarked;
