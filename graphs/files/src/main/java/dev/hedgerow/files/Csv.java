package dev.hedgerow.files;

import dev.hedgerow.files.text.CsvFields;
import dev.hedgerow.files.text.CsvSource;
import dev.hedgerow.files.text.Input;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Format of CSV files: RFC 4180 in UTF-8 with a header line. A byte order mark, any line ending and
 * quoted line endings are allowed. If the header has no comma, a semicolon or tab separates fields.
 * Blank lines are skipped, and so is Excel's first line {@code sep=;}. A {@link CsvLayout} maps
 * columns to properties.
 *
 * <p>Files of pandas and R are read unchanged: a first column without a name is left out, other
 * columns without a name must be empty, and a repeated column must have the same values.
 */
public final class Csv {
    /** The longest record that is read, in characters. */
    public static final int MAX_RECORD_CHARACTERS = 4 << 20;

    /** The most columns a file may have. */
    public static final int MAX_COLUMNS = 4096;

    private Csv() {}

    /**
     * Reads the mapping's file.
     *
     * @throws dev.hedgerow.kernel.HedgerowException {@code INPUT_OUTPUT} when it cannot be opened
     */
    public static RowSource open(CsvLayout mapping) {
        return new CsvSource(mapping, Input.open(mapping.file()), Options.PLAIN);
    }

    /** Reads a stream, which the source closes; places name the mapping's file. */
    public static RowSource of(CsvLayout mapping, InputStream stream, OptionalLong bytesTotal) {
        return of(mapping, stream, bytesTotal, Options.PLAIN);
    }

    /**
     * How a file differs from the plain format.
     *
     * @param separator empty if the first line shows it
     * @param columns present if the file has no header; an empty list means {@code column_1} and so
     *     on
     * @param shortRows present to read the file as a spreadsheet: records without any value are
     *     skipped, those with too few fields end in nulls, and fields are stripped if a space
     *     follows each separator of the first line. It gets the lines of the short records
     * @param skipLines the number of lines above the table
     * @param skipTotals whether records such as {@code Total,,100} are skipped; if empty, it is an
     *     error that there is one
     */
    public record Options(
            Optional<Charset> encoding,
            Optional<Character> separator,
            Optional<List<String>> columns,
            Optional<LongConsumer> shortRows,
            int skipLines,
            Optional<Boolean> skipTotals) {
        private static final Options PLAIN =
                new Options(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        0,
                        Optional.of(false));
    }

    /** Like {@link #of(CsvLayout, InputStream, OptionalLong)} with options. */
    public static RowSource of(
            CsvLayout mapping, InputStream stream, OptionalLong bytesTotal, Options options) {
        return new CsvSource(
                mapping, new Input(stream, mapping.file().toString(), bytesTotal), options);
    }

    /**
     * The fields of each record, without a header or a layout. A field that is empty and not quoted
     * is null. The caller closes the stream.
     *
     * @return throws ROWS_INVALID for a record that is not CSV, and {@code UncheckedIOException}
     */
    public static Iterator<List<@Nullable String>> fields(InputStream stream, char separator) {
        return new CsvFields(stream, separator);
    }
}
