package dev.hedgerow.cypher.apoc;

import static dev.hedgerow.cypher.function.Arguments.list;
import static dev.hedgerow.cypher.function.Arguments.text;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ValueTypes;
import dev.hedgerow.cypher.value.Budget;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A string that grows within the memory and the deadline of its query. */
final class TextBuffer implements Appendable {
    private final StringBuilder text = new StringBuilder();
    private final Budget budget;

    TextBuffer(Budget budget) {
        this.budget = budget;
    }

    Budget budget() {
        return budget;
    }

    @Override
    public TextBuffer append(CharSequence part) {
        budget.step(1 + (part.length() >>> 6));
        // a buffer that has doubled, and its copy
        budget.admit(4L * (text.length() + part.length()));
        text.append(part);
        return this;
    }

    @Override
    public TextBuffer append(CharSequence part, int start, int end) {
        return append(part.subSequence(start, end));
    }

    @Override
    public TextBuffer append(char character) {
        return append(String.valueOf(character));
    }

    /** Writes each element, with a separator between two. */
    <T extends @Nullable Object> TextBuffer join(
            Iterable<T> elements, String separator, Consumer<T> writer) {
        String before = "";
        for (T each : elements) {
            append(before);
            writer.accept(each);
            before = separator;
        }
        return this;
    }

    /** A value as Java prints it, which is what APOC formats and hashes. */
    TextBuffer print(@Nullable Object value) {
        return switch (value) {
            case List<?> list -> append('[').join(list, ", ", this::print).append(']');
            case Map<?, ?> map ->
                    append('{')
                            .join(
                                    map.entrySet(),
                                    ", ",
                                    each -> print(each.getKey()).append('=').print(each.getValue()))
                            .append('}');
            case null, default -> append(scalar(value));
        };
    }

    /** Bytes have no text that keeps their content. */
    static String scalar(@Nullable Object value) {
        if (ValueTypes.name(value).equals("BYTES")) {
            throw CypherError.PROCEDURE_CALL_FAILED.of(
                    "APOC cannot convert bytes to a string. Omit that value, or use 'hedgerow export'.");
        }
        return String.valueOf(value);
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
