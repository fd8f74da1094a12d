package dev.hedgerow.service;

import java.util.Optional;

/**
 * The authenticated caller of a request.
 *
 * @param token id of the access token
 * @param account id of the token whose quotas apply: its own, or that from which a session is
 *     derived
 * @param actor the name in commits and operations
 * @param tenant whose graphs the caller can access
 * @param scope the accessible part of the tenant
 */
public record Principal(
        String token, String account, String actor, String tenant, AccessLevel right, Scope scope) {
    /**
     * The idempotency key in its stored form. It belongs to the token, so two tokens can use the
     * same key independently.
     */
    public Optional<String> own(Optional<String> key) {
        return key.map(text -> token + ":" + text);
    }
}
