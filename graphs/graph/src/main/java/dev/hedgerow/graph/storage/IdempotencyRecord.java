package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Tuple;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Optional;

/**
 * The stored result of a write with an idempotency key. A repeated request gets it.
 *
 * @param unchanged the head, if the request changed nothing and has no commit
 */
public record IdempotencyRecord(byte[] digest, Counts counts, Optional<CommitTimestamp> unchanged) {
    public byte[] encode() {
        return Tuple.of(digest, CommitCodec.encode(counts), unchanged.orElse(null)).encode();
    }

    /** Decodes the record of an equal request. Fails with TOKEN_REUSED for a different one. */
    public static IdempotencyRecord decode(byte[] receipt, byte[] digest) {
        Tuple row = Tuple.decode(receipt);
        if (!Arrays.equals(row.bytes(0), digest)) {
            throw HedgerowException.of(
                    Failure.TOKEN_REUSED,
                    Failure.TOKEN_REUSED.sentence() + ": send a new key with a new request");
        }
        return new IdempotencyRecord(
                digest,
                CommitCodec.decodeCounts(row.tuple(1)),
                row.isNull(2) ? Optional.empty() : Optional.of(row.stamp(2)));
    }

    /** The outcome of the first request; fails like {@link #decode}. */
    public static WriteOutcome.Committed committed(
            byte[] receipt, byte[] digest, CommitTimestamp commit) {
        IdempotencyRecord first = decode(receipt, digest);
        return new WriteOutcome.Committed(first.unchanged().orElse(commit), first.counts(), true);
    }

    public static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The digest of the text forms of the parts. */
    public static byte[] digestOf(Object... parts) {
        MessageDigest digest = newDigest();
        for (Object part : parts) {
            update(digest, part);
        }
        return digest.digest();
    }

    /** The digest of a statement that computed its rows. */
    public static byte[] digestOfStatement(String branch, String text) {
        return digestOf("statement " + branch, text);
    }

    public static void update(MessageDigest digest, Object part) {
        digest.update(part.toString().getBytes(StandardCharsets.UTF_8));
        digest.update((byte) 0);
    }
}
