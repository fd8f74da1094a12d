package dev.hedgerow.cells;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.json.JsonMapper;

/** What the rows and messages of this module share. */
final class Rows {
    static final Subspace SPACE = new Subspace(30, "cells");

    /** Ignores unknown fields, so a later release can add some. */
    static final JsonMapper JSON =
            JsonMapper.builder()
                    .enable(MapperFeature.INFER_RECORD_GETTERS_FROM_COMPONENTS_ONLY)
                    .build();

    private static final Pattern WORD = Pattern.compile("[a-z][a-z0-9._-]{0,62}");

    private Rows() {}

    static KeyRange below(Object... prefix) {
        return KeyRange.below(SPACE, Tuple.of(prefix));
    }

    static Stream<Reader.Entry> stream(Reader reader, KeyRange range) {
        return StreamSupport.stream(reader.stream(range).spliterator(), false);
    }

    static long counter(Reader reader, Key key) {
        return reader.get(key).map(Transaction::counter).orElse(0L);
    }

    static <T> Optional<T> json(Reader reader, Key key, Class<T> type) {
        return reader.get(key).map(entry -> JSON.readValue(entry.value(), type));
    }

    static String word(Enum<?> state) {
        return state.name().toLowerCase(Locale.ROOT);
    }

    static void checkName(String what, String name) {
        if (!WORD.matcher(name).matches()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "'%s' is not a valid %s name: use 1 to 63 characters from a-z, 0-9, '.', '_' and '-', beginning with a letter"
                            .formatted(name, what));
        }
    }
}
