package dev.hedgerow.schema;

import dev.hedgerow.files.ColumnSink;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.value.TupleConverter;
import dev.hedgerow.store.EntryBatch;
import dev.hedgerow.store.TupleCursor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads selected fields of stored rows of one type and passes them to a {@link
 * dev.hedgerow.files.ColumnSink}, without an object for small values. It decodes the same formats
 * as {@link RowCodec} and {@link KeyCodec}. Not thread-safe.
 */
public final class RowProjector {
    /**
     * The number of elements in a stored key before the entity's own: graph, branch, kind and type.
     */
    private static final int PREFIX = 4;

    /** The number of bytes in a stored row before its tuple. */
    private static final int FORMAT = 1;

    private final ColumnSink columnSink;
    private final TupleCursor cursor = new TupleCursor();
    private final boolean isEdge;

    /**
     * The encoded elements before the entity's own in the last key. The next key often has the
     * same.
     */
    private byte[] prefix = {};

    private @Nullable KeyPart key;
    private @Nullable KeyPart source;
    private @Nullable KeyPart target;

    /** The selected values, in the order of the properties' numbers, as in stored rows. */
    private final ValuePart[] values;

    /**
     * @param parts the selected fields without repetitions; the first is column 0
     */
    public RowProjector(EntityType type, List<RowField> parts, ColumnSink columnSink) {
        this.columnSink = columnSink;
        isEdge = type instanceof EdgeType;
        var selected = new ArrayList<ValuePart>();
        for (int i = 0; i < parts.size(); i++) {
            switch (parts.get(i)) {
                case RowField.Value(Property property) ->
                        selected.add(new ValuePart(i, property, false));
                case RowField.Elements(Property property) ->
                        selected.add(new ValuePart(i, property, true));
                case RowField.Key() -> key = new KeyPart(i, type.key(), false);
                case RowField.OnlyKey() -> key = new KeyPart(i, type.key(), true);
                case RowField.End(boolean outgoing) -> end(i, type, outgoing, false);
                case RowField.OnlyEnd(boolean outgoing) -> end(i, type, outgoing, true);
            }
        }
        selected.sort(Comparator.comparingInt(part -> part.number));
        values = selected.toArray(ValuePart[]::new);
    }

    private void end(int column, EntityType type, boolean outgoing, boolean only) {
        var edge = (EdgeType) type;
        var end = new KeyPart(column, (outgoing ? edge.from() : edge.to()).key(), only);
        if (outgoing) {
            source = end;
        } else {
            target = end;
        }
    }

    /** Passes the rows of a block to the sink. Entries with an empty value are skipped. */
    public void emit(EntryBatch entryBatch) {
        for (int i = 0; i < entryBatch.size(); i++) {
            if (entryBatch.value(i) < entryBatch.valueEnd(i)) {
                emitKey(entryBatch.bytes(), entryBatch.key(i), entryBatch.keyEnd(i));
                emitRow(entryBatch.bytes(), entryBatch.value(i), entryBatch.valueEnd(i));
            }
        }
    }

    /** Passes one row, whose own key and stored value are parts of an array. */
    public void emit(byte[] bytes, int keyFrom, int keyTo, int rowFrom, int rowTo) {
        cursor.begin(bytes, keyFrom, keyTo);
        emitOwnKey();
        emitRow(bytes, rowFrom, rowTo);
    }

    private void emitRow(byte[] bytes, int from, int to) {
        cursor.begin(bytes, from + FORMAT, to);
        emitValues();
        columnSink.endRow();
    }

    private void emitKey(byte[] bytes, int from, int to) {
        int own = from + prefix.length;
        if (from < own && own < to && Arrays.equals(bytes, from, own, prefix, 0, prefix.length)) {
            cursor.begin(bytes, own, to);
        } else {
            cursor.begin(bytes, from, to);
            cursor.skip(PREFIX);
            prefix = Arrays.copyOfRange(bytes, from, cursor.at());
        }
        emitOwnKey();
    }

    private void emitOwnKey() {
        if (isEdge) {
            emitEnd(source);
            emitEnd(target);
        }
        if (key != null) {
            emit(key);
        }
    }

    private void emitEnd(@Nullable KeyPart end) {
        if (end == null) {
            cursor.skip(1);
        } else {
            cursor.enter();
            emit(end);
            cursor.leave();
        }
    }

