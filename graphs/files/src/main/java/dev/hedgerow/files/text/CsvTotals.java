package dev.hedgerow.files.text;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.SourceLocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the rows of totals in a CSV file. The <i>label</i> of a row is its first value. A label
 * such as Total suffices. One that only contains such a word, as North Total and Dim Sum do, needs
 * evidence: the sum of a column, since the start or since the previous row of totals.
 *
 * <p>The decimal mark is not known yet, so each column is added up with both.
 */
final class CsvTotals {
    private static final Pattern TOTAL =
            Pattern.compile(
                    "(?i)((grand |sub-?)?totals?|sum|(zwischen)?summe|gesamt(summe|ergebnis)?)[ :]*");
    private static final Pattern TOTAL_WORD =
            Pattern.compile("(?i)(totals?|\\bsum|summe|gesamt|ergebnis)\\b");
    private static final Pattern WORD = Pattern.compile("\\p{L}{4}");

    /** Each term of a sum is one piece of evidence. With fewer, 1, 2, 3 would be a sum. */
    private static final int EVIDENCE_MIN = 3;

    private static final int LABELS_MAX = 3;
    private static final int CURRENCY_LETTERS = 3;

    private final List<Sum[]> columns = new ArrayList<>();
    private final List<String> labels = new ArrayList<>();
    private long rows;
    private long firstLine;

    /** The label of the first row since the previous row of totals, or empty. */
    private String group = "";

    private int previousValues;

    /**
     * The label and line of the last row, if it has the sums but no word like Total; else empty.
     */
    private String unlabelledSumsRow = "";

    /** The running sums of a column, read with one of the two decimal marks. */
    private static final class Sum {
        /** The number in the current row, or 0; and the reciprocal of its last digit's unit. */
        double value;

        double scale;
        double ofAll;
        double ofGroup;
        long termsOfAll;
        long termsOfGroup;

        /** The number of terms that add up to the value, which can be rounded; or 0. */
        long terms() {
            long terms = valueEquals(ofAll) ? termsOfAll : valueEquals(ofGroup) ? termsOfGroup : 0;
            // Fractions rarely add up by chance.
            return terms > 1 && value != Math.rint(value) ? terms + 1 : terms;
        }

        private boolean valueEquals(double sum) {
            return value != 0 && Math.abs(sum - value) * scale < 0.99;
        }

        void end(boolean isTotals) {
            if (isTotals) {
                ofGroup = 0;
                termsOfGroup = 0;
            } else if (value != 0) {
                ofAll += value;
                ofGroup += value;
                termsOfAll++;
                termsOfGroup++;
            }
            value = 0;
        }
    }

    /** Takes the next record, and returns whether it is a row of totals. */
    boolean add(CsvRecords record) {
        while (columns.size() < record.size()) {
            columns.add(new Sum[] {new Sum(), new Sum()});
        }
        int label = -1;
        int values = 0;
        int balance = 0;
        long terms = 0;
        for (int field = 0; field < record.size(); field++) {
            if (record.isEmpty(field)) {
                continue;
            }
            Sum[] sums = columns.get(field);
            parse(record, field, sums[0], sums[1]);
            if (values++ == 0) {
                label = field;
            } else if (sums[0].value != 0) {
                long own = Math.max(sums[0].terms(), sums[1].terms());
                terms = Math.max(terms, own);
                balance += own > 0 ? 1 : -1;
            }
        }
        // If other columns have averages, only empty fields distinguish a sum from a coincidence.
        boolean hasGap = values < previousValues;
        unlabelledSumsRow = "";
        boolean isTotals =
                values > 1
                        && columns.get(label)[0].value == 0
                        && isTotals(record, label, balance > 0 || hasGap ? terms : 0, hasGap);
        for (Sum[] sums : columns) {
            sums[0].end(isTotals);
            sums[1].end(isTotals);
        }
        if (isTotals) {
            firstLine = rows++ == 0 ? record.line() : firstLine;
            group = "";
            if (rows <= LABELS_MAX) {
                labels.add(cited(record, label));
            }
        } else if (values > 0) {
            previousValues = values;
            group = group.isEmpty() ? record.text(label) : group;
        }
        return isTotals;
    }

    private boolean isTotals(CsvRecords record, int field, long terms, boolean hasGap) {
        if (terms == 0 && !record.beginsLikeTotal()) {
            return false;
        }
        String label = record.text(field);
        boolean isNamed = TOTAL_WORD.matcher(label).find();
        // Spreadsheets write the subtotal of North as North Total.
        boolean isSetOff = hasGap || (!group.isEmpty() && label.startsWith(group + " "));
        boolean hasSums =
                terms > 0 && terms + (isNamed ? 1 : 0) + (isSetOff ? 1 : 0) >= EVIDENCE_MIN;
        if (!(hasSums || TOTAL.matcher(label).matches())
                || record.texts().stream().skip(field + 1L).anyMatch(WORD.asPredicate())) {
            return false;
        }
        unlabelledSumsRow = isNamed ? "" : cited(record, field);
        return isNamed;
    }

    /** Reads an amount with any currency. Percentages, dates, codes and text stay 0. */
    private static void parse(CsvRecords record, int field, Sum point, Sum comma) {
        byte[] text = record.buffer();
        int from = record.offset(field);
        double digits = 0;
        double pointScale = 0;
        double commaScale = 0;
        int sign = 1;
        int letters = 0;
        for (int at = from, to = record.offset(field + 1); at < to; at++) {
            byte c = text[at];
            if (c >= '0' && c <= '9') {
                if (letters > 0 && text[at - 1] >= 'A') {
                    return;
                }
                digits = 10 * digits + (c - '0');
                pointScale *= 10;
                commaScale *= 10;
            } else if (c == '.') {
                pointScale = 1;
            } else if (c == ',') {
                commaScale = 1;
            } else if ((c == '-' || c == '(') && digits == 0) {
                sign = -1;
            } else if (c >= 'A'
                    ? ++letters > CURRENCY_LETTERS
                    : c == '%' || c == '-' || c == '/' || c == ':') {
                return;
            }
        }
        point.scale = Math.max(1, pointScale);
        comma.scale = Math.max(1, commaScale);
        point.value = sign * digits / point.scale;
        comma.value = sign * digits / comma.scale;
    }

    private static String cited(CsvRecords record, int label) {
        return "'%.40s' in line %d".formatted(record.text(label), record.line());
    }

    private String found() {
        return String.join(", ", labels) + (rows > LABELS_MAX ? ", …" : "");
    }

    /** The error for a file that must have no rows of totals. */
    Optional<Row.BadRow> error(String file) {
        return rows == 0
                ? Optional.empty()
                : Optional.of(CsvErrors.totals(new SourceLocation(file, firstLine), rows, found()));
    }

    /** The notes for a file whose rows of totals were skipped. */
    List<String> notes() {
        var notes = new ArrayList<String>();
        if (rows > 0) {
            notes.add(
                    "skipped %,d %s of totals: %s"
                            .formatted(rows, rows == 1 ? "row" : "rows", found()));
        }
        if (!unlabelledSumsRow.isEmpty()) {
            notes.add(
                    "the last row, %s, has the sums of the rows above it, and is read as data; if it is a row of totals, delete it"
                            .formatted(unlabelledSumsRow));
        }
        return notes;
    }
}
