package dev.hedgerow.imports.graph;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Maps the ids of a graph file to UUIDs, the same ones in each import. Not thread-safe.
 *
 * <p>A text gets a name-based UUID of version 3 (RFC 9562, section 5.3). Most files number their
 * nodes, and a number is added to the UUID of its scope's zero instead. Such UUIDs need no hash,
 * keep the order of the file, and share a prefix that the store compresses.
 */
final class EntityIds {

    /** A sum with so many digits cannot carry into the variant of the UUID. */
    private static final int DIGITS_MAX = 18;

    private final MessageDigest md5;

    /** The latest scopes. A file of relationships alternates between two. */
    private final @Nullable Scope[] scopes = new Scope[4];

    private final UUID firstRelationship;
    private int replaced;

    private record Scope(String prefix, UUID zero) {}

    EntityIds() {
        try {
            md5 = MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
        firstRelationship = hashed("\0relationship\0" + 0);
    }

    /** The UUID of a node whose id is plain or {@link GraphSink#scoped}. */
    UUID node(String id) {
        int begin = id.lastIndexOf('\0') + 1;
        long number = number(id, begin);
        return number < 0 ? hashed(id) : plus(zero(id, begin), number);
    }

    /** The UUID of the relationship at a position in the files, from 0. */
    UUID relationship(long position) {
        return plus(firstRelationship, position);
    }

    /**
     * The rest of an id as a number, or -1. A leading zero makes another id, so it is no number.
     */
    private static long number(String id, int begin) {
        int digits = id.length() - begin;
        if (digits == 0 || digits > DIGITS_MAX || (digits > 1 && id.charAt(begin) == '0')) {
            return -1;
        }
        long number = 0;
        for (int i = begin; i < id.length(); i++) {
            int digit = id.charAt(i) - '0';
            if (digit < 0 || digit > 9) {
                return -1;
            }
            number = 10 * number + digit;
        }
        return number;
    }

    private UUID zero(String id, int begin) {
        for (Scope scope : scopes) {
            if (scope != null
                    && scope.prefix().length() == begin
                    && id.startsWith(scope.prefix())) {
                return scope.zero();
            }
        }
        String prefix = id.substring(0, begin);
        var scope = new Scope(prefix, hashed(prefix + 0));
        replaced = (replaced + 1) % scopes.length;
        scopes[replaced] = scope;
        return scope.zero();
    }

    private static UUID plus(UUID zero, long number) {
        return new UUID(
                zero.getMostSignificantBits(),
                (zero.getLeastSignificantBits() & ~(1L << 61)) + number);
    }

    private UUID hashed(String name) {
        var hash = ByteBuffer.wrap(md5.digest(name.getBytes(StandardCharsets.UTF_8)));
        return new UUID(
                (hash.getLong() & ~0xF000L) | 0x3000L,
                (hash.getLong() & (-1L >>> 2)) | Long.MIN_VALUE);
    }
}
