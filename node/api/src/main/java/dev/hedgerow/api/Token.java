package dev.hedgerow.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An access token.
 *
 * @param token the secret, only in the response that creates the token
 * @param graphs the graphs that it sees; all when absent
 */
public record Token(
        String id,
        Optional<String> token,
        String name,
        String tenant,
        String right,
        Optional<List<String>> graphs,
        Optional<String> branches,
        String issuer,
        Instant createdAt,
        Optional<Instant> expiresAt) {
    /** A page of tokens. {@code next} is the position of the next page, empty on the last one. */
    public record Page(List<Token> tokens, Optional<String> next) {}

    /** A revoked token. */
    public record Revoked(String id, String name) {}

    /** The caller and its permissions. */
    public record Self(
            String name,
            String tenant,
            String right,
            Optional<List<String>> graphs,
            Optional<String> branches) {}

    /** A session of a browser, whose secret is only in its cookie. */
    public record Session(Instant expiresAt) {}
}
