package dev.hedgerow.store.gc;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store.Scope;
import dev.hedgerow.store.version.Horizon;
import dev.hedgerow.store.version.ProtectedTimestamps;
import dev.hedgerow.store.version.RangeAt;
import dev.hedgerow.store.version.Scopes;
import dev.hedgerow.store.version.StoreReaders;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The horizons, protections and pins of all keys at the start of a pass. Below a horizon the set of
 * readable timestamps only shrinks, so an old instance keeps too much, and never too little.
 */
final class ReadableHistory {
    private final CommitTimestamp outside;
    private final Map<KeyRange, CommitTimestamp> horizons = new HashMap<>();
    private final Map<KeyRange, List<CommitTimestamp>> protections;
    private final Map<KeyRange, List<CommitTimestamp>> pins;

    /** Reads in the order that {@link Horizon} requires. */
    ReadableHistory(Horizon horizon, StoreReaders readers) {
        outside = horizon.oldest();
        try (var now = readers.now()) {
            for (Scope scope : Scopes.intersecting(now, KeyRange.ALL)) {
                horizon.scopeMovedTo(scope.horizon());
                horizons.put(scope.keys(), scope.horizon());
            }
            protections = byRange(ProtectedTimestamps.all(now));
        }
        pins = byRange(horizon.pinned());
    }

    private static Map<KeyRange, List<CommitTimestamp>> byRange(List<RangeAt> all) {
        return all.stream()
                .collect(
                        Collectors.groupingBy(
                                RangeAt::keys,
                                Collectors.mapping(RangeAt::at, Collectors.toList())));
    }

    /**
     * What is retained of a key, and of the following keys with the same answer.
     *
     * @param newest opened after the versions were read. A scope that is newer than this instance
     *     can have imported versions of any age.
     */
    RetainedVersions from(Key key, Reader newest) {
        Optional<Scope> current = Scopes.around(newest, key);
        Optional<KeyRange> scope = current.map(Scope::keys);
        var ends = new TreeSet<Key>(List.of(KeyRange.ALL.to()));
        scope.map(KeyRange::to)
                .or(() -> Scopes.after(newest, key).map(next -> next.keys().from()))
                .ifPresent(ends::add);
        NavigableSet<CommitTimestamp> protectedAt = covering(protections, key, ends);
        NavigableSet<CommitTimestamp> pinnedAt = covering(pins, key, ends);
        // a scope that is imported again has no horizon meanwhile
        CommitTimestamp horizon =
                current.map(now ->
                                horizons.getOrDefault(now.keys(), CommitTimestamp.ZERO)
                                        .min(now.horizon()))
                        .orElse(outside);
        return new RetainedVersions(
                ends.first(), horizon, protectedAt, pinnedAt, scope.isPresent());
    }

    /** The timestamps of the ranges with the key. Adds the later keys at which they change. */
    private static NavigableSet<CommitTimestamp> covering(
            Map<KeyRange, List<CommitTimestamp>> ranges, Key key, Set<Key> ends) {
        var timestamps = new TreeSet<CommitTimestamp>();
        ranges.forEach((keys, each) -> {
            if (keys.contains(key)) {
                timestamps.addAll(each);
                ends.add(keys.to());
            } else if (keys.from().compareTo(key) > 0) {
                ends.add(keys.from());
            }
        });
        return timestamps;
    }
}
