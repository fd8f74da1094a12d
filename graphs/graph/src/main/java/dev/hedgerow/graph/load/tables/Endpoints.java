package dev.hedgerow.graph.load.tables;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.store.ExternalSorter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;

/** Reunites the two ends of each relationship, whose nodes a {@link KeyJoin} finds separately. */
public record Endpoints(ExternalSorter sorter) implements AutoCloseable {
    private static final int IS_NEW = 2 * Long.BYTES;

    /** Receives a relationship with the ids of its source and target. */
    public interface Pairs {
        void accept(Mention row, List<UUID> ends, boolean hasNewEnd);
    }

    /**
     * @param isNew whether the node surely has no stored relationships
     */
    public void add(Mention end, UUID node, boolean isNew) {
        byte[] row = end.isSource() ? end.bytes() : new byte[0];
        sorter.add(
                ByteBuffer.allocate(Long.BYTES).putLong(end.end()).array(),
                ByteBuffer.allocate(IS_NEW + 1 + row.length)
                        .putLong(node.getMostSignificantBits())
                        .putLong(node.getLeastSignificantBits())
                        .put((byte) (isNew ? 1 : 0))
                        .put(row)
                        .array());
    }

    /** Passes the relationships that have both ends, in the order of the files, and closes. */
    public void pair(Pairs pairs) {
        byte[] source = {};
        long last = Mention.NODE;
        for (Iterator<KeyedBytes> sorted = sorter.sorted(); sorted.hasNext(); ) {
            KeyedBytes end = sorted.next();
            long number = ByteBuffer.wrap(end.key()).getLong();
            if (number % 2 == 1 && number == last + 1) {
                pairs.accept(
                        new Mention(Arrays.copyOfRange(source, IS_NEW + 1, source.length)),
                        List.of(node(source), node(end.value())),
                        source[IS_NEW] == 1 || end.value()[IS_NEW] == 1);
            }
            source = end.value();
            last = number;
        }
        close();
    }

    private static UUID node(byte[] value) {
        var in = ByteBuffer.wrap(value);
        return new UUID(in.getLong(), in.getLong());
    }

    @Override
    public void close() {
        sorter.close();
    }
}
