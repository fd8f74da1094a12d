package dev.hedgerow.schema;

import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.value.PropertyValues;
import dev.hedgerow.schema.value.TupleConverter;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.TupleWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes stored rows of one type. Thread-safe. */
public final class RowCodec {

    private final List<Property> filled;
    private final List<Property> byNumber;

    public RowCodec(RowDefinition shape) {

        this.byNumber =
                shape.properties().stream()
                        .sorted(Comparator.comparingInt(Property::number))
                        .toList();
        this.filled = byNumber.stream().filter(p -> p.filler().isPresent()).toList();
    }

    /**
     * Encodes a row.
     *
     * @param values by number of the property; null and absent are the same, except for a property
     *     with a filler, which a null replaces
     */
    public Tuple encode(Map<Integer, ? extends @Nullable Object> values) {
        var out = new TupleWriter();
        write(values, out);
        return Tuple.decode(out.bytes());
    }

    /** Appends the elements of {@link #encode}. */
    public void write(Map<Integer, ? extends @Nullable Object> values, TupleWriter out) {
        for (int i = 0; i < byNumber.size(); i++) {
            Property property = byNumber.get(i);
            Object value = values.get(property.number());
            if (value == null && property.filler().isEmpty()) {
                continue;
            }
            out.integer(property.number());
            if (value instanceof OpenValues.ByName properties) {
                out.beginNested();
                properties.write(new OpenValues.Encoder(out));
                out.endNested();
            } else {
                writeValue(value, out);
            }
        }
    }

    private static void writeValue(@Nullable Object value, TupleWriter out) {
        if (value instanceof Long number) {
            out.integer(number);
        } else if (value == null || value instanceof String || value instanceof UUID) {
            out.element(value);
        } else if (value instanceof List<?> list) {
            out.beginNested();
            for (int i = 0; i < list.size(); i++) {
                writeValue(list.get(i), out);
            }
            out.endNested();
        } else {
            out.element(TupleConverter.element(value));
        }
    }

    /** Encodes typed values after their names, for digests. Nothing decodes the result. */
    public static Tuple encodeByName(Map<String, Object> values) {
        List<Object> elements = new ArrayList<>(2 * values.size());
        values.forEach((name, value) -> {
            elements.add(name);
            elements.add(TupleConverter.element(value));
        });
        return Tuple.ofAll(elements);
    }

    /**
     * Decodes the values by number, without nulls; must not be modified. A property that was added
     * after the row was written has its filler. Values of properties that the type does not have
     * are left out: they were dropped, or their conversion is not committed yet.
     */
    public Map<Integer, Object> decode(Tuple stored) {
        int pairs = stored.size() / 2;
        if (2 * pairs != stored.size()) {
            throw HedgerowException.corrupt(
                    "A stored row is corrupt: a property number has no value");
        }
        var numbers = new int[pairs + filled.size()];
        var values = new Object[numbers.length];
        int count = 0;
        int known = 0;
        int filler = 0;
        long last = 0;
        for (int i = 0; i < pairs; i++) {
            long number = stored.number(2 * i);
            if (number <= last) {
                throw HedgerowException.corrupt(
                        "A stored row is corrupt: its property numbers are out of order");
            }
            last = number;
            for (; filler < filled.size() && filled.get(filler).number() <= number; filler++) {
                count += fill(filled.get(filler), number, numbers, values, count);
            }
            while (known < byNumber.size() && byNumber.get(known).number() < number) {
                known++;
            }
            Object element = stored.get(2 * i + 1);
            if (element != null
                    && known < byNumber.size()
                    && byNumber.get(known).number() == number) {
                numbers[count] = Math.toIntExact(number);
                values[count++] = TupleConverter.value(byNumber.get(known).type(), element);
            }
        }
        for (; filler < filled.size(); filler++) {
            count += fill(filled.get(filler), Long.MAX_VALUE, numbers, values, count);
        }
        return new PropertyValues(numbers, values, count);
    }

    /**
     * Adds the filler of a property that the row does not have. Returns the new number of values.
     */
    private static int fill(
            Property property, long stored, int[] numbers, Object[] values, int count) {
        if (property.number() == stored) {
            return 0;
        }
        numbers[count] = property.number();
        values[count] = property.filler().orElseThrow();
        return 1;
    }
}
