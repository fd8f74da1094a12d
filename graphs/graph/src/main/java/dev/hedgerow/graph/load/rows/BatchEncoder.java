package dev.hedgerow.graph.load.rows;

import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.commit.SourceLocations;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.write.OpenPatch;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.ElementVector;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.KeyCodec;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowCheck;
import dev.hedgerow.schema.Values;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.TupleWriter;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns a {@link RowBatch} into the records of {@link LoadedRow}, without an object for each row.
 *
 * <p>{@link RowCheck} checks one column at a time, and leaves its values as encoded elements, of
 * which keys and stored rows are concatenations. This class rejects nothing. A row with a refused
 * value, an unusual form or a size near a limit goes to the {@link RowValidator}, like a row of a
 * mutation, which reports all its problems.
 */
public final class BatchEncoder {

    /** Only a huge row makes a batch this large, and its elements would be further copies. */
    private static final int BATCH_BYTES_MAX = 4 * RowBatch.BYTES;

    private static final byte[] FORMAT = {TypeRowCodec.FORMAT};
    private static final String ID = "id";

    private final RowBatch batch;
    private final EntityType type;
    private final LoadRequest.Mode mode;
    private final Ids ids;
    private final byte[] sortPrefix;

    /** The rows that are left to the validator. */
    private final BitSet irregular = new BitSet();

    /** The properties in the order of a stored row, each with its column if it has one. */
    private final List<Field> fields = new ArrayList<>();

    private final List<ElementVector> ownKey = new ArrayList<>();
    private final List<List<ElementVector>> ends = new ArrayList<>();
    private final TupleWriter out = new TupleWriter();
    private @Nullable ElementVector id;
    private final boolean isPatch;
    private boolean hasGeneratedId;
    private boolean isComplete = true;
    private int given;
    private byte[] givenNumbers = {};

    /**
     * @param absent the element of a row without a value; empty if the row has none then
     */
    @SuppressWarnings("ArrayRecordComponent")
    private record Field(int number, @Nullable ElementVector column, byte[] absent) {}

    private BatchEncoder(RowBatch batch, EntityType type, LoadRequest.Mode mode, Ids ids) {
        this.batch = batch;
        this.type = type;
        this.mode = mode;
        this.ids = ids;
        sortPrefix = SortKeys.prefix(type);
        isPatch = mode == LoadRequest.Mode.MERGE && OpenRow.isOpen(type);
    }

    /** Checks the columns; empty if they do not fit the type in a way that concerns all rows. */
    public static Optional<BatchEncoder> of(
            RowBatch batch, RowMapper rows, LoadRequest.Mode mode, Ids ids) {
        Optional<? extends EntityType> type =
                batch.isOfEdges()
                        ? rows.schema().edge(batch.type())
                        : rows.schema().node(batch.type());
        return type.filter(_ -> batch.bytes() <= BATCH_BYTES_MAX)
                .map(found -> new BatchEncoder(batch, found, mode, ids))
                .filter(encoder -> encoder.checkAll(rows));
    }

    /** Whether the type has no key, so that a row without an id gets a random one. */
    public boolean hasGeneratedId() {
        return hasGeneratedId;
    }

    private boolean checkAll(RowMapper rows) {
        checkProperties(rows.of(type).check());
        hasGeneratedId =
                type.key().isEmpty() && (!(type instanceof EdgeType edge) || edge.isMulti());
        Optional<RawVector> idColumn =
                Optional.ofNullable(batch.values().get(ID))
                        .filter(_ -> type.property(ID).isEmpty());
        List<RawVector> named = Stream.concat(batch.id().stream(), idColumn.stream()).toList();
        if (named.size() > (hasGeneratedId ? 1 : 0)
                || given + (idColumn.isPresent() ? 1 : 0) < batch.values().size()
                || ownKey.size() < type.key().size()) {
            return false;
        }
        id = named.isEmpty() ? null : RowCheck.ids(named.getFirst(), irregular);
        return !(type instanceof EdgeType edge)
                || (checkEnd(rows.of(edge.from()).check(), batch.from())
                        && checkEnd(rows.of(edge.to()).check(), batch.to()));
    }

