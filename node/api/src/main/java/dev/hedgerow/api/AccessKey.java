package dev.hedgerow.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An access key for the DynamoDB API.
 *
 * @param secret only in the response that creates the key
 */
public record AccessKey(
        String id,
        Optional<String> secret,
        String name,
        List<String> tables,
        List<String> actions,
        String issuer,
        Instant createdAt,
        Optional<Instant> expiresAt) {
    /**
     * A page of access keys. {@code next} is the position of the next page, empty on the last one.
     */
    public record Page(List<AccessKey> keys, Optional<String> next) {}

    /** A revoked key. */
    public record Revoked(String id, String name) {}
}
