package dev.hedgerow.dynamodb.signature;

import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Computes SHA-256 and HMAC-SHA-256. */
final class Hashes {
    private static final String HMAC = "HmacSHA256";

    private Hashes() {}

    static byte[] sha256(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw everyPlatform(e);
        }
    }

    static byte[] hmac(byte[] key, byte[] bytes) {
        return hmac(key).doFinal(bytes);
    }

    /**
     * A MAC that is initialized with the key. One thread can use it; others {@linkplain Mac#clone
     * clone} it.
     */
    static Mac hmac(byte[] key) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(key, HMAC));
            return mac;
        } catch (NoSuchAlgorithmException | InvalidKeyException e) {
            throw everyPlatform(e);
        }
    }

    static IllegalStateException everyPlatform(Exception e) {
        return new IllegalStateException("SHA-256 or its HMAC is not available", e);
    }
}
