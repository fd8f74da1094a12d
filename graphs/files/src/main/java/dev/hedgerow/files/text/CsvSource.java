package dev.hedgerow.files.text;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import dev.hedgerow.files.BatchSource;
import dev.hedgerow.files.Csv;
import dev.hedgerow.files.CsvLayout;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.files.TextDecoder;
import dev.hedgerow.kernel.Violation;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.CharBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads rows from a CSV file; see {@link Csv} for the format. */
public final class CsvSource extends BatchSource implements StreamSource {
    /** The number of characters of the header that are searched for the separator. */
    private static final int HEADER_MAX = 1 << 16;

    private static final Pattern SEPARATOR_LINE =
            Pattern.compile("(?i)\"?sep=([^\"\\r\\n])\"?[,;]*\\R");

    private final CsvLayout mapping;
    private final Input input;
    private final CsvRecords records = new CsvRecords();
    private final CsvReader<CsvRecords> reader;
    private final Iterator<CsvRecords> iterator;
    private @Nullable CsvPlan plan;
    private final Csv.Options options;

    /** The lines above the table that are still to be skipped. */
    private int above;

    private final CsvTotals totals = new CsvTotals();

    /** A bad row, which follows the batch that it has ended. */
    private Row.@Nullable BadRow pending;

    private boolean ended;
    private boolean isBroken;

    public CsvSource(CsvLayout mapping, Input input, Csv.Options options) {
        this.options = options;
        this.mapping = mapping;
        this.input = input;
        BufferedReader text;
        String head;
        try {
            text =
                    new BufferedReader(
                            TextDecoder.reader(input, input.name(), options.encoding()),
                            HEADER_MAX);
            head = head(text);
        } catch (IOException e) {
            throw Input.failed(input.name(), e);
        }
        Matcher declared = SEPARATOR_LINE.matcher(head);
        boolean isDeclared = declared.lookingAt();
        above = Math.max(options.skipLines(), isDeclared ? 1 : 0);
        String table =
                head.lines()
                        .skip(above)
                        .dropWhile(String::isBlank)
                        .collect(Collectors.joining("\n"));
        char separator =
                options.separator()
                        .orElseGet(
                                () -> isDeclared ? declared.group(1).charAt(0) : separator(table));
        if (options.shortRows().isPresent() && isPadded(table, separator)) {
            records.stripFields();
        }
        reader = reader(text, separator, records);
        iterator = reader.iterator();
        if (head.startsWith("PK\3\4")) {
            end(
                    1,
                    new Violation(
                            name(),
                            "the file is a spreadsheet or a ZIP archive",
                            "save each sheet as CSV, or unpack it"));
        }
    }

    /** Peeks at the first characters, without consuming them. */
    private static String head(BufferedReader text) throws IOException {
        var head = CharBuffer.allocate(HEADER_MAX - 1);
        text.mark(HEADER_MAX);
        int read = 0;
        while (read >= 0 && head.hasRemaining()) {
            read = text.read(head);
        }
        text.reset();
        return head.flip().toString();
    }

    /** Whether a space follows each separator of the first line. */
    private static boolean isPadded(String table, char separator) {
        List<String> fields =
                List.of(
                        table.lines()
                                .findFirst()
                                .orElse("")
                                .split(Pattern.quote(String.valueOf(separator)), -1));
        return fields.size() > 1
                && fields.stream().skip(1).allMatch(field -> field.startsWith(" "));
    }

    static CsvReader<CsvRecords> reader(Reader text, char separator, CsvRecords records) {
        return CsvReader.builder()
                .allowUnclosedQuote(false)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .skipEmptyLines(true)
                .maxBufferSize(Csv.MAX_RECORD_CHARACTERS)
                .fieldSeparator(separator)
                .trimWhitespacesAroundQuotes(records.stripsFields())
                .build(records, text);
    }

    /**
     * The separator: a comma, unless the header has none and has a semicolon, tab or vertical bar.
     * A comma in a number after one of these is a decimal mark, and one after a tab in a {@code
     * .tsv} file is text.
     */
    private char separator(String table) {
        boolean prefersTab = name().matches("(?i).*\\.tsv(\\.gz)?");
        boolean quoted = false;
        char found = ',';
        boolean isNumber = false;
        for (int i = 0; i < table.length(); i++) {
            char c = table.charAt(i);
            quoted ^= c == '"';
            if (c == ',' && (isNumber || (prefersTab && found == '\t'))) {
                isNumber = false;
                continue;
            }
            if (!quoted && (c == ',' || c == '\n')) {
                return c == ',' ? ',' : found;
            }
            if (!quoted && found == ',' && (c == ';' || c == '\t' || c == '|')) {
                found = c;
            }
            isNumber = !quoted && (c == found || (isNumber && "-.0123456789".indexOf(c) >= 0));
        }
        return found;
    }

    @Override
    public Input input() {
        return input;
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
        if (!skipAbove() || !iterator.hasNext()) {
            ended = true;
            if (plan == null) {
                end(
                        1,
                        new Violation(
                                new SourceLocation(name(), 1).toString(),
                                "the file has no header line"));
            } else if (options.skipTotals().isEmpty()) {
                totals.error(name()).ifPresent(this::end);
            }
            return;
        }
        CsvRecords record = iterator.next();
        boolean isSheet = options.shortRows().isPresent();
        // In a table of one column, a line of spaces can be a value.
        if ((isSheet || (record.size() == 1 && (plan == null || plan.width() > 1)))
                && record.isBlank()) {
            return;
        }
        if (plan == null) {
            readHeader(record);
            return;
        }
        if (isSkipped(record)) {
            return;
        }
        if (isSheet && plan.isShort(record)) {
            options.shortRows().orElseThrow().accept(record.line());
            record.pad(plan.width());
        }
        pending = plan.add(record);
    }

    private boolean isSkipped(CsvRecords record) {
        return options.skipTotals().orElse(true)
                && totals.add(record)
                && options.skipTotals().isPresent();
    }

    @Override
    public List<String> notes() {
        return totals.notes();
    }

    /** Returns whether the file has that many lines. */
    private boolean skipAbove() {
        try {
            if (above > 0) {
                reader.skipLines(above);
                above = 0;
            }
            return true;
        } catch (CsvParseException _) {
            return false;
        }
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
        Optional<List<String>> columns = options.columns();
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
                pending = columns.isPresent() && !isSkipped(first) ? plan.add(first) : null;
            }
            case TablePlan.Refused(Violation violation) -> end(first.line(), violation);
        }
    }

    @Override
    public void close() {
        ended = true;
        input.close();
    }
}