    private void checkProperties(RowCheck check) {
        var columns = new TreeMap<Integer, ElementVector>();
        for (Property property : type.properties()) {
            RawVector raw = batch.values().get(property.name());
            Optional<Object> value = property.defaultValue().filter(_ -> raw == null);
            if (raw != null) {
                columns.put(property.number(), check.check(property, raw, irregular));
            } else if (value.isEmpty() && property.isRequired()) {
                isComplete = false;
            }
            // Without a null, a reader would take the filler.
            byte[] none =
                    property.filler().isPresent() ? Tuple.of((Object) null).encode() : new byte[0];
            fields.add(
                    new Field(
                            property.number(),
                            columns.get(property.number()),
                            value.map(Values::encode).orElse(none)));
        }
        fields.sort(Comparator.comparingInt(Field::number));
        type.key()
                .forEach(property ->
                        Optional.ofNullable(columns.get(property.number())).ifPresent(ownKey::add));
        given = columns.size();
        var numbers = new ArrayList<>(columns.keySet());
        if (isPatch) {
            numbers.add(OpenPatch.REMOVED);
        }
        givenNumbers = Tuple.of(Tuple.ofAll(numbers)).encode();
    }

    private boolean checkEnd(RowCheck end, List<RawVector> raw) {
        List<Property> key = end.type().key();
        if (raw.size() != Math.max(1, key.size())) {
            return false;
        }
        var parts = new ArrayList<ElementVector>();
        for (int i = 0; i < raw.size(); i++) {
            parts.add(
                    key.isEmpty()
                            ? RowCheck.ids(raw.get(i), irregular)
                            : end.check(key.get(i), raw.get(i), irregular));
        }
        ends.add(parts);
        return true;
    }

    /**
     * Passes the record of a row, or returns false if it is left to the validator.
     *
     * @param file its number in the {@link SourceLocations}
     */
    public boolean add(int row, int file, BiConsumer<byte[], byte[]> records) {
        boolean getsId = hasGeneratedId && (id == null || id.isNull(row));
        RowOperation op = getsId ? RowOperation.INSERT : mode.op();
        boolean isPart = isPatch || LoadedRow.isPartial(op, given, type);
        if (irregular.get(row)
                || (isPatch && removesProperties(row))
                || !(isPart || isComplete)
                || (getsId && mode == LoadRequest.Mode.SYNC)
                || !writeKey(row, getsId)) {
            return false;
        }
        byte[] key = out.bytes();
        writeContent(row, isPart);
        if (out.length() > RowCheck.UNCHECKED_BYTES) {
            return false;
        }
        records.accept(
                key,
                LoadedRow.value(
                        op,
                        SourceLocations.encode(file, batch.lines()[row]),
                        isPart,
                        isComplete,
                        out.bytes()));
        return true;
    }

    private boolean removesProperties(int row) {
        RawVector properties = batch.values().get(OpenPatch.PROPERTIES);
        return properties != null && !OpenPatch.removed(properties.raw(row)).isEmpty();
    }

    private boolean writeKey(int row, boolean getsId) {
        out.clear();
        out.encoded(sortPrefix, 0, sortPrefix.length);
        for (int i = 0; i < ends.size(); i++) {
            out.beginNested();
            if (!write(ends.get(i), row)) {
                return false;
            }
            out.endNested();
        }
        if (getsId) {
            out.element(ids.body());
        } else if (id != null) {
            id.copy(row, out);
        }
        return write(ownKey, row);
    }

    private boolean write(List<ElementVector> key, int row) {
        int begin = out.length();
        for (int i = 0; i < key.size(); i++) {
            if (key.get(i).isNull(row)) {
                return false;
            }
            key.get(i).copy(row, out);
        }
        return out.length() - begin <= KeyCodec.BYTES_MAX;
    }

    private void writeContent(int row, boolean isPart) {
        out.clear();
        if (isPart) {
            out.encoded(givenNumbers, 0, givenNumbers.length);
        }
        out.encoded(FORMAT, 0, FORMAT.length);
        for (int i = 0; i < fields.size(); i++) {
            Field field = fields.get(i);
            ElementVector column = field.column();
            if (column != null && !column.isNull(row)) {
                out.integer(field.number());
                column.copy(row, out);
            } else if (field.absent().length > 0) {
                out.integer(field.number());
                out.encoded(field.absent(), 0, field.absent().length);
            }
        }
    }
}
