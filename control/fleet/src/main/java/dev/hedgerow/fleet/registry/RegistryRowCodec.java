package dev.hedgerow.fleet.registry;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Tuple;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Fields and pages that the rows of instances and volumes share. */
public final class RegistryRowCodec {
    static final Tuple NOTHING = Tuple.of();

    private RegistryRowCodec() {}

    /** The wall time in whole milliseconds, as rows store it. */
    public static Instant now(Clock clock) {
        return Instant.ofEpochMilli(clock.millis());
    }

    public static String name(Enum<?> state) {
        return state.name().toLowerCase(Locale.ROOT);
    }

    static <S extends Enum<S>> S state(Class<S> states, String name) {
        return Enum.valueOf(states, name.toUpperCase(Locale.ROOT));
    }

    /** One page of a range. The token is the text after which the next page begins. */
    public static <T> Page<T> page(
            Reader reader,
            KeyRange range,
            Page.Request request,
            Function<String, Key> after,
            Function<Key, String> token,
            Function<Reader.Entry, T> row) {
        KeyRange rest = request.after().map(after).map(range::after).orElse(range);
        List<Reader.Entry> entries =
                reader.scan(rest, request.limit() + 1, Reader.Direction.ASCENDING);
        boolean more = entries.size() > request.limit();
        List<Reader.Entry> some = more ? entries.subList(0, request.limit()) : entries;
        return new Page<>(
                some.stream().map(row).toList(),
                more ? Optional.of(token.apply(some.getLast().key())) : Optional.empty());
    }
}
