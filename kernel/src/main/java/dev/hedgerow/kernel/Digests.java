package dev.hedgerow.kernel;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes SHA-256. */
public final class Digests {
    /** A copy is cheaper than a search for the algorithm among the providers. */
    private static final MessageDigest SHA_256 = instance();

    private Digests() {}

    public static byte[] sha256(String text) {
        return sha256().digest(text.getBytes(StandardCharsets.UTF_8));
    }

    public static MessageDigest sha256() {
        try {
            return (MessageDigest) SHA_256.clone();
        } catch (CloneNotSupportedException _) {
            return instance();
        }
    }

    private static MessageDigest instance() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    /** Stands for a memory scope, which can name a person, in records that no erasure changes. */
    public static String ofScope(String scope) {
        return HexFormat.of().formatHex(sha256(scope), 0, Long.BYTES);
    }
}
