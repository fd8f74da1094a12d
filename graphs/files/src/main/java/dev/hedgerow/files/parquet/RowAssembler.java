package dev.hedgerow.files.parquet;

import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RealList;
import dev.hedgerow.files.RowBatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ObjLongConsumer;
import java.util.stream.IntStream;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.Type;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.Converter;
import org.apache.parquet.io.api.GroupConverter;
import org.apache.parquet.io.api.PrimitiveConverter;
import org.apache.parquet.io.api.RecordMaterializer;
import org.jspecify.annotations.Nullable;

/**
 * Receives the values of a record from the assembly automaton of parquet-java (Melnik et al.,
 * "Dremel", VLDB 2010), and appends them to a vector for each column. Nested values become maps and
 * lists.
 */
final class RowAssembler extends RecordMaterializer<RowAssembler> {
    /**
     * About the heap that one row may take. A few bytes of a page can repeat a value without end.
     */
    static final int ROW_BYTES_MAX = 16 << 20;

    private static final int VALUE_BYTES = 32;

    private final Field schema;
    private final Root root;
    private RawVector[] vectors = {};
    private int rows;

    /** The estimated memory of the current row, and of the earlier ones. */
    private long bytes;

    private long batchBytes;

    RowAssembler(Field schema) {
        this.schema = schema;
        root = new Root();
        var _ = take();
    }

    boolean isFull() {
        return rows == RowBatch.ROWS || batchBytes >= RowBatch.BYTES;
    }

    /** Returns the columns of the rows so far, and begins the next batch. */
    List<RawVector> take() {
        List<RawVector> taken = List.of(vectors);
        vectors =
                schema.children().stream()
                        .map(Field::name)
                        .map(RawVector::new)
                        .toArray(RawVector[]::new);
        rows = 0;
        batchBytes = 0;
        return taken;
    }

    @Override
    public RowAssembler getCurrentRecord() {
        return this;
    }

    @Override
    public GroupConverter getRootConverter() {
        return root;
    }

