package dev.hedgerow.client.http;

import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.TrustedCertificates;
import dev.hedgerow.kernel.Failure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Checks the certificates of servers. That of a server on this machine must equal the one in its
 * files, as for its token. All others need a known authority, and the host name of the URL.
 */
final class CertificateCheck extends X509ExtendedTrustManager {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----");

    private final List<Path> servers;
    private final X509ExtendedTrustManager others;

    private CertificateCheck(List<Path> servers, X509ExtendedTrustManager others) {
        this.servers = servers;
        this.others = others;
    }

    static SSLContext context(TrustedCertificates trust) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            var check = new CertificateCheck(trust.servers(), authorities(trust.authorities()));
            context.init(null, new TrustManager[] {check}, null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw ClientException.local(
                    Failure.INVALID_CONFIGURATION,
                    "Cannot load CA certificates from %s: HEDGEROW_CA must name a PEM file"
                            .formatted(trust.authorities().map(Path::toString).orElse("Java")),
                    e);
        }
    }

    private static X509ExtendedTrustManager authorities(Optional<Path> file)
            throws GeneralSecurityException, IOException {
        var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(file.isPresent() ? store(file.get()) : null);
        return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    }

    private static KeyStore store(Path file) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        for (Certificate each : certificates(file)) {
            store.setCertificateEntry("authority " + store.size(), each);
        }
        if (store.size() == 0) {
            throw new CertificateException("no certificate");
        }
        return store;
    }

    /** The certificates of a file, which can also have the key of the first one. */
    private static List<Certificate> certificates(Path file)
            throws GeneralSecurityException, IOException {
        String text =
                BLOCK.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .results()
                        .map(MatchResult::group)
                        .collect(Collectors.joining("\n"));
        var blocks = new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1));
        return List.copyOf(CertificateFactory.getInstance("X.509").generateCertificates(blocks));
    }

    private boolean isLocal(X509Certificate certificate) {
        for (Path server : servers) {
            try {
                if (certificates(server).stream()
                        .findFirst()
                        .filter(certificate::equals)
                        .isPresent()) {
                    return true;
                }
            } catch (GeneralSecurityException | IOException _) {
                // the server has ended, or another user runs it
            }
        }
        return false;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        if (!isLocal(chain[0])) {
            others.checkServerTrusted(chain, type, engine);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        if (!isLocal(chain[0])) {
            others.checkServerTrusted(chain, type, socket);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        // without the connection, the host name cannot be compared
        throw new CertificateException("Cannot verify the certificate: the host name is unknown");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        others.checkClientTrusted(chain, type, engine);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        others.checkClientTrusted(chain, type, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        others.checkClientTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return others.getAcceptedIssuers();
    }
}
