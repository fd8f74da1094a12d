package dev.hedgerow.files.text;

import de.siegmar.fastcsv.reader.CloseableIterator;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import dev.hedgerow.files.Csv;
import dev.hedgerow.files.CsvLayout;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowSource;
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
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** Reads rows from a CSV file; see {@link Csv} for the format. */
public final class CsvSource implements RowSource {
    /** The number of characters of the header that are searched for the separator. */
    private static final int HEADER_MAX = 1 << 16;

    private final CsvLayout mapping;
    private final Input input;
    private final CsvRecords records = new CsvRecords();
    private final CloseableIterator<CsvRecords.Fields> iterator;
    private Optional<CsvPlan> plan = Optional.empty();
    private final Optional<List<String>> columns;
    private boolean ended;
    private boolean isBroken;

    public CsvSource(CsvLayout mapping, Input input) {
        this(mapping, input, StandardCharsets.UTF_8, Optional.empty(), Optional.empty());
    }

    public CsvSource(
            CsvLayout mapping,
            Input input,
            Charset encoding,
            Optional<Character> separator,
            Optional<List<String>> columns) {
        this.columns = columns;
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

    static CloseableIterator<CsvRecords.Fields> iterator(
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
    public Optional<Row> next() {
        if (ended) {
            return Optional.empty();
        }
        try {
            if (plan.isEmpty()) {
                var first = readHeader();
                if (first.isPresent()) {
                    isBroken = plan.isEmpty();
                    ended = isBroken;
                    return first;
                }
            }
            if (!iterator.hasNext()) {
                ended = true;
                return Optional.empty();
            }
            return Optional.of(plan.orElseThrow().row(iterator.next()));
        } catch (CsvParseException e) {
            // An unclosed quote hides an unknown part of the file, so the rest cannot be
            // trusted.
            ended = true;
            isBroken = true;
            return Optional.of(CsvErrors.broken(new SourceLocation(name(), records.line()), e));
        } catch (UncheckedIOException e) {
            throw Input.failed(
                    name(),
                    java.util.Objects.requireNonNullElseGet(
                            e.getCause(), () -> new IOException(e)));
        }
    }

    @Override
    public boolean isBroken() {
        return isBroken;
    }

    /** The header of a file that has none. */
    private static CsvRecords.Fields named(List<String> names, CsvRecords.Fields first) {
        return new CsvRecords.Fields(
                first.line(),
                names.isEmpty()
                        ? IntStream.rangeClosed(1, first.texts().size())
                                .mapToObj(i -> "column_" + i)
                                .toList()
                        : names,
                new BitSet());
    }

    /** Returns the problem of the header, or the first row of a file without one. */
    private Optional<Row> readHeader() {
        if (!iterator.hasNext()) {
            var sourceLocation = new SourceLocation(name(), 1);
            var violation = new Violation(sourceLocation.toString(), "the file has no header line");
            return Optional.of(new Row.BadRow(sourceLocation, violation));
        }
        var first = iterator.next();
        var header = columns.map(names -> named(names, first)).orElse(first);
        return switch (CsvPlan.of(mapping, header)) {
            case CsvPlan.Made(CsvPlan made) -> {
                plan = Optional.of(made);
                yield columns.map(_ -> made.row(first));
            }
            case CsvPlan.Refused(Violation violation) ->
                    Optional.of(
                            new Row.BadRow(new SourceLocation(name(), header.line()), violation));
        };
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
