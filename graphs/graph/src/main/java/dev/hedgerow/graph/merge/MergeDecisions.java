package dev.hedgerow.graph.merge;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.load.LoadedRow;
import dev.hedgerow.graph.load.LoadedType;
import dev.hedgerow.graph.load.LoadedTypes;
import dev.hedgerow.graph.load.PeekingCursor;
import dev.hedgerow.graph.load.SortedLookup;
import dev.hedgerow.graph.load.SortedRecords;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Reader.Entry;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Merges each changed row of a large merge. It reads the three versions in key order and writes the
 * differences from ours. Edges are written a second time, sorted by target.
 */
final class MergeDecisions implements AutoCloseable {
    private static final int STRIDE = 10_000;

    private final MergeInputs sides;
    private final ThreeWayMerge threeWayMerge;
    private final LoadRequest.Limits limits;
    private final LongConsumer progress;
    private final SortedRecords rows;
    private final SortedRecords targets;
    private boolean deletesNodes;
    private long seen;

    MergeDecisions(
            MergeInputs sides,
            ThreeWayMerge threeWayMerge,
            LoadRequest.Limits limits,
            LongConsumer progress) {
        this.sides = sides;
        this.threeWayMerge = threeWayMerge;
        this.limits = limits;
        this.progress = progress;
        rows = new SortedRecords(limits.folder());
        targets = new SortedRecords(limits.folder());
    }

    /** Processes every row that has changed on the merged branch. Returns their number. */
    long decide(LoadedTypes types) {
        try (var changed = new ExternalSorter(limits.folder(), limits.partBytes());
                var byTarget = new ExternalSorter(limits.folder(), limits.partBytes())) {
            sides.eachChanged(ref -> {
                changed.add(LoadedRow.key(ref), BranchOverlay.TOMBSTONE);
                step(changed.count());
            });
            var cursor = new PeekingCursor(changed.sorted());
            for (LoadedType type : types.all()) {
                decide(type, cursor, byTarget);
            }
            var sorted = new PeekingCursor(byTarget.sorted());
            for (LoadedType type : types.edges()) {
                for (var next = sorted.peek(type.number());
                        next != null;
                        next = sorted.peek(type.number())) {
                    targets.add(type.type(), next.key(), next.value());
                    sorted.skip();
                }
            }
        }
        return seen;
    }

    private void step(long count) {
        if (count % STRIDE == 0) {
            progress.accept(seen);
        }
    }

    private void decide(LoadedType type, PeekingCursor changed, ExternalSorter byTarget) {
        var bases = new IdentityHashMap<BranchOverlay, SortedLookup>();
        var ours = lookup(sides.ours(), type);
        var theirs = lookup(sides.theirs(), type);
        for (var next = changed.peek(type.head()); next != null; next = changed.peek(type.head())) {
            changed.skip();
            step(++seen);
            var row = LoadedRow.read(type, next);
            var versions =
                    new RowVersions(
                            row.ref(),
                            sides.base()
                                    .read(branchOverlay ->
                                            values(
                                                    bases.computeIfAbsent(
                                                            branchOverlay,
                                                            key -> lookup(key, type)),
                                                    row)),
                            values(ours, row),
                            values(theirs, row));
            Map<Integer, Object> after = threeWayMerge.merge(versions);
            if (!Objects.equals(versions.ours(), after)) {
                add(row, versions, after, byTarget);
            }
        }
    }

    private static SortedLookup lookup(BranchOverlay branchOverlay, LoadedType type) {
        return new SortedLookup(branchOverlay, space -> space.rowPrefix(type.type()));
    }

    private static @Nullable Map<Integer, Object> values(SortedLookup lookup, LoadedRow row) {
        Optional<Entry> entry = lookup.get(row.key(), row.begin(), row.key().length);
        return entry.isEmpty() ? null : row.type().rows().decode(entry.get().value());
    }

    private void add(
            LoadedRow row,
            RowVersions versions,
            @Nullable Map<Integer, Object> after,
            ExternalSorter byTarget) {
        Change.Kind kind =
                versions.ours() == null
                        ? Change.Kind.INSERTED
                        : after == null ? Change.Kind.DELETED : Change.Kind.UPDATED;
        byte[] stored = after == null ? BranchOverlay.TOMBSTONE : row.type().rows().encode(after);
        byte[] value = LoadedRow.value(kind, stored);
        rows.add(row.type().type(), row.key(), value);
        if (versions.ref() instanceof EdgeRef) {
            if (kind != Change.Kind.UPDATED) {
                byTarget.add(row.byTarget(), LoadedRow.value(kind, BranchOverlay.TOMBSTONE));
            }
        } else {
            deletesNodes |= kind == Change.Kind.DELETED;
        }
    }

    /** Whether the merge deletes nodes. */
    boolean deletesNodes() {
        return deletesNodes;
    }

    /** The merged rows of the type, in the form that {@link LoadedRow} reads. */
    Iterator<KeyedBytes> of(LoadedType type) {
        return rows.of(type.type());
    }

    /** The inserted and deleted edges of the type, ordered by target. */
    Iterator<KeyedBytes> byTarget(LoadedType type) {
        return targets.of(type.type());
    }

    @Override
    public void close() {
        try (rows) {
            targets.close();
        }
    }
}
