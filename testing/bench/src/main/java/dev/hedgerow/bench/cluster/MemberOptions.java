package dev.hedgerow.bench.cluster;

import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.raft.CertificateAuthority;
import dev.hedgerow.raft.MemberCertificate;
import dev.hedgerow.raft.RaftGroupOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** The files with which three processes form a group. */
final class MemberOptions {
    private static final String ADDRESSES = "addresses";
    private static final String KEY = "key";
    private static final String CERTIFICATE = "certificate";
    private static final String AUTHORITY = "authority";

    private MemberOptions() {}

    private static InstanceId server(int number) {
        return new InstanceId("in_%026d".formatted(number));
    }

    /** Writes the files of a new group into the folders of its members. */
    static void write(List<Path> members) throws IOException, GeneralSecurityException {
        var authority = CertificateAuthority.create("bench");
        var ports = new ArrayList<ServerSocket>();
        try {
            for (int i = 0; i < members.size(); i++) {
                ports.add(new ServerSocket(0));
            }
        } finally {
            for (ServerSocket port : ports) {
                port.close();
            }
        }
        List<String> addresses =
                ports.stream().map(port -> "127.0.0.1:" + port.getLocalPort()).toList();
        for (int i = 0; i < members.size(); i++) {
            KeyPair keys = CertificateAuthority.keys();
            Path folder = Files.createDirectories(members.get(i));
            X509Certificate issued = authority.issue(server(i), "127.0.0.1", keys.getPublic());
            Files.write(folder.resolve(ADDRESSES), addresses);
            Files.write(folder.resolve(KEY), keys.getPrivate().getEncoded());
            Files.write(folder.resolve(CERTIFICATE), issued.getEncoded());
            Files.write(folder.resolve(AUTHORITY), authority.certificate().getEncoded());
        }
    }

    /** Reads the files of one member. */
    static RaftGroupOptions read(Path folder, int number)
            throws IOException, GeneralSecurityException {
        Map<InstanceId, String> addresses = new TreeMap<>();
        for (String address : Files.readAllLines(folder.resolve(ADDRESSES))) {
            addresses.put(server(addresses.size()), address);
        }
        var certificates = CertificateFactory.getInstance("X.509");
        X509Certificate own = certificate(certificates, folder.resolve(CERTIFICATE));
        var key =
                KeyFactory.getInstance(own.getPublicKey().getAlgorithm())
                        .generatePrivate(
                                new PKCS8EncodedKeySpec(Files.readAllBytes(folder.resolve(KEY))));
        return new RaftGroupOptions(
                folder.resolve("log"),
                new UUID(0, 1),
                server(number),
                addresses,
                true,
                new MemberCertificate(
                        key, own, certificate(certificates, folder.resolve(AUTHORITY))),
                0);
    }

    private static X509Certificate certificate(CertificateFactory certificates, Path file)
            throws IOException, GeneralSecurityException {
        return (X509Certificate)
                certificates.generateCertificate(
                        new ByteArrayInputStream(Files.readAllBytes(file)));
    }
}
