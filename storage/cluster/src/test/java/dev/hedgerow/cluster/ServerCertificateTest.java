package dev.hedgerow.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.cluster.tls.Pem;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.raft.CertificateAuthority;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates for clients, with keys as different tools write them. */
final class ServerCertificateTest {
    private static final Instant NOW = Instant.parse("2026-12-20T12:00:00Z");
    private static final InstanceId MEMBER = new InstanceId("in_" + "0".repeat(26));

    private final CertificateAuthority authority = CertificateAuthority.create("test");
    @TempDir private Path folder;

    private X509Certificate issued(KeyPair keys, Duration valid) {
        return authority.issueForClients(
                MEMBER, List.of("localhost", "10.0.0.1"), keys.getPublic(), NOW, valid);
    }

    private Path file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private static String pem(String label, byte[] der) {
        String text =
                Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
                        .encodeToString(der);
        return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(label, text);
    }

    private void assertReadable(KeyPair keys, String key) throws IOException {
        Path certificate = file("certificate", Pem.certificate(issued(keys, Duration.ofDays(1))));
        ServerCertificate read = ServerCertificate.read(certificate, file("key", key));
        // reading compares it with the certificate
        assertThat(read.key().getAlgorithm()).isEqualTo(keys.getPrivate().getAlgorithm());
        assertThat(read.context()).isNotNull();
    }

    @Test
    void keysOfAllCommonFormatsAreRead() throws IOException, GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("RSA");
        // a key of the default size takes several seconds without C2
        generator.initialize(2048);
        KeyPair rsa = generator.generateKeyPair();
        assertReadable(rsa, pem("PRIVATE KEY", rsa.getPrivate().getEncoded()));
        byte[] whole = rsa.getPrivate().getEncoded();
        // the part of PKCS #8 that earlier tools wrote alone
        assertReadable(rsa, pem("RSA PRIVATE KEY", Arrays.copyOfRange(whole, 26, whole.length)));
        KeyPair curve = CertificateAuthority.keys();
        assertReadable(curve, pem("PRIVATE KEY", curve.getPrivate().getEncoded()));
        assertReadable(
                curve, pem("EC PRIVATE KEY", earlierFormat((ECPrivateKey) curve.getPrivate())));
    }

    /** RFC 5915, as OpenSSL writes it: the number of the key, and the curve. */
    private static byte[] earlierFormat(ECPrivateKey key) {
        String number = "%064x".formatted(key.getS());
        return HexFormat.of().parseHex("30310201010420" + number + "a00a06082a8648ce3d030107");
    }

    @Test
    void unusableFilesAreNamed() throws IOException {
        KeyPair keys = CertificateAuthority.keys();
        String certificate = Pem.certificate(issued(keys, Duration.ofDays(1)));
        String key = Pem.key(keys.getPrivate());
        assertRefused(certificate, Pem.key(CertificateAuthority.keys().getPrivate()), "belong");
        assertRefused(certificate, certificate, "no private key");
        assertRefused(key, key, "no certificate");
        assertRefused(key.replace("PRIVATE KEY", "CERTIFICATE"), key, "invalid certificate");
        assertRefused(certificate, key.replace("PRIVATE", "ENCRYPTED PRIVATE"), "openssl pkey");
        assertThatThrownBy(() -> ServerCertificate.read(folder, folder.resolve("none")))
                .hasMessageContaining("none cannot be read");
    }

    private void assertRefused(String certificate, String key, String why) throws IOException {
        Path one = file("certificate", certificate);
        Path other = file("key", key);
        assertThatThrownBy(() -> ServerCertificate.read(one, other))
                .hasMessageContaining(why)
                .hasMessageContaining(folder.toString());
    }

    @Test
    void renewalIsDueInTheLastThird() {
        KeyPair keys = CertificateAuthority.keys();
        var certificate =
                new ServerCertificate(
                        keys.getPrivate(), List.of(issued(keys, Duration.ofDays(89))));
        assertThat(certificate.isDue(NOW.plus(Duration.ofDays(58)))).isFalse();
        assertThat(certificate.isDue(NOW.plus(Duration.ofDays(60)))).isTrue();
        assertThat(certificate.toString()).doesNotContain("key");
    }

    @Test
    void certificateForClientsIsNotThatOfAMember() throws GeneralSecurityException {
        KeyPair keys = CertificateAuthority.keys();
        X509Certificate forClients = issued(keys, Duration.ofDays(1));
        forClients.verify(authority.certificate().getPublicKey());
        assertThat(forClients.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.1");
    }
}
