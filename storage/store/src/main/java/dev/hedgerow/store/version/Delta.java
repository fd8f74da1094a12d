package dev.hedgerow.store.version;

import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.WouldBlockException;
import dev.hedgerow.store.log.StorageFormat;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A version that is stored as its difference from an older one of the same key, its base. Matches
 * are found by the hashes of the base's blocks (MacDonald, "File System Support for Delta
 * Compression", 2000).
 *
 * <pre>
 * [07, or 08 in a load][8 B stamp of the base][1 B ordinal][4 B length][4 B CRC-32C]
 *    ([4 B n][n literal bytes][4 B offset in the base][4 B length])…
 * </pre>
 *
 * Length, checksum and offsets are those of stored values, with their kind.
 */
final class Delta {
    private static final int BASE = 1;
    private static final int ORDINAL = 9;
    private static final int LENGTH = 10;
    private static final int STEP_BYTES = 3 * Integer.BYTES;
    private static final int HEAD = 18;
    private static final int BLOCK = 16;
    private static final int SHORT_CHANGE = 64;
    private static final int STEPS_BEFORE_SEEK = 3;

    private Delta() {}

    static CommitTimestamp base(byte[] delta) {
        return new CommitTimestamp(ByteBuffer.wrap(delta).getLong(BASE));
    }

    /** Its place among the deltas of its base, from 1 to 255. */
    static int ordinal(byte[] delta) {
        return Byte.toUnsignedInt(delta[ORDINAL]);
    }

    /** The size of the value that it stands for. */
    static int length(byte[] delta) {
        return ByteBuffer.wrap(delta).getInt(LENGTH);
    }

    /** Null if the delta would have more than {@code bytesMax}. */
    static byte @Nullable [] encode(
            byte[] value, byte[] base, CommitTimestamp stamp, int ordinal, int bytesMax) {
        ByteBuffer out =
                ByteBuffer.allocate(HEAD + bytesMax).put(StorageFormat.deltaKind(value[0]));
        out.putLong(stamp.value()).put((byte) ordinal).putInt(value.length).putInt(checksum(value));
        var matches = new Matches(value, base);
        for (int done = 0; done < value.length; ) {
            int last = done + bytesMax - out.position() - STEP_BYTES;
            int at = done;
            int from = 0;
            int length = 0;
            for (; at <= last && at < value.length; at++) {
                if (at + BLOCK <= value.length) {
                    from = matches.guess(at, at - done >= SHORT_CHANGE || at + BLOCK > last);
                    length = common(value, at, base, from);
                    if (length >= BLOCK) {
                        break;
                    }
                }
                length = 0;
            }
            while (length > 0 && at > done && from > 0 && value[at - 1] == base[from - 1]) {
                at--;
                from--;
                length++;
            }
            if (at > last) {
                return null;
            }
            out.putInt(at - done).put(value, done, at - done).putInt(from).putInt(length);
            done = at + length;
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    /** Finds where a part of the value may be in the base. */
    private static final class Matches {
        private final byte[] value;
        private final byte[] base;
        private final ByteBuffer in;
        private int @Nullable [] blocks;

        Matches(byte[] value, byte[] base) {
            this.value = value;
            this.base = base;
            in = ByteBuffer.wrap(value);
        }

        /**
         * Most changes are short, and what follows them keeps its distance from the start or the
         * end. Only others need the hashes.
         *
         * @param isLong whether the change before the offset is too long to wait for that
         */
        int guess(int at, boolean isLong) {
            int fromEnd = at + base.length - value.length;
            if (isAt(at, at)) {
                return at;
            }
            if (isAt(at, fromEnd)) {
                return fromEnd;
            }
            if (blocks == null && !isLong) {
                return 0;
            }
            int[] known = blocks == null ? blocks(base) : blocks;
            blocks = known;
            return known[slot(in, at, known)];
        }

        private boolean isAt(int at, int from) {
            return from >= 0
                    && from + BLOCK <= base.length
                    && Arrays.equals(value, at, at + BLOCK, base, from, from + BLOCK);
        }
    }

    /**
     * The offsets of the blocks by their hashes. Of equal ones, the first has the longest match.
     */
    private static int[] blocks(byte[] base) {
        var blocks = new int[4 * Integer.highestOneBit(base.length / BLOCK + 1)];
        var in = ByteBuffer.wrap(base);
        for (int at = (base.length / BLOCK - 1) * BLOCK; at >= 0; at -= BLOCK) {
            blocks[slot(in, at, blocks)] = at;
        }
        return blocks;
    }

    private static int slot(ByteBuffer in, int at, int[] blocks) {
        long bits = (in.getLong(at) * 0x9e3779b97f4a7c15L + in.getLong(at + Long.BYTES));
        return (int) (((bits ^ (bits >>> 32)) * 0xbf58476d1ce4e5b9L) >>> 40) & (blocks.length - 1);
    }

    private static int common(byte[] value, int at, byte[] base, int from) {
        int length = Arrays.mismatch(value, at, value.length, base, from, base.length);
        return length < 0 ? value.length - at : length;
    }

    private static int checksum(byte[] value) {
        var checksum = new CRC32C();
        checksum.update(value);
        return (int) checksum.getValue();
    }

    /** The stored value at the cursor, as if it were stored whole. The cursor keeps its place. */
    static byte[] resolve(Storage.Cursor at) {
        byte[] stored = at.value();
        if (!StorageFormat.isDelta(stored[0])) {
            return stored;
        }
        byte[] here = at.key();
        byte[] base = read(at, StorageFormat.otherVersion(here, base(stored)));
        seek(at, here);
        ByteBuffer in = ByteBuffer.wrap(stored).position(LENGTH);
        ByteBuffer value = ByteBuffer.allocate(in.getInt());
        int checksum = in.getInt();
        while (in.hasRemaining()) {
            int literal = in.getInt();
            value.put(stored, in.position(), literal);
            int from = in.position(in.position() + literal).getInt();
            int length = in.getInt();
            if (from + length > base.length) {
                throw corrupt(here);
            }
            value.put(base, from, length);
        }
        if (checksum(value.array()) != checksum) {
            throw corrupt(here);
        }
        return value.array();
    }

    /** Moves the cursor to a version that must exist, and returns what is stored there. */
    static byte[] read(Storage.Cursor at, byte[] version) {
        // a base is often one of the next versions
        for (int step = 0; step < STEPS_BEFORE_SEEK && isBefore(at, version); step++) {
            at.next();
        }
        if (!at.valid() || !Arrays.equals(at.key(), version)) {
            seek(at, version);
        }
        return at.value();
    }

    private static boolean isBefore(Storage.Cursor at, byte[] version) {
        return at.valid() && Arrays.compareUnsigned(at.key(), version) < 0;
    }

    private static void seek(Storage.Cursor at, byte[] version) {
        at.seek(version);
        if (!at.valid() || !Arrays.equals(at.key(), version)) {
            throw at.missed() ? new WouldBlockException() : corrupt(version);
        }
    }

    private static HedgerowException corrupt(byte[] version) {
        return HedgerowException.of(
                Failure.CORRUPT,
                "The stored history of the key %s is corrupt; restore a backup"
                        .formatted(StorageFormat.key(version)));
    }
}
