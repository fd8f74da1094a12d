package dev.hedgerow.cluster;

import dev.hedgerow.cluster.tls.Pem;
import dev.hedgerow.cluster.upkeep.KeyRotation;
import dev.hedgerow.cluster.upkeep.Upkeep;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.raft.CertificateAuthority;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions.SharedRetention;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The rows of a cluster: join tokens, removed servers, and the encrypted key of the authority. Its
 * secret is in the files of every server, so a backup of the store alone does not reveal the key.
 */
final class ClusterRecords {
    private static final Subspace CLUSTER = Upkeep.ROWS;
    private static final Key AUTHORITY = CLUSTER.key("authority");
    private static final String TOKEN = "token";
    private static final String REMOVED = "removed";
    private static final String CIPHER = "AES/GCM/NoPadding";
    private static final int IV_BYTES = 12;
    private static final int TAG_BITS = 128;

    private final Store store;
    private final byte[] secret;
    private final Ids ids;

    /**
     * @param secret 32 bytes that all servers have
     */
    ClusterRecords(Store store, byte[] secret, Ids ids) {
        this.store = store;
        this.secret = secret.clone();
        this.ids = ids;
    }

    Store store() {
        return store;
    }

    /**
     * Stores the rows of a new cluster. A store from a backup can have those of another one.
     *
     * @param retention empty to keep that of the earlier cluster, or else to take it from the first
     *     start
     */
    void found(CertificateAuthority authority, Optional<Duration> retention) {
        byte[] encrypted = encrypt(authority.key().getEncoded());
        var _ =
                store.transact(tx -> {
                    for (String kind : List.of(TOKEN, REMOVED, KeyRotation.KEY)) {
                        tx.stream(KeyRange.prefix(CLUSTER, Tuple.of(kind)))
                                .forEach(row -> tx.delete(row.key()));
                    }
                    retention.ifPresent(days -> SharedRetention.write(tx, days));
                    tx.put(AUTHORITY, Tuple.of(encrypted));
                    return AUTHORITY;
                });
    }

    /** The authority with this certificate. */
    CertificateAuthority authority(X509Certificate certificate) {
        try (var now = store.snapshot()) {
            byte[] encrypted = now.get(AUTHORITY).orElseThrow().tuple().bytes(0);
            return new CertificateAuthority(Pem.key(decrypt(encrypted)), certificate);
        }
    }

    private byte[] encrypt(byte[] text) {
        var iv = new byte[IV_BYTES];
        new SecureRandom().nextBytes(iv);
        byte[] encrypted = crypt(Cipher.ENCRYPT_MODE, iv, text);
        return ByteBuffer.allocate(IV_BYTES + encrypted.length).put(iv).put(encrypted).array();
    }

    private byte[] decrypt(byte[] stored) {
        return crypt(
                Cipher.DECRYPT_MODE,
                Arrays.copyOf(stored, IV_BYTES),
                Arrays.copyOfRange(stored, IV_BYTES, stored.length));
    }

    private byte[] crypt(int mode, byte[] iv, byte[] text) {
        try {
            Cipher cipher = Cipher.getInstance(CIPHER);
            cipher.init(mode, new SecretKeySpec(secret, "AES"), new GCMParameterSpec(TAG_BITS, iv));
            return cipher.doFinal(text);
        } catch (GeneralSecurityException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.CORRUPT,
                    "Cannot decrypt the key of the cluster's certificate authority with this server's secret; the file cluster/secret must be the same on all members");
        }
    }

    /** Creates a token, and deletes those that have expired. */
    JoinToken createToken(X509Certificate authority, Duration valid) {
        var random = new byte[JoinToken.SECRET_BYTES];
        new SecureRandom().nextBytes(random);
        var token = new JoinToken(ids.body(), random, JoinToken.fingerprint(authority));
        return store.transact(tx -> {
            long now = store.time().toEpochMilli();
            for (Reader.Entry entry : tx.stream(KeyRange.prefix(CLUSTER, Tuple.of(TOKEN)))) {
                if (entry.tuple().number(1) < store.expiryTime().toEpochMilli()) {
                    tx.delete(entry.key());
                }
            }
            tx.put(
                    CLUSTER.key(TOKEN, token.id()),
                    Tuple.of(token.secret(), now + valid.toMillis(), ""));
            return token;
        });
    }

    /**
     * Uses the token of a request. The same server can repeat its request.
     *
     * @throws HedgerowException UNAUTHENTICATED if the token is unknown, expired, or was used by
     *     another server
     */
    void useToken(JoinRequest request) {
        var _ =
                store.transact(tx -> {
                    useToken(tx, request);
                    return request;
                });
    }

    private void useToken(Transaction tx, JoinRequest request) {
        Key key = CLUSTER.key(TOKEN, request.token());
        Tuple row = tx.get(key).map(Reader.Entry::tuple).orElseThrow(() -> refused("is unknown"));
        byte[] expected = JoinToken.sign(row.bytes(0), request.signed());
        if (!MessageDigest.isEqual(expected, decode(request.signature()))) {
            throw refused("does not match the request");
        }
        if (row.number(1) < store.time().toEpochMilli()) {
            throw refused("has expired");
        }
        String user = row.string(2);
        if (!user.isEmpty() && !user.equals(request.member())) {
            throw refused("was used by %s".formatted(user));
        }
        tx.put(key, Tuple.of(row.bytes(0), row.number(1), request.member()));
    }

    private static byte[] decode(String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException _) {
            throw refused("does not match the request");
        }
    }

    private static HedgerowException refused(String why) {
        return HedgerowException.of(
                Failure.UNAUTHENTICATED,
                "The join token %s; create another one with 'hedgerow cluster token' on a member"
                        .formatted(why));
    }

    /** Records that a server was removed, so that it cannot be added again. */
    void remove(InstanceId member) {
        var _ =
                store.transact(tx -> {
                    tx.put(CLUSTER.key(REMOVED, member.value()), Tuple.of(true));
                    return member;
                });
    }

    /** The range that changes with {@link #removedHere}. */
    static KeyRange removals() {
        return KeyRange.prefix(CLUSTER, Tuple.of(REMOVED));
    }

    /** The removed servers, as far as this replica has applied them. */
    Set<InstanceId> removedHere() {
        try (var here = store.snapshot(store.lastCommitted())) {
            var removed = new HashSet<InstanceId>();
            here.stream(removals())
                    .forEach(row -> removed.add(new InstanceId(row.key().tuple().string(1))));
            return removed;
        }
    }

    /** As far as this replica has applied it, after {@link #retentionOr}. */
    Duration retention() {
        try (var here = store.snapshot(store.lastCommitted())) {
            return SharedRetention.read(here).orElseThrow();
        }
    }

    /** The retention of the cluster. If it has none yet, it gets this one. */
    Duration retentionOr(Duration first) {
        return store.transact(tx ->
                SharedRetention.read(tx)
                        .orElseGet(() -> {
                            SharedRetention.write(tx, first);
                            return first;
                        }));
    }

    void setRetention(Duration retention) {
        var _ =
                store.transact(tx -> {
                    SharedRetention.write(tx, retention);
                    return retention;
                });
    }

    boolean isRemoved(InstanceId member) {
        try (var now = store.snapshot()) {
            return now.get(CLUSTER.key(REMOVED, member.value())).isPresent();
        }
    }
}
