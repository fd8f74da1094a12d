package dev.hedgerow.cluster;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Allows one server to join a cluster. The secret never travels: the new server signs its request
 * with it, and the fingerprint shows that the answer comes from the cluster. An attacker between
 * the servers can neither use the token nor give the new server other certificates.
 *
 * @param id names the token
 * @param secret 16 random bytes
 * @param fingerprint the SHA-256 of the authority's certificate
 */
record JoinToken(String id, byte[] secret, byte[] fingerprint) {
    static final int SECRET_BYTES = 16;
    private static final String PREFIX = "hj_";
    private static final int FINGERPRINT_BYTES = 32;
    private static final String HMAC = "HmacSHA256";

    /** The text that an administrator copies to the new server. */
    String text() {
        Base64.Encoder encoder = Base64.getUrlEncoder().withoutPadding();
        return PREFIX
                + String.join(
                        ".",
                        id,
                        encoder.encodeToString(secret),
                        encoder.encodeToString(fingerprint));
    }

    /**
     * Reads such a text.
     *
     * @throws HedgerowException INVALID_CONFIGURATION if it is no join token
     */
    static JoinToken parse(String text) {
        String[] parts = text.strip().split("\\.", -1);
        try {
            if (text.startsWith(PREFIX) && parts.length == 3) {
                var token =
                        new JoinToken(
                                parts[0].substring(PREFIX.length()),
                                Base64.getUrlDecoder().decode(parts[1]),
                                Base64.getUrlDecoder().decode(parts[2]));
                if (token.secret.length == SECRET_BYTES
                        && token.fingerprint.length == FINGERPRINT_BYTES) {
                    return token;
                }
            }
        } catch (IllegalArgumentException _) {
            // reported below, like a text with another form
        }
        throw HedgerowException.of(
                Failure.INVALID_CONFIGURATION,
                "Invalid join token; create one with 'hedgerow cluster token' on a member");
    }

    /** Whether the certificate is the one of the cluster that issued the token. */
    boolean isOf(X509Certificate authority) {
        return MessageDigest.isEqual(fingerprint, fingerprint(authority));
    }

    static byte[] fingerprint(X509Certificate authority) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(authority.getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    static byte[] sign(byte[] secret, String message) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(secret, HMAC));
            return mac.doFinal(message.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Without the secret, so that it is in no message or log. */
    @Override
    public String toString() {
        return PREFIX + id;
    }
}
