package dev.hedgerow.dynamodb.protocol;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Decompresses requests and compresses responses with GZIP. */
public final class Compression {
    /** Smaller responses are not compressed. */
    public static final int ANSWER_MIN = 2048;

    private static final int CHUNK = 8192;

    private Compression() {}

    /** A body that cannot be decompressed. */
    static final class DecompressionFailed extends Exception {
        private static final long serialVersionUID = 1;
        private final boolean tooLarge;

        DecompressionFailed(boolean tooLarge) {
            super("a compressed body", null, false, false);
            this.tooLarge = tooLarge;
        }

        /** Whether the only problem is its size. */
        boolean isTooLarge() {
            return tooLarge;
        }
    }

    /**
     * The decompressed body.
     *
     * @param coding the header {@code Content-Encoding}
     * @param max the maximum size in bytes
     */
    static byte[] inflated(byte[] body, Optional<String> coding, int max)
            throws DecompressionFailed {
        String name = coding.map(String::strip).orElse("identity");
        if (name.equalsIgnoreCase("identity")) {
            return body;
        }
        if (!name.equalsIgnoreCase("gzip")) {
            throw new DecompressionFailed(false);
        }
        var whole = new ByteArrayOutputStream(body.length);
        try (var in = new GZIPInputStream(new ByteArrayInputStream(body))) {
            var chunk = new byte[CHUNK];
            for (int read = in.read(chunk); read >= 0; read = in.read(chunk)) {
                if (whole.size() + read > max) {
                    throw new DecompressionFailed(true);
                }
                whole.write(chunk, 0, read);
            }
        } catch (IOException _) {
            throw new DecompressionFailed(false);
        }
        return whole.toByteArray();
    }

    /** Whether the client accepts GZIP, from its header {@code Accept-Encoding}. */
    public static boolean accepted(Optional<String> codings) {
        if (codings.isEmpty()) {
            return false;
        }
        for (String coding : codings.get().split(",", -1)) {
            String[] parts = coding.split(";", -1);
            boolean refused = parts.length > 1 && parts[1].strip().matches("q=0(\\.0*)?");
            if (parts[0].strip().equalsIgnoreCase("gzip") && !refused) {
                return true;
            }
        }
        return false;
    }

    /** The compressed body. */
    public static byte[] deflated(byte[] body) {
        var whole = new ByteArrayOutputStream(body.length / 2);
        try (var out = new GZIPOutputStream(whole)) {
            out.write(body);
        } catch (IOException e) {
            throw new UncheckedIOException("in-memory compression failed", e);
        }
        return whole.toByteArray();
    }
}
