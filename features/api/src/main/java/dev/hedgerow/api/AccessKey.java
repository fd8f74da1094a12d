package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An access key for the DynamoDB API.
 *
 * @param secret the secret key; only the first response to the request contains it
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
    @SchemaName("KeyPage")
    public record Page(List<AccessKey> keys, Optional<String> next) implements Paged {}

    /** A revoked key. */
    @SchemaName("RevokedKey")
    public record Revoked(String id, String name) {}

    /**
     * A request to create a key.
     *
     * @param name the holder of the key
     * @param tables names of tables, or prefixes followed by {@code *}. Default: all tables. An
     *     empty list means none.
     * @param actions actions of DynamoDB, or {@code read}, {@code write} and {@code admin}.
     *     Default: {@code read}. An empty list means none.
     * @param validSeconds the lifetime in seconds; default: never expires
     */
    public record CreateKey(
            @Constraint(min = 1, max = 64, pattern = "^[A-Za-z0-9_+=,.@-]+$") String name,
            @Constraint(max = 100) Optional<List<String>> tables,
            @Constraint(max = 100) Optional<List<String>> actions,
            @Constraint(min = 1, max = 315_360_000) Optional<Long> validSeconds) {}
}
