package dev.hedgerow.store.log;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Reads what a {@link MessageWriter} has written. */
public final class MessageReader {
    private final ByteBuffer in;

    public MessageReader(byte[] message) {
        in = ByteBuffer.wrap(message);
    }

    public int integer() {
        return in.getInt();
    }

    public long number() {
        return in.getLong();
    }

    public CommitTimestamp stamp() {
        return new CommitTimestamp(in.getLong());
    }

    public byte[] bytes() {
        var bytes = new byte[in.getInt()];
        in.get(bytes);
        return bytes;
    }

    public String text() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    public Key key() {
        return Key.wrap(bytes());
    }

    public KeyRange range() {
        return new KeyRange(key(), key());
    }

    public <T> List<T> all(Function<MessageReader, T> element) {
        int count = in.getInt();
        var all = new ArrayList<T>(Math.min(count, in.remaining()));
        for (int i = 0; i < count; i++) {
            all.add(element.apply(this));
        }
        return all;
    }
}
