package dev.hedgerow.graph.load;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.SortedLookup;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Tuple;

/** State of a bulk load for one type. */
public final class LoadedType {

    /** The first element of a sorted key: nodes sort before relationships. */
    static final int NODE = 0;

    static final int EDGE = 1;

    private final TypeRowCodec rows;
    private final byte[] sortPrefix;
    private final byte[] number;
    private final Key stored;
    private final SourceLocations locations;
    private final SortedLookup lookup;
    private Counts.OfType counts = Counts.OfType.NONE;

    LoadedType(BranchOverlay branchOverlay, TypeRowCodec rows, SourceLocations locations) {
        this.locations = locations;
        this.rows = rows;
        EntityType type = rows.type();
        sortPrefix = sortPrefix(type);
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
    public byte[] sortPrefix() {
        return sortPrefix;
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
        return PeekingCursor.begins(sortedKey, sortPrefix);
    }

    void count(Change.Kind kind) {
        counts = counts.plus(kind);
    }

    Counts.OfType counts() {
        return counts;
    }

    /** The prefix of the keys of the type's rows. */
    public static byte[] sortPrefix(EntityType type) {
        int kind =
                switch (type) {
                    case NodeType _ -> NODE;
                    case EdgeType _ -> EDGE;
                };
        return Tuple.of(kind, type.number()).encode();
    }

    SourceLocations locations() {
        return locations;
    }

    public SortedLookup lookup() {
        return lookup;
    }
}
