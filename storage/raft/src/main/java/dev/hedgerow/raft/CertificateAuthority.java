package dev.hedgerow.raft;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import java.math.BigInteger;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.wildfly.security.x500.GeneralName;
import org.wildfly.security.x500.cert.AuthorityKeyIdentifierExtension;
import org.wildfly.security.x500.cert.BasicConstraintsExtension;
import org.wildfly.security.x500.cert.ExtendedKeyUsageExtension;
import org.wildfly.security.x500.cert.KeyUsage;
import org.wildfly.security.x500.cert.KeyUsageExtension;
import org.wildfly.security.x500.cert.SubjectAlternativeNamesExtension;
import org.wildfly.security.x500.cert.SubjectKeyIdentifierExtension;
import org.wildfly.security.x500.cert.X509CertificateBuilder;

/**
 * Issues the certificates of a cluster's servers. Servers accept connections of servers with such a
 * certificate only.
 *
 * @param key signs certificates; it can add servers, so it is a secret
 */
public record CertificateAuthority(PrivateKey key, X509Certificate certificate) {
    private static final String CURVE = "secp256r1";
    private static final String SIGNATURE = "SHA256withECDSA";

    private static final int SERIAL_BITS = 128;
    private static final int KEY_ID_BYTES = 20;

    /** The purpose of a server's certificate, as RFC 5280 names it. */
    private static final String SERVER_AUTHENTICATION = "1.3.6.1.5.5.7.3.1";

    /**
     * Certificates between servers do not depend on clocks: a generation ends them, and a wrong
     * clock must not lock a member out. RFC 5280, section 4.1.2.5, reserves this end for "no
     * expiration date".
     */
    private static final ZonedDateTime NO_END = ZonedDateTime.parse("9999-12-31T23:59:59Z");

    /** Clocks of clients can be behind the one that issues a certificate. */
    private static final int CLOCK_DAYS = 1;

    /** Creates the authority of a new cluster. */
    public static CertificateAuthority create(String cluster) {
        KeyPair keys = keys();
        var name = new X500Principal("CN=Hedgerow cluster " + cluster);
        return new CertificateAuthority(
                keys.getPrivate(),
                build(
                        certificate(name, keys.getPublic())
                                .setIssuerDn(name)
                                .setSigningKey(keys.getPrivate())
                                .addExtension(new BasicConstraintsExtension(true, true, 0))
                                .addExtension(
                                        new SubjectKeyIdentifierExtension(id(keys.getPublic())))
                                .addExtension(
                                        new KeyUsageExtension(
                                                KeyUsage.keyCertSign, KeyUsage.cRLSign))));
    }

    /** New keys for a server. */
    public static KeyPair keys() {
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec(CURVE));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw failed(e);
        }
    }

    /**
     * Issues the certificate of a server.
     *
     * @param host the name or address at which other servers reach it
     */
    public X509Certificate issue(InstanceId member, String host, PublicKey memberKey) {
        return build(ofMember(member, List.of(host), memberKey));
    }

    /**
     * Issues a certificate for the ports that clients use. Other servers do not accept it.
     *
     * @param names host names and addresses at which clients reach the server
     */
    public X509Certificate issueForClients(
            InstanceId member,
            Collection<String> names,
            PublicKey memberKey,
            Instant now,
            Duration valid) {
        return build(
                ofMember(member, names, memberKey)
                        .setNotValidBefore(now.atZone(ZoneOffset.UTC).minusDays(CLOCK_DAYS))
                        .setNotValidAfter(now.plus(valid).atZone(ZoneOffset.UTC))
                        .addExtension(
                                new ExtendedKeyUsageExtension(
                                        false, List.of(SERVER_AUTHENTICATION))));
    }

    /** Issues the successor of a server's certificate, with a new key and the next generation. */
    public MemberCertificate renew(InstanceId member, String host, MemberCertificate previous) {
        KeyPair keys = keys();
        BigInteger serial =
                BigInteger.valueOf(generation(previous.certificate()) + 1)
                        .shiftLeft(SERIAL_BITS)
                        .add(new BigInteger(SERIAL_BITS, new SecureRandom()));
        return new MemberCertificate(
                keys.getPrivate(),
                build(ofMember(member, List.of(host), keys.getPublic()).setSerialNumber(serial)),
                certificate);
    }

    /**
     * How often a server's certificate was renewed: the bits of the serial number above its random
     * ones.
     */
    public static long generation(X509Certificate certificate) {
        return certificate.getSerialNumber().shiftRight(SERIAL_BITS).longValue();
    }

    private X509CertificateBuilder ofMember(
            InstanceId member, Collection<String> names, PublicKey memberKey) {
        List<GeneralName> hosts = names.stream().map(CertificateAuthority::name).toList();
        return certificate(new X500Principal("CN=" + member), memberKey)
                .setIssuerDn(certificate.getSubjectX500Principal())
                .setSigningKey(key)
                .addExtension(new SubjectAlternativeNamesExtension(false, hosts))
                .addExtension(
                        new AuthorityKeyIdentifierExtension(
                                id(certificate.getPublicKey()), null, null))
                .addExtension(new KeyUsageExtension(KeyUsage.digitalSignature));
    }

    /** Some clients require that certificates name the key of their authority in this way. */
    private static byte[] id(PublicKey key) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(key.getEncoded());
            return Arrays.copyOf(hash, KEY_ID_BYTES);
        } catch (GeneralSecurityException e) {
            throw failed(e);
        }
    }

    private static GeneralName name(String host) {
        try {
            return new GeneralName.IPAddress(InetAddress.ofLiteral(host).getAddress());
        } catch (IllegalArgumentException _) {
            return new GeneralName.DNSName(host);
        }
    }

    private static X509CertificateBuilder certificate(X500Principal subject, PublicKey key) {
        return new X509CertificateBuilder()
                .setVersion(3)
                .setSerialNumber(new BigInteger(SERIAL_BITS, new SecureRandom()))
                .setSubjectDn(subject)
                .setPublicKey(key)
                .setNotValidBefore(Instant.EPOCH.atZone(ZoneOffset.UTC))
                .setNotValidAfter(NO_END)
                .setSignatureAlgorithmName(SIGNATURE);
    }

    private static X509Certificate build(X509CertificateBuilder certificate) {
        try {
            return certificate.build();
        } catch (GeneralSecurityException e) {
            throw failed(e);
        }
    }

    private static HedgerowException failed(GeneralSecurityException e) {
        return HedgerowException.causedBy(
                e, Failure.INTERNAL, "A certificate could not be created");
    }

    /** Without the key, so that it is in no message or log. */
    @Override
    public String toString() {
        return "CertificateAuthority[%s]".formatted(certificate.getSubjectX500Principal());
    }
}
