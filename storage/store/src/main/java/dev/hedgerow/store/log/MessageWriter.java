package dev.hedgerow.store.log;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.BiConsumer;

/** Writes messages and log entries: numbers with 8 or 4 bytes, and bytes after their length. */
public final class MessageWriter {
    private byte[] bytes;
    private int size;

    public MessageWriter() {
        this(256);
    }

    /**
     * @param capacity the expected size in bytes
     */
    public MessageWriter(int capacity) {
        bytes = new byte[capacity];
    }

    private int room(int more) {
        if (size + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(size + more, 2 * bytes.length));
        }
        int at = size;
        size += more;
        return at;
    }

    public MessageWriter number(int value) {
        int at = room(Integer.BYTES);
        ByteBuffer.wrap(bytes).putInt(at, value);
        return this;
    }

    public MessageWriter number(long value) {
        int at = room(Long.BYTES);
        ByteBuffer.wrap(bytes).putLong(at, value);
        return this;
    }

    public MessageWriter stamp(CommitTimestamp stamp) {
        return number(stamp.value());
    }

    public MessageWriter bytes(byte[] value) {
        number(value.length);
        // the room first, because it can replace the array
        int at = room(value.length);
        System.arraycopy(value, 0, bytes, at, value.length);
        return this;
    }

    public MessageWriter text(String value) {
        return bytes(value.getBytes(StandardCharsets.UTF_8));
    }

    public MessageWriter key(Key key) {
        return bytes(key.bytes());
    }

    public MessageWriter range(KeyRange range) {
        return key(range.from()).key(range.to());
    }

    /** Writes the number of elements, and each of them. */
    public <T> MessageWriter all(Collection<T> elements, BiConsumer<MessageWriter, T> element) {
        number(elements.size());
        elements.forEach(each -> element.accept(this, each));
        return this;
    }

    public byte[] message() {
        return Arrays.copyOf(bytes, size);
    }
}
