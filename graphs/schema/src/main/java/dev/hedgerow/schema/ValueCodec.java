package dev.hedgerow.schema;

import dev.hedgerow.schema.value.TupleConverter;
import dev.hedgerow.store.Tuple;
import java.util.Objects;

/** Encodes single values, for files outside the store. */
public final class ValueCodec {
    private ValueCodec() {}

    public static byte[] encode(Object value) {
        return Tuple.of(TupleConverter.element(value)).encode();
    }

    /** Decodes the result of {@link #encode} for a value of the type. */
    public static Object decode(ValueType type, byte[] bytes) {
        return TupleConverter.value(type, Objects.requireNonNull(Tuple.decode(bytes).get(0)));
    }
}
