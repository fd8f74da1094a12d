package dev.hedgerow.store;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.TableHash;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A list of typed values with an order-preserving, self-delimiting encoding. Encoded tuples sort,
 * as unsigned bytes, in the order of their elements, and a tuple sorts before the tuples that
 * extend it.
 *
 * <p>Elements: null, Boolean, {@code byte[]}, String, Long (and Integer), BigInteger, Double, UUID,
 * CommitTimestamp, a nested Tuple, and {@link #COMMIT_STAMP}, the placeholder for the commit
 * timestamp. Types sort by their tags; see {@link TupleEncoder}.
 */
public final class Tuple implements Comparable<Tuple> {
    /**
     * A placeholder for the commit timestamp, which the commit fills in. Only versionstamped keys
     * and values may contain it.
     */
    public static final Object COMMIT_STAMP = CommitStamp.HERE;

    private static final Tuple EMPTY = new Tuple(new Object[0]);

    private final @Nullable Object[] elements;

    /** Computed on demand, like that of a string. */
    private int hash;

    private Tuple(@Nullable Object[] elements) {
        this.elements = elements;
    }

    /** Returns a tuple of these elements, or throws for a type that the class does not list. */
    public static Tuple of(@Nullable Object... elements) {
        return elements.length == 0
                ? EMPTY
                : normal(Arrays.copyOf(elements, elements.length, Object[].class));
    }

    public static Tuple ofAll(List<? extends @Nullable Object> elements) {
        return normal(elements.toArray());
    }

    /** Normalizes the elements in place, and returns a tuple that owns the array. */
    private static Tuple normal(@Nullable Object[] own) {
        for (int i = 0; i < own.length; i++) {
            own[i] = normal(own[i]);
        }
        return new Tuple(own);
    }

    static @Nullable Object normal(@Nullable Object element) {
        return element instanceof String
                        || element instanceof Long
                        || element instanceof Tuple
                        || element instanceof UUID
                ? element
                : switch (element) {
                    case null -> null;
                    case Integer i -> (long) i;
                    case Short s -> (long) s;
                    case BigInteger big when big.bitLength() < Long.SIZE -> big.longValue();
                    case Boolean _, byte[] _, BigInteger _, Double _ -> element;
                    case CommitTimestamp _, CommitStamp _ -> element;
                    default ->
                            throw new IllegalArgumentException(
                                    "Internal error, please report it: not a tuple element: "
                                            + element.getClass());
                };
    }

    public Tuple with(@Nullable Object... more) {
        return with(of(more));
    }

    public Tuple with(Tuple more) {
        @Nullable Object[] all = Arrays.copyOf(elements, elements.length + more.elements.length);
        System.arraycopy(more.elements, 0, all, elements.length, more.elements.length);
        return new Tuple(all);
    }

    public int size() {
        return elements.length;
    }

    public List<@Nullable Object> elements() {
        return Collections.<@Nullable Object>unmodifiableList(Arrays.asList(elements));
    }

    public boolean isNull(int index) {
        return elements[index] == null;
    }

    public @Nullable Object get(int index) {
        return elements[index];
    }

    public String string(int index) {
        return element(index, String.class);
    }

    public long number(int index) {
        return element(index, Long.class);
    }

    public boolean bool(int index) {
        return element(index, Boolean.class);
    }

    public byte[] bytes(int index) {
        return element(index, byte[].class);
    }

    public CommitTimestamp stamp(int index) {
        return element(index, CommitTimestamp.class);
    }

    public Tuple tuple(int index) {
        return element(index, Tuple.class);
    }

    private <T> T element(int index, Class<T> type) {
        Object element = elements[index];
        if (!type.isInstance(element)) {
            throw new IllegalStateException(
                    "element %d of %s is not a %s".formatted(index, this, type.getSimpleName()));
        }
        return type.cast(element);
    }

    /** Returns the elements from this index on. */
    public Tuple from(int index) {
        return index == 0 ? this : new Tuple(Arrays.copyOfRange(elements, index, elements.length));
    }

    /** Returns the encoding, or throws if the tuple has a {@link #COMMIT_STAMP}. */
    public byte[] encode() {
        var encoder = new TupleEncoder();
        encoder.tuple(this);
        if (!encoder.stampOffsets().isEmpty()) {
            throw new IllegalArgumentException(
                    "Internal error, please report it: a commit stamp is only known at commit: "
                            + this);
        }
        return encoder.bytes();
    }

    /**
     * The end of the element that begins at an offset of an encoded tuple. The elements of a nested
     * tuple lie between its first and its last byte.
     */
    public static int end(byte[] encoded, int begin) {
        return TupleDecoder.end(encoded, begin);
    }

    public static Tuple decode(byte[] encoded) {
        return decode(encoded, 0);
    }

    /** Decodes the tuple from an offset to the end of the array. */
    public static Tuple decode(byte[] encoded, int begin) {
        return TupleDecoder.decode(encoded, begin, encoded.length);
    }

    /** Takes the first elements of the array, which the caller must not use again. */
    static Tuple own(@Nullable Object[] decoded, int count) {
        return new Tuple(count == decoded.length ? decoded : Arrays.copyOf(decoded, count));
    }

    @Override
    public int compareTo(Tuple other) {
        return Arrays.compareUnsigned(encode(), other.encode());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Tuple tuple && Arrays.deepEquals(elements, tuple.elements);
    }

    /** It has a secret seed, because callers choose keys. It differs between processes. */
    @Override
    public int hashCode() {
        if (hash == 0) {
            long all = elements.length;
            for (Object element : elements) {
                all = TableHash.next(all, TableHash.ofValue(element));
            }
            hash = Long.hashCode(all);
        }
        return hash;
    }

    @Override
    public String toString() {
        return Arrays.deepToString(elements);
    }

    private enum CommitStamp {
        HERE
    }
}
