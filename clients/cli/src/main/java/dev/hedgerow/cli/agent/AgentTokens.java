package dev.hedgerow.cli.agent;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.Token;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The tokens with which an agent acts for the person of {@code hedgerow auth login}. The person
 * owns them, so they neither administer nor approve. They are short-lived, because a process that
 * is killed cannot revoke its token.
 */
final class AgentTokens {
    private static final Duration VALID = Duration.ofHours(2);

    /** A call that has begun with a token has the rest of its validity to end. */
    private static final Duration USED = Duration.ofHours(1);

    private final Session session;
    private final String name;
    private final Optional<String> branches;
    private final Optional<String> memory;
    private final ReentrantLock lock = new ReentrantLock();
    private @Nullable Token token;
    private Instant renewal = Instant.MIN;

    /**
     * @param branches by default {@code agent/USER/}, as with OAuth
     * @param memory the graph to whose memory they are limited
     */
    AgentTokens(Session session, String name, Optional<String> branches, Optional<String> memory) {
        this.memory = memory;
        this.session = session;
        this.name = name;
        this.branches = branches;
    }

    /** The secret of a valid token. */
    String current() {
        if (!session.isSignedIn()) {
            throw HedgerowException.of(
                    Failure.UNAUTHENTICATED,
                    "The user of this agent has signed out: use 'hedgerow auth login' again");
        }
        lock.lock();
        try {
            // the wall clock goes on while a laptop sleeps
            Instant now = session.environment().clock().instant();
            if (token == null || now.isAfter(renewal)) {
                token = create();
                renewal = now.plus(USED);
            }
            return token.token().orElseThrow();
        } finally {
            lock.unlock();
        }
    }

    private Token create() {
        String prefix =
                branches.orElseGet(() ->
                        "agent/%s/"
                                .formatted(
                                        session.server()
                                                .call(AccessEndpoints.SHOW_OWN_TOKEN)
                                                .name()));
        Token created =
                session.server()
                        .call(
                                AccessEndpoints.CREATE_TOKEN,
                                Token.CreateToken.ofAgent(
                                        name,
                                        Optional.of(prefix),
                                        memory,
                                        Optional.of(VALID.toSeconds())));
        if (created.token().isEmpty()) {
            throw HedgerowException.of(
                    Failure.UNAVAILABLE, "The response with the agent's token was lost: try again");
        }
        return created;
    }

    /** Revokes the present token, if the server and the login still allow that. */
    void revoke() {
        lock.lock();
        try {
            if (token != null) {
                var _ =
                        session.server()
                                .call(
                                        AccessEndpoints.REVOKE_TOKEN,
                                        new AccessEndpoints.OfToken(token.id()));
            }
        } catch (ClientException | HedgerowException _) {
            // it expires soon
        } finally {
            token = null;
            lock.unlock();
        }
    }
}
