package dev.hedgerow.core;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Computes SHA-256 of texts. */
public final class Digests {
    /** Every request hashes its token, and a copy costs less than a search among the providers. */
    private static final MessageDigest EMPTY = empty();

    private Digests() {}

    private static MessageDigest empty() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    public static byte[] sha256(String text) {
        MessageDigest digest;
        try {
            digest = (MessageDigest) EMPTY.clone();
        } catch (CloneNotSupportedException _) {
            digest = empty();
        }
        return digest.digest(text.getBytes(StandardCharsets.UTF_8));
    }
}
