package dev.hedgerow.files.parquet;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import shaded.parquet.org.apache.thrift.TBase;
import shaded.parquet.org.apache.thrift.TException;
import shaded.parquet.org.apache.thrift.protocol.TCompactProtocol;
import shaded.parquet.org.apache.thrift.transport.TIOStreamTransport;

/** A buffered position in a file. Each column has its own. */
final class FileBytes extends InputStream {
    private static final int BUFFER_BYTES = 512;
    private static final int STRING_MAX = 16 << 20;
    private static final int LIST_MAX = 1 << 20;

    private final FileChannel channel;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES).flip();
    private long position;

    FileBytes(FileChannel channel, long position) {
        this.channel = channel;
        this.position = position;
    }

    @Override
    public int read() throws IOException {
        if (!buffer.hasRemaining()) {
            int read = channel.read(buffer.clear(), position);
            buffer.flip();
            if (read <= 0) {
                return -1;
            }
        }
        position++;
        return buffer.get() & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (buffer.hasRemaining()) {
            int read = Math.min(length, buffer.remaining());
            buffer.get(target, offset, read);
            position += read;
            return read;
        }
        if (length > 0 && length < BUFFER_BYTES) {
            int first = read();
            target[offset] = (byte) first;
            return first < 0 ? -1 : 1;
        }
        int read = channel.read(ByteBuffer.wrap(target, offset, length), position);
        position += Math.max(0, read);
        return read;
    }

    /** Reads exactly this many bytes. */
    byte[] next(int length) throws IOException {
        if (length < 0 || length > channel.size() - position) {
            throw new EOFException(
                    "it ends in the middle of a page of data, so the file is truncated or damaged");
        }
        var bytes = new byte[length];
        var _ = readNBytes(bytes, 0, length);
        return bytes;
    }

    /**
     * Reads a struct of {@code parquet.thrift}. Thrift allocates declared lengths, so they are
     * limited.
     */
    <T extends TBase<?, ?>> T next(T struct) throws IOException {
        try {
            struct.read(new TCompactProtocol(new TIOStreamTransport(this), STRING_MAX, LIST_MAX));
            return struct;
        } catch (TException | StackOverflowError e) {
            throw new IOException("its metadata is damaged near byte " + position, e);
        }
    }
}
