package dev.hedgerow.imports.format;

import dev.hedgerow.files.Compression;
import dev.hedgerow.files.Csv;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.TextDecoder;
import dev.hedgerow.imports.Dialect;
import dev.hedgerow.imports.column.ImportResources;
import dev.hedgerow.kernel.SpreadsheetCells;
import dev.hedgerow.kernel.Violation;
import java.io.IOException;
import java.io.LineNumberReader;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/** The rows of one file that cannot be read, with the lines that they span. */
public final class BadRows {
    private static final int ROWS_MAX = 100_000;
    private static final int KINDS_MAX = 5;
    private static final int ENTRY_BYTES = 512;

    private final Path path;
    private final List<Entry> entries = new ArrayList<>();
    private boolean canSkip = true;
    private boolean hasValidRow;
    private long firstLine;

    /**
     * @param end the first line of the next row
     */
    private record Entry(Row.BadRow row, long end) {}

    public BadRows(Path path) {
        this.path = path;
    }

    /** Takes every row of the file, in order. */
    public void add(RowSource.Part row, boolean isBroken) {
        if (firstLine == 0) {
            firstLine = line(row);
        }
        if (!entries.isEmpty() && entries.getLast().end() == Long.MAX_VALUE) {
            entries.add(new Entry(entries.removeLast().row(), line(row)));
        }
        hasValidRow |= !(row instanceof Row.BadRow);
        if (row instanceof Row.BadRow bad) {
            canSkip &= !isBroken && entries.size() < ROWS_MAX;
            if (entries.size() < ROWS_MAX) {
                ImportResources.account()
                        .reserve(ENTRY_BYTES + 2L * bad.violation().problem().length());
                entries.add(new Entry(bad, Long.MAX_VALUE));
            }
        }
    }

    private static long line(RowSource.Part row) {
        return row instanceof RowBatch batch ? batch.lines()[0] : ((Row) row).place().line();
    }

    public List<Long> lines() {
        return entries.stream().map(entry -> entry.row().place().line()).toList();
    }

    /** Whether all of them are known, and there are other rows that can be read. */
    public boolean canSkip() {
        return canSkip && hasValidRow;
    }

    /**
     * The first kinds of problems and the last one, which can have ended the reading. Each has its
     * first place.
     */
    public List<Row.BadRow> summaries() {
        var kinds = new LinkedHashMap<String, List<Row.BadRow>>();
        entries.forEach(entry ->
                kinds.computeIfAbsent(entry.row().violation().problem(), _ -> new ArrayList<>())
                        .add(entry.row()));
        List<Row.BadRow> all = kinds.values().stream().map(BadRows::summary).toList();
        return all.size() <= KINDS_MAX
                ? all
                : Stream.concat(all.stream().limit(KINDS_MAX - 1), Stream.of(all.getLast()))
                        .toList();
    }

    private static Row.BadRow summary(List<Row.BadRow> equal) {
        Row.BadRow row = equal.getFirst();
        Violation first = row.violation();
        var counted =
                new Violation(
                        first.place(),
                        first.problem()
                                + (equal.size() > 1 ? " (%,d rows)".formatted(equal.size()) : ""),
                        first.fix());
        return new Row.BadRow(row.place(), counted, row.isMisencoded());
    }

    /**
     * Writes a CSV record for each: file, line, problem and original text. The first also has the
     * lines before the first row, so that the corrected texts can be imported.
     */
    public void write(Dialect dialect, Writer target) throws IOException {
        try (var text =
                new LineNumberReader(
                        TextDecoder.reader(
                                Compression.open(path), path.toString(), dialect.encoding()))) {
            String header = read(text, 1, firstLine);
            for (Entry entry : entries) {
                ImportResources.account().checkpoint();
                long line = entry.row().place().line();
                target.write(
                        String.join(
                                        ",",
                                        quoted(path.toString()),
                                        Long.toString(line),
                                        quoted(entry.row().violation().problem()),
                                        quoted(read(text, line, entry.end())),
                                        header.isEmpty() ? "" : quoted(header))
                                + "\n");
                header = "";
            }
        }
    }

    /** The lines from one number to before another. */
    private static String read(LineNumberReader text, long line, long end) throws IOException {
        var original = new StringBuilder();
        int c = 0;
        while (c >= 0 && text.getLineNumber() + 1L < end) {
            boolean isOwn = text.getLineNumber() + 1L >= line;
            c = text.read();
            if (isOwn && c >= 0 && original.length() < Csv.MAX_RECORD_CHARACTERS) {
                original.append((char) c);
            }
        }
        // A tab or space at the end can belong to a field. Invalid bytes are surrogates.
        return original.toString()
                .replaceAll("\\p{Cs}", "\ufffd")
                .replaceFirst("(?<!\n)\n++\\z", "");
    }

    private static String quoted(String text) {
        return '"' + SpreadsheetCells.escaped(text).replace("\"", "\"\"") + '"';
    }
}
