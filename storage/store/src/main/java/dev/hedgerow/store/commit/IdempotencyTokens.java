package dev.hedgerow.store.commit;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store.Outcome;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions.Token;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.log.StorageFormat;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Exactly-once effects under retries. A transaction reads its token before the function runs and
 * writes it atomically with the effect, so two attempts with one token conflict, and the later one
 * returns the recorded result.
 */
public final class IdempotencyTokens {
    private static final Subspace TOKENS = new Subspace(1, "tokens");

    private final Clock clock;

    IdempotencyTokens(Clock clock) {
        this.clock = clock;
    }

    private static Tuple keyOf(Token token) {
        return Tuple.of(token.home().bytes(), token.text());
    }

    /** The home key of a token; empty for the key of another row. */
    public static Optional<Key> home(Key key) {
        return key.subspace() == TOKENS.number()
                ? Optional.of(Key.wrap(key.tuple().bytes(0)))
                : Optional.empty();
    }

    /** The tokens whose home is in the range. */
    public static KeyRange withHomeIn(KeyRange homes) {
        return new KeyRange(
                TOKENS.key((Object) homes.from().bytes()), TOKENS.key((Object) homes.to().bytes()));
    }

    /** The keys of all rows that are no tokens. */
    public static KeyRange otherKeys() {
        return new KeyRange(KeyRange.all(TOKENS).to(), Key.wrap(new byte[] {-1, -1, -1, -1}));
    }

    public static boolean isToken(byte[] storedKey) {
        return StorageFormat.subspace(storedKey) == TOKENS.number();
    }

    /**
     * Whether a stored token can be deleted: it was written before {@code written}, and its
     * validity has ended according to the newest timestamp.
     */
    public static boolean isOver(
            byte[] storedKey, byte[] stored, CommitTimestamp written, CommitTimestamp newest) {
        if (StorageFormat.isDeleted(stored) || StorageFormat.stamp(storedKey).isAfter(written)) {
            return false;
        }
        long born = Tuple.decode(StorageFormat.payload(stored)).number(2);
        return Instant.ofEpochMilli(born).plus(Token.VALID).isBefore(newest.instant());
    }

    /** The outcome of the transaction with the token. Fails if the token is too old or too new. */
    <T extends @Nullable Object> Optional<Outcome<T>> find(Transaction transaction, Token token) {
        var now = clock.instant();
        if (token.born().isAfter(now.plus(Token.AHEAD_MAX))
                || token.born().plus(Token.VALID).isBefore(now)) {
            throw HedgerowException.of(
                    Failure.TOKEN_EXPIRED,
                    "The idempotency key is expired or from the future: it was created at %s, and the time is %s; send a new one"
                            .formatted(token.born(), now));
        }
        return transaction
                .get(Key.of(TOKENS, keyOf(token)))
                .map(Reader.Entry::tuple)
                .map(row -> new Outcome.Replayed<>(row.bytes(1), row.stamp(0)));
    }

    void write(TransactionAttempt transaction, Token token) {
        transaction.putVersionstamped(
                TOKENS,
                keyOf(token),
                Tuple.of(
                        Tuple.COMMIT_STAMP,
                        transaction.setIdempotentResult(),
                        token.born().toEpochMilli()));
    }
}
