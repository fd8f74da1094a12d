package dev.hedgerow.graph.commit;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.storage.Ref;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One row of a commit, before and after it. Each state is given as stored bytes or as values, and
 * is converted only if a rule or the sink asks for the other form. So a loaded row is not decoded,
 * and the old values of a statement stay in its columns.
 */
public final class RowChange {
    private final TargetType type;
    private final byte[] key;

    /** Null if the row is named by its key. */
    private final byte @Nullable [] location;

    private byte @Nullable [] oldRow;
    private byte @Nullable [] newRow;
    private @Nullable Map<Integer, Object> before;
    private @Nullable Map<Integer, Object> after;
    private byte @Nullable [] uniqueEntry;
    private Effect effect = Effect.WRITTEN;
    private boolean hasDeletedEnd;

    private enum Effect {
        WRITTEN,
        UNCHANGED,
        REFUSED
    }

    private RowChange(TargetType type, byte[] key, byte @Nullable [] location) {
        this.type = type;
        this.key = key;
        this.location = location;
    }

    /**
     * A change of stored bytes. Null stands for no row.
     *
     * @param key see {@link SortKeys}
     * @param location see {@link SourceLocations}
     */
    public static RowChange ofRows(
            TargetType type,
            byte[] key,
            byte[] location,
            byte @Nullable [] before,
            byte @Nullable [] after) {
        var change = new RowChange(type, key, location);
        change.oldRow = before;
        change.newRow = after;
        return change;
    }

    /**
     * A change of values. Null stands for no row.
     *
     * @param location null if violations name the row by its key
     */
    public static RowChange ofValues(
            TargetType type,
            byte[] key,
            byte @Nullable [] location,
            @Nullable Map<Integer, Object> before,
            @Nullable Map<Integer, Object> after) {
        var change = new RowChange(type, key, location);
        change.before = before;
        change.after = after;
        return change;
    }

    /** Marks a row that stays as it is, and only takes part in the checks of other rows. */
    public RowChange markUnchanged() {
        effect = Effect.UNCHANGED;
        return this;
    }

    /** Marks a row with an invalid value. It exists for its relationships, and is not written. */
    public RowChange markRefused() {
        effect = Effect.REFUSED;
        return this;
    }

    /** Marks a relationship of a node that the commit deletes. */
    public RowChange withDeletedEnd() {
        hasDeletedEnd = true;
        return this;
    }

    /**
     * Marks a new row that obeys the rules of its label and has no index entries.
     *
     * @param entry the number of its only unique constraint and its values, encoded; or empty
     */
    public RowChange markValidated(byte[] entry) {
        uniqueEntry = entry;
        return this;
    }

    /** What {@link #markValidated} got, or null. */
    byte @Nullable [] uniqueEntry() {
        return uniqueEntry;
    }

    public boolean isWritten() {
        return effect == Effect.WRITTEN;
    }

    boolean isRefused() {
        return effect == Effect.REFUSED;
    }

    boolean hasDeletedEnd() {
        return hasDeletedEnd;
    }

    public TargetType type() {
        return type;
    }

    /** Whether the row exists before the commit. */
    boolean isStored() {
        return oldRow != null || before != null;
    }

    /** Whether the row exists after the commit. */
    public boolean exists() {
        return newRow != null || after != null;
    }

    public Change.Kind kind() {
        return !exists()
                ? Change.Kind.DELETED
                : isStored() ? Change.Kind.UPDATED : Change.Kind.INSERTED;
    }

    public @Nullable Map<Integer, Object> before() {
        if (before == null && oldRow != null) {
            before = type.rows().decode(oldRow);
        }
        return before;
    }

    public @Nullable Map<Integer, Object> after() {
        if (after == null && newRow != null) {
            after = type.rows().decode(newRow);
        }
        return after;
    }

    /** The stored form of a row that {@link #exists}. */
    public byte[] row() {
        if (newRow == null) {
            newRow = type.rows().encode(Objects.requireNonNull(after));
        }
        return newRow;
    }

    /** See {@link SortKeys}. */
    public byte[] key() {
        return key;
    }

    /** The key within the type, encoded. */
    byte[] ownKey() {
        return Arrays.copyOfRange(key, type.sortPrefix().length, key.length);
    }

    Ref ref() {
        return type.ref(key);
    }

    /** See {@link SourceLocations}. */
    byte[] location() {
        return location != null ? location : SourceLocations.ofRow(key);
    }

    /** The location as violations show it. */
    String place() {
        return type.place(location());
    }
}
