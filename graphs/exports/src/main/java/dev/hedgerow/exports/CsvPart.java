package dev.hedgerow.exports;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import de.siegmar.fastcsv.writer.QuoteStrategies;
import dev.hedgerow.schema.ValueType.Scalar;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * RFC 4180 with a header. As in PostgreSQL's COPY, null is an empty field, and the empty string is
 * quoted.
 */
final class CsvPart implements Part {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final CsvWriter writer =
            CsvWriter.builder()
                    .quoteStrategy(QuoteStrategies.EMPTY)
                    .lineDelimiter(LineDelimiter.LF)
                    .build(bytes);
    private final List<Column> columns;
    private final @Nullable String[] row;

    /** The last list with its text. Most nodes have the labels of the one before. */
    private List<?> lastList = List.of();

    private String lastListText = "[]";

    CsvPart(List<Column> columns) {
        this.columns = columns;
        row = new String[columns.size()];
        writer.writeRecord(columns.stream().map(Column::name).toList());
    }

    @Override
    public void bool(int column, boolean value) {
        row[column] = Boolean.toString(value);
    }

    @Override
    public void number(int column, long value) {
        row[column] =
                switch (columns.get(column).type()) {
                    case Scalar.DATE -> LocalDate.ofEpochDay(value).toString();
                    case Scalar.DATE_TIME ->
                            Instant.EPOCH.plus(value, ChronoUnit.MICROS).toString();
                    default -> Long.toString(value);
                };
    }

    @Override
    public void real(int column, double value) {
        row[column] = Double.toString(value);
    }

    @Override
    public void text(int column, byte[] utf8, int from, int to) {
        row[column] = new String(utf8, from, to - from, StandardCharsets.UTF_8);
    }

    @Override
    public void value(int column, Object value) {
        if (!(value instanceof List<?> list)) {
            row[column] = Column.text(value);
            return;
        }
        if (!list.equals(lastList)) {
            lastList = list;
            lastListText = Column.text(list);
        }
        row[column] = lastListText;
    }

    @Override
    public void endRow() {
        writer.writeRecord(row);
        Arrays.fill(row, null);
    }

    @Override
    public byte[] finish() throws IOException {
        writer.close();
        return bytes.toByteArray();
    }
}
