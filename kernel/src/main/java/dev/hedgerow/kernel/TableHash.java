package dev.hedgerow.kernel;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.SecureRandom;
import java.time.temporal.TemporalAccessor;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Hashes of callers' values for tables in memory. Their seed is a secret of the process, so a
 * caller cannot choose values that collide (Crosby and Wallach, "Denial of Service via Algorithmic
 * Complexity Attacks", USENIX Security 2003). The mix is the folded multiplication of wyhash.
 *
 * <p>These hashes differ between processes. They must not be stored or shown, and must not decide
 * the order of anything that is visible. {@link HashKey} is for such hashes.
 */
public final class TableHash {
    private static final VarHandle WORDS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /** It is not from the {@link Environment}, because {@code hashCode} has no parameters. */
    private static final HashKey SEED = HashKey.random(new SecureRandom());

    private static final long LEFT = SEED.hash(0);
    private static final long RIGHT = SEED.hash(1);

    // Each kind begins with another state. One pair of colliding values would give 2^n lists.
    private static final long INTEGER = SEED.hash(2);
    private static final long FLOAT = SEED.hash(3);
    private static final long TEXT = SEED.hash(4);
    private static final long BYTES = SEED.hash(5);
    private static final long LIST = SEED.hash(6);
    private static final long SET = SEED.hash(7);
    private static final long MAP = SEED.hash(8);
    private static final long ID = SEED.hash(9);
    private static final long OTHER = SEED.hash(10);

    private TableHash() {}

    /** A value whose own {@code hashCode} has no seed. */
    public interface Hashable {
        /** What is hashed in its place. Equal values have equal content. */
        Object hashedContent();
    }

    /** The hash of a sequence that has one more word. */
    public static long next(long hash, long word) {
        long left = hash ^ LEFT;
        long right = word ^ RIGHT;
        return Math.unsignedMultiplyHigh(left, right) ^ (left * right);
    }

    /** One multiplication would leave consecutive integers in a regular pattern. */
    public static long of(long value) {
        return next(next(INTEGER, value), INTEGER);
    }

    /** The hash of the bytes from an index up to another, exclusive. */
    public static long of(byte[] bytes, int from, int to) {
        long hash = BYTES;
        int at = from;
        for (; to - at >= Long.BYTES; at += Long.BYTES) {
            hash = next(hash, (long) WORDS.get(bytes, at));
        }
        long rest = 0;
        for (; at < to; at++) {
            rest = (rest << Byte.SIZE) | Byte.toUnsignedLong(bytes[at]);
        }
        return next(next(hash, rest), to - from);
    }

    /** Equal values have the same hash. An array is hashed by its elements. */
    public static long ofValue(@Nullable Object value) {
        // A switch over types is slow for the most frequent ones.
        if (value instanceof String text) {
            return text(text);
        }
        if (value instanceof Long number) {
            return of(number);
        }
        if (value instanceof UUID id) {
            return next(next(ID, id.getMostSignificantBits()), id.getLeastSignificantBits());
        }
        return value instanceof List<?> list ? list(list) : rare(value);
    }

    private static long text(String text) {
        long hash = TEXT;
        long word = 0;
        for (int i = 0; i < text.length(); i++) {
            word = (word << Character.SIZE) | text.charAt(i);
            if ((i & 3) == 3) {
                hash = next(hash, word);
            }
        }
        return next(next(hash, word), text.length());
    }

    private static long list(List<?> list) {
        long hash = LIST;
        for (Object element : list) {
            hash = next(hash, ofValue(element));
        }
        return hash;
    }

    private static long rare(@Nullable Object value) {
        return switch (value) {
            case null -> OTHER;
            case Double number -> next(FLOAT, Double.doubleToLongBits(number));
            case Hashable own -> ofClass(own, ofValue(own.hashedContent()));
            case byte[] bytes -> of(bytes, 0, bytes.length);
            case float[] floats -> {
                long hash = FLOAT;
                for (float each : floats) {
                    hash = next(hash, Float.floatToIntBits(each));
                }
                yield next(hash, floats.length);
            }
            case ByteBuffer buffer -> {
                var bytes = new byte[buffer.remaining()];
                buffer.get(buffer.position(), bytes);
                yield of(bytes, 0, bytes.length);
            }
            case Set<?> set -> next(SET, set.stream().mapToLong(TableHash::ofValue).sum());
            case Map<?, ?> map -> {
                long sum = 0;
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    sum += next(ofValue(entry.getKey()), ofValue(entry.getValue()));
                }
                yield next(MAP, sum);
            }
            case BigInteger number -> ofClass(number, ofValue(number.toByteArray()));
            case BigDecimal number -> next(ofValue(number.unscaledValue()), number.scale());
            case TemporalAccessor time -> ofClass(time, text(time.toString()));
            default -> ofClass(value, value.hashCode());
        };
    }

    private static long ofClass(Object value, long hash) {
        return next(next(OTHER, value.getClass().getName().hashCode()), hash);
    }
}
