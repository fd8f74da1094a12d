package dev.hedgerow.store;

import dev.hedgerow.kernel.HedgerowException;
import java.util.Arrays;
import java.util.Optional;

/**
 * A half-open interval of keys.
 *
 * @param from the inclusive lower bound
 * @param to the exclusive upper bound
 */
public record KeyRange(Key from, Key to) {
    /** The keys of all subspaces. */
    public static final KeyRange ALL =
            new KeyRange(Key.wrap(new byte[4]), Key.wrap(new byte[] {-1, -1, -1, -1}));

    /** The key of the prefix and all keys that extend its tuple. */
    public static KeyRange prefix(Subspace subspace, Tuple prefix) {
        Key from = Key.of(subspace, prefix);
        return new KeyRange(from, afterPrefix(from));
    }

    /** The keys that extend the prefix, without the key of the prefix itself. */
    public static KeyRange below(Subspace subspace, Tuple prefix) {
        return below(Key.of(subspace, prefix));
    }

    /** The keys that extend a key's tuple, without that key itself. */
    public static KeyRange below(Key prefix) {
        return new KeyRange(prefix.successor(), afterPrefix(prefix));
    }

    public static KeyRange all(Subspace subspace) {
        return prefix(subspace, Tuple.of());
    }

    public static KeyRange single(Key key) {
        return new KeyRange(key, key.successor());
    }

    /** The part of this range after a key. */
    public KeyRange after(Key last) {
        return new KeyRange(last.successor(), to);
    }

    public KeyRange startingAt(Key first) {
        return new KeyRange(first, to);
    }

    /** The part of this range before a key. */
    public KeyRange before(Key end) {
        return new KeyRange(from, end);
    }

    /**
     * Returns the key after which the range begins, either directly or after all keys that extend
     * it. The result is empty if the lower bound is itself a valid key.
     */
    public Optional<Key> startAfter() {
        try {
            var _ = from.tuple();
            return Optional.empty();
        } catch (HedgerowException _) {
            byte[] bytes = from.bytes();
            return Optional.of(Key.wrap(Arrays.copyOf(bytes, bytes.length - 1)));
        }
    }

    public boolean contains(Key key) {
        return from.compareTo(key) <= 0 && key.compareTo(to) < 0;
    }

    public boolean contains(KeyRange other) {
        return from.compareTo(other.from) <= 0 && other.to.compareTo(to) <= 0;
    }

    /** Whether a key can be in both ranges. */
    public boolean intersects(KeyRange other) {
        return from.compareTo(other.to) < 0 && other.from.compareTo(to) < 0;
    }

    /** The keys that are in both ranges. */
    public KeyRange intersection(KeyRange other) {
        return new KeyRange(
                from.compareTo(other.from) < 0 ? other.from : from,
                to.compareTo(other.to) < 0 ? to : other.to);
    }

    public boolean isEmpty() {
        return from.compareTo(to) >= 0;
    }

    private static Key afterPrefix(Key from) {
        byte[] bytes = from.bytes();
        int last = bytes.length - 1;
        if (bytes.length == 4) {
            // A whole subspace ends at the next number, which never overflows.
            byte[] next = bytes.clone();
            while (++next[last] == 0) {
                last--;
            }
            return Key.wrap(next);
        }
        byte[] end = Arrays.copyOf(bytes, bytes.length + 1);
        end[bytes.length] = (byte) 0xff;
        return Key.wrap(end);
    }
}
