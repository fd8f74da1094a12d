package dev.hedgerow.operations;

import dev.hedgerow.store.Key;
import dev.hedgerow.store.Transaction;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Preserves the unknown fields of records that are stored as JSON (docs/internals/store.md). */
public final class StoredJson {
    private StoredJson() {}

    /**
     * Writes a record with the unknown fields of the stored one. This adds no read conflict.
     *
     * @param roundTrip decodes a record and encodes it again
     */
    public static void update(
            Transaction tx, Key key, byte[] next, UnaryOperator<byte[]> roundTrip) {
        tx.put(
                key,
                tx.snapshot()
                        .get(key)
                        .map(row -> rewrite(row.value(), next, roundTrip))
                        .orElse(next));
    }

    /**
     * Adds to {@code next} the fields of {@code stored} that a round trip loses, including those of
     * nested objects. Arrays are replaced as a whole.
     */
    public static byte[] rewrite(byte[] stored, byte[] next, UnaryOperator<byte[]> roundTrip) {
        byte[] known = roundTrip.apply(stored);
        if (Arrays.equals(stored, known)) {
            return next;
        }
        JsonMapper json = JsonMapper.shared();
        JsonNode result = json.readTree(next);
        copyUnknown(json.readTree(stored), json.readTree(known), result);
        return json.writeValueAsBytes(result);
    }

    private static void copyUnknown(JsonNode stored, JsonNode known, JsonNode next) {
        if (next instanceof ObjectNode target) {
            for (var field : stored.properties()) {
                String name = field.getKey();
                if (known.has(name)) {
                    copyUnknown(field.getValue(), known.path(name), target.path(name));
                } else if (!target.has(name)) {
                    target.set(name, field.getValue());
                }
            }
        }
    }
}
