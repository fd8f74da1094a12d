package dev.hedgerow.dynamodb.reference;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A request about a table with the expectation of the model, which is computed when the request is
 * sent.
 */
record TableRequest(String operation, String json, Supplier<ExpectedResponse> run) {
    /**
     * The expectation of the model: an error, or the values in a successful response.
     *
     * @param shown by position, such as {@code Table/TableStatus}; null if there must be no value
     * @param learns processes the response, for example the position of the next page
     */
    record ExpectedResponse(
            String type,
            String sentence,
            Map<String, @Nullable Object> shown,
            Consumer<Map<String, Object>> learns) {
        static ExpectedResponse error(String type, String sentence) {
            return new ExpectedResponse(type, sentence, Map.of(), _ -> {});
        }

        static ExpectedResponse wrong(String sentence) {
            return error("ValidationException", sentence);
        }

        static ExpectedResponse ok() {
            return new ExpectedResponse("", "", new TreeMap<>(), _ -> {});
        }

        ExpectedResponse learning(Consumer<Map<String, Object>> listener) {
            return new ExpectedResponse(type, sentence, shown, listener);
        }

        ExpectedResponse with(String place, @Nullable Object value) {
            shown.put(place, value);
            return this;
        }
    }
}
