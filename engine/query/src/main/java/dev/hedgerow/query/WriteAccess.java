package dev.hedgerow.query;

import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.Optional;

/** Decides whether a caller may change a branch. It is called only for queries that do. */
@FunctionalInterface
public interface WriteAccess {
    /** Refuses all changes. */
    WriteAccess NONE =
            branch -> {
                throw HedgerowException.of(
                        Failure.FORBIDDEN,
                        "The query changes the branch '%s', but only reads are allowed here."
                                .formatted(branch));
            };

    /**
     * What the commit of a query says about its author.
     *
     * @throws dev.hedgerow.kernel.HedgerowException FORBIDDEN
     */
    Author allow(String branch);

    /**
     * The author of a commit.
     *
     * @param policy of its commits
     * @param message at most 4,096 characters, may be empty
     * @param act what the key is bound to, in place of the statement and its parameters
     */
    record Author(
            CommitPolicy policy,
            String actor,
            String message,
            Optional<IdempotencyKey> idempotencyKey,
            Optional<String> act) {
        /** An author whose key is bound to the statement and its parameters. */
        public Author(
                CommitPolicy policy,
                String actor,
                String message,
                Optional<IdempotencyKey> idempotencyKey) {
            this(policy, actor, message, idempotencyKey, Optional.empty());
        }
    }
}
