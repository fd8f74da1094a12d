package dev.hedgerow.files.text;

import de.siegmar.fastcsv.reader.CsvParseException;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.files.TextDecoder;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The fields of each record of a CSV file; see {@link Csv#fields}. */
public final class CsvFields implements Iterator<List<@Nullable String>> {
    private final CsvRecords records = new CsvRecords();
    private final InputStream bytes;
    private final char separator;

    /** Null until the first read, which can fail. */
    private @Nullable Iterator<CsvRecords> iterator;

    public CsvFields(InputStream bytes, char separator) {
        this.bytes = bytes;
        this.separator = separator;
    }

    @Override
    public boolean hasNext() {
        try {
            if (iterator == null) {
                Reader text = TextDecoder.reader(bytes, "CSV", Optional.empty());
                iterator = CsvSource.reader(text, separator, records).iterator();
            }
            return iterator.hasNext();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (CsvParseException e) {
            if (e.getCause() instanceof HedgerowException ofStream) {
                throw ofStream;
            }
            throw invalid(CsvErrors.broken(location(), e));
        }
    }

    @Override
    public List<@Nullable String> next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        CsvRecords record = Objects.requireNonNull(iterator).next();
        if (record.broken() >= 0) {
            throw invalid(CsvErrors.notUtf8(location(), String.valueOf(record.broken() + 1)));
        }
        var fields = new ArrayList<@Nullable String>(record.size());
        for (int i = 0; i < record.size(); i++) {
            fields.add(record.isEmpty(i) && !record.isQuoted(i) ? null : record.text(i));
        }
        return fields;
    }

    private SourceLocation location() {
        return new SourceLocation("CSV", records.line());
    }

    private static HedgerowException invalid(Row.BadRow row) {
        return HedgerowException.of(Failure.ROWS_INVALID, row.violation().toString());
    }
}
