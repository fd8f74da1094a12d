package dev.hedgerow.files;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.zip.GZIPInputStream;

/** Files in gzip (RFC 1952) and Zstandard (RFC 8878), which their first bytes identify. */
public final class Compression {
    private static final int BUFFER_BYTES = 1 << 16;

    /** A window of 8 MiB, which level 19 needs. */
    private static final int WINDOW_LOG_MAX = 23;

    private Compression() {}

    /** The content of a file, which is unpacked if it is compressed. The caller closes it. */
    public static InputStream open(Path file) {
        var bytes = new BufferedInputStream(RowSource.bytes(file), BUFFER_BYTES);
        try {
            bytes.mark(Integer.BYTES);
            String magic = HexFormat.of().formatHex(bytes.readNBytes(Integer.BYTES));
            bytes.reset();
            if (magic.startsWith("1f8b")) {
                return new GZIPInputStream(bytes, BUFFER_BYTES);
            }
            return magic.equals("28b52ffd")
                    ? new ZstdInputStreamNoFinalizer(bytes).setLongMax(WINDOW_LOG_MAX)
                    : bytes;
        } catch (IOException e) {
            try {
                bytes.close();
            } catch (IOException also) {
                e.addSuppressed(also);
            }
            throw damaged(file, e);
        }
    }

    public static HedgerowException damaged(Path file, IOException cause) {
        return HedgerowException.causedBy(
                cause,
                Failure.ROWS_INVALID,
                "Cannot unpack %s: it is damaged or truncated".formatted(file.getFileName()));
    }

    /** The name of a file without the endings of compression. */
    public static String plainName(String name) {
        return name.replaceFirst("(?i)(?<=.)(\\.gz|\\.zst)+$", "");
    }
}
