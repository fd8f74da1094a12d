package dev.hedgerow.files.text;

import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RealList;
import dev.hedgerow.kernel.PackedColumn;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads a column whose rows are lists of numbers, such as embeddings: {@code {"type": "float32",
 * "lengths": "…", "data": "…"}}. The lists load as they would from JSON.
 *
 * <p>{@code lengths} has a 32-bit integer for each row, which is -1 for a null. {@code data} has
 * the elements of all lists, as {@code float32}, {@code float64} or {@code int64}. Both are
 * little-endian and in base64.
 */
final class PackedLists {
    static final String LENGTHS = "lengths";

    private static final Set<String> FIELDS = Set.of("type", LENGTHS, "data");

    private PackedLists() {}

    /**
     * Appends the lists of a column with this many rows.
     *
     * @throws IllegalArgumentException with what is wrong
     */
    static void read(Map<?, ?> json, int rows, RawVector target) {
        if (!FIELDS.equals(json.keySet())) {
            throw new IllegalArgumentException(
                    "packed lists must have exactly the fields 'type', 'lengths' and 'data'");
        }
        String type = String.valueOf(json.get("type"));
        int width =
                switch (type) {
                    case "float32" -> Float.BYTES;
                    case "float64", "int64" -> Long.BYTES;
                    default ->
                            throw new IllegalArgumentException(
                                    "the 'type' of packed lists must be 'float32', 'float64' or 'int64', got '%.40s'"
                                            .formatted(type));
                };
        int[] lengths = lengths(json, rows);
        long elements = Arrays.stream(lengths).mapToLong(each -> Math.max(0, each)).sum();
        ByteBuffer data = bytes(json, "data", width * elements);
        for (int length : lengths) {
            if (length < 0) {
                target.addNull();
            } else {
                target.add(
                        type.equals("int64") ? integers(data, length) : reals(data, length, width));
            }
        }
    }

    private static int[] lengths(Map<?, ?> json, int rows) {
        var lengths = new int[rows];
        bytes(json, LENGTHS, (long) Integer.BYTES * rows).asIntBuffer().get(lengths);
        for (int length : lengths) {
            if (length < -1) {
                throw new IllegalArgumentException(
                        "the length of a packed list must be at least -1, got " + length);
            }
        }
        return lengths;
    }

    private static ByteBuffer bytes(Map<?, ?> json, String name, long length) {
        return ByteBuffer.wrap(PackedColumn.bytes(json, name, length))
                .order(ByteOrder.LITTLE_ENDIAN);
    }

    private static List<Long> integers(ByteBuffer data, int length) {
        var values = new Long[length];
        Arrays.setAll(values, _ -> data.getLong());
        return List.of(values);
    }

    private static List<Object> reals(ByteBuffer data, int length, int width) {
        var values = new double[length];
        boolean hasTie = false;
        for (int i = 0; i < length; i++) {
            values[i] = width == Float.BYTES ? data.getFloat() : data.getDouble();
            hasTie |= isHalfwayBetweenFloats(values[i]);
        }
        // A float keeps its exact value, as in the JSON of Python, and not its shortest decimal.
        var reals = new RealList(values, false);
        return hasTie ? List.copyOf(reals) : reals;
    }

    /** Such a double can round to another float than its decimal text, as JSON has it, does. */
    private static boolean isHalfwayBetweenFloats(double number) {
        float nearest = (float) number;
        return nearest != number
                && (double) nearest + Math.nextAfter(nearest, number) == 2 * number;
    }
}
