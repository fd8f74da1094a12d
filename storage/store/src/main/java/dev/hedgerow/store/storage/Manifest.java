package dev.hedgerow.store.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The information about write-ahead logs in the manifest of a RocksDB database.
 *
 * @param file the manifest
 * @param log the number of the oldest log with writes that are in no table; 0 if none is named
 * @param sequence the newest sequence number when the manifest was written last
 * @param damage the first record that cannot be read; the numbers are from those before it
 */
record Manifest(Path file, long log, long sequence, Optional<LogFile.Damage> damage) {
    // tags of fields, from "VersionEdit" in the source of RocksDB
    private static final int COMPARATOR = 1;
    private static final int LOG_NUMBER = 2;
    private static final int NEXT_FILE_NUMBER = 3;
    private static final int LAST_SEQUENCE = 4;
    private static final int PREVIOUS_LOG_NUMBER = 9;
    private static final int MIN_LOG_NUMBER_TO_KEEP = 10;
    private static final int MAX_COLUMN_FAMILY = 203;
    private static final int DATABASE_ID = 1 << 13 | 1;

    /** Reads the manifest that {@code CURRENT} names. */
    static Manifest read(Path folder) throws IOException {
        Path current = folder.resolve("CURRENT");
        String name = new String(Files.readAllBytes(current), ISO_8859_1).strip();
        if (!name.matches("MANIFEST-\\d+") || !Files.exists(folder.resolve(name))) {
            throw HedgerowException.of(
                    Failure.CORRUPT,
                    "%s refers to a missing manifest; restore a backup".formatted(current));
        }
        var numbers = new long[2];
        Path file = folder.resolve(name);
        var damage = new LogFile(file).read(head -> edit(head, numbers));
        return new Manifest(file, numbers[0], numbers[1], damage);
    }

    /** Reads the numbers of an edit, which come first in it. */
    private static void edit(ByteBuffer edit, long[] numbers) {
        while (edit.hasRemaining()) {
            switch ((int) number(edit)) {
                case LOG_NUMBER -> numbers[0] = Math.max(numbers[0], number(edit));
                case LAST_SEQUENCE -> {
                    numbers[1] = Math.max(numbers[1], number(edit));
                    return;
                }
                case NEXT_FILE_NUMBER,
                        PREVIOUS_LOG_NUMBER,
                        MIN_LOG_NUMBER_TO_KEEP,
                        MAX_COLUMN_FAMILY ->
                        number(edit);
                case COMPARATOR, DATABASE_ID -> {
                    long length = number(edit);
                    edit.position((int) Math.min(edit.limit(), edit.position() + length));
                }
                default -> {
                    return;
                }
            }
        }
    }

    /** A number in groups of seven bits, the lowest group first. */
    private static long number(ByteBuffer from) {
        long value = 0;
        for (int shift = 0; from.hasRemaining() && shift < Long.SIZE; shift += 7) {
            byte next = from.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                break;
            }
        }
        return value;
    }
}
