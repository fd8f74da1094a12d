package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.conversion.RowConverter;
import dev.hedgerow.graph.load.tables.JoinedRow;
import dev.hedgerow.graph.storage.IdempotencyRecord;
import dev.hedgerow.graph.storage.TypeRowCodec;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Digest of the three values of a conflict. It tells whether a decision still applies. */
final class ConflictDigest {
    static final int BYTES = 16;
    private static final byte MISSING = 0;
    private static final byte PRESENT = 1;
    private static final byte UNSETTLED = 2;

    private ConflictDigest() {}

    /**
     * @param property the number of the property, or {@link RowVersions#WHOLE_ROW}
     */
    static String of(TypeRowCodec codec, RowVersions row, int property) {
        MessageDigest digest = IdempotencyRecord.newDigest();
        update(digest, codec, row.base(), property);
        update(digest, codec, row.ours(), property);
        update(digest, codec, row.theirs(), property);
        return HexFormat.of().formatHex(Arrays.copyOf(digest.digest(), BYTES));
    }

    private static void update(
            MessageDigest digest,
            TypeRowCodec codec,
            @Nullable Map<Integer, Object> row,
            int property) {
        Map<Integer, Object> values = row;
        if (row != null && property != RowVersions.WHOLE_ROW) {
            Object value = row.get(property);
            values = value == null ? null : Map.of(property, value);
        }
        if (values == null) {
            digest.update(MISSING);
            return;
        }
        Map<Integer, Object> settled = JoinedRow.settled(values);
        digest.update(Objects.equals(settled, values) ? PRESENT : UNSETTLED);
        byte[] encoded =
                codec.encode(Objects.requireNonNullElse(RowConverter.shown(settled), Map.of()));
        digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(encoded.length).array());
        digest.update(encoded);
    }
}
