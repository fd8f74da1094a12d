package dev.hedgerow.dynamodb.value;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A number of at most {@value #DIGITS_MAX} significant digits, zero or of a magnitude from 1E-130
 * to 9.99…E+125. It is stored in its order-preserving encoding:
 *
 * <pre>
 * 01                                          zero
 * 02 [exponent + 130] (pair + 1)*             positive
 * 00 [125 - exponent] (100 - pair)* FF        negative
 * </pre>
 *
 * where the number is d.ddd… times ten to the exponent and pairs are its digits taken two by two
 * from the first, the last filled up with a zero. Equal numbers have one encoding, however they
 * were written.
 */
public final class Decimal implements Comparable<Decimal> {
    public static final int DIGITS_MAX = 38;
    public static final int EXPONENT_MAX = 125;
    public static final int EXPONENT_MIN = -130;
    public static final Decimal ZERO = new Decimal(new byte[] {1});

    private final byte[] code;

    private Decimal(byte[] code) {
        this.code = code;
    }

    /** A number from its {@link #code()}. The array is not copied. */
    public static Decimal ofCode(byte[] code) {
        return new Decimal(code);
    }

    public static Decimal of(long number) {
        return of(BigDecimal.valueOf(number));
    }

    /**
     * Parses a number: an optional sign, digits with an optional point, and an optional exponent.
     *
     * @throws dev.hedgerow.dynamodb.error.ApiException if it is invalid, too large, too small, or
     *     has too many digits
     */
    public static Decimal parse(String text) {
        var decimalParser = new DecimalParser(text);
        decimalParser.read();
        return decimalParser.normal();
    }

    /**
     * Parses a number of a statement. It must also fit Java's {@code BigDecimal}, which DynamoDB
     * uses there.
     *
     * @throws dev.hedgerow.dynamodb.error.ApiException as {@link #parse}
     */
    public static Decimal parseOfStatement(String text) {
        if (text.isEmpty()) {
            throw ErrorMessage.NUMBER_EMPTY.refusal();
        }
        var decimalParser = new DecimalParser(text);
        decimalParser.read();
        decimalParser.checkScale();
        return decimalParser.normal();
    }

    /** The exact value of a result. Fails like {@link #parse} if it is out of range. */
    static Decimal of(BigDecimal number) {
        if (number.signum() == 0) {
            return ZERO;
        }
        BigDecimal stripped = number.stripTrailingZeros();
        String digits = stripped.unscaledValue().abs().toString();
        int exponent = digits.length() - 1 - stripped.scale();
        check(digits.length(), exponent);
        byte[] numerals = new byte[digits.length()];
        for (int i = 0; i < numerals.length; i++) {
            numerals[i] = (byte) (digits.charAt(i) - '0');
        }
        return encode(number.signum() < 0, numerals, numerals.length, exponent);
    }

    private static void check(int digits, long exponent) {
        if (exponent > EXPONENT_MAX) {
            throw ErrorMessage.NUMBER_OVERFLOW.refusal();
        }
        if (exponent < EXPONENT_MIN) {
            throw ErrorMessage.NUMBER_UNDERFLOW.refusal();
        }
        if (digits > DIGITS_MAX) {
            throw ErrorMessage.NUMBER_DIGITS.refusal();
        }
    }

    private static Decimal encode(boolean negative, byte[] digits, int count, int exponent) {
        int pairs = (count + 1) / 2;
        byte[] code = new byte[pairs + (negative ? 3 : 2)];
        code[0] = (byte) (negative ? 0 : 2);
        code[1] = (byte) (negative ? EXPONENT_MAX - exponent : exponent - EXPONENT_MIN);
        for (int i = 0; i < pairs; i++) {
            int low = 2 * i + 1 < count ? digits[2 * i + 1] : 0;
            int pair = digits[2 * i] * 10 + low;
            code[2 + i] = (byte) (negative ? 100 - pair : pair + 1);
        }
        if (negative) {
            code[code.length - 1] = (byte) 0xff;
        }
        return new Decimal(code);
    }

    /**
     * The order-preserving encoding. Unsigned bytes sort like the numbers. The array must not be
     * modified.
     */
    public byte[] code() {
        return code;
    }

    public boolean isNegative() {
        return code[0] == 0;
    }

    private boolean isZero() {
        return code[0] == 1;
    }

    private int exponent() {
        int stored = code[1] & 0xff;
        return isNegative() ? EXPONENT_MAX - stored : stored + EXPONENT_MIN;
    }

    /** The significant digits, none for zero. */
    private byte[] digits() {
        if (isZero()) {
            return new byte[0];
        }
        boolean negative = isNegative();
        int pairs = code.length - (negative ? 3 : 2);
        byte[] digits = new byte[2 * pairs];
        for (int i = 0; i < pairs; i++) {
            int pair = negative ? 100 - code[2 + i] : code[2 + i] - 1;
            digits[2 * i] = (byte) (pair / 10);
            digits[2 * i + 1] = (byte) (pair % 10);
        }
        boolean odd = digits[digits.length - 1] == 0;
        return odd ? Arrays.copyOf(digits, digits.length - 1) : digits;
    }

    public Decimal plus(Decimal other) {
        return of(big().add(other.big()));
    }

    public Decimal minus(Decimal other) {
        return of(big().subtract(other.big()));
    }

    private BigDecimal big() {
        byte[] digits = digits();
        if (digits.length == 0) {
            return BigDecimal.ZERO;
        }
        var text = new StringBuilder(digits.length);
        for (byte digit : digits) {
            text.append((char) ('0' + digit));
        }
        var unscaled = new BigInteger(text.toString());
        return new BigDecimal(
                isNegative() ? unscaled.negate() : unscaled, digits.length - 1 - exponent());
    }

    /**
     * The size as DynamoDB counts it: one byte, one for every two digits before the point and every
     * two after it, and one for a minus. Zeros at both ends do not count.
     */
    public int size() {
        if (isZero()) {
            return 1;
        }
        int digits = digits().length;
        int whole = Math.clamp((long) exponent() + 1, 0, digits);
        return 1 + (whole + 1) / 2 + (digits - whole + 1) / 2 + (isNegative() ? 1 : 0);
    }

    @Override
    public int compareTo(Decimal other) {
        return Arrays.compareUnsigned(code, other.code);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Decimal decimal && Arrays.equals(code, decimal.code);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(code);
    }

    /** The format of DynamoDB: plain, without an exponent and without trailing zeros. */
    @Override
    public String toString() {
        if (isZero()) {
            return "0";
        }
        byte[] digits = digits();
        int whole = exponent() + 1;
        var text = new StringBuilder(Math.max(whole, digits.length) + 3);
        if (isNegative()) {
            text.append('-');
        }
        if (whole <= 0) {
            text.append("0.").repeat('0', -whole);
        }
        for (int i = 0; i < digits.length; i++) {
            if (i == whole && i > 0) {
                text.append('.');
            }
            text.append((char) ('0' + digits[i]));
        }
        return text.repeat('0', Math.max(0, whole - digits.length)).toString();
    }

    /** Parses one text. */
    private static final class DecimalParser {
        private final String text;
        private int at;
        private boolean negative;
        private byte[] digits = new byte[0];
        private int count;
        private int wholeDigits;
        private boolean any;
        private long written;

        DecimalParser(String text) {
            this.text = text;
        }

        void read() {
            digits = new byte[text.length()];
            if (at < text.length() && (text.charAt(at) == '-' || text.charAt(at) == '+')) {
                negative = text.charAt(at) == '-';
                at++;
            }
            digits();
            wholeDigits = count;
            if (at < text.length() && text.charAt(at) == '.') {
                at++;
                digits();
            }
            if (!any) {
                throw none();
            }
            if (at < text.length()) {
                exponent();
            }
        }

        private void digits() {
            while (at < text.length() && isDigit(text.charAt(at))) {
                digits[count++] = (byte) (text.charAt(at++) - '0');
                any = true;
            }
        }

        private void exponent() {
            char mark = text.charAt(at++);
            if ((mark != 'e' && mark != 'E') || at == text.length()) {
                throw none();
            }
            boolean down = text.charAt(at) == '-';
            if (down || text.charAt(at) == '+') {
                at++;
            }
            if (at == text.length()) {
                throw none();
            }
            while (at < text.length()) {
                char c = text.charAt(at++);
                if (!isDigit(c)) {
                    throw none();
                }
                if (written > (Long.MAX_VALUE - (c - '0')) / 10) {
                    throw none();
                }
                written = written * 10 + (c - '0');
            }
            written = down ? -written : written;
        }

        private static boolean isDigit(char c) {
            return c >= '0' && c <= '9';
        }

        /** DynamoDB subtracts the scale from the precision without a check for an overflow. */
        void checkScale() {
            long scale = count - wholeDigits - written;
            if ((int) written != written || (int) scale != scale) {
                throw none();
            }
            if (Math.max(1, count - first()) - scale >= Integer.MAX_VALUE) {
                throw ErrorMessage.NUMBER_UNDERFLOW.refusal();
            }
        }

        private int first() {
            int first = 0;
            while (first < count && digits[first] == 0) {
                first++;
            }
            return first;
        }

        Decimal normal() {
            // far outside of the range is enough
            written = Math.clamp(written, Integer.MIN_VALUE, Integer.MAX_VALUE);
            int first = first();
            if (first == count) {
                check(1, written - (count - wholeDigits));
                return ZERO;
            }
            int last = count;
            while (digits[last - 1] == 0) {
                last--;
            }
            long exponent = (long) wholeDigits - 1 - first + written;
            check(last - first, exponent);
            byte[] significant = first == 0 ? digits : Arrays.copyOfRange(digits, first, last);
            return encode(negative, significant, last - first, (int) exponent);
        }

        private RuntimeException none() {
            return ErrorMessage.NUMBER_SYNTAX.refusal(text);
        }
    }
}
