package dev.hedgerow.raft;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/**
 * With this certificate a server proves that it belongs to a cluster.
 *
 * @param key the server's own, which no other server knows
 * @param authority of the cluster, which issued the certificates of all servers
 */
public record MemberCertificate(
        PrivateKey key, X509Certificate certificate, X509Certificate authority) {
    /** Only in memory. The default type derives a key from the password, which takes a second. */
    private static final String STORE = "JKS";

    private static final char[] PASSWORD = {'-'};

    /** Presents this certificate, and trusts only its authority. */
    public SSLContext tls() {
        try {
            var context = SSLContext.getInstance("TLSv1.3");
            context.init(
                    new KeyManager[] {keyManager()}, new TrustManager[] {trustManager()}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw unusable(e);
        }
    }

    private KeyManager keyManager() {
        try {
            KeyStore keys = store();
            keys.setKeyEntry("member", key, PASSWORD, new Certificate[] {certificate});
            var factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(keys, PASSWORD);
            return factory.getKeyManagers()[0];
        } catch (GeneralSecurityException | IOException e) {
            throw unusable(e);
        }
    }

    private TrustManager trustManager() {
        try {
            KeyStore trusted = store();
            trusted.setCertificateEntry("authority", authority);
            var factory =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(trusted);
            return factory.getTrustManagers()[0];
        } catch (GeneralSecurityException | IOException e) {
            throw unusable(e);
        }
    }

    private static KeyStore store() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(STORE);
        store.load(null, PASSWORD);
        return store;
    }

    private static HedgerowException unusable(Exception e) {
        return HedgerowException.causedBy(
                e, Failure.CORRUPT, "The certificate of this server cannot be used");
    }

    /** Without the key, so that it is in no message or log. */
    @Override
    public String toString() {
        return "MemberCertificate[%s]".formatted(certificate.getSubjectX500Principal());
    }
}
