package dev.hedgerow.dynamodb.http;

import io.netty.buffer.ByteBuf;
import java.util.Arrays;

/**
 * The received bytes of one request body. Memory is reserved for received bytes, not for the
 * announced length, and before they are stored.
 */
final class Body {
    private static final int FIRST = 4096;
    private static final byte[] NONE = new byte[0];

    private final SharedLimits sharedLimits;
    private final int most;
    private byte[] bytes = NONE;
    private int length;
    private int wanted;

    /** The result of adding a part. */
    enum AddResult {
        FITS,
        TOO_LARGE,
        NO_ROOM
    }

    Body(SharedLimits sharedLimits, int most) {
        this.sharedLimits = sharedLimits;
        this.most = most;
    }

    AddResult add(ByteBuf part) {
        int more = part.readableBytes();
        if (more > most - length) {
            return AddResult.TOO_LARGE;
        }
        if (length + more > bytes.length) {
            int room = Math.min(most, Math.max(length + more, Math.max(FIRST, 2 * bytes.length)));
            wanted = room - bytes.length;
            if (!sharedLimits.reserveBytes(wanted)) {
                return AddResult.NO_ROOM;
            }
            bytes = Arrays.copyOf(bytes, room);
        }
        part.readBytes(bytes, length, more);
        length += more;
        return AddResult.FITS;
    }

    /** The bytes that the last growth of the buffer has asked for. */
    int wanted() {
        return wanted;
    }

    byte[] whole() {
        return length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
    }

    /** Releases the reserved memory. */
    void release() {
        sharedLimits.releaseBytes(bytes.length);
        bytes = NONE;
        length = 0;
    }
}
