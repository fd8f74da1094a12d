package dev.hedgerow.dynamodb.item;

import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.schema.TimeToLive;
import dev.hedgerow.dynamodb.value.Decimal;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.Map;
import java.util.OptionalLong;

/** Maintains the index of expiry times, in the transaction that changes the item. */
public final class TimeToLiveIndex {
    /**
     * The maximum number of digits of a valid time in seconds. Items with a later time never
     * expire.
     */
    private static final int DIGITS_MAX = 12;

    private static final Tuple NOTHING = Tuple.of();

    private TimeToLiveIndex() {}

    static void apply(
            Transaction tx,
            TableSchema table,
            TimeToLive timeToLive,
            Map<String, Value> before,
            Map<String, Value> after) {
        OptionalLong old = seconds(timeToLive, before);
        OptionalLong now = seconds(timeToLive, after);
        if (old.equals(now)) {
            return;
        }
        if (old.isPresent()) {
            tx.delete(ItemKeys.expiryRow(table, timeToLive, old.getAsLong(), before));
        }
        if (now.isPresent()) {
            tx.put(ItemKeys.expiryRow(table, timeToLive, now.getAsLong(), after), NOTHING);
        }
    }

    /** Adds the row of an existing item. */
    public static void add(
            Transaction tx, TableSchema table, TimeToLive timeToLive, Map<String, Value> item) {
        OptionalLong seconds = seconds(timeToLive, item);
        if (seconds.isPresent()) {
            tx.put(ItemKeys.expiryRow(table, timeToLive, seconds.getAsLong(), item), NOTHING);
        }
    }

    /** The expiry time in seconds since 1970; empty if the attribute is not a valid time. */
    static OptionalLong seconds(TimeToLive timeToLive, Map<String, Value> item) {
        if (!(item.get(timeToLive.attribute()) instanceof Value.Numeric(Decimal number))
                || number.isNegative()) {
            return OptionalLong.empty();
        }
        String text = number.toString();
        int point = text.indexOf('.');
        String whole = point < 0 ? text : text.substring(0, point);
        return whole.length() > DIGITS_MAX
                ? OptionalLong.empty()
                : OptionalLong.of(Long.parseLong(whole));
    }
}
