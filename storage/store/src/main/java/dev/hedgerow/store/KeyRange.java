package dev.hedgerow.store;

import dev.hedgerow.kernel.HedgerowException;
import java.util.Arrays;
import java.util.Optional;

/**
 * An interval of keys.
 *
 * @param from the first key in it
 * @param to the first key after it
 */
public record KeyRange(Key from, Key to) {
    /** The keys of all subspaces. */
    public static final KeyRange ALL =
            new KeyRange(Key.wrap(new byte[4]), Key.wrap(new byte[] {-1, -1, -1, -1}));

    /** The key itself and all keys that extend its tuple. */
    public static KeyRange prefix(Subspace subspace, Tuple prefix) {
        Key from = Key.of(subspace, prefix);
        return new KeyRange(from, afterPrefix(from));
    }

    /** Only the keys that extend the tuple. */
    public static KeyRange below(Subspace subspace, Tuple prefix) {
        return below(Key.of(subspace, prefix));
    }

    /** Only the keys that extend the key's tuple. */
    public static KeyRange below(Key prefix) {
        return new KeyRange(prefix.successor(), afterPrefix(prefix));
    }

    public static KeyRange all(Subspace subspace) {
        return prefix(subspace, Tuple.of());
    }

    public static KeyRange single(Key key) {
        return new KeyRange(key, key.successor());
    }

    /** The part of this range from a key on, or after it. */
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
     * The key after which the range begins, with or without the keys that extend it; empty if the
     * range begins with a key itself.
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
            // a whole subspace: its number is increased, and never overflows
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
