package dev.hedgerow.dynamodb.item;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.schema.TableCatalog;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.util.Arrays;

/**
 * The idempotency tokens of transactions, each with a digest of its request. They are valid for ten
 * minutes. Each new token deletes a few expired ones, so their number stays small.
 */
public final class TransactionTokens {
    static final Duration KEPT = Duration.ofMinutes(10);

    private static final String TOKEN = "token";
    private static final String EXPIRY = "token expiry";
    private static final int SWEPT = 4;

    private TransactionTokens() {}

    /**
     * Whether the request with this token was executed before. If not, this commit records it.
     *
     * @param expiryMillis the store's expiry time, by which earlier tokens end
     * @throws dev.hedgerow.dynamodb.error.ApiException if the token was used for another request
     */
    public static boolean isDone(
            Transaction tx, String token, byte[] digest, long nowMillis, long expiryMillis) {
        Key key = TableCatalog.TABLES.key(TOKEN, token);
        var earlier = tx.get(key);
        if (earlier.isPresent()) {
            Tuple row = earlier.get().tuple();
            if (row.number(1) > expiryMillis) {
                if (!Arrays.equals(row.bytes(0), digest)) {
                    throw ErrorMessage.TOKEN_MISMATCH.refusal();
                }
                return true;
            }
            tx.delete(expiry(row.number(1), token));
        }
        deleteExpired(tx, expiryMillis);
        long expires = nowMillis + KEPT.toMillis();
        tx.put(key, Tuple.of(digest, expires));
        tx.put(expiry(expires, token), Tuple.of());
        return false;
    }

    private static Key expiry(long expires, String token) {
        return TableCatalog.TABLES.key(EXPIRY, expires, token);
    }

    private static void deleteExpired(Transaction tx, long nowMillis) {
        KeyRange over =
                KeyRange.below(TableCatalog.TABLES, Tuple.of(EXPIRY))
                        .before(TableCatalog.TABLES.key(EXPIRY, nowMillis));
        // concurrent maintenance deletes the same rows, so this read needs no conflict
        for (Entry entry : tx.snapshot().scan(over, SWEPT, Direction.ASCENDING)) {
            String token = entry.key().tuple().string(2);
            tx.delete(entry.key());
            Key key = TableCatalog.TABLES.key(TOKEN, token);
            boolean renewed =
                    tx.get(key).filter(row -> row.tuple().number(1) > nowMillis).isPresent();
            if (!renewed) {
                tx.delete(key);
            }
        }
    }
}
