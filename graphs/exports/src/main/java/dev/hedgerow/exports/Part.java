package dev.hedgerow.exports;

import dev.hedgerow.files.ColumnSink;
import java.io.IOException;

/** Encodes the rows of one file in memory. */
interface Part extends ColumnSink {
    /** The content of the file. No row may follow. */
    byte[] finish() throws IOException;
}
