package dev.hedgerow.cluster;

import dev.hedgerow.cluster.tls.Pem;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.PrivateFolders;
import dev.hedgerow.raft.MemberCertificate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/**
 * The folder {@code cluster} in the data folder of a server. The settings are written last, so a
 * folder without them belongs to a single server.
 */
final class ClusterFolder {
    private static final String SETTINGS = "cluster.json";
    private static final String KEY = "member.key";
    private static final String CERTIFICATE = "member.pem";
    private static final String AUTHORITY = "authority.pem";
    private static final String FOR_CLIENTS = "clients.pem";
    private static final String SECRET = "secret";
    private static final String COPIED = "copied";
    private static final String SOURCE = "source.json";
    private static final String REPLACED = "replaced.json";
    private static final String RENEWAL = "renewal.json";
    private static final int SECRET_BYTES = 32;

    private final Path folder;

    ClusterFolder(Path data) {
        folder = data.resolve("cluster");
    }

    /** The folder of this server's log. */
    Path log() {
        return folder.resolve("log");
    }

    Optional<ClusterSettings> settings() {
        return json(SETTINGS, ClusterSettings.class);
    }

    private <T> Optional<T> json(String name, Class<T> type) {
        Path file = folder.resolve(name);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(Json.read(read(name), type));
        } catch (JacksonException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.CORRUPT,
                    "%s is corrupt; remove this member from the cluster, and let it join again with an empty data directory, or restore a backup"
                            .formatted(file));
        }
    }

    /**
     * Writes all files.
     *
     * @param secret encrypts the key of the authority in the store
     */
    void write(ClusterSettings settings, MemberCertificate certificate, byte[] secret) {
        writeSecret(secret);
        write(KEY, Pem.key(certificate.key()));
        write(CERTIFICATE, Pem.certificate(certificate.certificate()));
        write(AUTHORITY, Pem.certificate(certificate.authority()));
        write(settings);
    }

    Path path() {
        return folder;
    }

    void write(ClusterSettings settings) {
        DurableFiles.write(folder.resolve(SETTINGS), Json.write(settings));
    }

    /** The redo record of a change of two files. */
    private record Renewal(String key, String certificate) {}

    /** Replaces key and certificate atomically. */
    void replace(MemberCertificate next) {
        var renewal = new Renewal(Pem.key(next.key()), Pem.certificate(next.certificate()));
        DurableFiles.write(folder.resolve(RENEWAL), Json.write(renewal));
        write(KEY, renewal.key());
        write(CERTIFICATE, renewal.certificate());
        DurableFiles.delete(folder.resolve(RENEWAL));
    }

    Instant certified() {
        return Instant.ofEpochMilli(folder.resolve(CERTIFICATE).toFile().lastModified());
    }

    MemberCertificate certificate() {
        Renewal own =
                json(RENEWAL, Renewal.class)
                        .orElseGet(() -> new Renewal(text(KEY), text(CERTIFICATE)));
        return new MemberCertificate(
                Pem.key(own.key()),
                Pem.certificate(own.certificate()),
                Pem.certificate(text(AUTHORITY)));
    }

    /** The file with certificate and key for the ports of clients. */
    Path forClients() {
        return folder.resolve(FOR_CLIENTS);
    }

    void write(ServerCertificate certificate) {
        write(FOR_CLIENTS, certificate.pem());
    }

    void writeSecret(byte[] secret) {
        DurableFiles.make(folder);
        var _ = PrivateFolders.make(folder);
        DurableFiles.write(folder.resolve(SECRET), secret);
    }

    byte[] secretOrNew() {
        if (!Files.exists(folder.resolve(SECRET)) && settings().isEmpty()) {
            var secret = new byte[SECRET_BYTES];
            new SecureRandom().nextBytes(secret);
            writeSecret(secret);
        }
        return secret();
    }

    byte[] secret() {
        return read(SECRET);
    }

    /** Whether this server has a complete copy of the store. */
    boolean isCopied() {
        return Files.exists(folder.resolve(COPIED));
    }

    /** The member that gave the newest copy. */
    Optional<StoreDownload.Source> source() {
        return json(SOURCE, StoreDownload.Source.class);
    }

    void write(StoreDownload.Source source) {
        DurableFiles.write(folder.resolve(SOURCE), Json.write(source));
    }

    /** What the store had before a copy began to replace it. */
    Optional<StoreDownload.Replaced> replaced() {
        return json(REPLACED, StoreDownload.Replaced.class);
    }

    void write(StoreDownload.Replaced replaced) {
        DurableFiles.write(folder.resolve(REPLACED), Json.write(replaced));
    }

    void setCopied(boolean copied) {
        if (copied) {
            DurableFiles.make(folder);
            var _ = PrivateFolders.make(folder);
            DurableFiles.write(folder.resolve(COPIED), new byte[0]);
        } else {
            DurableFiles.delete(folder.resolve(COPIED));
        }
    }

    private void write(String name, String text) {
        DurableFiles.write(folder.resolve(name), text.getBytes(StandardCharsets.US_ASCII));
    }

    private String text(String name) {
        return new String(read(name), StandardCharsets.US_ASCII);
    }

    private byte[] read(String name) {
        try {
            return Files.readAllBytes(folder.resolve(name));
        } catch (IOException e) {
            throw HedgerowException.ofFile(
                    e, "file %s could not be read".formatted(folder.resolve(name)));
        }
    }
}
