package dev.hedgerow.store;

import dev.hedgerow.kernel.HedgerowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * A subspace and a tuple, encoded as {@code [4 B subspace][tuple]}. Keys sort like their tuples.
 */
public final class Key implements Comparable<Key> {
    public static final int BYTES_MAX = 8 * 1024;

    private static final int HEAD = 4;

    private final byte[] bytes;

    /** Computed on demand, like that of a string. A committed key enters several hash tables. */
    private int hash;

    private Key(byte[] bytes) {
        this.bytes = bytes;
    }

    public static Key of(Subspace subspace, Tuple tuple) {
        return new Key(encoded(subspace, tuple).bytes());
    }

    public static TupleEncoder encoded(Subspace subspace, Tuple tuple) {
        var encoder = new TupleEncoder();
        int number = subspace.number();
        encoder.raw(
                new byte[] {
                    (byte) (number >>> 24),
                    (byte) (number >>> 16),
                    (byte) (number >>> 8),
                    (byte) number
                });
        encoder.tuple(tuple);
        return encoder;
    }

    /** Returns this key with further elements. */
    public Key with(Tuple elements) {
        var encoder = new TupleEncoder();
        encoder.raw(bytes);
        encoder.tuple(elements);
        return new Key(encoder.bytes());
    }

    /** Returns this key with further, already encoded elements. */
    public Key with(byte[] encoded, int from, int to) {
        byte[] all = Arrays.copyOf(bytes, bytes.length + to - from);
        System.arraycopy(encoded, from, all, bytes.length, to - from);
        return new Key(all);
    }

    /** Returns this key with the other key's elements from the index {@code from} on. */
    public Key with(Key other, int from) {
        int at = HEAD;
        for (int skipped = 0; skipped < from; skipped++) {
            at = TupleDecoder.end(other.bytes, at);
        }
        return with(other.bytes, at, other.bytes.length);
    }

    public static Key wrap(byte[] bytes) {
        return new Key(bytes);
    }

    /** The encoded key, which the caller must not modify. */
    public byte[] bytes() {
        return bytes;
    }

    public int subspace() {
        return ByteBuffer.wrap(bytes).getInt();
    }

    /** Decodes the tuple. The result is not cached. */
    public Tuple tuple() {
        return TupleDecoder.decode(bytes, HEAD, bytes.length);
    }

    /** Decodes the elements of the tuple from the index {@code from} on. */
    public Tuple tuple(int from) {
        return TupleDecoder.decode(bytes, HEAD, bytes.length, from);
    }

    /** The smallest key that is greater than this key. */
    public Key successor() {
        return new Key(Arrays.copyOf(bytes, bytes.length + 1));
    }

    @Override
    public int compareTo(Key other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Key key && Arrays.equals(bytes, key.bytes);
    }

    @Override
    public int hashCode() {
        if (hash == 0) {
            hash = Arrays.hashCode(bytes);
        }
        return hash;
    }

    @Override
    public String toString() {
        try {
            return subspace() + tuple().toString();
        } catch (HedgerowException _) {
            // The bound of a range need not be a tuple.
            return subspace() + ":" + HexFormat.of().formatHex(bytes, HEAD, bytes.length);
        }
    }
}
