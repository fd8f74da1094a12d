package dev.hedgerow.bench.tables;

import java.nio.charset.StandardCharsets;

/** A partly received HTTP response: the end of its headers, its status and its length. */
final class TableAnswer {
    private static final byte[] LENGTH = "content-length:".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] HEAD_END = "\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final int STATUS_AT = 9;

    /** The buffer for received bytes: the complete head, and the last part of a long body. */
    final byte[] bytes = new byte[256 << 10];

    private int filled;
    private int looked;

    /** The number of bytes still to receive; unknown until the head is complete. */
    private long missing;

    private boolean isHeadWhole;

    /** Resets this object for the next response. */
    void begin() {
        filled = 0;
        looked = 0;
        isHeadWhole = false;
    }

    /** The position for the next received bytes. */
    int at() {
        if (isHeadWhole && filled == bytes.length) {
            filled = 0;
        }
        return filled;
    }

    /**
     * Processes received bytes.
     *
     * @throws IllegalStateException if the response is not successful
     */
    void received(int count) {
        filled += count;
        if (isHeadWhole) {
            missing -= count;
            return;
        }
        for (; looked + HEAD_END.length <= filled; looked++) {
            if (isAt(looked, HEAD_END)) {
                isHeadWhole = true;
                missing = (long) looked + HEAD_END.length + length(looked) - filled;
                check();
                return;
            }
        }
    }

    boolean isWhole() {
        return isHeadWhole && missing <= 0;
    }

    private void check() {
        if (bytes[STATUS_AT] != '2') {
            throw new IllegalStateException(new String(bytes, 0, filled, StandardCharsets.UTF_8));
        }
    }

    private int length(int until) {
        for (int i = 0; i < until - LENGTH.length; i++) {
            if (bytes[i] == '\n' && isAt(i + 1, LENGTH)) {
                int length = 0;
                for (int at = i + 1 + LENGTH.length; bytes[at] != '\r'; at++) {
                    if (bytes[at] != ' ') {
                        length = 10 * length + bytes[at] - '0';
                    }
                }
                return length;
            }
        }
        throw new IllegalStateException("an answer without a length");
    }

    /** Whether the buffer has these lower-case bytes at the position, ignoring case. */
    private boolean isAt(int at, byte[] requested) {
        for (int i = 0; i < requested.length; i++) {
            if (Character.toLowerCase((char) bytes[at + i]) != requested[i]) {
                return false;
            }
        }
        return true;
    }
}
