package dev.hedgerow.files.parquet;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;
import org.apache.parquet.bytes.ByteBufferInputStream;
import org.apache.parquet.bytes.BytesUtils;
import org.apache.parquet.column.values.delta.DeltaBinaryPackingValuesReader;
import org.apache.parquet.format.Encoding;

/**
 * Reserves what the decoders of parquet-java will allocate for a page. They size their arrays by
 * counts in the encoded data (Encodings.md of parquet-format), which a few bytes can make
 * gigabytes.
 */
final class DecoderMemory {
    private final ByteBufferInputStream page;
    private final LongConsumer reserve;

    /**
     * @param reserve receives bytes, and throws if they are too many
     */
    DecoderMemory(byte[] page, LongConsumer reserve) {
        this.page = ByteBufferInputStream.wrap(ByteBuffer.wrap(page));
        this.reserve = reserve;
    }

    /**
     * Passes the repetition or definition levels of a version 1 page. Returns as {@link #runs}
     * does.
     */
    int levels(Encoding encoding, int maxLevel, int values) throws IOException {
        int width = BytesUtils.getWidthFromMaxInt(maxLevel);
        if (width > 0 && encoding == Encoding.RLE) {
            return runs(BytesUtils.readIntLittleEndian(page), width);
        } else if (encoding == Encoding.BIT_PACKED) {
            page.skipFully(Math.ceilDiv((long) values * width, Byte.SIZE));
        } else if (width > 0) {
            throw new IOException(
                    "unsupported level encoding "
                            + encoding
                            + "; write the file again with default encodings");
        }
        return 0;
    }

    /**
     * Passes data in the hybrid of run-length encoding and bit packing. A packed run is unpacked
     * whole.
     *
     * @return the lowest eight bits of the first value
     */
    int runs(int length, int width) throws IOException {
        ByteBufferInputStream runs = page.sliceStream(length);
        long longest = 0;
        int first = -1;
        while (runs.available() > 0) {
            int header = BytesUtils.readUnsignedVarInt(runs);
            boolean isPacked = (header & 1) == 1;
            long groups = isPacked ? header >>> 1 : 0;
            longest = Math.max(longest, groups);
            long bytes = isPacked ? groups * width : Math.ceilDiv(width, Byte.SIZE);
            if (first < 0 && bytes > 0 && runs.available() > 0) {
                first = runs.read() & ((1 << Math.min(width, Byte.SIZE)) - 1);
                bytes--;
            }
            runs.skipFully(Math.min(bytes, runs.available()));
        }
        reserve.accept(longest * (Byte.SIZE * Integer.BYTES + width));
        return Math.max(0, first);
    }

    /** Passes the values, which are the rest of the page. */
    void values(Encoding encoding) throws IOException {
        if (page.available() == 0) {
            return;
        }
        switch (encoding) {
            case PLAIN, BIT_PACKED -> {}
            case PLAIN_DICTIONARY, RLE_DICTIONARY -> {
                int width = page.read();
                runs(page.available(), width);
            }
            case RLE -> runs(BytesUtils.readIntLittleEndian(page), 1);
            case BYTE_STREAM_SPLIT -> reserve.accept(page.available());
            case DELTA_BINARY_PACKED, DELTA_LENGTH_BYTE_ARRAY -> deltas();
            case DELTA_BYTE_ARRAY -> {
                long count = deltas();
                var prefixes = new DeltaBinaryPackingValuesReader();
                prefixes.initFromPage(0, page);
                long longest = 0;
                for (long i = 0; i < count; i++) {
                    longest = Math.max(longest, Integer.toUnsignedLong(prefixes.readInteger()));
                }
                reserve.accept(2 * longest);
                deltas();
            }
            default ->
                    throw new IOException(
                            "unsupported encoding "
                                    + encoding
                                    + "; write the file again with default encodings");
        }
    }

    /** Delta-encoded numbers are decoded at once. Returns their count, and stays before them. */
    private long deltas() throws IOException {
        page.mark(Integer.MAX_VALUE);
        long block = Integer.toUnsignedLong(BytesUtils.readUnsignedVarInt(page));
        long miniBlocks = Integer.toUnsignedLong(BytesUtils.readUnsignedVarInt(page));
        long count = Integer.toUnsignedLong(BytesUtils.readUnsignedVarInt(page));
        page.reset();
        reserve.accept((block + miniBlocks + count) * Long.BYTES);
        return count;
    }
}
