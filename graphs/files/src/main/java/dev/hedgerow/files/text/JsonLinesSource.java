package dev.hedgerow.files.text;

import dev.hedgerow.files.JsonLines;
import dev.hedgerow.files.JsonRows;
import dev.hedgerow.files.MigrationLine;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.kernel.AppliedMigration;
import dev.hedgerow.kernel.Violation;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Reads rows from a file of JSON Lines; see {@link JsonLines} for the format. */
public final class JsonLinesSource implements StreamSource {

    private final Input input;
    private final BiFunction<SourceLocation, String, Row> parser;
    private final Lines lines;

    /** Null until the first line was read. */
    private @Nullable List<AppliedMigration> migrations;

    /** The first row, until it is returned. */
    private Optional<Row> first = Optional.empty();

    /** Reads rows in the form of {@link JsonRows}. */
    public JsonLinesSource(Input input) {
        this(input, JsonRows::parse);
    }

    /**
     * @param parser makes the row of a line
     */
    public JsonLinesSource(Input input, BiFunction<SourceLocation, String, Row> parser) {
        this.input = input;
        this.parser = parser;
        this.lines = new Lines(input, JsonLines.MAX_LINE_BYTES);
    }

    @Override
    public Input input() {
        return input;
    }

    @Override
    public List<AppliedMigration> migrations() {
        if (migrations == null) {
            Optional<Row> row = read();
            Optional<List<AppliedMigration>> records = row.flatMap(MigrationLine::parse);
            first = row.filter(_ -> records.isEmpty());
            migrations = records.orElse(List.of());
        }
        return migrations;
    }

    @Override
    public Optional<Row> next() {
        var _ = migrations();
        Optional<Row> row = first.isPresent() ? first : read();
        first = Optional.empty();
        return row;
    }

    private Optional<Row> read() {
        try {
            while (lines.next()) {
                var row = row(new SourceLocation(input.name(), lines.number()));
                if (row.isPresent()) {
                    return row;
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            throw Input.failed(input.name(), e);
        }
    }

    /** The row of the current line; empty for a blank line. */
    private Optional<Row> row(SourceLocation sourceLocation) {
        if (lines.tooLong()) {
            var problem = "the line is longer than " + JsonLines.MAX_LINE_BYTES + " bytes";
            return Optional.of(
                    new Row.BadRow(
                            sourceLocation, new Violation(sourceLocation.toString(), problem)));
        }
        try {
            String text = lines.text();
            return text.isBlank()
                    ? Optional.empty()
                    : Optional.of(parser.apply(sourceLocation, text));
        } catch (CharacterCodingException _) {
            var violation =
                    new Violation(
                            sourceLocation.toString(),
                            "the line is not UTF-8",
                            "save the file as UTF-8");
            return Optional.of(new Row.BadRow(sourceLocation, violation, true));
        }
    }
}
