package dev.hedgerow.search.index;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.search.Documents;
import dev.hedgerow.search.segment.Fingerprint;
import dev.hedgerow.search.segment.Mask;
import dev.hedgerow.search.segment.Segment;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One index of one graph: the segments that its versions share, and the versions that were searched
 * last. Thread-safe. The lock is held only to read or publish a state.
 */
final class Index {
    private static final int VERSIONS_MAX = 8;

    /** Segments that no cached version uses may still serve a branch or an old commit. */
    private static final int UNUSED_MAX = 16;

    private static final int INDEX_BYTES = 1_024;

    private final Indexes.Key key;
    private final ReentrantLock lock = new ReentrantLock();

    /** The least recently used first. Each has a reference of this index. */
    @GuardedBy("lock")
    private final SequencedSet<Segment> used = new LinkedHashSet<>();

    private volatile Set<Segment> shared = Set.of();

    /** The most recently searched first. */
    private volatile List<State> states = List.of();

    private volatile long bytes = INDEX_BYTES;
    private volatile boolean isClosed;

    /**
     * A version, with the shared segments that it was chosen from.
     *
     * @param source see {@link Documents#version}
     * @param shared replaced by each change, so its identity tells whether the choice is outdated
     */
    record State(WeakReference<Object> source, IndexVersion version, Set<Segment> shared) {
        State with(IndexVersion other) {
            return new State(source, other, shared);
        }
    }

    Index(Indexes.Key key) {
        this.key = key;
    }

    Indexes.Key key() {
        return key;
    }

    long bytes() {
        return bytes;
    }

    boolean isClosed() {
        return isClosed;
    }

    /** The state of a version: cached, or derived from the nearest cached one. */
    @SuppressWarnings("ReferenceEquality")
    State resolve(Documents documents, ResourceAccount account) {
        Set<Segment> segments = shared;
        List<State> known = states;
        for (State each : known) {
            if (each.source().refersTo(documents.version()) && each.shared() == segments) {
                return each == known.getFirst() ? each : publish(each);
            }
        }
        Map<Long, Block> blocks = blocks(documents, known, account);
        State base =
                known.stream()
                        .max(Comparator.comparingLong(each -> common(each, blocks)))
                        .orElse(null);
        IndexVersion version;
        if (base != null
                && base.shared() == segments
                && 2 * common(base, blocks) + 1 >= blocks.size()) {
            version = base.version().derive(blocks, segments, account);
        } else {
            var candidates = new LinkedHashSet<>(segments);
            if (base != null) {
                base.version().segments().stream()
                        .map(Mask::segment)
                        .filter(each -> !base.shared().contains(each))
                        .forEach(candidates::add);
            }
            version = IndexVersion.cover(blocks, candidates, account);
        }
        return publish(new State(new WeakReference<>(documents.version()), version, segments));
    }

    private static long common(State state, Map<Long, Block> blocks) {
        Map<Long, Block> own = state.version().blocks();
        return blocks.entrySet().stream()
                .filter(each -> each.getValue().equals(own.get(each.getKey())))
                .count();
    }

    /** Hashes the blocks that no cached version has. */
    private Map<Long, Block> blocks(
            Documents documents, List<State> known, ResourceAccount account) {
        var hasher = new Fingerprint.Hasher(key.definition(), documents);
        var blocks = new LinkedHashMap<Long, Block>();
        long reserved = 0;
        try {
            for (long name : documents.blocks()) {
                Block block = cached(name, documents.sources(name), known);
                if (block == null) {
                    account.checkpoint();
                    block = new Block(documents, name, hasher);
                    account.reserve(block.bytes());
                    reserved += block.bytes();
                }
                blocks.put(name, block);
            }
            return blocks;
        } finally {
            account.release(reserved);
        }
    }

    private static @Nullable Block cached(long name, List<Object> sources, List<State> known) {
        for (State state : known) {
            Block block = state.version().blocks().get(name);
            if (block != null && block.comesFrom(sources)) {
                return block;
            }
        }
        return null;
    }

    /** Makes a state the most recent one, in place of others for its version. */
    State publish(State state) {
        Object source = state.source().get();
        lock.lock();
        try {
            boolean isNew = !states.contains(state);
            var next = new ArrayList<>(List.of(state));
            states.stream()
                    .filter(each -> !each.source().refersTo(source))
                    .limit(VERSIONS_MAX - 1)
                    .forEach(next::add);
            states = List.copyOf(next);
            for (Mask mask : state.version().segments()) {
                if (used.contains(mask.segment())) {
                    used.addLast(mask.segment());
                }
            }
            bytes = isNew ? measure() : bytes;
            return state;
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private long measure() {
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        var sum = new long[] {INDEX_BYTES};
        ObjLongConsumer<Object> visitor = (part, size) -> sum[0] += seen.add(part) ? size : 0;
        used.forEach(segment -> visitor.accept(segment, segment.bytes()));
        states.forEach(state -> state.version().measure(visitor));
        return sum[0];
    }

    /**
     * Shares new segments, and takes their references.
     *
     * @return segments to release and to delete: unused ones, or the new ones if the index is
     *     closed
     */
    List<Segment> add(List<Segment> added) {
        lock.lock();
        try {
            if (isClosed) {
                return added;
            }
            List<Segment> garbage = garbage();
            garbage.forEach(used::remove);
            used.addAll(added);
            shared = Collections.unmodifiableSet(new LinkedHashSet<>(used));
            bytes = measure();
            return garbage;
        } finally {
            lock.unlock();
        }
    }

    /** Unused segments stay while they are few, and together smaller than the used ones. */
    @GuardedBy("lock")
    private List<Segment> garbage() {
        Set<Segment> needed =
                states.stream()
                        .flatMap(state -> state.version().segments().stream())
                        .map(Mask::segment)
                        .collect(Collectors.toSet());
        long room = needed.stream().mapToLong(Segment::weight).sum();
        var garbage = new ArrayList<Segment>();
        int count = 0;
        for (Segment segment : used.reversed()) {
            if (!needed.contains(segment)) {
                room -= segment.weight();
                if (room < 0 || ++count > UNUSED_MAX) {
                    garbage.add(segment);
                }
            }
        }
        return garbage;
    }

    /** Releases the segments. Searches that have references go on. */
    void close() {
        List<Segment> all;
        lock.lock();
        try {
            isClosed = true;
            all = List.copyOf(used);
            used.clear();
            shared = Set.of();
        } finally {
            lock.unlock();
        }
        all.forEach(Segment::release);
    }
}
