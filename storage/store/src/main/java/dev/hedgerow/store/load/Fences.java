package dev.hedgerow.store.load;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Transfers.Extent;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.log.EntryLog;
import dev.hedgerow.store.log.StorageFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The sealed and hidden ranges, in memory. The sequencer has them as of the last accepted
 * transaction, and each replica as of the last applied entry. One thread updates them.
 *
 * <p>A row is {@code (first key of the scope) → ((from, to, readable, editable)…)}.
 */
public final class Fences {
    private static final Subspace FENCES = new Subspace(7, "fences");
    private static final KeyRange ALL = KeyRange.all(FENCES);

    private final Map<Key, List<Fence>> rows = new HashMap<>();
    private final NavigableMap<Key, Fence> ranges = new ConcurrentSkipListMap<>();

    private record Fence(KeyRange keys, boolean isReadable, boolean isEditable) {}

    public static Key key(Extent extent) {
        return FENCES.key((Object) extent.scope().from().bytes());
    }

    public static void put(Transaction tx, Extent extent, boolean isHidden) {
        var row = new ArrayList<Tuple>();
        extent.ranges()
                .forEach(keys ->
                        row.add(
                                Tuple.of(
                                        keys.from().bytes(),
                                        keys.to().bytes(),
                                        !isHidden,
                                        isHidden)));
        extent.guarded()
                .forEach(keys ->
                        row.add(Tuple.of(keys.from().bytes(), keys.to().bytes(), true, true)));
        tx.put(key(extent), Tuple.ofAll(row));
    }

    private static List<Fence> decode(byte[] stored) {
        Tuple row =
                StorageFormat.isDeleted(stored)
                        ? Tuple.of()
                        : Tuple.decode(StorageFormat.payload(stored));
        return IntStream.range(0, row.size())
                .mapToObj(row::tuple)
                .map(each ->
                        new Fence(
                                new KeyRange(Key.wrap(each.bytes(0)), Key.wrap(each.bytes(1))),
                                each.bool(2),
                                each.bool(3)))
                .toList();
    }

    static boolean isFence(Key key) {
        return key.subspace() == FENCES.number();
    }

    boolean isEmpty() {
        return ranges.isEmpty();
    }

    void learn(Reader reader) {
        var ended = new HashSet<>(rows.keySet());
        for (Reader.Entry row : reader.stream(ALL)) {
            ended.remove(row.key());
            apply(row.key(), StorageFormat.value(row.value()));
        }
        ended.forEach(key -> apply(key, StorageFormat.DELETED));
    }

    /** Applies the writes of an entry, and returns the ranges that they fence. */
    public List<KeyRange> apply(List<EntryLog.Versioned> writes) {
        var fenced = new ArrayList<KeyRange>();
        for (EntryLog.Versioned write : writes) {
            if (isFence(write.key())) {
                apply(write.key(), write.value());
                decode(write.value()).forEach(fence -> fenced.add(fence.keys()));
            }
        }
        return fenced;
    }

    /** The ranges of an extent never change, so a new row replaces all fences of the old one. */
    private void apply(Key key, byte[] stored) {
        List<Fence> next = decode(stored);
        if (next.isEmpty()) {
            rows.getOrDefault(key, List.of()).forEach(fence -> ranges.remove(fence.keys().from()));
            rows.remove(key);
        } else {
            next.forEach(fence -> ranges.put(fence.keys().from(), fence));
            rows.put(key, next);
        }
    }

    void accept(NavigableMap<Key, byte[]> changes) {
        among(changes).forEach(this::apply);
    }

    private static Map<Key, byte[]> among(NavigableMap<Key, byte[]> changes) {
        return changes.subMap(ALL.from(), ALL.to());
    }

    /** Whether the changes fence a part of the range. */
    static boolean wouldFence(NavigableMap<Key, byte[]> changes, KeyRange keys) {
        return among(changes).values().stream()
                .flatMap(row -> decode(row).stream())
                .anyMatch(fence -> fence.keys().intersects(keys));
    }

    void checkWrites(NavigableMap<Key, byte[]> changes, List<LoadRecord> loads) {
        if (ranges.isEmpty()) {
            return;
        }
        changes.forEach((key, stored) -> {
            Fence fence = around(key);
            if (fence != null && !(fence.isEditable() && StorageFormat.isEdit(stored))) {
                throw moved();
            }
        });
        if (loads.stream()
                .flatMap(load -> load.ranges().stream())
                .anyMatch(keys -> around(keys.from()) != null)) {
            throw moved();
        }
    }

    /** Called after a read, because a drop can begin during it. */
    public void checkRead(Key key) {
        if (hides(key)) {
            throw moved();
        }
    }

    public boolean hides(Key key) {
        Fence fence = around(key);
        return fence != null && !fence.isReadable();
    }

    /** A scan across several objects, such as a checksum, is not rejected. */
    public void checkRead(KeyRange keys) {
        Fence fence = around(keys.from());
        if (fence != null && !fence.isReadable() && fence.keys().contains(keys)) {
            throw moved();
        }
    }

    private @Nullable Fence around(Key key) {
        Map.Entry<Key, Fence> floor = ranges.floorEntry(key);
        return floor != null && floor.getValue().keys().contains(key) ? floor.getValue() : null;
    }

    private static HedgerowException moved() {
        return HedgerowException.of(
                Failure.MOVED, Failure.MOVED.sentence() + "; nothing was written, try again");
    }
}
