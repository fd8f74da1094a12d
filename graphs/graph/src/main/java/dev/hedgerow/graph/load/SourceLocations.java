package dev.hedgerow.graph.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hedgerow.files.SourceLocation;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes where in the input a row of a load comes from. Each row carries its location through two
 * sorts, so that of a batch's row is a file number and a line, and becomes text only for a
 * violation. Other locations are UTF-8, which never has the byte that begins such a pair.
 */
public final class SourceLocations {
    private static final byte NUMBERED = (byte) 0xff;
    private static final int FILE = 1;
    private static final int LINE = FILE + Integer.BYTES;

    /** A longer location keeps its end, which has the line. */
    private static final int TEXT_MAX = 4_096;

    private final List<String> files = new ArrayList<>();

    /** The number of a file. */
    public int number(String file) {
        if (files.isEmpty() || !files.getLast().equals(file)) {
            files.add(file);
        }
        return files.size() - 1;
    }

    public static byte[] encode(int file, long line) {
        return ByteBuffer.allocate(LINE + Long.BYTES)
                .put(NUMBERED)
                .putInt(file)
                .putLong(line)
                .array();
    }

    public static byte[] encode(String text) {
        return text.substring(Math.max(0, text.length() - TEXT_MAX)).getBytes(UTF_8);
    }

    public String decode(byte[] location) {
        return decode(location, 0, location.length);
    }

    String decode(byte[] bytes, int from, int to) {
        if (from == to || bytes[from] != NUMBERED) {
            return new String(bytes, from, to - from, UTF_8);
        }
        var numbers = ByteBuffer.wrap(bytes);
        return new SourceLocation(
                        files.get(numbers.getInt(from + FILE)), numbers.getLong(from + LINE))
                .toString();
    }
}
