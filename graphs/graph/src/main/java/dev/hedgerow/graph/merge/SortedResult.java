package dev.hedgerow.graph.merge;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.commit.PeekingCursor;
import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.commit.SourceLocations;
import dev.hedgerow.graph.load.rows.LoadedRow;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.SortedLookup;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Reader.Entry;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a large merge, as the externally sorted rows of a load. It reads each state in one
 * pass over ascending keys.
 */
final class SortedResult implements MergeResolver.Rows, AutoCloseable {
    /** The value of a record that leaves the row as the target branch stores it. */
    private static final byte[] UNCHANGED = {};

    private final MergeSides sides;
    private final int progressRows;
    private final LongConsumer progress;
    private final ExternalSorter results;
    private final IdentityHashMap<BranchOverlay, Lookup> nodes = new IdentityHashMap<>();
    private final IdentityHashMap<BranchOverlay, Lookup> edges = new IdentityHashMap<>();

    /** Whether the target is the base, so that its rows need not be read twice. */
    private final boolean isUnmoved;

    private @Nullable Ref current;
    private byte[] currentKey = {};
    private @Nullable Decoded decoded;
    private long compared;
    private long steps;

    /** The last version of the current row that was read, with the version of its schema. */
    private record Decoded(int version, byte[] bytes, @Nullable Map<Integer, Object> values) {}

    /** The position in the rows of one type in one state. */
    private static final class Lookup {
        final int type;
        final int keyOffset;
        final SortedLookup rows;
        byte[] last = {};

        Lookup(BranchOverlay state, EntityType type) {
            this.type = type.number();
            keyOffset = SortKeys.prefix(type).length;
            rows = new SortedLookup(state, space -> space.rowPrefix(type));
        }
    }

    /**
     * @param progress receives the number of compared rows, and can throw
     */
    SortedResult(MergeSides sides, LoadRequest.Limits limits, LongConsumer progress) {
        this.sides = sides;
        this.progress = progress;
        progressRows = limits.progressRows();
        isUnmoved = sides.base().isAt(sides.ours().head());
        results = new ExternalSorter(limits.folder(), limits.partBytes());
    }

    @Override
    public void next(Ref ref, byte[] key) {
        current = ref;
        decoded = null;
        currentKey = key;
    }

    /** The states are asked for one row after the other, so its key is encoded once. */
    @SuppressWarnings("ReferenceEquality")
    private byte[] key(Ref ref) {
        if (ref != current) {
            next(ref, SortKeys.of(ref));
        }
        return currentKey;
    }

    private Optional<Entry> stored(BranchOverlay state, Ref ref) {
        byte[] key = key(ref);
        IdentityHashMap<BranchOverlay, Lookup> lookups = ref instanceof NodeRef ? nodes : edges;
        Lookup lookup = lookups.get(state);
        if (lookup == null
                || lookup.type != ref.type()
                || Arrays.compareUnsigned(key, lookup.last) < 0) {
            lookup = new Lookup(state, sides.rows().of(ref).type());
            lookups.put(state, lookup);
        }
        lookup.last = key;
        return lookup.rows.get(key, lookup.keyOffset, key.length);
    }

    @Override
    public @Nullable Map<Integer, Object> read(BranchOverlay state, Ref ref) {
        compared += state == sides.ours() ? 1 : 0;
        Optional<Entry> stored =
                stored(isUnmoved && state != sides.theirs() ? sides.ours() : state, ref);
        if (stored.isEmpty()) {
            return null;
        }
        // Two of the three versions of a row are usually equal.
        int version = sides.schemas().of(state).schema().version();
        byte[] bytes = stored.get().value();
        if (decoded == null
                || decoded.version() != version
                || !Arrays.equals(decoded.bytes(), bytes)) {
            decoded = new Decoded(version, bytes, sides.decode(state, ref, stored));
        }
        return decoded.values();
    }

    @Override
    public boolean has(NodeRef node) {
        return stored(sides.ours(), node).isPresent();
    }

    @Override
    public void set(
            Ref ref, @Nullable Map<Integer, Object> ours, @Nullable Map<Integer, Object> result) {
        byte[] location = SourceLocations.merge();
        byte[] value;
        if (Objects.equals(ours, result) && !needsRewrite(ref, result)) {
            value = UNCHANGED;
        } else if (result == null) {
            value = LoadedRow.deletion(location);
        } else {
            byte[] row = sides.rows().encode(ref, result);
            value = LoadedRow.value(RowOperation.UPSERT, location, false, false, row);
        }
        results.add(key(ref), value);
    }

    /** Whether the merged schema would read other values from the stored row than it must have. */
    private boolean needsRewrite(Ref ref, @Nullable Map<Integer, Object> result) {
        return sides.schemas().isRewritten(ref.type())
                && stored(sides.ours(), ref)
                        .filter(row ->
                                !sides.rows().values(ref, row.value()).equals(result)
                                        || sides.schemas().writesAllRows(ref.type()))
                        .isPresent();
    }

    /** Steps that compare no rows report too, because a report is where a merge is cancelled. */
    @Override
    public void step() {
        if (++steps % progressRows == 0) {
            progress.accept(compared);
        }
    }

    /** The last result of each changed row, in key order. Can be read once. */
    Iterator<KeyedBytes> sorted() {
        var sorted = new PeekingCursor(results.sorted());
        return Stream.generate(sorted::takeLast)
                .takeWhile(Objects::nonNull)
                .filter(row -> row.value().length > 0)
                .iterator();
    }

    @Override
    public void close() {
        results.close();
    }
}
