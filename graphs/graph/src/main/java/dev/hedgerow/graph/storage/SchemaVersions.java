package dev.hedgerow.graph.storage;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.kernel.CacheBudget;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The schema versions of graphs. They are counted for each graph over all branches, and each
 * version except the first has a predecessor. A version is immutable, so the compiled schema is
 * cached.
 */
public final class SchemaVersions {
    /** About 300 bytes each. */
    private static final int FOLLOWED_MAX = 1_000;

    private final Mappers kept = new Mappers(CacheBudget.SCHEMAS.bytes());
    private final Cache<Follower, Integer> followed =
            Caffeine.newBuilder().maximumSize(FOLLOWED_MAX).executor(Runnable::run).build();
    private final LongAdder backfilled = new LongAdder();
    private final Schemas.Expressions expressions;
    private final HiddenMarks hidden;

    public SchemaVersions(Schemas.Expressions expressions) {
        this.expressions = expressions;
        this.hidden = new HiddenMarks(expressions);
    }

    public HiddenMarks hidden() {
        return hidden;
    }

    /** The rows that this server has checked or converted for pending versions. */
    public LongAdder backfilled() {
        return backfilled;
    }

    public Schemas.Expressions expressions() {
        return expressions;
    }

    /**
     * The mapper for writers of a branch with a pending version, which has only one predecessor.
     */
    RowMapper pending(GraphId graph, int number, Supplier<RowMapper> build) {
        var version = new Version(graph, number, true);
        RowMapper known = kept.getIfPresent(version);
        if (known != null) {
            return known;
        }
        RowMapper built = build.get();
        return kept.load(version, () -> built);
    }

    private record Version(GraphId graph, int number, boolean isPending) {}

    private record Follower(GraphId graph, String branch) {}

    /**
     * A cache with second-chance (CLOCK) eviction, which admits every new entry. A request looks up
     * its schema many times, and W-TinyLFU would reject a heavy entry, to be compiled each time.
     */
    private static final class Mappers {
        private final long bytesMax;
        private final Map<Version, Slot> slots = new ConcurrentHashMap<>();
        private final ReentrantLock lock = new ReentrantLock();
        private final SequencedMap<Version, Slot> clock = new LinkedHashMap<>();
        private long bytes;

        private final class Slot {
            final RowMapper rows;
            final long weight;
            volatile boolean isUsed;

            Slot(RowMapper rows) {
                this.rows = rows;
                // The two versions of a schema change always fit together.
                weight =
                        Math.min(
                                bytesMax / 2,
                                CacheBudget.weight(
                                        rows.schema().heapBytes() + rows.pending().heapBytes()));
            }
        }

        Mappers(long bytesMax) {
            this.bytesMax = bytesMax;
        }

        @Nullable RowMapper getIfPresent(Version version) {
            Slot slot = slots.get(version);
            if (slot == null) {
                return null;
            }
            if (!slot.isUsed) {
                slot.isUsed = true;
            }
            return slot.rows;
        }

        /**
         * @param compile runs once for concurrent callers, and must not wait
         */
        RowMapper load(Version version, Supplier<RowMapper> compile) {
            Slot slot = slots.computeIfAbsent(version, _ -> new Slot(compile.get()));
            lock.lock();
            try {
                if (!clock.containsKey(version)) {
                    makeRoom(slot.weight);
                    clock.put(version, slot);
                    bytes += slot.weight;
                }
                return slot.rows;
            } finally {
                lock.unlock();
            }
        }

        private void makeRoom(long weight) {
            for (int chances = clock.size(); bytes + weight > bytesMax; chances--) {
                Map.Entry<Version, Slot> oldest = clock.pollFirstEntry();
                if (oldest.getValue().isUsed && chances > 0) {
                    oldest.getValue().isUsed = false;
                    clock.put(oldest.getKey(), oldest.getValue());
                } else {
                    slots.remove(oldest.getKey());
                    bytes -= oldest.getValue().weight;
                }
            }
        }
    }

    /** The last known schema version of the branch; 0 if it is unknown. */
    public int followed(GraphId graph, String branch) {
        Integer version = followed.getIfPresent(new Follower(graph, branch));
        return version == null ? 0 : version;
    }

    public void follows(GraphId graph, String branch, int version) {
        followed.put(new Follower(graph, branch), version);
    }

    RowMapper rows(Store store, GraphId graph, int number) {
        var version = new Version(graph, number, false);
        RowMapper known = kept.getIfPresent(version);
        if (known != null) {
            return known;
        }
        try (var now = store.snapshot()) {
            return rows(now, graph, number);
        }
    }

    /** The row mapper, at the reader's timestamp. */
    RowMapper rows(Reader reader, GraphId graph, int number) {
        var version = new Version(graph, number, false);
        RowMapper known = kept.getIfPresent(version);
        if (known != null) {
            return known;
        }
        Tuple stored = read(reader, version);
        return kept.load(version, () -> new RowMapper(Schemas.decode(stored)));
    }

    private static Tuple read(Reader reader, Version version) {
        return reader.get(GraphKeys.schema(version.graph(), version.number()))
                .map(Entry::tuple)
                .orElseThrow(() ->
                        HedgerowException.corrupt(
                                "Stored data is corrupt: the graph %s has no schema version %d"
                                        .formatted(version.graph(), version.number())));
    }

    /** The newest schema version of the graph, on any branch. */
    public static int newest(Reader reader, GraphId graph) {
        return reader.scan(GraphKeys.schemas(graph), 1, Direction.DESCENDING).stream()
                .mapToInt(entry -> Math.toIntExact(entry.key().tuple().number(2)))
                .findFirst()
                .orElseThrow();
    }

    /** The version and all its ancestors. */
    public static Set<Integer> ancestors(Reader reader, GraphId graph, int version) {
        var ancestors = new TreeSet<Integer>();
        var open = new ArrayDeque<>(List.of(version));
        while (!open.isEmpty()) {
            int next = open.pop();
            if (ancestors.add(next)) {
                open.addAll(parents(reader, graph, next));
            }
        }
        return ancestors;
    }

    public static List<Integer> parents(Reader reader, GraphId graph, int version) {
        return reader.get(GraphKeys.schemaParent(graph, version)).stream()
                .flatMap(entry -> entry.tuple().elements().stream())
                .map(parent -> Math.toIntExact((Long) Objects.requireNonNull(parent)))
                .toList();
    }

    /** Writes the first version of a graph. */
    public static void write(Transaction tx, GraphId graph, Schema schema) {
        tx.put(GraphKeys.schema(graph, schema.version()), Schemas.encode(schema));
    }

    /** Writes a later version, for {@code SchemaIndex}. */
    static void write(Transaction tx, GraphId graph, Schema schema, List<Integer> from) {
        write(tx, graph, schema);
        tx.put(GraphKeys.schemaParent(graph, schema.version()), Tuple.ofAll(from));
    }
}
