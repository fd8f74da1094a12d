package dev.hedgerow.store;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.disk.SortBuffer;
import dev.hedgerow.kernel.DiskClaim;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.zip.CRC32C;

/**
 * Records in a temporary file. The file is written once, in sections that can be read repeatedly.
 * The file is unlinked when it is created, so the operating system deletes it when the process
 * ends.
 *
 * <p>A record is {@code [4 B key length][4 B value length][key][value]}. Each section has a
 * checksum.
 */
public final class SpillFile implements AutoCloseable {
    private static final int BUFFER = 1 << 16;

    private final FileChannel file;
    private final DiskClaim claim;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER);
    private final CRC32C sum = new CRC32C();
    private long sectionBegin;
    private long written;

    /** The start of the bytes in the buffer that the checksum does not contain yet. */
    private int unsummed;

    /** A run of consecutive records, given by the byte offsets of its start and end. */
    public record Section(long from, long to, long checksum) {}

    /** Creates a file in an existing directory, for the account of the running request. */
    public SpillFile(Path folder) {
        this(folder, ResourceAccount.current().owner());
    }

    public SpillFile(Path folder, String account) {
        claim = DiskClaim.of(account, folder);
        try {
            Path path = Files.createTempFile(folder, "sort", ".tmp");
            file = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
            Files.delete(path);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private static HedgerowException failed(IOException e) {
        return HedgerowException.ofFile(e, "Rows could not be sorted on disk");
    }

    /** Appends a record to the current section. */
    public void add(byte[] key, byte[] value) {
        if (buffer.remaining() < 2 * Integer.BYTES) {
            flush();
        }
        buffer.putInt(key.length).putInt(value.length);
        written += 2 * Integer.BYTES;
        write(key, 0, key.length);
        write(value, 0, value.length);
    }

    /** Appends the records of the buffer to the current section. */
    public void add(SortBuffer records) {
        records.write(this::write);
    }

    private void write(byte[] bytes, int from, int length) {
        for (int done = 0; done < length; ) {
            if (!buffer.hasRemaining()) {
                flush();
            }
            int some = Math.min(length - done, buffer.remaining());
            buffer.put(bytes, from + done, some);
            done += some;
        }
        written += length;
    }

    private void sum() {
        sum.update(buffer.array(), unsummed, buffer.position() - unsummed);
        unsummed = buffer.position();
    }

    private void flush() {
        sum();
        unsummed = 0;
        buffer.flip();
        try {
            claim.add(buffer.remaining());
            while (buffer.hasRemaining()) {
                file.write(buffer);
            }
            claim.settle();
        } catch (IOException e) {
            throw failed(e);
        }
        buffer.clear();
    }

    /** Ends the current section, which can then be read. The next record starts another one. */
    public Section endSection() {
        sum();
        var section = new Section(sectionBegin, written, sum.getValue());
        sum.reset();
        sectionBegin = written;
        return section;
    }

    public Iterator<KeyedBytes> read(Section section) {
        flush();
        return new Records(section);
    }

    /** Reads the values of a section, without their keys. */
    public Iterator<byte[]> readValues(Section section) {
        Iterator<KeyedBytes> records = read(section);
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return records.hasNext();
            }

            @Override
            public byte[] next() {
                return records.next().value();
            }
        };
    }

    @Override
    public void close() {
        try (claim) {
            file.close();
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /** An iterator over a section, which verifies the checksum at the last record. */
    private final class Records implements Iterator<KeyedBytes> {
        private final Section section;
        private final ByteBuffer in;
        private final CRC32C found = new CRC32C();
        private long at;

        Records(Section section) {
            this.section = section;
            at = section.from();
            in = ByteBuffer.allocate((int) Math.min(BUFFER, section.to() - at)).limit(0);
        }

        private long left() {
            return section.to() - at + in.remaining();
        }

        @Override
        public boolean hasNext() {
            return in.hasRemaining() || at < section.to();
        }

        @Override
        public KeyedBytes next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            if (left() < 2 * Integer.BYTES) {
                throw damaged();
            }
            while (in.remaining() < 2 * Integer.BYTES) {
                fill();
            }
            int keyBytes = in.getInt();
            int valueBytes = in.getInt();
            // Damaged lengths must not cause a huge allocation.
            if (keyBytes < 0 || valueBytes < 0 || (long) keyBytes + valueBytes > left()) {
                throw damaged();
            }
            var next = new KeyedBytes(bytes(keyBytes), bytes(valueBytes));
            if (!hasNext() && found.getValue() != section.checksum()) {
                throw damaged();
            }
            return next;
        }

        private byte[] bytes(int length) {
            var bytes = new byte[length];
            for (int done = 0; done < length; ) {
                if (!in.hasRemaining()) {
                    fill();
                }
                int some = Math.min(length - done, in.remaining());
                in.get(bytes, done, some);
                done += some;
            }
            return bytes;
        }

        private void fill() {
            in.compact();
            int before = in.position();
            in.limit((int) Math.min(in.capacity(), before + section.to() - at));
            try {
                if (file.read(in, at) < 0) {
                    throw damaged();
                }
            } catch (IOException e) {
                throw failed(e);
            }
            found.update(in.array(), before, in.position() - before);
            at += in.position() - before;
            in.flip();
        }

        private static HedgerowException damaged() {
            return HedgerowException.of(
                    Failure.CORRUPT,
                    "A temporary file was damaged while rows were sorted; check the disk, and try again");
        }
    }
}
