package dev.hedgerow.cli.query;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import de.siegmar.fastcsv.writer.QuoteStrategies;
import dev.hedgerow.api.QueryResult;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.QueryRows;
import dev.hedgerow.kernel.SpreadsheetCells;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Prints rows in formats that other programs read. */
public final class RowPrinter {
    private static final int CHECK_ROWS = 1_000;
    private static final JsonMapper JSON = new JsonMapper();

    /**
     * The inline markup of CommonMark, and GitHub's tables, strikethrough and formulas. An
     * underscore within a word is not markup.
     */
    private static final Pattern MARKUP =
            Pattern.compile("[\\\\`*\\[\\]<&|~$]|(?<!\\p{Alnum})_|_(?!\\p{Alnum})");

    private final Terminal terminal;

    public RowPrinter(Terminal terminal) {
        this.terminal = terminal;
    }

    /**
     * Prints all rows while the server computes them.
     *
     * @throws IOException when the output cannot be written
     */
    public void print(QueryRows rows, ResultFormat format) throws IOException {
        List<String> names =
                rows.header().columns().stream().map(QueryResult.Column::name).toList();
        long count =
                switch (format) {
                    case CSV -> csv(rows, names, SpreadsheetCells::escaped);
                    case RAW_CSV -> csv(rows, names, text -> text);
                    case JSONL -> lines(rows, names);
                    case MARKDOWN -> markdown(rows, names);
                    case TABLE -> throw new IllegalArgumentException("a table is not streamed");
                };
        rows.summary()
                .flatMap(QueryResult.Summary::warnings)
                .orElse(List.of())
                .forEach(each -> terminal.err().println("warning: " + each));
        if (rows.summary().filter(QueryResult.Summary::truncated).isPresent()) {
            warnOfTruncation(count);
        }
    }

    void warnOfTruncation(long rows) {
        terminal.err().printf("hedgerow: the result was truncated to %,d rows%n", rows);
    }

    private long csv(QueryRows rows, List<String> names, UnaryOperator<String> escape)
            throws IOException {
        long count = 0;
        try (var writer =
                CsvWriter.builder()
                        .lineDelimiter(LineDelimiter.LF)
                        .quoteStrategy(QuoteStrategies.EMPTY)
                        .build(new PrintWriter(terminal.out(), false, StandardCharsets.UTF_8))) {
            writer.writeRecord(names.stream().map(name -> field(name, escape)).toList());
            for (var row = rows.row(); row.isPresent(); row = rows.row()) {
                List<@Nullable Object> values = row.get();
                var fields = new @Nullable String[values.size()];
                for (int i = 0; i < fields.length; i++) {
                    fields[i] = field(values.get(i), escape);
                }
                writer.writeRecord(fields);
                check(++count);
            }
        }
        return count;
    }

    private long lines(QueryRows rows, List<String> names) throws IOException {
        long count = 0;
        for (var row = rows.row(); row.isPresent(); row = rows.row()) {
            var object = new LinkedHashMap<String, @Nullable Object>();
            for (int i = 0; i < names.size(); i++) {
                object.put(names.get(i), row.get().get(i));
            }
            terminal.out().println(JSON.writeValueAsString(object));
            check(++count);
        }
        return count;
    }

    /** Ends early when the output is closed or its disk is full. */
    private void check(long count) throws IOException {
        if (count % CHECK_ROWS == 0) {
            terminal.check();
        }
    }

    /**
     * Lists, maps, nodes and relationships are JSON. CSV has no escapes, so a file or a program
     * gets the characters of a string, and only a terminal does not.
     */
    private @Nullable String field(@Nullable Object value, UnaryOperator<String> escape) {
        if (value == null) {
            return null;
        }
        if (value instanceof List || value instanceof Map) {
            return TextFormat.plain(JSON.writeValueAsString(value));
        }
        return escape.apply(
                terminal.live() ? TextFormat.plain(value.toString()) : value.toString());
    }

    private long markdown(QueryRows rows, List<String> names) throws IOException {
        terminal.out().println(line(names));
        terminal.out().println("|" + " --- |".repeat(names.size()));
        long count = 0;
        for (var row = rows.row(); row.isPresent(); row = rows.row()) {
            terminal.out().println(line(row.get().stream().map(CellFormat::text).toList()));
            check(++count);
        }
        return count;
    }

    private static String line(List<String> cells) {
        var line = new StringBuilder("|");
        for (String cell : cells) {
            String text = MARKUP.matcher(cell).replaceAll("\\\\$0");
            line.append(' ').append(text.replace("\n", "<br>")).append(" |");
        }
        return line.toString();
    }
}
