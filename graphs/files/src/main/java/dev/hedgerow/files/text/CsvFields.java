package dev.hedgerow.files.text;

import de.siegmar.fastcsv.reader.CsvParseException;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The fields of each record of a CSV file; see {@link Csv#fields}. */
public final class CsvFields implements Iterator<List<@Nullable String>> {
    private final CsvRecords records = new CsvRecords();
    private final Iterator<CsvRecords> iterator;

    public CsvFields(InputStream bytes, char separator) {
        this.iterator =
                CsvSource.reader(
                                CsvSource.decoded(bytes, "CSV", Optional.empty()),
                                separator,
                                records)
                        .iterator();
    }

    @Override
    public boolean hasNext() {
        try {
            return iterator.hasNext();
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
        CsvRecords record = iterator.next();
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