    private void emit(KeyPart part) {
        if (part.only) {
            emit(part.column, part.form, part.properties.getFirst().type());
            return;
        }
        var whole = new ArrayList<Object>();
        while (cursor.hasNext()) {
            ValueType type =
                    part.properties.isEmpty()
                            ? ValueType.Scalar.STRING
                            : part.properties.get(whole.size()).type();
            whole.add(TupleConverter.value(type, Objects.requireNonNull(cursor.element())));
        }
        columnSink.value(part.column, whole);
    }

    private void emitValues() {
        int part = 0;
        long last = 0;
        while (cursor.hasNext()) {
            long number = cursor.number();
            if (number <= last) {
                throw HedgerowException.corrupt(
                        "A stored row is corrupt: its property numbers are out of order");
            }
            last = number;
            for (; part < values.length && values[part].number < number; part++) {
                fill(values[part]);
            }
            if (part < values.length && values[part].number == number) {
                ValuePart here = values[part++];
                if (!cursor.skipNull()) {
                    emitValue(here);
                }
            } else {
                cursor.skip(1);
            }
        }
        for (; part < values.length; part++) {
            fill(values[part]);
        }
    }

    private void emitValue(ValuePart part) {
        if (!part.isSplit) {
            emit(part.column, part.form, part.property.type());
            return;
        }
        cursor.enter();
        while (cursor.hasNext()) {
            if (part.property.type() instanceof ValueType.ListOf(ValueType element)) {
                emit(part.column, Form.of(element), element);
            } else {
                emit(part.column, Form.TEXT, ValueType.Scalar.STRING);
                columnSink.value(
                        part.column,
                        TupleConverter.openValue(Objects.requireNonNull(cursor.element())));
            }
        }
        cursor.leave();
    }

    /** Passes the filler of a property that the row does not have. */
    private void fill(ValuePart part) {
        if (part.filler != null) {
            columnSink.value(part.column, part.filler);
        }
    }

    /** Passes the value of the next element. */
    private void emit(int column, Form form, ValueType type) {
        switch (form) {
            case BOOL -> columnSink.bool(column, cursor.bool());
            case NUMBER -> columnSink.number(column, cursor.number());
            case REAL -> columnSink.real(column, cursor.real());
            case TEXT -> {
                cursor.text();
                columnSink.text(column, cursor.textBytes(), cursor.textFrom(), cursor.textTo());
            }
            case OTHER ->
                    columnSink.value(
                            column,
                            TupleConverter.value(type, Objects.requireNonNull(cursor.element())));
        }
    }

    /** How an element is passed to the sink. */
    private enum Form {
        BOOL,
        NUMBER,
        REAL,
        TEXT,
        OTHER;

        static Form of(ValueType type) {
            return switch (type) {
                case ValueType.Scalar scalar ->
                        switch (scalar) {
                            case BOOL -> BOOL;
                            case I32, I64, U32, DATE, DATE_TIME -> NUMBER;
                            case F32, F64 -> REAL;
                            case STRING, JSON -> TEXT;
                            case U64, UUID, BLOB -> OTHER;
                        };
                case ValueType.Enumeration _ -> TEXT;
                case ValueType.Decimal _,
                        ValueType.VectorOf _,
                        ValueType.ListOf _,
                        ValueType.OpenMap _ ->
                        OTHER;
            };
        }
    }

    private static final class KeyPart {
        private final int column;
        private final List<Property> properties;
        private final boolean only;
        private final Form form;

        KeyPart(int column, List<Property> properties, boolean only) {
            if (only && properties.size() != 1) {
                throw new IllegalArgumentException(
                        "Internal error, report it as a bug: expected exactly one key property, got "
                                + properties);
            }
            this.column = column;
            this.properties = properties;
            this.only = only;
            form = only ? Form.of(properties.getFirst().type()) : Form.OTHER;
        }
    }

    private static final class ValuePart {
        private final int column;
        private final Property property;
        private final int number;
        private final Form form;
        private final boolean isSplit;
        private final @Nullable Object filler;

        ValuePart(int column, Property property, boolean isSplit) {
            this.isSplit = isSplit;
            this.column = column;
            this.property = property;
            number = property.number();
            form = Form.of(property.type());
            filler = isSplit ? null : property.filler().orElse(null);
        }
    }
}
