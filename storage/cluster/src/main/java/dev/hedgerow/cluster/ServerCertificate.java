package dev.hedgerow.cluster;

import dev.hedgerow.cluster.tls.Pem;
import dev.hedgerow.cluster.tls.PemFile;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * With this certificate a server proves its name to clients.
 *
 * @param chain the certificate, and those between it and the authority
 */
public record ServerCertificate(PrivateKey key, List<X509Certificate> chain) {
    /** Only in memory. */
    private static final String STORE = "JKS";

    private static final char[] PASSWORD = {'-'};
    private static final byte[] SAMPLE = {1};

    /** A certificate is replaced when less than this part of its time is left. */
    private static final int RENEWAL_SHARE = 3;

    public ServerCertificate {
        chain = List.copyOf(chain);
    }

    /**
     * Reads a certificate in the format PEM. Both can be in one file.
     *
     * @throws HedgerowException INVALID_CONFIGURATION if a file cannot be used, or the key belongs
     *     to another certificate
     */
    public static ServerCertificate read(Path certificate, Path key) {
        var read =
                new ServerCertificate(
                        PemFile.read(key).key(), PemFile.read(certificate).certificates());
        if (!read.fits()) {
            throw HedgerowException.of(
                    Failure.INVALID_CONFIGURATION,
                    "The key in %s does not belong to the certificate in %s"
                            .formatted(key, certificate));
        }
        return read;
    }

    private boolean fits() {
        String algorithm =
                switch (key.getAlgorithm()) {
                    case "EC" -> "SHA256withECDSA";
                    case "RSA" -> "SHA256withRSA";
                    default -> key.getAlgorithm();
                };
        try {
            Signature signature = Signature.getInstance(algorithm);
            signature.initSign(key);
            signature.update(SAMPLE);
            byte[] signed = signature.sign();
            signature.initVerify(chain.getFirst().getPublicKey());
            signature.update(SAMPLE);
            return signature.verify(signed);
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    public Instant expires() {
        return chain.getFirst().getNotAfter().toInstant();
    }

    /** Whether it is time for the next certificate. */
    public boolean isDue(Instant now) {
        Instant begun = chain.getFirst().getNotBefore().toInstant();
        Duration whole = Duration.between(begun, expires());
        return now.isAfter(expires().minus(whole.dividedBy(RENEWAL_SHARE)));
    }

    /** The settings for connections of clients. */
    public SSLContext context() {
        try {
            KeyStore keys = KeyStore.getInstance(STORE);
            keys.load(null, PASSWORD);
            keys.setKeyEntry("server", key, PASSWORD, chain.toArray(Certificate[]::new));
            var factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(keys, PASSWORD);
            SSLContext context = SSLContext.getInstance("TLS");
            // clients have no certificates; the default would load all public authorities
            context.init(factory.getKeyManagers(), new TrustManager[0], null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INVALID_CONFIGURATION,
                    "The TLS certificate for client connections cannot be used: check the certificate and its private key");
        }
    }

    /** The certificates and the key as text. */
    String pem() {
        var text = new StringBuilder();
        chain.forEach(each -> text.append(Pem.certificate(each)));
        return text.append(Pem.key(key)).toString();
    }

    /** Without the key, so that it is in no message or log. */
    @Override
    public String toString() {
        return "ServerCertificate[%s]".formatted(chain.getFirst().getSubjectX500Principal());
    }
}
