package dev.hedgerow.store.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reader of RocksDB's log format, which its write-ahead logs and its manifest have.
 *
 * <p>A file consists of blocks of 32 KiB. A block has fragments of records, each with a header of
 * checksum, length and type. See "Write Ahead Log File Format" in the documentation of RocksDB.
 */
final class LogFile {
    /** The maximum number of bytes of a record that a visitor gets. */
    static final int HEAD_MAX = 256;

    private static final int BLOCK = 32 * 1024;
    private static final int HEADER = 4 + 2 + 1;
    private static final int MASK = 0xa282ead8;

    private static final ByteBuffer ZEROS = ByteBuffer.allocate(BLOCK).asReadOnlyBuffer();

    private final Path file;

    LogFile(Path file) {
        this.file = file;
    }

    /** Called for each complete record, in order. */
    @FunctionalInterface
    interface Visitor {
        /**
         * @param head the first bytes of the record, at most {@link #HEAD_MAX}, little-endian
         */
        void record(ByteBuffer head);
    }

    /**
     * A record that cannot be read.
     *
     * @param offset where the record begins
     * @param isUnfinished whether the file ends before the record does, as after a crash
     */
    record Damage(long offset, boolean isUnfinished) {}

    /** The position of a fragment in its record. */
    private enum Type {
        FULL,
        FIRST,
        MIDDLE,
        LAST,
        /** Describes the log: compression, timestamp sizes, the previous log. */
        ABOUT_LOG;

        /** The type with a number of the format; null for unused numbers. */
        static @Nullable Type of(int number) {
            return switch (number) {
                case 1 -> FULL;
                case 2 -> FIRST;
                case 3 -> MIDDLE;
                case 4 -> LAST;
                case 9, 10, 130 -> ABOUT_LOG;
                default -> null;
            };
        }

        boolean beginsRecord() {
            return this == FULL || this == FIRST;
        }

        boolean endsRecord() {
            return this == FULL || this == LAST;
        }

        /** Whether this fragment can follow, depending on whether the record has begun. */
        boolean fits(boolean inRecord) {
            return inRecord == (this == MIDDLE || this == LAST);
        }
    }

    /**
     * Reads all complete records.
     *
     * @return the first record that is incomplete or has a wrong checksum
     */
    Optional<Damage> read(Visitor visitor) throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.READ)) {
            var block = newBlock();
            var head = ByteBuffer.allocate(HEAD_MAX).order(ByteOrder.LITTLE_ENDIAN);
            long record = -1;
            for (long begin = 0; fill(channel, begin, block) > 0; begin += BLOCK) {
                int at = 0;
                while (block.limit() - at >= HEADER) {
                    Type type = sound(block, at);
                    if (type == null || !type.fits(record >= 0)) {
                        boolean isUnfinished = type == null && isUnfinished(block, at);
                        return Optional.of(
                                new Damage(record < 0 ? begin + at : record, isUnfinished));
                    }
                    if (type.beginsRecord()) {
                        record = begin + at;
                        head.clear();
                    }
                    int length = length(block, at);
                    head.put(block.slice(at + HEADER, Math.min(length, head.remaining())));
                    if (type.endsRecord()) {
                        record = -1;
                        visitor.record(head.flip());
                    }
                    at += HEADER + length;
                }
                // a full block ends with zeros if there is no room for a header
                if (at < block.limit() && block.limit() < BLOCK) {
                    return Optional.of(new Damage(record < 0 ? begin + at : record, true));
                }
            }
            return record < 0 ? Optional.empty() : Optional.of(new Damage(record, true));
        }
    }

    /**
     * Whether the file ends in the fragment, or has only the zeros of unwritten pages from it on.
     */
    private static boolean isUnfinished(ByteBuffer block, int at) {
        if (block.limit() == BLOCK) {
            return false;
        }
        int end = at + HEADER + length(block, at);
        return end > block.limit()
                || block.slice(at, block.limit() - at).equals(ZEROS.slice(0, block.limit() - at));
    }

    /** Whether a record begins with a valid fragment at the offset or after it. */
    boolean hasRecordFrom(long offset) throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.READ)) {
            var block = newBlock();
            int at = (int) (offset % BLOCK);
            for (long begin = offset - at; fill(channel, begin, block) > 0; begin += BLOCK) {
                for (; block.limit() - at >= HEADER; at++) {
                    Type type = type(block, at);
                    if (type != null && type.beginsRecord() && sound(block, at) != null) {
                        return true;
                    }
                }
                at = 0;
            }
            return false;
        }
    }

    private static ByteBuffer newBlock() {
        return ByteBuffer.allocate(BLOCK).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static int fill(FileChannel channel, long begin, ByteBuffer block) throws IOException {
        block.clear();
        while (block.hasRemaining() && channel.read(block, begin + block.position()) >= 0) {
            // until the block is full or the file ends
        }
        block.flip();
        return block.limit();
    }

    private static int length(ByteBuffer block, int at) {
        return Short.toUnsignedInt(block.getShort(at + 4));
    }

    private static @Nullable Type type(ByteBuffer block, int at) {
        return Type.of(Byte.toUnsignedInt(block.get(at + HEADER - 1)));
    }

    /** The type of a fragment with a correct checksum; null for anything else. */
    private static @Nullable Type sound(ByteBuffer block, int at) {
        Type type = type(block, at);
        int length = length(block, at);
        if (type == null || HEADER + length > block.limit() - at) {
            return null;
        }
        var sum = new CRC32C();
        sum.update(block.slice(at + HEADER - 1, 1 + length));
        int masked = Integer.rotateRight((int) sum.getValue(), 15) + MASK;
        return masked == block.getInt(at) ? type : null;
    }
}
