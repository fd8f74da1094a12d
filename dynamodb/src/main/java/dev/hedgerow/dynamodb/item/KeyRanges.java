package dev.hedgerow.dynamodb.item;

import dev.hedgerow.dynamodb.expression.Comparator;
import dev.hedgerow.dynamodb.expression.KeyConditions;
import dev.hedgerow.dynamodb.expression.KeyConditions.KeyTest;
import dev.hedgerow.dynamodb.schema.KeyAttribute;
import dev.hedgerow.dynamodb.schema.KeySchema;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Tuple;
import java.util.Optional;

/** Computes the key range that the conditions of a query leave in a partition. */
public final class KeyRanges {
    private KeyRanges() {}

    public static KeyRange of(long table, int index, KeySchema keys, KeyConditions conditions) {
        Object[] hash = new Object[keys.hash().size()];
        for (int i = 0; i < hash.length; i++) {
            hash[i] =
                    ItemKeys.element(
                            conditions
                                    .test(keys.hash().get(i).name())
                                    .flatMap(KeyTest::only)
                                    .orElseThrow());
        }
        Tuple prefix = ItemKeys.partition(table, index, Tuple.of(hash));
        for (KeyAttribute part : keys.range()) {
            Optional<KeyTest> test = conditions.test(part.name());
            if (test.isEmpty()) {
                break;
            }
            Optional<Value> only = test.get().only();
            if (only.isEmpty()) {
                return range(prefix, test.get());
            }
            prefix = prefix.with(ItemKeys.element(only.get()));
        }
        return ItemKeys.prefix(prefix);
    }

    public static KeyRange range(Tuple prefix, KeyTest test) {
        KeyRange all = ItemKeys.prefix(prefix);
        return switch (test) {
            case KeyTest.Compare(Comparator comparator, Value value) -> {
                KeyRange equal = with(prefix, value);
                yield switch (comparator) {
                    case LESS -> all.before(equal.from());
                    case LESS_OR_EQUAL -> all.before(equal.to());
                    case GREATER -> all.startingAt(equal.to());
                    case GREATER_OR_EQUAL -> all.startingAt(equal.from());
                    case EQUAL, NOT_EQUAL ->
                            throw new IllegalArgumentException("no range: " + comparator);
                };
            }
            case KeyTest.Between(Value low, Value high) ->
                    new KeyRange(with(prefix, low).from(), with(prefix, high).to());
            case KeyTest.BeginsWith(Value value) -> {
                KeyRange from = all.startingAt(with(prefix, value).from());
                yield PrefixRanges.after(value)
                        .map(end -> from.before(with(prefix, end).from()))
                        .orElse(from);
            }
        };
    }

    private static KeyRange with(Tuple prefix, Value value) {
        return ItemKeys.prefix(prefix.with(ItemKeys.element(value)));
    }
}
