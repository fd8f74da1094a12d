package dev.hedgerow.graph.load;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.write.Constraints;
import dev.hedgerow.graph.write.OpenPatch;
import dev.hedgerow.graph.write.TypedRow;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.TupleWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A record of the external sort of a large load or merge: one row, between parsing and writing.
 *
 * <p>Sorting and writing must not cost an object for each value. So the sort key ends with the
 * bytes of the stored key, the value ends with those of the stored row, and most rows reach the
 * store by two array copies. This class is a view of such a record, and decodes on demand.
 *
 * <pre>
 * key of a node    (0, type, key...)
 * key of an edge   (1, type, (source), (target), own key...)
 * key by target    (type, (target), (source), own key...)
 * value            [1 B flags][2 B length][source location][8 B ifVersion]?[numbers]?[stored row]
 * </pre>
 *
 * <p>Keys are tuples, so nodes sort before relationships, and relationships by source. Only a
 * conditional row has a version. Only a <i>partial</i> row, which leaves other properties as they
 * are stored, has the tuple with the numbers of its properties, followed by the names that an
 * {@link OpenPatch} removes. In its place, a {@linkplain #validated validated} row has its unique
 * entry.
 *
 * <p>The flags hold what the input asks for, such as {@link #mustBeAbsent}, and {@link LoadWriter}
 * finds out what that changes. The records exist only in temporary files.
 */
public final class LoadedRow {
    private static final int HEADER_BYTES = 3;
    private static final int MUST_BE_ABSENT = 1;
    private static final int MUST_BE_PRESENT = 2;
    private static final int PARTIAL = 4;
    private static final int DELETION = 8;
    private static final int HAS_VERSION = 16;
    private static final int COMPLETE = 32;

    private static final int REFUSED = 64;
    private static final int VALIDATED = 128;

    private static final byte[] ENCODED_MERGE_LOCATION =
            Constraints.MERGE_LOCATION.getBytes(StandardCharsets.UTF_8);

    private final LoadedType type;
    private final byte[] key;
    private final byte[] value;

    private LoadedRow(LoadedType type, byte[] key, byte[] value) {
        this.type = type;
        this.key = key;
        this.value = value;
    }

    /** {@link Constraints#MERGE_LOCATION}, encoded. The caller must not modify it. */
    public static byte[] mergeLocation() {
        return ENCODED_MERGE_LOCATION;
    }

    public static byte[] key(Ref ref) {
        var key = new TupleWriter();
        key.integer(ref instanceof NodeRef ? LoadedType.NODE : LoadedType.EDGE);
        key.integer(ref.type());
        key.elements(ref.tuple());
        return key.bytes();
    }

    /** The value of a row of a load. A row that has every property is stored as a complete row. */
    public static byte[] value(TypedRow typed, TypeRowCodec type) {
        Map<Integer, @Nullable Object> given = typed.content().given();
        byte[] location = SourceLocations.encode(typed.place());
        if (typed.op() == RowOperation.DELETE) {
            return value(
                    MUST_BE_PRESENT | DELETION,
                    location,
                    typed.ifVersion(),
                    BranchOverlay.TOMBSTONE);
        }
        if (typed.content().isRefused()) {
            return value(
                    precondition(typed.op()) | REFUSED,
                    location,
                    Optional.empty(),
                    BranchOverlay.TOMBSTONE);
        }
        byte[] row = type.encode(TypedRow.over(Map.of(), given));
        boolean isPatch = given.containsKey(OpenPatch.REMOVED);
        if (!isPatch && !isPartial(typed.op(), given.size(), type.type())) {
            return value(precondition(typed.op()), location, typed.ifVersion(), row);
        }
        var part = new TupleWriter();
        part.element(
                Tuple.ofAll(List.copyOf(given.keySet()))
                        .with(Tuple.ofAll(OpenRow.names(given.get(OpenPatch.REMOVED)))));
        part.encoded(row, 0, row.length);
        boolean isComplete =
                isPatch
                        && given.get(OpenRow.LABELS) != null
                        && given.get(OpenRow.PROPERTIES) != null;
        return value(
                precondition(typed.op()) | PARTIAL | (isComplete ? COMPLETE : 0),
                location,
                typed.ifVersion(),
                part.bytes());
    }

    /**
     * The value of a row that is encoded already.
     *
     * @param isPartial whether the content begins with the numbers of its properties
     * @param isComplete whether the content also has all that a new row gets for the other
     *     properties
     */
    public static byte[] value(
            RowOperation op,
            byte[] location,
            boolean isPartial,
            boolean isComplete,
            byte[] content) {
        return value(
                precondition(op) | (isPartial ? PARTIAL : 0) | (isComplete ? COMPLETE : 0),
                location,
                Optional.empty(),
                content);
    }

    /**
     * The value of a new row that needs no decoding, because only its uniqueness is left to check.
     *
     * @param unique the number of its only unique constraint, and its values; empty if it has none
     */
    public static byte[] validated(byte[] location, Tuple unique, byte[] row) {
        var content = new TupleWriter();
        content.element(unique);
        content.encoded(row, 0, row.length);
        return value(MUST_BE_ABSENT | VALIDATED, location, Optional.empty(), content.bytes());
    }

    /** Whether the row is from {@link #validated}. */
    boolean isValidated() {
        return value[0] == (byte) (MUST_BE_ABSENT | VALIDATED);
    }

    /** For a validated row: its unique entry, encoded. */
    byte[] unique() {
        return Arrays.copyOfRange(
                value, contentOffset() + 1, Tuple.end(value, contentOffset()) - 1);
    }

    /** Whether a row with this many properties keeps some values of the stored one. */
    static boolean isPartial(RowOperation op, int given, EntityType type) {
        return (op == RowOperation.MERGE || op == RowOperation.UPDATE)
                && given < type.properties().size();
    }

    private static int precondition(RowOperation op) {
        return switch (op) {
            case INSERT -> MUST_BE_ABSENT;
            case UPDATE, DELETE -> MUST_BE_PRESENT;
            case DEFAULT, UPSERT, MERGE -> 0;
        };
    }

    private static byte[] value(
            int flags, byte[] location, Optional<CommitTimestamp> version, byte[] row) {
        assert location.length <= 0xffff : "a source location has " + location.length + " bytes";
        int versionBytes = version.isPresent() ? Long.BYTES : 0;
        var value =
                ByteBuffer.allocate(HEADER_BYTES + location.length + versionBytes + row.length)
                        .put((byte) (version.isPresent() ? flags | HAS_VERSION : flags))
                        .putShort((short) location.length)
                        .put(location);
        version.ifPresent(commitTimestamp -> value.putLong(commitTimestamp.value()));
        return value.put(row).array();
    }

    /** The value for a stored row that a load deletes. */
    static LoadedRow deleted(LoadedType type, byte[] key, byte[] location) {
        return new LoadedRow(type, key, deletion(location));
    }

    public static byte[] deletion(byte[] location) {
        return value(
                MUST_BE_PRESENT | DELETION, location, Optional.empty(), BranchOverlay.TOMBSTONE);
    }

    /** Decodes a row. The type must match its key. */
    public static LoadedRow read(LoadedType type, KeyedBytes sorted) {
        assert type.has(sorted.key()) : "a row of another type is read as " + type.type().name();
        return new LoadedRow(type, sorted.key(), sorted.value());
    }

    public LoadedType type() {
        return type;
    }

    /** Whether the row must not exist. */
    boolean mustBeAbsent() {
        return (value[0] & MUST_BE_ABSENT) != 0;
    }

    /** Whether the row must exist. */
    boolean mustBePresent() {
        return (value[0] & MUST_BE_PRESENT) != 0;
    }

    /** Whether the row is deleted. */
    boolean isDeletion() {
        return (value[0] & DELETION) != 0;
    }

    /** Whether the row has only its key, because a value is invalid. */
    boolean isRefused() {
        return (value[0] & REFUSED) != 0;
    }

    /** Whether the row has only some properties. */
    public boolean isPartial() {
        return (value[0] & PARTIAL) != 0;
    }

    /** For a partial row: whether {@link #row} is what a new row becomes. */
    boolean isComplete() {
        return (value[0] & COMPLETE) != 0;
    }

    /** The same row with all its properties. */
    LoadedRow whole(byte[] row) {
        return new LoadedRow(type, key, value(0, encodedLocation(), Optional.empty(), row));
    }

    /** The commit that must have written the stored row. */
    Optional<CommitTimestamp> ifVersion() {
        return (value[0] & HAS_VERSION) == 0
                ? Optional.empty()
                : Optional.of(
                        new CommitTimestamp(
                                ByteBuffer.wrap(value)
                                        .getLong(HEADER_BYTES + locationLength(value, 0))));
    }

    /** For a partial row: its properties, with null for those that lose their value. */
    public Map<Integer, @Nullable Object> given() {
        Tuple numbers =
                Tuple.decode(
                                Arrays.copyOfRange(
                                        value, contentOffset(), Tuple.end(value, contentOffset())))
                        .tuple(0);
        Map<Integer, Object> held = type.rows().decode(row());
        var given = new LinkedHashMap<Integer, @Nullable Object>();
        var removed = new ArrayList<String>();
        for (int i = 0; i < numbers.size(); i++) {
            if (numbers.get(i) instanceof String name) {
                removed.add(name);
            } else {
                int number = Math.toIntExact(numbers.number(i));
                given.put(number, number == OpenPatch.REMOVED ? removed : held.get(number));
            }
        }
        return given;
    }

    /** The stored form of the row. */
    public byte[] row() {
        return Arrays.copyOfRange(value, rowOffset(value, 0), value.length);
    }

    /** Where the stored form of the row begins, for the value of a record at an offset. */
    static int rowOffset(byte[] bytes, int at) {
        return (bytes[at] & (PARTIAL | VALIDATED)) != 0
                ? Tuple.end(bytes, contentOffset(bytes, at))
                : contentOffset(bytes, at);
    }

    /** Whether the value of a record asks for nothing that only a stored row can satisfy. */
    static boolean canBeNew(byte[] value) {
        return (value[0] & (MUST_BE_PRESENT | DELETION | HAS_VERSION | REFUSED)) == 0;
    }

    /** Whether a new row is stored as the value of its record has it. */
    static boolean isWhole(byte[] value) {
        return (value[0] & PARTIAL) == 0 || (value[0] & COMPLETE) != 0;
    }

    private int contentOffset() {
        return contentOffset(value, 0);
    }

    private static int contentOffset(byte[] bytes, int at) {
        return at
                + HEADER_BYTES
                + locationLength(bytes, at)
                + ((bytes[at] & HAS_VERSION) == 0 ? 0 : Long.BYTES);
    }

    private static int locationLength(byte[] bytes, int at) {
        return (bytes[at + 1] & 0xff) << 8 | (bytes[at + 2] & 0xff);
    }

    String location() {
        return type.locations()
                .decode(value, HEADER_BYTES, HEADER_BYTES + locationLength(value, 0));
    }

    /** The encoded source location. */
    public byte[] encodedLocation() {
        return Arrays.copyOfRange(value, HEADER_BYTES, HEADER_BYTES + locationLength(value, 0));
    }

    /** The key in the store. */
    Key stored() {
        return type.stored().with(key, keyOffset(), key.length);
    }

    /** The sort key. */
    public byte[] key() {
        return key;
    }

    /** The offset in {@link #key()} at which the bytes of the stored key begin. */
    public int keyOffset() {
        return type.sortPrefix().length;
    }

    /** The key within the type, encoded. */
    public byte[] ownKey() {
        return Arrays.copyOfRange(key, keyOffset(), key.length);
    }

    /** The encoded key of the source node. */
    public byte[] from() {
        return nodeKeyAt(key, keyOffset());
    }

    /** The encoded key of the source or the target. */
    byte[] end(boolean isSource) {
        return isSource ? from() : nodeKeyAt(key, Tuple.end(key, keyOffset()));
    }

    /** The encoded key of the node that is nested at an offset of a relationship's sort key. */
    public static byte[] nodeKeyAt(byte[] edgeKey, int offset) {
        return Arrays.copyOfRange(edgeKey, offset + 1, Tuple.end(edgeKey, offset) - 1);
    }

    /** The sort key of one end of a relationship, from the sort key of that relationship. */
    public static byte[] keyOfEnd(byte[] edgeKey, EdgeType type, boolean isSource) {
        int source = Tuple.end(edgeKey, Tuple.end(edgeKey, 0));
        int offset = isSource ? source : Tuple.end(edgeKey, source);
        var key = new TupleWriter();
        key.integer(LoadedType.NODE);
        key.integer(type.end(isSource).number());
        key.encoded(edgeKey, offset + 1, Tuple.end(edgeKey, offset) - 1);
        return key.bytes();
    }

    /** Whether two relationships have the same type and source. */
    public boolean hasSourceOf(LoadedRow other) {
        int end = Tuple.end(key, keyOffset());
        return end <= other.key.length && Arrays.equals(key, 0, end, other.key, 0, end);
    }

    /**
     * The sort key of a relationship by target: number of the type, target, source and own key,
     * encoded.
     */
    public byte[] byTarget() {
        return byTarget(type, key, 0, key.length);
    }

    /** The same for a sort key that is a part of an array. */
    static byte[] byTarget(LoadedType type, byte[] key, int begin, int end) {
        int from = begin + type.sortPrefix().length;
        int to = Tuple.end(key, from);
        int own = Tuple.end(key, to);
        int head = type.number().length;
        byte[] turned = Arrays.copyOf(type.number(), head + end - from);
        System.arraycopy(key, to, turned, head, own - to);
        System.arraycopy(key, from, turned, head + own - to, to - from);
        System.arraycopy(key, own, turned, head + own - from, end - own);
        return turned;
    }

    /** The inverse of {@link #key(Ref)}. */
    public static Ref ref(byte[] key) {
        Tuple all = Tuple.decode(key);
        int type = Math.toIntExact(all.number(1));
        return all.number(0) == LoadedType.NODE
                ? new NodeRef(type, all.from(2))
                : new EdgeRef(type, all.tuple(2), all.tuple(3), all.from(4));
    }

    public Ref ref() {
        return Ref.of(type.type(), Tuple.decode(key, keyOffset()));
    }

    /** The relationship of a key from {@link #byTarget}. */
    public static EdgeRef edgeByTarget(byte[] key) {
        Tuple all = Tuple.decode(key);
        return new EdgeRef(Math.toIntExact(all.number(0)), all.tuple(2), all.tuple(1), all.from(3));
    }

    /** The stored version of this row. Calls for a type must follow the order of its rows. */
    public Optional<Entry> before() {
        return type.lookup().get(key, keyOffset(), key.length);
    }
}
