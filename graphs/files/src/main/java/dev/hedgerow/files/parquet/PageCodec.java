package dev.hedgerow.files.parquet;

import com.github.luben.zstd.Zstd;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.zip.GZIPInputStream;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;
import org.apache.parquet.format.CompressionCodec;
import org.brotli.dec.BrotliInputStream;
import org.xerial.snappy.Snappy;

/** Decompresses pages (Compression.md of parquet-format), never beyond their declared size. */
final class PageCodec {
    private PageCodec() {}

    /**
     * @param offset where the compressed data begins
     * @param size of the result, as the page header declares it
     */
    static byte[] decompress(CompressionCodec codec, byte[] page, int offset, int size)
            throws IOException {
        var plain = new byte[size];
        int length = page.length - offset;
        long found =
                length == 0
                        ? 0
                        : switch (codec) {
                            case UNCOMPRESSED ->
                                    fill(new ByteArrayInputStream(page, offset, length), plain);
                            case GZIP ->
                                    fill(
                                            new GZIPInputStream(
                                                    new ByteArrayInputStream(page, offset, length)),
                                            plain);
                            case BROTLI ->
                                    fill(
                                            new BrotliInputStream(
                                                    new ByteArrayInputStream(page, offset, length)),
                                            plain);
                            case SNAPPY ->
                                    // the native code trusts the length in the data
                                    Snappy.uncompressedLength(page, offset, length) == size
                                            ? Snappy.uncompress(page, offset, length, plain, 0)
                                            : -1;
                            case ZSTD ->
                                    Zstd.decompressByteArray(plain, 0, size, page, offset, length);
                            case LZ4_RAW -> lz4().decompress(page, offset, length, plain, 0);
                            case LZ4 ->
                                    hadoopLz4(page, offset, plain)
                                            ? size
                                            : lz4().decompress(page, offset, length, plain, 0);
                            case LZO ->
                                    throw new IOException(
                                            "LZO compression is not supported: write the file with Snappy or Zstandard");
                        };
        if (found != size) {
            throw new IOException("a page does not have its declared size, so the file is damaged");
        }
        return plain;
    }

    private static int fill(InputStream stream, byte[] plain) throws IOException {
        try (stream) {
            return stream.readNBytes(plain, 0, plain.length);
        }
    }

    private static LZ4SafeDecompressor lz4() {
        return LZ4Factory.safeInstance().safeDecompressor();
    }

    /**
     * The deprecated codec LZ4 is either Hadoop's frames, each after its two sizes, or one block.
     */
    private static boolean hadoopLz4(byte[] page, int offset, byte[] plain) {
        ByteBuffer frames = ByteBuffer.wrap(page).position(offset);
        int filled = 0;
        try {
            while (frames.remaining() >= 2 * Integer.BYTES) {
                int size = frames.getInt();
                int length = frames.getInt();
                if (length < 0
                        || length > frames.remaining()
                        || lz4().decompress(page, frames.position(), length, plain, filled)
                                != size) {
                    return false;
                }
                filled += size;
                frames.position(frames.position() + length);
            }
        } catch (LZ4Exception _) {
            return false;
        }
        return !frames.hasRemaining() && filled == plain.length;
    }
}
