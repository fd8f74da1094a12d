package dev.hedgerow.core.route;

import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import dev.hedgerow.store.Tuple;
import java.util.Optional;
import java.util.function.Function;

/**
 * Executes an action at most once per idempotency key (IETF draft "The Idempotency-Key HTTP Header
 * Field"). The action's transaction also records its name and result, which a retry gets instead.
 */
public final class IdempotentExecutor {
    private static final Subspace SERVICE = new Subspace(20, "service");

    private final Store store;
    private final AccessTokens tokens;
    private final Environment environment;
    private final Optional<GraphId> graph;

    public IdempotentExecutor(Store store, AccessTokens tokens, Environment environment) {
        this(store, tokens, environment, Optional.empty());
    }

    private IdempotentExecutor(
            Store store, AccessTokens tokens, Environment environment, Optional<GraphId> graph) {
        this.graph = graph;
        this.store = store;
        this.tokens = tokens;
        this.environment = environment;
    }

    /**
     * Executes the action, or returns the result of the earlier request with the same key.
     *
     * @param act identifies the action and its arguments
     * @param work returns the result as text
     * @throws HedgerowException TOKEN_REUSED if the key was used for another action; those of
     *     {@link AccessTokens#requireNotRevoked}
     */
    public IdempotentResult execute(
            Principal principal,
            Optional<String> key,
            String act,
            Function<Transaction, String> work) {
        Store.Outcome<String> outcome =
                store.transact(
                        options(principal, key),
                        tx -> {
                            // the body of a request can have been held back
                            tokens.requireNotRevoked(tx, principal);
                            String result = work.apply(tx);
                            tx.setIdempotentResult(receipt(act, result));
                            return result;
                        });
        return switch (outcome) {
            case Store.Outcome.Committed<String>(String result, _) ->
                    new IdempotentResult(result, false);
            case Store.Outcome.Replayed<String>(byte[] receipt, _) ->
                    new IdempotentResult(readResult(receipt, act), true);
        };
    }

    /** Executes the action of a handler, with the caller and the idempotency key of its call. */
    public IdempotentResult execute(Call call, String act, Function<Transaction, String> work) {
        return execute(call.principal(), call.key(), act, work);
    }

    /**
     * Returns the executor for actions on one graph. Their keys move with it, and its seal rejects
     * them.
     */
    public IdempotentExecutor of(GraphId id) {
        return new IdempotentExecutor(store, tokens, environment, Optional.of(id));
    }

    /** The result of the first request with the key. */
    public Optional<String> previousResult(Principal principal, Optional<String> key, String act) {
        return stored(principal, key).map(receipt -> readResult(receipt, act));
    }

    /** Returns the result of whichever action has used the key. */
    public Optional<String> anyResult(Principal principal, String key) {
        return stored(principal, Optional.of(key)).map(receipt -> Tuple.decode(receipt).string(1));
    }

    private Optional<byte[]> stored(Principal principal, Optional<String> key) {
        if (key.isEmpty()) {
            return Optional.empty();
        }
        try {
            Store.Outcome<String> outcome =
                    store.transact(
                            options(principal, key),
                            _ -> {
                                throw new NotYet();
                            });
            return outcome instanceof Store.Outcome.Replayed<String>(byte[] receipt, _)
                    ? Optional.of(receipt)
                    : Optional.empty();
        } catch (NotYet e) {
            return Optional.empty();
        }
    }

    /** The function of a transaction has run, so the key was not used before. */
    private static final class NotYet extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** The result of an action, and whether an earlier request executed it. */
    public record IdempotentResult(String text, boolean replayed) {}

    /** Options for an action with its own transaction, which must store {@link #receipt}. */
    public TransactionOptions options(Principal principal, Optional<String> key) {
        return principal
                .own(key)
                .map(text ->
                        TransactionOptions.DEFAULT.withToken(
                                new TransactionOptions.Token(
                                        graph.map(id -> Graphs.keys(id).from())
                                                .orElseGet(() ->
                                                        SERVICE.key("once", principal.tenant())),
                                        text,
                                        environment.clock().instant())))
                .orElse(TransactionOptions.DEFAULT);
    }

    /** Converts the caller's key for a commit, which the graph layer makes at most once. */
    public Optional<IdempotencyKey> commitKey(Principal principal, Optional<String> key) {
        return principal
                .own(key)
                .map(text -> new IdempotencyKey(text, environment.clock().instant()));
    }

    public static byte[] receipt(String act, String result) {
        return Tuple.of(Digests.sha256(act), result).encode();
    }

    /** Reads the stored result of an equal request. */
    public static String readResult(byte[] receipt, String act) {
        Tuple row = Tuple.decode(receipt);
        if (!java.util.Arrays.equals(row.bytes(0), Digests.sha256(act))) {
            throw HedgerowException.of(
                    Failure.TOKEN_REUSED,
                    Failure.TOKEN_REUSED.sentence() + ": send a new key with a new request");
        }
        return row.string(1);
    }
}