    private void count(long more) {
        bytes += more;
        if (bytes > ROW_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "a row exceeds %d MiB".formatted(ROW_BYTES_MAX >> 20));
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

    /**
     * @param column the top-level column that contains the field
     */
    private Converter converter(
            Field field, String column, boolean isWrapper, Consumer<@Nullable Object> parent) {
        if (!field.isGroup()) {
            return new Leaf(field, parent);
        }
        if (isList(field) && wrapsElement(field)) {
            Field element = field.children().getFirst().children().getFirst();
            if (element.is(Type.FLOAT) || element.is(Type.DOUBLE)) {
                return new Reals(element.is(Type.FLOAT), parent);
            }
        }
        return new Group(field, column, isWrapper, parent);
    }

    private final class Root extends GroupConverter {
        private final Converter[] children = new Converter[schema.children().size()];

        /**
         * The values of the current row in the columns that are repeated without a list around
         * them.
         */
        private final Map<Integer, List<@Nullable Object>> repeated = new HashMap<>();

        Root() {
            for (int i = 0; i < children.length; i++) {
                int column = i;
                Field field = schema.children().get(i);
                if (field.isRepeated()) {
                    repeated.put(column, new ArrayList<>());
                    children[i] =
                            converter(
                                    field,
                                    field.name(),
                                    false,
                                    Objects.requireNonNull(repeated.get(column))::add);
                } else if (field.isGroup()) {
                    children[i] =
                            converter(
                                    field,
                                    field.name(),
                                    false,
                                    value -> vectors[column].add(value));
                } else {
                    children[i] = new FlatLeaf(field, column);
                }
            }
        }

        @Override
        public Converter getConverter(int index) {
            return children[index];
        }

        @Override
        public void start() {
            bytes = 0;
            count((long) Long.BYTES * children.length);
        }

        @Override
        public void end() {
            if (!repeated.isEmpty()) {
                repeated.forEach((column, values) -> {
                    vectors[column].add(new ArrayList<>(values));
                    values.clear();
                });
            }
            for (RawVector vector : vectors) {
                if (vector.size() == rows) {
                    vector.addNull();
                }
            }
            rows++;
            batchBytes += bytes;
        }
    }

    /** A top-level column of single values. */
    private final class FlatLeaf extends PrimitiveConverter {
        private final int column;
        private final ObjLongConsumer<RawVector> integer;
        private final BiConsumer<RawVector, byte[]> binary;

        FlatLeaf(Field field, int column) {
            this.column = column;
            integer = ParquetValue.integerAppender(field);
            binary = ParquetValue.bytesAppender(field);
        }

        @Override
        public void addBinary(Binary value) {
            count(value.length());
            binary.accept(vectors[column], value.getBytesUnsafe());
        }

        @Override
        public void addBoolean(boolean value) {
            vectors[column].add(value);
        }

        @Override
        public void addDouble(double value) {
            vectors[column].addReal(value);
        }

        @Override
        public void addFloat(float value) {
            addDouble(RealList.widened(value));
        }

        @Override
        public void addInt(int value) {
            addLong(value);
        }

        @Override
        public void addLong(long value) {
            integer.accept(vectors[column], value);
        }
    }

    /** A list of floats or doubles, which becomes a {@link RealList} unless it has a null. */
    private final class Reals extends GroupConverter {
        private final boolean isSingle;
        private final Consumer<@Nullable Object> parent;
        private final BitSet present = new BitSet();
        private double[] values = new double[16];
        private int size;

        private final Converter element =
                new PrimitiveConverter() {
                    @Override
                    public void addFloat(float value) {
                        addDouble(value);
                    }

                    @Override
                    public void addDouble(double value) {
                        values[size] = value;
                        present.set(size);
                    }
                };

        private final Converter entry =
                new GroupConverter() {
                    @Override
                    public Converter getConverter(int index) {
                        return element;
                    }

                    @Override
                    public void start() {
                        count(VALUE_BYTES);
                        values = size < values.length ? values : Arrays.copyOf(values, 2 * size);
                    }

                    @Override
                    public void end() {
                        size++;
                    }
                };

        Reals(boolean isSingle, Consumer<@Nullable Object> parent) {
            this.isSingle = isSingle;
            this.parent = parent;
        }

        @Override
        public Converter getConverter(int index) {
            return entry;
        }

        @Override
        public void start() {
            size = 0;
            present.clear();
        }

        @Override
        public void end() {
            var all = new RealList(Arrays.copyOf(values, size), isSingle);
            parent.accept(
                    present.cardinality() == size
                            ? all
                            : IntStream.range(0, size)
                                    .<@Nullable Object>mapToObj(
                                            i -> present.get(i) ? all.get(i) : null)
                                    .toList());
        }
    }

    private final class Group extends GroupConverter {
        private final Field field;

        private final String column;

        private final boolean isWrapper;
        private final Consumer<@Nullable Object> parent;
        private final List<Converter> children = new ArrayList<>();
        private final @Nullable Object[] values;

        /** JSON repeats the names of the members for each value. */
        private final long nameBytes;

        Group(Field field, String column, boolean isWrapper, Consumer<@Nullable Object> parent) {
            if (field.logical().isSetVARIANT()) {
                throw new IllegalArgumentException(
                        "column '%s' has the unsupported type VARIANT: write it as JSON"
                                .formatted(field.name()));
            }
            this.field = field;
            this.column = column;
            this.isWrapper = isWrapper;
            this.parent = parent;
            values = new Object[field.children().size()];
            nameBytes =
                    isWrapper
                            ? 0
                            : field.children().stream()
                                    .mapToLong(each -> each.name().length())
                                    .sum();
            for (Field child : field.children()) {
                int index = children.size();
                Consumer<@Nullable Object> sink =
                        child.isRepeated()
                                ? value -> entries(index).add(value)
                                : value -> values[index] = value;
                children.add(converter(child, column, isList(field) && wrapsElement(field), sink));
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
            count((long) VALUE_BYTES * values.length + nameBytes);
            for (int i = 0; i < values.length; i++) {
                values[i] = field.children().get(i).isRepeated() ? new ArrayList<>() : null;
            }
        }

        @Override
        public void end() {
            parent.accept(
                    isWrapper || isList(field) ? values[0] : isMap(field) ? map() : members());
        }

        private Map<String, @Nullable Object> members() {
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
                                    .formatted(column));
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
            add(RealList.raw(value));
        }

        @Override
        public void addFloat(float value) {
            addDouble(RealList.widened(value));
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
