package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An access token.
 *
 * @param token the secret. Only the first response to the request contains it.
 * @param right {@code write} includes {@code read}. {@code administer} includes both, and the
 *     deletion of graphs and the administration of tokens.
 * @param graphs the graphs that the token sees, as far as they exist. Absent: all graphs.
 * @param queries the stored queries to which the token is limited. Absent: it is not limited.
 */
public record Token(
        String id,
        Optional<String> token,
        String name,
        String tenant,
        @Constraint(oneOf = {"read", "write", "administer"}) String right,
        Optional<List<String>> graphs,
        Optional<String> branches,
        Optional<List<String>> queries,
        String issuer,
        Instant createdAt,
        Optional<Instant> expiresAt) {
    /** A page of tokens. {@code next} is the position of the next page, empty on the last one. */
    @SchemaName("TokenPage")
    public record Page(List<Token> tokens, Optional<String> next) {}

    /**
     * A revoked token.
     *
     * @param unconfirmed nodes that did not confirm the revocation. They refuse the token after
     *     {@code registry-grace} at the latest.
     */
    @SchemaName("RevokedToken")
    public record Revoked(String id, String name, Optional<List<String>> unconfirmed) {}

    /**
     * A namespace of graphs and tokens.
     *
     * @param token the secret of a new administrator. Only the first response to the request
     *     contains it.
     */
    public record Tenant(String name, long graphs, Optional<String> token) {}

    /** A page of tenants. {@code next} is the position of the next page, empty on the last one. */
    public record TenantPage(List<Tenant> tenants, Optional<String> next) implements Paged {}

    /** A request to create a tenant. */
    public record CreateTenant(String name) {}

    /**
     * The caller and its permissions.
     *
     * @param right {@code write} includes {@code read}. {@code administer} includes both, and the
     *     deletion of graphs and the administration of tokens.
     */
    public record Self(
            String name,
            String tenant,
            @Constraint(oneOf = {"read", "write", "administer"}) String right,
            Optional<List<String>> graphs,
            Optional<String> branches,
            Optional<List<String>> queries) {}

    /** A session of a browser, whose secret is only in its cookie. */
    public record Session(Instant expiresAt) {}

    /**
     * A request to create a token.
     *
     * @param name the actor of commits and operations
     * @param right {@code write} includes {@code read}. {@code administer} includes both, and the
     *     deletion of graphs and the administration of tokens.
     * @param graphs names or ids of graphs, or patterns in which an asterisk stands for any
     *     characters. The token sees only these. Default: all graphs. An empty list means none.
     * @param branches the prefix of branches that the token can write, such as {@code agent/}, or
     *     one name followed by {@code $}. Default: all branches. An empty text means none.
     * @param queries names of stored queries. The token can then only run these, on its {@code
     *     graphs}, with their text of {@code main}. A mutation also needs the right {@code write}.
     * @param validSeconds default: never expires
     */
    public record CreateToken(
            @Constraint(min = 1, max = 128) String name,
            @Constraint(oneOf = {"read", "write", "administer"}) Optional<String> right,
            @Constraint(max = 100) Optional<List<String>> graphs,
            Optional<String> branches,
            @Constraint(max = 1000) Optional<List<String>> queries,
            @Constraint(min = 1, max = 315_360_000) Optional<Long> validSeconds) {}

    /** A request to sign in, with either a one-time code or an access token. */
    public record SignIn(Optional<String> code, Optional<String> token) {}
}
