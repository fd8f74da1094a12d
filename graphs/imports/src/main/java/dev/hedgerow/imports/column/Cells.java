package dev.hedgerow.imports.column;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RawVector.Kind;
import dev.hedgerow.files.Utf8Literals;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Tests and hashes the cells of a vector, without an object for integers and texts.
 *
 * <p>A hash is that of the value's text, so a number and its digits have the same. Integers of up
 * to 18 digits never collide with each other.
 */
public final class Cells {
    private static final long REPEATED_BYTES_MAX = 16 << 20;

    private static final long SEED = 0xD6E8FEB86659FD93L;
    private static final long INTEGER_MAX = 999_999_999_999_999_999L;
    private static final int UUID_BYTES = 36;

    private Cells() {}

    /**
     * The value of an integer, or of a text that is exactly how one is printed; else {@link
     * Utf8Literals#NONE}.
     */
    public static long integer(RawVector cells, int row) {
        return switch (cells.kind(row)) {
            case INTEGER -> cells.integer(row);
            case TEXT -> integer(cells.text(), cells.textFrom(row), cells.textTo(row));
            default -> Utf8Literals.NONE;
        };
    }

    private static long integer(byte[] text, int from, int to) {
        boolean isPadded =
                to - from > 1
                        && (text[from] == '0' || (text[from] == '-' && text[from + 1] == '0'));
        return isPadded ? Utf8Literals.NONE : Utf8Literals.integer(text, from, to);
    }

    /** Whether a cell is a string that is not empty, and certainly has no whitespace around it. */
    public static boolean isStripped(RawVector cells, int row) {
        if (cells.kind(row) != Kind.TEXT) {
            return false;
        }
        byte[] text = cells.text();
        int from = cells.textFrom(row);
        int to = cells.textTo(row);
        return from < to
                && (text[from] & 0xff) > ' '
                && (text[to - 1] & 0xff) > ' '
                && !canBeginSpace(text[from])
                && (to - from < 3 || !canBeginSpace(text[to - 3]));
    }

    /** The whitespace beyond ASCII is between U+1680 and U+3000. */
    private static boolean canBeginSpace(byte first) {
        return first >= (byte) 0xE1 && first <= (byte) 0xE3;
    }

