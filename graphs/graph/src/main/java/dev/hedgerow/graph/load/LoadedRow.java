package dev.hedgerow.graph.load;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.write.TypedRow;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.TupleWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A row of a bulk load or large merge between parsing and writing. Records are sorted with nodes
 * before edges, by type and key; edges by source first. The part of the key after the type equals
 * the stored key, so most rows are written without decoding.
 *
 * <p>A value is {@code [flags][2 B length][place][version][numbers][stored row]}. Only a row with a
 * condition has a version, and only a part of a row the tuple with the numbers of its properties.
 */
public final class LoadedRow {
    private static final int HEAD = 3;
    private static final int ABSENT = 1;
    private static final int PRESENT = 2;
    private static final int PART = 4;
    private static final int GOES = 8;
    private static final int VERSION = 16;
    private static final int COMPLETE = 32;

    private static final int REFUSED = 64;

    // A row of a merge has its result instead of the flags.
    private static final byte INSERTED = 0x40;
    private static final byte UPDATED = (byte) 0x80;
    private static final byte DELETED = (byte) 0xc0;

    /** The place of a row that comes from a merge, in violations. */
    public static final String MERGE_PLACE = "merge";

    private static final byte[] MERGE = MERGE_PLACE.getBytes(StandardCharsets.UTF_8);

    private final LoadedType type;
    private final byte[] key;
    private final byte[] value;

    private LoadedRow(LoadedType type, byte[] key, byte[] value) {
        this.type = type;
        this.key = key;
        this.value = value;
    }

    /** {@link #MERGE_PLACE}, encoded. The caller must not modify it. */
    public static byte[] mergePlace() {
        return MERGE;
    }

    public static byte[] key(Ref ref) {
        return switch (ref) {
            case NodeRef node -> Tuple.of(LoadedType.NODE, node.type()).with(node.key()).encode();
            case EdgeRef edge ->
                    Tuple.of(LoadedType.EDGE, edge.type(), edge.from(), edge.to())
                            .with(edge.key())
                            .encode();
        };
    }

    /** The value of a row of a load. A row that has every property is stored as a complete row. */
    static byte[] value(TypedRow typed, TypeRowCodec type) {
        Map<Integer, @Nullable Object> given = typed.content().given();
        byte[] place = Places.encode(typed.place());
        if (typed.op() == RowOperation.DELETE) {
            return value(PRESENT | GOES, place, typed.ifVersion(), BranchOverlay.TOMBSTONE);
        }
        if (typed.content().isRefused()) {
            return value(
                    demand(typed.op()) | REFUSED, place, Optional.empty(), BranchOverlay.TOMBSTONE);
        }
        byte[] row = type.encode(TypedRow.over(Map.of(), given));
        if (!isPart(typed.op(), given.size(), type.type())) {
            return value(demand(typed.op()), place, typed.ifVersion(), row);
        }
        var part = new TupleWriter();
        part.element(Tuple.ofAll(List.copyOf(given.keySet())));
        part.encoded(row, 0, row.length);
        return value(demand(typed.op()) | PART, place, typed.ifVersion(), part.bytes());
    }

    /**
     * The value of a row that is encoded already.
     *
     * @param isPart whether the content begins with the numbers of its properties
     * @param isComplete whether the content also has all that a new row gets for the other
     *     properties
     */
    static byte[] value(
            RowOperation op, byte[] place, boolean isPart, boolean isComplete, byte[] content) {
        return value(
                demand(op) | (isPart ? PART : 0) | (isComplete ? COMPLETE : 0),
                place,
                Optional.empty(),
                content);
    }

    /** Whether a row with this many properties keeps some values of the stored one. */
    static boolean isPart(RowOperation op, int given, EntityType type) {
        return (op == RowOperation.MERGE || op == RowOperation.UPDATE)
                && given < type.properties().size();
    }

    private static int demand(RowOperation op) {
        return switch (op) {
            case INSERT -> ABSENT;
            case UPDATE, DELETE -> PRESENT;
            case DEFAULT, UPSERT, MERGE -> 0;
        };
    }

    private static byte[] value(
            int demand, byte[] text, Optional<CommitTimestamp> version, byte[] row) {
        int versionBytes = version.isPresent() ? Long.BYTES : 0;
        var value =
                ByteBuffer.allocate(HEAD + text.length + versionBytes + row.length)
                        .put((byte) (version.isPresent() ? demand | VERSION : demand))
                        .putShort((short) text.length)
                        .put(text);
        version.ifPresent(commitTimestamp -> value.putLong(commitTimestamp.value()));
        return value.put(row).array();
    }

    /** The value for a stored row that a load deletes. */
    static LoadedRow deleted(LoadedType type, byte[] key, byte[] place) {
        return new LoadedRow(type, key, deletion(place));
    }

    static byte[] deletion(byte[] place) {
        return value(PRESENT | GOES, place, Optional.empty(), BranchOverlay.TOMBSTONE);
    }

    /** The result of a merge for a row, in its stored form; empty if it is deleted. */
    public static byte[] value(Change.Kind kind, byte[] row) {
        return ByteBuffer.allocate(HEAD + MERGE.length + row.length)
                .put(code(kind))
                .putShort((short) MERGE.length)
                .put(MERGE)
                .put(row)
                .array();
    }

