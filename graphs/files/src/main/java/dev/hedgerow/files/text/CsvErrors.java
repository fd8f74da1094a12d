package dev.hedgerow.files.text;

import dev.hedgerow.files.Csv;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.kernel.Violation;
import java.util.List;
import java.util.Locale;

/** Messages for invalid CSV records. */
final class CsvErrors {
    static final String UTF_8 = "save the file as UTF-8";

    private CsvErrors() {}

    /** The error for a record whose end cannot be found. */
    static Row.BadRow broken(SourceLocation sourceLocation, RuntimeException cause) {
        var reason = reason(cause).toLowerCase(Locale.ROOT);
        Violation violation;
        if (reason.contains(CsvRecords.TOO_LONG)) {
            violation =
                    new Violation(
                            sourceLocation.toString(),
                            "the record is longer than "
                                    + Csv.MAX_RECORD_CHARACTERS
                                    + " characters",
                            "look for a quote that is not closed");
        } else if (reason.contains("after closing quote")) {
            violation =
                    new Violation(
                            sourceLocation.toString(),
                            "text follows a closing quote",
                            "write a quote inside a quoted field twice, as in \"a \"\"b\"\" c\"");
        } else if (reason.contains(CsvRecords.TOO_MANY_FIELDS)) {
            violation =
                    new Violation(
                            sourceLocation.toString(),
                            "the record has more than " + Csv.MAX_COLUMNS + " fields");
        } else {
            violation =
                    new Violation(
                            sourceLocation.toString(),
                            "a quoted field that begins in this record is not closed",
                            "close it, and write a quote inside a quoted field twice");
        }
        return new Row.BadRow(sourceLocation, violation);
    }

    private static String reason(Throwable cause) {
        var text = new StringBuilder();
        for (Throwable at = cause; at != null; at = at.getCause()) {
            text.append(at.getMessage()).append('\n');
        }
        return text.toString();
    }

    static Row.BadRow wrongCount(SourceLocation sourceLocation, int expected, int found) {
        return new Row.BadRow(
                sourceLocation,
                new Violation(
                        sourceLocation.toString(),
                        "the record has %d %s, the header has %d"
                                .formatted(found, found == 1 ? "field" : "fields", expected),
                        found < expected
                                ? "write a separator for each empty field too"
                                : "put a field that contains a comma or a line break in quotes"));
    }

    static Row.BadRow totals(SourceLocation sourceLocation, long rows, String labels) {
        return new Row.BadRow(
                sourceLocation,
                new Violation(
                        sourceLocation.toString(),
                        "the row looks like a row of totals"
                                + (rows == 1 ? "" : "; the file has %,d of them".formatted(rows))
                                + ": "
                                + labels,
                        "skip such rows with --skip-totals, or keep them with --no-skip-totals"));
    }

    static Row.BadRow notUtf8(SourceLocation sourceLocation, String column) {
        return new Row.BadRow(
                sourceLocation,
                new Violation(
                        sourceLocation.toString(),
                        "the field of column '" + column + "' is not UTF-8",
                        UTF_8),
                true);
    }

    static Violation noColumn(
            SourceLocation sourceLocation, String target, String column, List<String> header) {
        return new Violation(
                sourceLocation.toString(),
                "there is no column '" + column + "' for '" + target + "'",
                "the columns are " + String.join(", ", header));
    }

    static Row.BadRow noName(SourceLocation sourceLocation, int column) {
        return new Row.BadRow(
                sourceLocation,
                new Violation(
                        sourceLocation.toString(),
                        "column " + column + " has a value but no name in the header",
                        "add its name to the header"));
    }

    static Row.BadRow differs(SourceLocation sourceLocation, String column, String repeated) {
        return new Row.BadRow(
                sourceLocation,
                new Violation(
                        sourceLocation.toString(),
                        "the header has the column '"
                                + column
                                + "' twice, with different values in this row",
                        "map the second one, which is '"
                                + repeated
                                + "', or leave it out with _="
                                + repeated));
    }
}
