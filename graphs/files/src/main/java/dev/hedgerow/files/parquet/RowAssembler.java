package dev.hedgerow.files.parquet;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.Converter;
import org.apache.parquet.io.api.GroupConverter;
import org.apache.parquet.io.api.PrimitiveConverter;
import org.apache.parquet.io.api.RecordMaterializer;
import org.jspecify.annotations.Nullable;

/**
 * Receives the values of a record from the assembly automaton of parquet-java (Melnik et al.,
 * "Dremel", VLDB 2010), and builds maps and lists of raw values.
 */
final class RowAssembler extends RecordMaterializer<Map<String, @Nullable Object>> {
    /**
     * About the heap that one row may take. A few bytes of a page can repeat a value without end.
     */
    static final int ROW_BYTES_MAX = 16 << 20;

    private static final int VALUE_BYTES = 32;

    private final Group root;
    private long bytes;

    RowAssembler(Field schema) {
        root = new Group(schema, Optional.empty(), false, _ -> bytes = 0);
    }

    @Override
    public Map<String, @Nullable Object> getCurrentRecord() {
        return root.members();
    }

    @Override
    public GroupConverter getRootConverter() {
        return root;
    }

    private void count(long more) {
        bytes += more;
        if (bytes > ROW_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "a row has more than %d MiB".formatted(ROW_BYTES_MAX >> 20));
        }
    }

    private static boolean isList(Field field) {
        return (field.logical().isSetLIST() || field.is(ConvertedType.LIST)) && hasEntries(field);
    }

    private static boolean isMap(Field field) {
        return (field.logical().isSetMAP()
                        || field.is(ConvertedType.MAP, ConvertedType.MAP_KEY_VALUE))
                && hasEntries(field)
                && field.children().getFirst().isGroup();
    }

    private static boolean hasEntries(Field field) {
        return field.children().size() == 1 && field.children().getFirst().isRepeated();
    }

    /**
     * Whether the repeated group of a list only wraps the element, by the rules for old writers.
     */
    private static boolean wrapsElement(Field list) {
        Field repeated = list.children().getFirst();
        return repeated.children().size() == 1
                && !repeated.children().getFirst().isRepeated()
                && !repeated.name().equals("array")
                && !repeated.name().equals(list.name() + "_tuple");
    }

    private final class Group extends GroupConverter {
        private final Field field;

        /** The top-level column that contains the group; empty for the root. */
        private final Optional<String> column;

        private final boolean isWrapper;
        private final Consumer<@Nullable Object> parent;
        private final List<Converter> children = new ArrayList<>();
        private final @Nullable Object[] values;

        Group(
                Field field,
                Optional<String> column,
                boolean isWrapper,
                Consumer<@Nullable Object> parent) {
            if (field.logical().isSetVARIANT()) {
                throw new IllegalArgumentException(
                        "column '%s' is a VARIANT: write it as JSON".formatted(field.name()));
            }
            this.field = field;
            this.column = column;
            this.isWrapper = isWrapper;
            this.parent = parent;
            values = new Object[field.children().size()];
            for (Field child : field.children()) {
                int index = children.size();
                Consumer<@Nullable Object> sink =
                        child.isRepeated()
                                ? value -> entries(index).add(value)
                                : value -> values[index] = value;
                children.add(
                        child.isGroup()
                                ? new Group(
                                        child,
                                        Optional.of(column.orElse(child.name())),
                                        isList(field) && wrapsElement(field),
                                        sink)
                                : new Leaf(child, sink));
            }
        }

        @SuppressWarnings("unchecked") // start() has put a list there
        private List<@Nullable Object> entries(int index) {
            return (List<@Nullable Object>) Objects.requireNonNull(values[index]);
        }

        @Override
        public Converter getConverter(int index) {
            return children.get(index);
        }

        @Override
        public void start() {
            count((long) VALUE_BYTES * values.length);
            for (int i = 0; i < values.length; i++) {
                values[i] = field.children().get(i).isRepeated() ? new ArrayList<>() : null;
            }
        }

        @Override
        public void end() {
            if (this == root) {
                parent.accept(null);
            } else {
                parent.accept(
                        isWrapper || isList(field) ? values[0] : isMap(field) ? map() : members());
            }
        }

        Map<String, @Nullable Object> members() {
            var members = LinkedHashMap.<String, @Nullable Object>newLinkedHashMap(values.length);
            for (int i = 0; i < values.length; i++) {
                members.put(field.children().get(i).name(), values[i]);
            }
            return members;
        }

        private Map<String, @Nullable Object> map() {
            var map = new LinkedHashMap<String, @Nullable Object>();
            for (Object entry : entries(0)) {
                var parts = ((Map<?, ?>) Objects.requireNonNull(entry)).values().iterator();
                String key = String.valueOf(parts.next());
                if (map.containsKey(key)) {
                    throw new IllegalArgumentException(
                            "column '%s' has a map with a repeated key: write it as a list of structs"
                                    .formatted(column.orElseThrow()));
                }
                map.put(key, parts.hasNext() ? parts.next() : null);
            }
            return map;
        }
    }

    private final class Leaf extends PrimitiveConverter {
        private final LongFunction<Object> integer;
        private final Function<byte[], Object> binary;
        private final Consumer<@Nullable Object> parent;

        Leaf(Field field, Consumer<@Nullable Object> parent) {
            this.integer = ParquetValue.ofInteger(field);
            this.binary = ParquetValue.ofBytes(field);
            this.parent = parent;
        }

        private void add(Object value) {
            count(VALUE_BYTES);
            parent.accept(value);
        }

        @Override
        public void addBinary(Binary value) {
            count(value.length());
            add(binary.apply(value.getBytesUnsafe()));
        }

        @Override
        public void addBoolean(boolean value) {
            add(value);
        }

        @Override
        public void addDouble(double value) {
            add(ParquetValue.of(value));
        }

        @Override
        public void addFloat(float value) {
            add(ParquetValue.of(value));
        }

        @Override
        public void addInt(int value) {
            addLong(value);
        }

        @Override
        public void addLong(long value) {
            add(integer.apply(value));
        }
    }
}
