package dev.hedgerow.graph.load;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import java.util.Optional;

/** State of a bulk load for one type. */
public final class LoadedType {
    private final TypeRowCodec rows;
    private final byte[] head;
    private final byte[] number;
    private final Key stored;
    private final SortedLookup lookup;
    private Counts.OfType counts = Counts.OfType.NONE;

    LoadedType(BranchOverlay branchOverlay, TypeRowCodec rows) {
        this.rows = rows;
        EntityType type = rows.type();
        head = LoadedRow.head(type);
        number = Tuple.of(type.number()).encode();
        stored = branchOverlay.space().rowPrefix(type);
        lookup = new SortedLookup(branchOverlay, space -> space.rowPrefix(type));
    }

    public EntityType type() {
        return rows.type();
    }

    public TypeRowCodec rows() {
        return rows;
    }

    /** The prefix of the sorted keys of its rows. */
    public byte[] head() {
        return head;
    }

    /** The encoded number of the type. */
    public byte[] number() {
        return number;
    }

    /** The prefix of the keys of its stored rows. */
    public Key stored() {
        return stored;
    }

    public boolean has(byte[] sortedKey) {
        return PeekingCursor.begins(sortedKey, head);
    }

    /** The stored version of the row. Calls must follow the order of the rows. */
    public Optional<Entry> before(LoadedRow row) {
        return lookup.get(row.key(), row.begin(), row.key().length);
    }

    void count(Change.Kind kind) {
        counts = counts.plus(kind);
    }

    Counts.OfType counts() {
        return counts;
    }
}
