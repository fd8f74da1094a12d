/** Exports of a commit as Parquet or CSV files. */
@NullMarked
package dev.hedgerow.service.export;

import org.jspecify.annotations.NullMarked;
