package dev.hedgerow.cypher.gds;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.value.Comparisons;
import dev.hedgerow.cypher.value.ValueFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A map of options, whose names can have any case. Reading an option makes it known, and {@link
 * #finish} rejects the others. Null stands for the default.
 */
final class Config {
    private static final int TEXT_MAX = 256;

    private final String owner;
    private final Map<String, @Nullable Object> unread =
            new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, @Nullable Object> read = new TreeMap<>();

    /**
     * @param owner the procedure or function, for errors
     */
    Config(String owner, @Nullable Object options) {
        this.owner = owner;
        if (options != null && !(options instanceof Map)) {
            throw failure(
                    "Expected a map of options, not %s.".formatted(ValueFormat.described(options)));
        }
        for (var entry : (options instanceof Map<?, ?> map ? map : Map.of()).entrySet()) {
            if (unread.put((String) entry.getKey(), entry.getValue()) != null) {
                throw failure("The option '%.60s' is given twice.".formatted(entry.getKey()));
            }
        }
    }

    /** The options of a part of these. */
    Config nested(@Nullable Object options) {
        return new Config(owner, options);
    }

    /**
     * An option of any type, which the result of {@link #finish} has only once it is {@link
     * #show}n.
     */
    @Nullable Object take(String name) {
        read.put(name, null);
        return unread.remove(name);
    }

    <T> T show(String name, T value) {
        read.put(name, value);
        return value;
    }

    private <T> T get(
            Class<T> type, String name, T otherwise, String expected, Predicate<T> isValid) {
        Object value = take(name);
        if (value != null && !(type.isInstance(value) && isValid.test(type.cast(value)))) {
            throw invalid(name, expected, value);
        }
        return show(name, value == null ? otherwise : type.cast(value));
    }

    boolean flag(String name, boolean otherwise) {
        return get(Boolean.class, name, otherwise, "true or false", _ -> true);
    }

    long integer(String name, long otherwise) {
        return get(Long.class, name, otherwise, "an integer", _ -> true);
    }

    long positive(String name, long otherwise) {
        return get(Long.class, name, otherwise, "a positive integer", value -> value > 0);
    }

    /** A number from 0 to before a bound. */
    double number(String name, double otherwise, long bound) {
        return get(
                        Number.class,
                        name,
                        otherwise,
                        "a number from 0 to less than " + bound,
                        value -> value.doubleValue() >= 0 && value.doubleValue() < bound)
                .doubleValue();
    }

    Optional<String> text(String name) {
        return Optional.ofNullable(take(name)).map(value -> show(name, name(name, value)));
    }

    /** A value that names something. */
    String name(String what, @Nullable Object value) {
        if (value instanceof String text && !text.isBlank() && text.length() <= TEXT_MAX) {
            return text;
        }
        throw invalid(what, "a string of 1 to %d characters".formatted(TEXT_MAX), value);
    }

    <T extends Enum<T>> T choice(String name, T otherwise) {
        List<T> all = List.of(otherwise.getDeclaringClass().getEnumConstants());
        String word = text(name).orElse(otherwise.name());
        T chosen =
                all.stream()
                        .filter(each -> each.name().equalsIgnoreCase(word))
                        .findFirst()
                        .orElseThrow(() -> invalid(name, "one of " + all, word));
        show(name, chosen.name());
        return chosen;
    }

    /**
     * An option of which only the default is implemented. Clients send it unasked.
     *
     * @param instead a sentence for a caller who wants another value
     */
    void only(String name, Object supported, String instead) {
        Object value = take(name);
        if (value != null && !Objects.equals(Comparisons.equal(value, supported), true)) {
            throw failure(
                    "'%s' is supported only as %s. %s".formatted(name, supported, instead).strip());
        }
        show(name, supported);
    }

    /**
     * Reads the options that change no result, and returns the id of the job. All work takes one
     * thread, so it keeps any bound of its concurrency.
     */
    Optional<String> job(String concurrency) {
        positive(concurrency, 1);
        flag("logProgress", true);
        only("sudo", false, "Memory limits always apply.");
        return text("jobId");
    }

    /** Rejects the options that nothing has read, and returns the others with their defaults. */
    Map<String, @Nullable Object> finish() {
        for (String name : unread.keySet()) {
            throw failure(
                    "The option '%.60s' is not supported. The options are %s."
                            .formatted(name, read.keySet()));
        }
        return read;
    }

    RuntimeException invalid(String name, String expected, @Nullable Object value) {
        return failure(
                "'%.60s' must be %s, got %s."
                        .formatted(name, expected, ValueFormat.described(value)));
    }

    RuntimeException failure(String sentence) {
        return CypherError.PROCEDURE_CALL_FAILED.of(owner + ": " + sentence);
    }
}
