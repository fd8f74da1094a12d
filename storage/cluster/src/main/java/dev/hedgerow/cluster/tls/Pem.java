package dev.hedgerow.cluster.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;

/**
 * Keys and certificates of the cluster as text, RFC 7468. {@link PemFile} reads those of others.
 */
public final class Pem {
    private static final String CERTIFICATE = "CERTIFICATE";
    private static final String PRIVATE_KEY = "PRIVATE KEY";
    private static final int LINE = 64;

    private Pem() {}

    public static String certificate(X509Certificate certificate) {
        try {
            return text(CERTIFICATE, certificate.getEncoded());
        } catch (GeneralSecurityException e) {
            throw unreadable(e);
        }
    }

    public static X509Certificate certificate(String text) {
        return certificate(bytes(text));
    }

    public static X509Certificate certificate(byte[] der) {
        try {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509")
                            .generateCertificate(new ByteArrayInputStream(der));
        } catch (GeneralSecurityException e) {
            throw unreadable(e);
        }
    }

    public static String key(PrivateKey key) {
        return text(PRIVATE_KEY, key.getEncoded());
    }

    public static PrivateKey key(String text) {
        return key(bytes(text));
    }

    public static PrivateKey key(byte[] der) {
        try {
            return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(der));
        } catch (GeneralSecurityException e) {
            throw unreadable(e);
        }
    }

    public static PublicKey publicKey(byte[] der) {
        try {
            return KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(der));
        } catch (GeneralSecurityException e) {
            throw unreadable(e);
        }
    }

    private static String text(String label, byte[] der) {
        String body = Base64.getMimeEncoder(LINE, "\n".getBytes(US_ASCII)).encodeToString(der);
        return "-----BEGIN %1$s-----%n%2$s%n-----END %1$s-----%n"
                .formatted(label, body)
                .replace("\r", "");
    }

    private static byte[] bytes(String text) {
        String body = text.replaceAll("-----[A-Z ]+-----", "").replaceAll("\\s", "");
        return Base64.getDecoder().decode(body);
    }

    private static HedgerowException unreadable(GeneralSecurityException e) {
        return HedgerowException.causedBy(
                e, Failure.CORRUPT, "A key or certificate of the cluster cannot be read");
    }
}
