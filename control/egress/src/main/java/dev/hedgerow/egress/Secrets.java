package dev.hedgerow.egress;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;

/**
 * Encrypts credentials for the store with AES-256-GCM (NIST SP 800-38D). The key is derived with
 * HKDF (RFC 5869) from a file that all servers of a cluster share, and that no backup contains.
 * Thread-safe.
 */
public final class Secrets {
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final int KEY_BYTES = 32;
    private static final int STEP_BYTES = 4096;

    private final SecureRandom random = new SecureRandom();
    private final SecretKey key;

    public Secrets(byte[] serverSecret) {
        this(serverSecret, "credentials");
    }

    Secrets(byte[] secret, String purpose) {
        key = derive(secret, purpose, "AES");
    }

    static SecretKey derive(byte[] secret, String purpose, String algorithm) {
        try {
            return KDF.getInstance("HKDF-SHA256")
                    .deriveKey(
                            algorithm,
                            HKDFParameterSpec.ofExtract()
                                    .addIKM(secret)
                                    .thenExpand(purpose.getBytes(UTF_8), KEY_BYTES));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The JDK has no HKDF", e);
        }
    }

    /** Nonce and ciphertext in Base64, different at each call. */
    public String seal(String plaintext) {
        return Base64.getEncoder().encodeToString(seal(plaintext.getBytes(UTF_8), new byte[0]));
    }

    byte[] seal(byte[] plaintext, byte[] associated) {
        var nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        try {
            Cipher cipher = cipher(Cipher.ENCRYPT_MODE, nonce, associated);
            byte[] sealed =
                    Arrays.copyOf(nonce, NONCE_BYTES + cipher.getOutputSize(plaintext.length));
            // the JIT replaces the cipher by CPU instructions only after many calls
            int end = NONCE_BYTES;
            for (int from = 0; from < plaintext.length; from += STEP_BYTES) {
                end +=
                        cipher.update(
                                plaintext,
                                from,
                                Math.min(STEP_BYTES, plaintext.length - from),
                                sealed,
                                end);
            }
            cipher.doFinal(sealed, end);
            return sealed;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The JDK has no AES-GCM", e);
        }
    }

    /**
     * @throws HedgerowException WRONG_STATE if another key has sealed it, as after restoring a
     *     backup
     */
    public String open(String sealed) {
        Optional<byte[]> plaintext;
        try {
            plaintext = open(Base64.getDecoder().decode(sealed), new byte[0]);
        } catch (IllegalArgumentException _) {
            plaintext = Optional.empty();
        }
        return new String(
                plaintext.orElseThrow(() ->
                        HedgerowException.of(
                                Failure.WRONG_STATE,
                                "A stored credential was encrypted with another key, which backups do not contain. Set the credential again, or copy the file cluster/secret from the original data directory and restart the server")),
                UTF_8);
    }

    /** Empty unless this key has sealed it with the same associated data. */
    Optional<byte[]> open(byte[] sealed, byte[] associated) {
        if (sealed.length < NONCE_BYTES + TAG_BITS / Byte.SIZE) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    cipher(Cipher.DECRYPT_MODE, sealed, associated)
                            .doFinal(sealed, NONCE_BYTES, sealed.length - NONCE_BYTES));
        } catch (GeneralSecurityException _) {
            return Optional.empty();
        }
    }

    private Cipher cipher(int mode, byte[] nonce, byte[] associated)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce, 0, NONCE_BYTES));
        cipher.updateAAD(associated);
        return cipher;
    }
}
