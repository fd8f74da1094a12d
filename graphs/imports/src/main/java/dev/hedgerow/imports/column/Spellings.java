package dev.hedgerow.imports.column;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.Utf8Literals;
import java.util.UUID;

/**
 * Classifies cells by how they are written, such as "an integer of five digits". All cells of a
 * class have the same {@link ValueFormat}s and the same effect on a {@link ColumnProfile}, which
 * therefore parses only the first of each. A class is a small number.
 */
final class Spellings {
    /** Not a class: the cell must be parsed. */
    static final int UNKNOWN = -1;

    /** Not a class by itself: a text that is no null word, and has no whitespace around it. */
    static final int OTHER_TEXT = 0;

    private static final int UUID = 1;
    private static final int DATE = 2;
    private static final int INSTANT = 3;
    private static final int LOCAL_TIME = 4;

    /** The classes of numbers follow. */
    private static final int NUMBERS = 5;

    private static final int WHOLE_DIGITS_MAX = 18;
    private static final int DECIMALS_MAX = 20;

    /** A double holds this many digits without rounding. */
    private static final int DOUBLE_DIGITS = 15;

    /** The number of classes. */
    static final int COUNT = NUMBERS + 16 * (WHOLE_DIGITS_MAX + 1) * (DECIMALS_MAX + 1);

    private Spellings() {}

    static int of(RawVector cells, int row) {
        return switch (cells.kind(row)) {
            case TEXT -> ofText(cells, row);
            case INTEGER -> ofInteger(cells.integer(row));
            case REAL -> {
                byte[] text = Double.toString(cells.real(row)).getBytes(ISO_8859_1);
                yield ofNumber(text, 0, text.length, false);
            }
            case DATE -> Cells.isDate(cells, row) ? DATE : UNKNOWN;
            case INSTANT -> Cells.instant(cells, row) == Utf8Literals.NONE ? UNKNOWN : INSTANT;
            case NULL, OBJECT -> UNKNOWN;
        };
    }

    private static int ofText(RawVector cells, int row) {
        int number = ofNumber(cells.text(), cells.textFrom(row), cells.textTo(row), true);
        if (number != UNKNOWN) {
            return number;
        }
        if (!Cells.isStripped(cells, row) || Cells.isNullWord(cells, row)) {
            return UNKNOWN;
        }
        if (Cells.isUuid(cells, row)) {
            return UUID;
        }
        if (Cells.isDate(cells, row)) {
            return DATE;
        }
        if (Cells.instant(cells, row) == Utf8Literals.NONE) {
            return OTHER_TEXT;
        }
        for (int at = cells.textTo(row) - 1;
                at > cells.textFrom(row) + "2026-01-31".length();
                at--) {
            if (Moments.beginsOffset(cells.text()[at])) {
                return INSTANT;
            }
        }
        return LOCAL_TIME;
    }

    private static int ofInteger(long number) {
        int digits = 1;
        for (long rest = number / 10; rest != 0; rest /= 10) {
            digits++;
        }
        return digits > WHOLE_DIGITS_MAX
                ? UNKNOWN
                : number(digits, 0, flags(false, number < 0, number == 0, true));
    }

    /** The class of {@code -?(0|[1-9][0-9]*)(\.[0-9]+)?}. */
    private static int ofNumber(byte[] text, int from, int to, boolean isText) {
        int first = from < to && text[from] == '-' ? from + 1 : from;
        int point = digitsEnd(text, first, to);
        int digits = point - first;
        int decimals = Math.max(0, to - point - 1);
        if (digits == 0
                || digits > WHOLE_DIGITS_MAX
                || decimals > DECIMALS_MAX
                || (digits > 1 && text[first] == '0')
                || (point < to
                        && (text[point] != '.'
                                || decimals == 0
                                || digitsEnd(text, point + 1, to) < to))
                || (isText
                        && decimals > 0
                        && digits + decimals > DOUBLE_DIGITS
                        && !isPrintedDouble(text, from, to))) {
            return UNKNOWN;
        }
        // 17.0 is an integer
        boolean isWhole = decimals == 0 || (decimals == 1 && text[to - 1] == '0');
        return number(digits, decimals, flags(isText, first > from, text[first] == '0', isWhole));
    }

    private static int digitsEnd(byte[] text, int from, int to) {
        int at = from;
        while (at < to && text[at] >= '0' && text[at] <= '9') {
            at++;
        }
        return at;
    }

    private static boolean isPrintedDouble(byte[] text, int from, int to) {
        return Double.toString(Utf8Literals.real(text, from, to))
                .equals(new String(text, from, to - from, ISO_8859_1));
    }

    private static int flags(
            boolean isText, boolean isNegative, boolean isBelowOne, boolean isWhole) {
        return (isText ? 8 : 0) | (isNegative ? 4 : 0) | (isBelowOne ? 2 : 0) | (isWhole ? 1 : 0);
    }

    private static int number(int digits, int decimals, int flags) {
        return NUMBERS + 16 * (decimals * (WHOLE_DIGITS_MAX + 1) + digits) + flags;
    }
}
