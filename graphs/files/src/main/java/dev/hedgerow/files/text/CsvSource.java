package dev.hedgerow.files.text;

import de.siegmar.fastcsv.reader.CloseableIterator;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import dev.hedgerow.files.BatchSource;
import dev.hedgerow.files.Csv;
import dev.hedgerow.files.CsvLayout;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.kernel.Violation;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads rows from a CSV file; see {@link Csv} for the format. */
public final class CsvSource extends BatchSource {
    /** The number of characters of the header that are searched for the separator. */
    private static final int HEADER_MAX = 1 << 16;

    private final CsvLayout mapping;
    private final Input input;
    private final CsvRecords records = new CsvRecords();
    private final CloseableIterator<CsvRecords> iterator;
    private @Nullable CsvPlan plan;
    private final Optional<List<String>> columns;
    private final Optional<LongConsumer> shortRows;

    /** A bad row, which follows the batch that it has ended. */
    private Row.@Nullable BadRow pending;

    private boolean ended;
    private boolean isBroken;

    public CsvSource(CsvLayout mapping, Input input) {
        this(
                mapping,
                input,
                StandardCharsets.UTF_8,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    public CsvSource(
            CsvLayout mapping,
            Input input,
            Charset encoding,
            Optional<Character> separator,
            Optional<List<String>> columns,
            Optional<LongConsumer> shortRows) {
        this.columns = columns;
        this.shortRows = shortRows;
        this.mapping = mapping;
        this.input = input;
        BufferedReader text = decoded(input, encoding);
        this.iterator = iterator(text, separator.orElseGet(() -> separator(text)), records);
    }

    static BufferedReader decoded(InputStream bytes, Charset encoding) {
        var decoder =
                encoding.newDecoder()
                        .onMalformedInput(CodingErrorAction.REPLACE)
                        .onUnmappableCharacter(CodingErrorAction.REPLACE)
                        .replaceWith(CsvRecords.BROKEN);
        return new BufferedReader(
                new InputStreamReader(new BomSkippingStream(bytes), decoder), HEADER_MAX);
    }

    static CloseableIterator<CsvRecords> iterator(
            BufferedReader text, char separator, CsvRecords records) {
        return CsvReader.builder()
                .allowUnclosedQuote(false)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .skipEmptyLines(true)
                .maxBufferSize(Csv.MAX_RECORD_CHARACTERS)
                .fieldSeparator(separator)
                .build(records, text)
                .iterator();
    }

    /**
     * The separator: a comma, unless the header has none and has a semicolon, tab or vertical bar.
     * A comma in a number after one of these is a decimal mark, and one after a tab in a {@code
     * .tsv} file is text.
     */
    private char separator(BufferedReader text) {
        boolean prefersTab = name().matches("(?i).*\\.tsv(\\.gz)?");
        try {
            text.mark(HEADER_MAX);
            boolean quoted = false;
            char found = ',';
            boolean isNumber = false;
            for (int i = 0; i < HEADER_MAX - 1; i++) {
                int c = text.read();
                quoted ^= c == '"';
                if (c == ',' && (isNumber || (prefersTab && found == '\t'))) {
                    isNumber = false;
                    continue;
                }
                if (c < 0 || (!quoted && (c == ',' || c == '\n' || c == '\r'))) {
                    found = c == ',' ? ',' : found;
                    break;
                }
                if (!quoted && found == ',' && (c == ';' || c == '\t' || c == '|')) {
                    found = (char) c;
                }
                isNumber = !quoted && (c == found || (isNumber && "-.0123456789".indexOf(c) >= 0));
            }
            text.reset();
            return found;
        } catch (IOException e) {
            throw Input.failed(name(), e);
        }
    }

    @Override
    public String name() {
        return input.name();
    }

    @Override
    public Optional<Part> nextPart() {
        try {
            while (pending == null && !ended && (plan == null || !plan.isFull())) {
                read();
            }
        } catch (CsvParseException e) {
            // An unclosed quote hides an unknown part of the file, so the rest cannot be trusted.
            end(CsvErrors.broken(new SourceLocation(name(), records.line()), e));
        } catch (UncheckedIOException e) {
            throw Input.failed(
                    name(), Objects.requireNonNullElseGet(e.getCause(), () -> new IOException(e)));
        }
        if (plan != null && !plan.isEmpty()) {
            return Optional.of(plan.take());
        }
        Optional<Part> bad = Optional.ofNullable(pending);
        pending = null;
        return bad;
    }

    private void read() {
        if (!iterator.hasNext()) {
            ended = true;
            if (plan == null) {
                end(
                        1,
                        new Violation(
                                new SourceLocation(name(), 1).toString(),
                                "the file has no header line"));
            }
            return;
        }
        CsvRecords record = iterator.next();
        if (shortRows.isPresent() && record.bytes() == 0) {
            return;
        }
        if (plan == null) {
            readHeader(record);
            return;
        }
        if (shortRows.isPresent() && plan.isShort(record)) {
            shortRows.get().accept(record.line());
            record.pad(plan.width());
        }
        pending = plan.add(record);
    }

    private void end(long line, Violation violation) {
        end(new Row.BadRow(new SourceLocation(name(), line), violation));
    }

    private void end(Row.BadRow last) {
        pending = last;
        ended = true;
        isBroken = true;
    }

    @Override
    public boolean isBroken() {
        return isBroken && pending == null;
    }

    /** The header of a file that has none. */
    private static List<String> named(List<String> names, int fields) {
        return names.isEmpty()
                ? IntStream.rangeClosed(1, fields).mapToObj(i -> "column_" + i).toList()
                : names;
    }

    private void readHeader(CsvRecords first) {
        var place = new SourceLocation(name(), first.line());
        if (columns.isEmpty() && first.broken() >= 0) {
            String problem = "the name of column " + (first.broken() + 1) + " is not UTF-8";
            var violation = new Violation(place.toString(), problem, CsvErrors.UTF_8);
            end(new Row.BadRow(place, violation, true));
            return;
        }
        List<String> header =
                CsvPlan.unique(
                        columns.map(names -> named(names, first.size())).orElseGet(first::texts));
        switch (TablePlan.of(
                mapping, header, place, column -> CsvPlan.hasOwnName(header, column))) {
            case TablePlan.Made(TablePlan made) -> {
                plan = new CsvPlan(mapping, header, made);
                pending = columns.isPresent() ? plan.add(first) : null;
            }
            case TablePlan.Refused(Violation violation) -> end(first.line(), violation);
        }
    }

    @Override
    public long bytesRead() {
        return input.bytesRead();
    }

    @Override
    public OptionalLong bytesTotal() {
        return input.bytesTotal();
    }

    @Override
    public void close() {
        ended = true;
        try {
            iterator.close();
        } catch (IOException e) {
            throw Input.failed(name(), e);
        }
    }
}
