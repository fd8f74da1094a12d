package dev.hedgerow.graph.commit;

import dev.hedgerow.disk.KeyedBytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A cursor over sorted records with access to the next record. */
public final class PeekingCursor {
    private final Iterator<KeyedBytes> sorted;
    private @Nullable KeyedBytes next;

    public PeekingCursor(Iterator<KeyedBytes> sorted) {
        this.sorted = sorted;
        advance();
    }

    private void advance() {
        next = sorted.hasNext() ? sorted.next() : null;
    }

    /** The next record; null after the last. */
    @Nullable
    public KeyedBytes peek() {
        return next;
    }

    /** The next record, if its key has the prefix. */
    @Nullable
    public KeyedBytes peek(byte[] head) {
        KeyedBytes now = next;
        return now != null && begins(now.key(), head) ? now : null;
    }

    public static boolean begins(byte[] key, byte[] head) {
        int length = head.length;
        return key.length >= length && Arrays.equals(key, 0, length, head, 0, length);
    }

    /** Takes the next record only, even if others have the same key. */
    public void next() {
        advance();
    }

    /** Skips the next record and all others with the same key. */
    public void skip() {
        KeyedBytes now = next;
        advance();
        while (now != null && next != null && Arrays.equals(now.key(), next.key())) {
            advance();
        }
    }

    /** Takes the records with the next key, and returns the last of them; null at the end. */
    public @Nullable KeyedBytes takeLast() {
        KeyedBytes last = next;
        for (advance();
                last != null && next != null && Arrays.equals(last.key(), next.key());
                advance()) {
            last = next;
        }
        return last;
    }

    /** Takes the records with the next key; none at the end. */
    public List<KeyedBytes> takeAll() {
        var all = new ArrayList<KeyedBytes>(1);
        while (next != null && (all.isEmpty() || Arrays.equals(all.getFirst().key(), next.key()))) {
            all.add(next);
            advance();
        }
        return all;
    }

    /** Whether a record has the key. Keys must be requested in ascending order. */
    public boolean has(byte[] key) {
        while (next != null && Arrays.compareUnsigned(next.key(), key) < 0) {
            advance();
        }
        return next != null && Arrays.equals(next.key(), key);
    }
}
