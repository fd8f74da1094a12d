package dev.hedgerow.archives;

import dev.hedgerow.egress.Location;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Compressed objects that are read back before they count as written. */
record ArchiveFiles(Location location) {
    private static final int BYTES_MAX = 64 << 20;

    void write(String name, byte[] content) {
        var packed = new ByteArrayOutputStream();
        try (var out = new FastGzip(packed)) {
            out.write(content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        writePlain(name, packed.toByteArray());
    }

    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(OutputStream out) throws IOException {
            super(out);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }

    void writePlain(String name, byte[] content) {
        location.write(name, content);
        if (!Arrays.equals(content, readPlain(name))) {
            throw damaged(name);
        }
    }

    byte[] readPlain(String name) {
        try (InputStream in = location.read(name)) {
            return in.readNBytes(BYTES_MAX);
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.UNAVAILABLE,
                    "The download of %s/%s was interrupted; try again".formatted(location, name));
        }
    }

    byte[] read(String name, String sha256) {
        try (var in = new GZIPInputStream(new ByteArrayInputStream(readPlain(name)))) {
            byte[] content = in.readNBytes(BYTES_MAX);
            if (!sha256(content).equals(sha256)) {
                throw damaged(name);
            }
            return content;
        } catch (IOException _) {
            throw damaged(name);
        }
    }

    HedgerowException damaged(String name) {
        return HedgerowException.of(
                Failure.CORRUPT,
                "The object %s/%s is damaged: put an earlier version of it back, or restore another backup"
                        .formatted(location, name));
    }

    static String sha256(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