    /** Like {@link ShapeProfile#isUuid}. */
    public static boolean isUuid(RawVector cells, int row) {
        if (cells.kind(row) != Kind.TEXT || cells.textTo(row) - cells.textFrom(row) != UUID_BYTES) {
            return false;
        }
        for (int i = 0; i < UUID_BYTES; i++) {
            byte next = cells.text()[cells.textFrom(row) + i];
            boolean isHyphen = i == 8 || i == 13 || i == 18 || i == 23;
            if (isHyphen ? next != '-' : (next < '0' || next > '9') && (next < 'a' || next > 'f')) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether a cell is a date of the years 1 to 9999, also as a text such as {@code 2026-01-31}.
     */
    public static boolean isDate(RawVector cells, int row) {
        return switch (cells.kind(row)) {
            case DATE -> Moments.isDay(cells.integer(row));
            case TEXT ->
                    Utf8Literals.epochDay(cells.text(), cells.textFrom(row), cells.textTo(row))
                            != Utf8Literals.NONE;
            default -> false;
        };
    }

    /**
     * The microseconds since 1970 of the usual spellings of {@link ValueFormat#DATE_TIME}; else
     * {@link Utf8Literals#NONE}.
     */
    public static long instant(RawVector cells, int row) {
        long micros =
                switch (cells.kind(row)) {
                    case INSTANT -> cells.integer(row);
                    case TEXT ->
                            Moments.micros(cells.text(), cells.textFrom(row), cells.textTo(row));
                    default -> Utf8Literals.NONE;
                };
        return Moments.isInstant(micros) ? micros : Utf8Literals.NONE;
    }

    /** Like {@link ColumnProfile#isNullWord}. */
    public static boolean isNullWord(RawVector cells, int row) {
        if (cells.kind(row) == Kind.OBJECT && cells.raw(row) instanceof CompositeKey key) {
            return key.parts().stream().anyMatch(ColumnProfile::isNullWord);
        }
        return cells.kind(row) == Kind.TEXT
                && (!isStripped(cells, row)
                        || ColumnProfile.canBeNullWord(
                                cells.text()[cells.textFrom(row)],
                                cells.textTo(row) - cells.textFrom(row)))
                && ColumnProfile.isNullWord(value(cells, row));
    }

    /** The raw value of a cell that is not null. */
    public static Object value(RawVector cells, int row) {
        return Objects.requireNonNull(cells.raw(row));
    }

    /** The hash of a key. Null has that of the empty text. */
    public static long hash(RawVector cells, int row) {
        return switch (cells.kind(row)) {
            case TEXT -> hash(cells.text(), cells.textFrom(row), cells.textTo(row));
            case INTEGER ->
                    cells.integer(row) >= -INTEGER_MAX && cells.integer(row) <= INTEGER_MAX
                            ? Hash.mixed(cells.integer(row))
                            : hash(value(cells, row));
            case NULL -> hash("");
            default -> hash(value(cells, row));
        };
    }

    public static long hash(Object value) {
        if (value instanceof CompositeKey key) {
            return key.parts().stream().mapToLong(Cells::hash).reduce(0, Cells::combined);
        }
        byte[] text = value.toString().getBytes(UTF_8);
        return hash(text, 0, text.length);
    }

    private static long hash(byte[] text, int from, int to) {
        long number = integer(text, from, to);
        if (number != Utf8Literals.NONE) {
            return Hash.mixed(number);
        }
        long hash = Hash.mixed(SEED + to - from);
        for (int at = from; at < to; ) {
            long word = 0;
            for (int end = Math.min(to, at + Long.BYTES); at < end; at++) {
                word = word << Byte.SIZE | (text[at] & 0xff);
            }
            hash = Hash.mixed(hash ^ word);
        }
        return hash;
    }

    /**
     * The hash of a cell before its column's format is known: {@code 17.0} is {@code 17}.
     *
     * @param keepsSpaces whether whitespace around a string counts
     */
    public static long looseHash(RawVector cells, int row, boolean keepsSpaces) {
        if (!isStripped(cells, row)) {
            return cells.isNull(row) || cells.kind(row) == Kind.INTEGER
                    ? hash(cells, row)
                    : looseHash(value(cells, row), keepsSpaces);
        }
        byte[] text = cells.text();
        int from = cells.textFrom(row);
        int to = cells.textTo(row);
        return hash(
                text,
                from,
                to - from >= 2 && text[to - 2] == '.' && text[to - 1] == '0' ? to - 2 : to);
    }

    public static long looseHash(Object value, boolean keepsSpaces) {
        String text = keepsSpaces ? value.toString() : value.toString().strip();
        return hash(text.endsWith(".0") ? text.substring(0, text.length() - 2) : text);
    }

    /** For each row, the hash of its {@linkplain #hash keys} in several vectors. */
    public static long[] hashes(List<RawVector> parts, int rows) {
        var hashes = new long[rows];
        for (RawVector part : parts) {
            for (int row = 0; row < rows; row++) {
                hashes[row] = combined(hashes[row], hash(part, row));
            }
        }
        return hashes;
    }

    /** The same of {@link #looseHash}. With one vector, these are the hashes of its cells. */
    public static long[] looseHashes(
            List<RawVector> parts, int rows, Predicate<String> keepsSpaces) {
        var hashes = new long[rows];
        for (RawVector part : parts) {
            boolean isExact = keepsSpaces.test(part.name());
            for (int row = 0; row < rows; row++) {
                hashes[row] = combined(hashes[row], looseHash(part, row, isExact));
            }
        }
        return hashes;
    }

    /** The first part keeps its hash. */
    private static long combined(long before, long next) {
        return before == 0 ? next : Hash.mixed(before) + next;
    }

    /** Some cells of a vector, which is returned itself if these are all. */
    public static RawVector select(RawVector cells, BitSet rows) {
        if (rows.cardinality() == cells.size()) {
            return cells;
        }
        var selected = new RawVector(cells.name());
        for (int row = rows.nextSetBit(0); row >= 0; row = rows.nextSetBit(row + 1)) {
            selected.add(cells, row);
        }
        return selected;
    }

    /** Fails if a vector has become too large, because it repeats a key for each reference. */
    public static void checkRepeated(RawVector keys) {
        if (keys.bytes() > REPEATED_BYTES_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "Splitting lists of references would repeat more than %d MiB of keys from the column '%s': use shorter keys, or a file with one row per relationship"
                            .formatted(REPEATED_BYTES_MAX >> 20, keys.name()));
        }
    }
}
