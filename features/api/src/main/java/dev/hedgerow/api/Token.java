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
 * @param memoryOnly whether it can only use its graph as a memory. Absent: it is not limited.
 * @param scope the scope of that memory to which it is bound
 * @param unmask whether it was given the right to read hidden properties
 * @param name the actor of its commits: {@code USER via NAME} if a user owns it, and with the
 *     suffix {@code .scope-DIGEST} if it is bound
 * @param suspended present if the token has come from a backup, and is not resumed yet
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
        Optional<Boolean> memoryOnly,
        Optional<String> scope,
        Optional<Boolean> unmask,
        String issuer,
        Instant createdAt,
        Optional<Instant> expiresAt,
        Optional<Boolean> suspended) {
    /** A page of tokens. {@code next} is the position of the next page, empty on the last one. */
    @SchemaName("TokenPage")
    public record Page(List<Token> tokens, Optional<String> next) implements Paged {}

    /**
     * A revoked token.
     *
     * @param unconfirmed servers that did not confirm the revocation. They reject the token after
     *     {@code token-cache-grace} at the latest.
     */
    @SchemaName("RevokedToken")
    public record Revoked(String id, String name, Optional<List<String>> unconfirmed) {}

    /**
     * A request to resume suspended credentials.
     *
     * @param except the ids or names of those that stay suspended. Each must match at least one.
     * @param dryRun only list them
     */
    @SchemaName("ResumeCredentials")
    public record Resume(
            @Constraint(max = 10_000) Optional<List<String>> except, Optional<Boolean> dryRun) {}

    /**
     * The credentials that were suspended.
     *
     * @param resumed those that are valid again, or would be after a dry run
     * @param suspended those that were left out
     */
    @SchemaName("ResumedCredentials")
    public record Resumed(List<Credential> resumed, List<Credential> suspended) {}

    /** A token, a user or an access key, without its secret. */
    @SchemaName("Credential")
    public record Credential(
            @Constraint(oneOf = {"token", "user", "key"}) String kind,
            String id,
            String name,
            String tenant,
            Instant createdAt) {}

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
     *     deletion of graphs and the administration of tokens. Of a user, the highest on any graph.
     * @param scope the memory scope to which the token is bound
     * @param unmask whether the token was given the right to read hidden properties
     * @param user who has signed in, or owns the token
     * @param grants the grants of that user
     */
    public record Self(
            String name,
            String tenant,
            @Constraint(oneOf = {"read", "write", "administer"}) String right,
            Optional<List<String>> graphs,
            Optional<String> branches,
            Optional<List<String>> queries,
            Optional<Boolean> memoryOnly,
            Optional<String> scope,
            Optional<Boolean> unmask,
            Optional<String> user,
            Optional<List<Grant>> grants) {}

    /**
     * What a rule of the policy allows a user.
     *
     * @param graphs patterns of graph names
     * @param branches patterns of branch names; they restrict only writes
     * @param queries the stored queries that the action {@code run} allows
     */
    public record Grant(
            String rule,
            List<String> actions,
            List<String> graphs,
            List<String> branches,
            List<String> queries) {}

    /**
     * A session of a browser.
     *
     * @param secret the value of the header {@code Hedgerow-Session}; absent when the session ends
     */
    public record Session(Instant expiresAt, Optional<String> secret) {}

    /** The secret of a sign-in link. */
    public record SignInCode(String code) {}

    /**
     * A request to create a token.
     *
     * @param name the actor of commits and operations
     * @param right {@code write} includes {@code read}. {@code administer} includes both, and the
     *     deletion of graphs and the administration of tokens.
     * @param graphs names or ids of graphs, or patterns in which an asterisk stands for any
     *     characters. The token sees only these. Default: all graphs. An empty list means none.
     * @param branches the prefix of branches that the token can write, such as {@code agent/}, or
     *     one name followed by {@code $}. Default: all branches. An empty string means none.
     * @param queries names of stored queries. The token can then only run these, on its {@code
     *     graphs}, with their text of {@code main}. A mutation also needs the right {@code write}.
     * @param memory the name or id of a graph. The token can then call only the endpoints and the
     *     tools of this memory, and has the right {@code write} by default. It takes no {@code
     *     graphs} or {@code queries}.
     * @param scope binds a token for a {@code memory} to this scope, such as the id of an end user.
     *     It then reads that scope and global data, and changes only that scope, on its own
     *     standing branch.
     * @param validSeconds the lifetime in seconds; required for a user's token. Default: never
     *     expires.
     * @param ownerless whether an administrator who has signed in creates a token that is
     *     independent of users. Otherwise it has at most the current grants of its owner, and never
     *     approves.
     * @param unmask whether it reads hidden properties, as administrators do. A user's token also
     *     needs the user to have that right.
     */
    public record CreateToken(
            @Constraint(min = 1, max = 128) String name,
            @Constraint(oneOf = {"read", "write", "administer"}) Optional<String> right,
            @Constraint(max = 100) Optional<List<String>> graphs,
            Optional<String> branches,
            @Constraint(max = 1000) Optional<List<String>> queries,
            @Constraint(min = 1, max = 315_360_000) Optional<Long> validSeconds,
            Optional<Boolean> ownerless,
            Optional<String> memory,
            @Constraint(min = 1, max = 200) Optional<String> scope,
            Optional<Boolean> unmask) {
        public CreateToken(
                String name,
                Optional<String> right,
                Optional<List<String>> graphs,
                Optional<String> branches,
                Optional<List<String>> queries,
                Optional<Long> validSeconds) {
            this(
                    name,
                    right,
                    graphs,
                    branches,
                    queries,
                    validSeconds,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
        }

        /**
         * For an agent that writes some branches.
         *
         * @param memory the graph to whose memory it is limited
         */
        public static CreateToken ofAgent(
                String name,
                Optional<String> branches,
                Optional<String> memory,
                Optional<Long> validSeconds) {
            return new CreateToken(
                    name,
                    Optional.of("write"),
                    Optional.empty(),
                    branches,
                    Optional.empty(),
                    validSeconds,
                    Optional.empty(),
                    memory,
                    Optional.empty(),
                    Optional.empty());
        }
    }

    /**
     * A request to sign in, with a one-time code, an access token, or the name and password of a
     * user.
     */
    public record SignIn(
            Optional<String> code,
            Optional<String> token,
            Optional<String> user,
            Optional<String> password) {
        @Override
        public String toString() {
            return "SignIn[]";
        }
    }
}
