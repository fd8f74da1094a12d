package dev.hedgerow.reviews;

import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.reviews.StoredReview.Decision;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Tuple;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Encodes decisions about conflicts. A value is raw JSON: a list is a tuple that begins with {@code
 * l}, an object one that begins with {@code m}, and an exact decimal one that begins with {@code
 * d}.
 */
final class DecisionCodec {
    private DecisionCodec() {}

    static Tuple encode(Decision decision) {
        return switch (decision.choice()) {
            case Resolution.Ours _ -> row(decision, "ours", null);
            case Resolution.Theirs _ -> row(decision, "theirs", null);
            case Resolution.Base _ -> row(decision, "base", null);
            case Resolution.Sum _ -> row(decision, "sum", null);
            case Resolution.Value(Object raw) -> row(decision, "value", encoded(raw));
        };
    }

    private static Tuple row(Decision decision, String choice, @Nullable Object value) {
        return NamedFields.NONE
                .with("digest", decision.digest())
                .with("choice", choice)
                .with("value", value)
                .with("actor", decision.actor())
                .with("at", decision.at())
                .tuple();
    }

    static Decision decode(String conflict, Tuple stored) {
        var row = NamedFields.of(stored);
        Resolution.Choice choice =
                switch (row.string("choice")) {
                    case "ours" -> new Resolution.Ours();
                    case "theirs" -> new Resolution.Theirs();
                    case "base" -> new Resolution.Base();
                    case "sum" -> new Resolution.Sum();
                    case "value" ->
                            new Resolution.Value(
                                    decoded(row.find("value", Object.class).orElse(null)));
                    default ->
                            throw HedgerowException.of(
                                    Failure.CORRUPT,
                                    "The stored resolution of the conflict %s is corrupt; check the disk, and restore the data from a backup"
                                            .formatted(conflict));
                };
        return new Decision(
                conflict, row.string("digest"), choice, row.string("actor"), row.time("at"));
    }

    private static @Nullable Object encoded(@Nullable Object raw) {
        return switch (raw) {
            case Integer number -> number.longValue();
            case Float number -> number.doubleValue();
            case BigDecimal number -> Tuple.of("d", number.toString());
            case List<?> list -> {
                var elements = new ArrayList<@Nullable Object>(List.of("l"));
                list.forEach(each -> elements.add(encoded(each)));
                yield Tuple.ofAll(elements);
            }
            case Map<?, ?> map -> {
                var members = new ArrayList<@Nullable Object>(List.of("m"));
                map.forEach((name, value) -> {
                    members.add(String.valueOf(name));
                    members.add(encoded(value));
                });
                yield Tuple.ofAll(members);
            }
            case String _, Boolean _, Long _, Double _, BigInteger _ -> raw;
            case null -> null;
            default -> raw.toString();
        };
    }

    private static @Nullable Object decoded(@Nullable Object stored) {
        if (!(stored instanceof Tuple tuple)) {
            return stored;
        }
        return switch (tuple.string(0)) {
            case "d" -> new BigDecimal(tuple.string(1));
            case "l" -> {
                var list = new ArrayList<@Nullable Object>();
                for (int i = 1; i < tuple.size(); i++) {
                    list.add(decoded(tuple.get(i)));
                }
                yield list;
            }
            default -> {
                var map = new LinkedHashMap<String, @Nullable Object>();
                for (int i = 1; i < tuple.size(); i += 2) {
                    map.put(tuple.string(i), decoded(tuple.get(i + 1)));
                }
                yield map;
            }
        };
    }
}
