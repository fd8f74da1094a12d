package dev.hedgerow.sources.clone;

import dev.hedgerow.kernel.HedgerowException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** Reads the lines of a file of patches, within the limits of its downloads. One thread uses it. */
final class Lines implements AutoCloseable {
    /** What a file can expand to. */
    private static final long BYTES_MAX = 1L << 30;

    private final InputStream in;
    private final Downloads downloads;

    /** What has been read and is in no line yet. */
    private final ByteBuffer buffer = ByteBuffer.allocate(1 << 16).limit(0);

    private long bytes;

    Lines(InputStream in, Downloads downloads) {
        this.in = in;
        this.downloads = downloads;
    }

    /** The next line, with its line end; empty at the end. */
    byte[] next() throws IOException {
        var line = new ByteArrayOutputStream();
        boolean isComplete = false;
        while (!isComplete && (buffer.hasRemaining() || refill())) {
            int start = buffer.position();
            while (!isComplete && buffer.hasRemaining()) {
                isComplete = buffer.get() == '\n';
            }
            line.write(buffer.array(), start, buffer.position() - start);
            downloads.reserve(line.size());
        }
        return line.toByteArray();
    }

    /** Returns false at the end. */
    private boolean refill() throws IOException {
        int count = in.readNBytes(buffer.array(), 0, buffer.capacity());
        buffer.position(0).limit(count);
        bytes += count;
        if (bytes > BYTES_MAX) {
            throw Untrusted.damaged("a log file expands to more than 1 GiB");
        }
        return count > 0;
    }

    @Override
    public void close() {
        try {
            in.close();
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "Cannot close a temporary file of changes");
        }
    }
}
