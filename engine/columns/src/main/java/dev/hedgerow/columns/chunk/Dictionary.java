package dev.hedgerow.columns.chunk;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.cypher.TextCodes;
import dev.hedgerow.kernel.TableHash;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Dictionary encoding for a low-cardinality string column (Abadi et al., "Integrating Compression
 * and Execution in Column-Oriented Database Systems", SIGMOD 2006). All versions of the column
 * share it. It is append-only, so codes are stable. One thread at a time adds strings; readers need
 * no lock.
 */
public final class Dictionary implements TextCodes {
    /** A word has two headers, since it is kept in UTF-8 and as a string. */
    private static final int WORD = 80;

    /** Replaced as a whole when it grows, so that readers always see the texts of their codes. */
    private volatile Words words = new Words(new byte[16][], new String[16]);

    /** Versions of several branches can share a dictionary, and add texts at the same time. */
    private final ReentrantLock lock = new ReentrantLock();

    @GuardedBy("lock")
    private int[] places = new int[64];

    private volatile int size;
    private volatile long bytes;

    private record Words(byte[][] utf8, @Nullable String[] texts) {}

    @Override
    public int size() {
        return size;
    }

    /** The code of a text, which is added if it is new. */
    public int code(byte[] utf8, int from, int to) {
        lock.lock();
        try {
            return add(utf8, from, to);
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private int add(byte[] utf8, int from, int to) {
        int place = place(places, utf8, from, to);
        if (places[place] != 0) {
            return places[place] - 1;
        }
        byte[] word = Arrays.copyOfRange(utf8, from, to);
        Words old = words;
        int code = size;
        if (code == old.utf8.length) {
            old = new Words(Arrays.copyOf(old.utf8, 2 * code), Arrays.copyOf(old.texts, 2 * code));
        }
        old.utf8[code] = word;
        words = old;
        long more = bytes + WORD + word.length;
        bytes = more;
        int next = code + 1;
        places[place] = next;
        size = next;
        if (2 * next > places.length) {
            grow();
        }
        return code;
    }

    /** The code of a text. */
    public int code(String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        return code(utf8, 0, utf8.length);
    }

    private int place(int[] table, byte[] utf8, int from, int to) {
        int place = (int) TableHash.of(utf8, from, to) & table.length - 1;
        while (table[place] != 0) {
            byte[] word = words.utf8[table[place] - 1];
            if (Arrays.equals(word, 0, word.length, utf8, from, to)) {
                break;
            }
            place = place + 1 & table.length - 1;
        }
        return place;
    }

    @GuardedBy("lock")
    private void grow() {
        var larger = new int[2 * places.length];
        for (int code = 0; code < size; code++) {
            byte[] word = words.utf8[code];
            larger[place(larger, word, 0, word.length)] = code + 1;
        }
        places = larger;
    }

    // readers create a text once; two of them may do so at the same time
    @Override
    public String text(int code) {
        Words current = words;
        String text = current.texts[code];
        if (text == null) {
            text = new String(current.utf8[code], StandardCharsets.UTF_8);
            current.texts[code] = text;
        }
        return text;
    }

    /** The text of a code, which the caller must not change. */
    public byte[] utf8(int code) {
        return words.utf8[code];
    }

    @SuppressWarnings("GuardedBy") // an estimate, for which a stale table length is good enough
    public long bytes() {
        return 2 * bytes - (long) WORD * size + 4L * places.length;
    }

    /** All texts by their codes, each with its length before it. */
    public ByteBuffer write() {
        lock.lock();
        try {
            ByteBuffer out =
                    ByteBuffer.allocate(Math.toIntExact(bytes - (long) WORD * size + 4L * size));
            for (int code = 0; code < size; code++) {
                out.putInt(words.utf8[code].length).put(words.utf8[code]);
            }
            return out.flip();
        } finally {
            lock.unlock();
        }
    }

    /** The dictionary with the result of {@link #write}. */
    public static Dictionary read(ByteBuffer texts) {
        var dictionary = new Dictionary();
        while (texts.hasRemaining()) {
            var word = new byte[texts.getInt()];
            texts.get(word);
            var _ = dictionary.code(word, 0, word.length);
        }
        return dictionary;
    }
}
