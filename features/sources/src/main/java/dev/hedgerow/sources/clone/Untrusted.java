package dev.hedgerow.sources.clone;

import dev.hedgerow.files.JsonTree;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A JSON value from an origin. Its numbers are exact, and any other shape than the expected one is
 * a failure.
 */
record Untrusted(@Nullable Object value) {
    static Untrusted parse(byte[] json) {
        return new Untrusted(
                JsonTree.parse(new String(json, StandardCharsets.UTF_8))
                        .orElseThrow(() -> foreign("its response is not JSON"))
                        .root());
    }

    static HedgerowException damaged(String problem) {
        return unreadable(
                "it sent invalid data (%s)".formatted(problem),
                "If this happens again, ask its owner to check the server or to publish the graph again");
    }

    static HedgerowException foreign(String problem) {
        return unreadable(
                problem, "Check that the address is that of a Hedgerow graph or publication");
    }

    static HedgerowException unreadable(String problem, String advice) {
        return HedgerowException.of(
                Failure.INPUT_OUTPUT, "Cannot read the origin: %s. %s".formatted(problem, advice));
    }

    <T> T as(Class<T> type) {
        if (!type.isInstance(value)) {
            throw foreign("its response has an unexpected format");
        }
        return type.cast(value);
    }

    @SuppressWarnings("unchecked") // the names of JSON are strings
    Map<String, @Nullable Object> members() {
        return as(Map.class);
    }

    Untrusted get(String name) {
        return new Untrusted(members().get(name));
    }

    Optional<Untrusted> find(String name) {
        return Optional.of(get(name)).filter(each -> each.value() != null);
    }

    List<Untrusted> items() {
        List<?> items = as(List.class);
        return items.stream().map(Untrusted::new).toList();
    }

    String text(int lengthMax) {
        String text = as(String.class);
        if (text.length() > lengthMax) {
            throw damaged(
                    "a string must have at most %,d characters, got %,d"
                            .formatted(lengthMax, text.length()));
        }
        return text;
    }

    CommitTimestamp commit() {
        return CommitTimestamp.parse(as(String.class))
                .orElseThrow(() -> damaged("it has an invalid commit id"));
    }

    /** An id or a state, which is safe in a URL and on a terminal. */
    String word() {
        return Optional.of(text(100))
                .filter(each -> each.matches("[\\w-]+"))
                .orElseThrow(() -> damaged("it has an invalid id"));
    }
}
