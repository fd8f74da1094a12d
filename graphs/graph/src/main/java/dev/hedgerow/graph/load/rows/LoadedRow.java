package dev.hedgerow.graph.load.rows;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.graph.commit.SourceLocations;
import dev.hedgerow.graph.commit.TargetType;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.write.OpenPatch;
import dev.hedgerow.graph.write.TypedRow;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.TupleWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A row that a load or a large merge asks for, as a record of its sort.
 *
 * <p>Sorting and writing must not cost an object for each value. So the sort key ends with the
 * bytes of the stored key, the value ends with those of the stored row, and most rows reach the
 * store by two array copies. This class is a view of such a record, and decodes on demand.
 *
 * <p>The key is one of the {@link SortKeys}, and the value is:
 *
 * <pre>
 * [1 B flags][2 B length][source location][8 B ifVersion]?[numbers]?[stored row]
 * </pre>
 *
 * <p>Only a conditional row has a version. Only a <i>partial</i> row, which leaves other properties
 * as they are stored, has the tuple with the numbers of its properties, followed by the names that
 * an {@link OpenPatch} removes. In its place, a {@linkplain #validated validated} row has its
 * unique entry.
 *
 * <p>The flags hold what the input asks for, such as {@link #mustBeAbsent}, and {@link LoadedRows}
 * finds out what that changes.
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

    private final TargetType type;
    private final byte[] key;
    private final byte[] value;

    private LoadedRow(TargetType type, byte[] key, byte[] value) {
        this.type = type;
        this.key = key;
        this.value = value;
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
    static LoadedRow deleted(TargetType type, byte[] key, byte[] location) {
        return new LoadedRow(type, key, deletion(location));
    }

    public static byte[] deletion(byte[] location) {
        return value(
                MUST_BE_PRESENT | DELETION, location, Optional.empty(), BranchOverlay.TOMBSTONE);
    }

    /** Decodes a row. The type must match its key. */
    public static LoadedRow read(TargetType type, KeyedBytes sorted) {
        assert type.has(sorted.key()) : "a row of another type is read as " + type.type().name();
        return new LoadedRow(type, sorted.key(), sorted.value());
    }

    public TargetType type() {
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
        return type.place(encodedLocation());
    }

    /** The encoded source location. */
    public byte[] encodedLocation() {
        return encodedLocation(value, 0);
    }

    /** The same for the value of a record at an offset. */
    static byte[] encodedLocation(byte[] bytes, int at) {
        return Arrays.copyOfRange(
                bytes, at + HEADER_BYTES, at + HEADER_BYTES + locationLength(bytes, at));
    }

    /** The sort key. */
    public byte[] key() {
        return key;
    }

    public Ref ref() {
        return type.ref(key);
    }
}
