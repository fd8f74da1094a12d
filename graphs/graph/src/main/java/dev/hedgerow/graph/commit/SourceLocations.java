package dev.hedgerow.graph.commit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.storage.Ref;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Encodes where in the input a row of a commit comes from. Each row carries its location through
 * two sorts, so that of a batch's row is a file number and a line, and becomes text only for a
 * violation. The location of a statement's row is its sort key. Other locations are UTF-8, which
 * never has the bytes that begin those two forms.
 */
public final class SourceLocations {
    /** The location of a row that comes from a merge. */
    public static final String MERGE = "merge";

    private static final byte[] ENCODED_MERGE = MERGE.getBytes(UTF_8);
    private static final byte NUMBERED = (byte) 0xff;
    private static final byte ROW = (byte) 0xfe;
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

    /** {@link #MERGE}, encoded. The caller must not modify it. */
    public static byte[] merge() {
        return ENCODED_MERGE;
    }

    static byte[] ofRow(byte[] sortKey) {
        return ByteBuffer.allocate(1 + sortKey.length).put(ROW).put(sortKey).array();
    }

    /** The row that a location from {@link #ofRow} names. */
    static Optional<Ref> row(byte[] location) {
        return location.length > 0 && location[0] == ROW
                ? Optional.of(SortKeys.ref(Arrays.copyOfRange(location, 1, location.length)))
                : Optional.empty();
    }

    public String decode(byte[] location) {
        if (location.length == 0 || location[0] != NUMBERED) {
            return new String(location, UTF_8);
        }
        var numbers = ByteBuffer.wrap(location);
        return new SourceLocation(files.get(numbers.getInt(FILE)), numbers.getLong(LINE))
                .toString();
    }
}