    /** Decodes a row. The type must match its key. */
    public static LoadedRow read(LoadedType type, KeyedBytes sorted) {
        return new LoadedRow(type, sorted.key(), sorted.value());
    }

    public LoadedType type() {
        return type;
    }

    /** The result of the merge for a row. */
    public Change.Kind kind() {
        return kind(value);
    }

    /** The new state of the row that has the unique value. */
    public static Change.Kind kind(byte[] value) {
        return switch (value[0]) {
            case INSERTED -> Change.Kind.INSERTED;
            case UPDATED -> Change.Kind.UPDATED;
            default -> Change.Kind.DELETED;
        };
    }

    static byte code(Change.Kind kind) {
        return switch (kind) {
            case INSERTED -> INSERTED;
            case UPDATED -> UPDATED;
            case DELETED -> DELETED;
        };
    }

    /** For a load: whether the row must not exist. */
    boolean mustBeAbsent() {
        return (value[0] & ABSENT) != 0;
    }

    /** For a load: whether the row must exist. */
    boolean mustBePresent() {
        return (value[0] & PRESENT) != 0;
    }

    /** For a load: whether the row is deleted. */
    boolean goes() {
        return (value[0] & GOES) != 0;
    }

    /** For a load: whether the row has only its key, because a value is invalid. */
    boolean isRefused() {
        return (value[0] & REFUSED) != 0;
    }

    /** For a load: whether the row has only some properties. */
    boolean isPart() {
        return (value[0] & PART) != 0;
    }

    /** For a part: whether {@link #row} is what a new row becomes. */
    boolean isComplete() {
        return (value[0] & COMPLETE) != 0;
    }

    /** For a load: the same row with all its properties. */
    LoadedRow whole(byte[] row) {
        return new LoadedRow(type, key, value(0, placeText(), Optional.empty(), row));
    }

    /** For a load: the commit that must have written the stored row. */
    Optional<CommitTimestamp> ifVersion() {
        return (value[0] & VERSION) == 0
                ? Optional.empty()
                : Optional.of(
                        new CommitTimestamp(ByteBuffer.wrap(value).getLong(HEAD + placeBytes())));
    }

    /** For a part: its properties, with null for those that lose their value. */
    Map<Integer, @Nullable Object> given() {
        Tuple numbers =
                Tuple.decode(Arrays.copyOfRange(value, content(), Tuple.end(value, content())))
                        .tuple(0);
        Map<Integer, Object> held = type.rows().decode(row());
        var given = new LinkedHashMap<Integer, @Nullable Object>();
        for (int i = 0; i < numbers.size(); i++) {
            int number = Math.toIntExact(numbers.number(i));
            given.put(number, held.get(number));
        }
        return given;
    }

    /** The stored form of the row. */
    public byte[] row() {
        return Arrays.copyOfRange(
                value, isPart() ? Tuple.end(value, content()) : content(), value.length);
    }

    private int content() {
        return HEAD + placeBytes() + ((value[0] & VERSION) == 0 ? 0 : Long.BYTES);
    }

    private int placeBytes() {
        return (value[1] & 0xff) << 8 | (value[2] & 0xff);
    }

    String place() {
        return type.places().decode(value, HEAD, HEAD + placeBytes());
    }

    /** The encoded source location. */
    byte[] placeText() {
        return Arrays.copyOfRange(value, HEAD, HEAD + placeBytes());
    }

    /** The key in the store. */
    Key stored() {
        return type.stored().with(key, begin(), key.length);
    }

    /**
     * The encoded key from {@link #begin} on: the key of a node, or source, target and own key of
     * an edge.
     */
    public byte[] key() {
        return key;
    }

    public int begin() {
        return type.head().length;
    }

    /** The key within the type, encoded. */
    public byte[] ownKey() {
        return Arrays.copyOfRange(key, begin(), key.length);
    }

    /** The encoded key of the source node. */
    public byte[] from() {
        return inner(begin());
    }

    private byte[] inner(int begin) {
        return Arrays.copyOfRange(key, begin + 1, Tuple.end(key, begin) - 1);
    }

    public boolean leavesWhere(LoadedRow other) {
        int end = Tuple.end(key, begin());
        return end <= other.key.length && Arrays.equals(key, 0, end, other.key, 0, end);
    }

    /**
     * The sort key of an edge by target: number of the type, target, source and own key, encoded.
     */
    public byte[] byTarget() {
        int from = begin();
        int to = Tuple.end(key, from);
        int own = Tuple.end(key, to);
        byte[] number = type.number();
        return ByteBuffer.allocate(number.length + key.length - from)
                .put(number)
                .put(key, to, own - to)
                .put(key, from, to - from)
                .put(key, own, key.length - own)
                .array();
    }

    public Ref ref() {
        return Ref.of(type.type(), Tuple.decode(key, begin()));
    }

    /** The edge of a key from {@link #byTarget}. */
    public static EdgeRef edgeByTarget(byte[] key) {
        Tuple all = Tuple.decode(key);
        return new EdgeRef(Math.toIntExact(all.number(0)), all.tuple(2), all.tuple(1), all.from(3));
    }

    /** The stored version of this row. Calls for a type must follow the order of its rows. */
    public Optional<Entry> before() {
        return type.lookup().get(key, begin(), key.length);
    }
}
