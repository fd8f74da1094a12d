package dev.hedgerow.imports.column;

import dev.hedgerow.files.RawVector;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Whether most of the first values of a column look like numbers or dates to a person. It only
 * causes a notice, so it accepts more than the parsers do.
 */
final class Resemblance {
    private static final int SAMPLE = 100;
    private static final int CHARACTERS_MAX = 60;

    private static final Pattern NUMBER =
            Pattern.compile(
                    "[-+\u2212(]?\\p{Sc}?\\h?[0-9]+([\\h.,'\u2019][0-9]{2,3})*([.,][0-9]+)?([eE][-+]?[0-9]+)?(\\h?[\\p{Sc}%]|\\h\\p{L}{1,3})?[-)]?");

    private static final Pattern DATE =
            Pattern.compile(
                    "(\\p{L}{3,9},? )?([0-9]{1,4}([-./])[0-9]{1,2}\\3|[0-9]{1,2}\\.?[-/ ]\\p{L}{3,9}\\.?[-/ ]|\\p{L}{3,9}\\.? [0-9]{1,2},? )[0-9]{2,4}([,\\hT].*)?");

    /** Excel's numbers of the days from 1954 to 2064. */
    private static final Pattern SERIAL = Pattern.compile("[2-5][0-9]{4}([.,][0-9]+)?");

    private int sampled;
    private int serials;
    private int numbers;
    private int dates;
    private Optional<String> odd = Optional.empty();

    /**
     * @param isTyped whether a string of digits is meant as a string
     */
    void sample(RawVector cells, boolean isTyped) {
        for (int row = 0; sampled < SAMPLE && row < cells.size(); row++) {
            Object cell = cells.raw(row);
            if (cell == null || ColumnProfile.isNullWord(cell)) {
                continue;
            }
            sampled++;
            String text =
                    cell instanceof String own && own.length() <= CHARACTERS_MAX ? own.strip() : "";
            if (DATE.matcher(text).matches()) {
                dates++;
            } else if (cell instanceof Number || (!isTyped && NUMBER.matcher(text).matches())) {
                numbers++;
                serials += SERIAL.matcher(cell.toString().strip()).matches() ? 1 : 0;
            }
        }
    }

    /** Records a value that forces the column to be text. Only the first one is kept. */
    void addOdd(Object value) {
        if (odd.isEmpty()) {
            odd = Optional.of("%.100s".formatted(value));
        }
    }

    boolean hasNumbers() {
        return 2 * numbers > sampled;
    }

    boolean hasSerialDates() {
        return sampled > 0 && serials == sampled;
    }

    boolean hasDates() {
        return 2 * dates > sampled;
    }

    Optional<String> odd() {
        return odd.filter(_ -> hasNumbers() || hasDates());
    }
}
