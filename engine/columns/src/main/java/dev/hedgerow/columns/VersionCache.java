package dev.hedgerow.columns;

import dev.hedgerow.columns.GraphVersions.Holder;
import dev.hedgerow.columns.chunk.ChunkLedger;
import dev.hedgerow.graph.Commit.Lineage;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.FairShare;
import dev.hedgerow.kernel.GraphId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The versions in memory, by commit, and the accounting of their memory. Not thread-safe: {@link
 * GraphVersions} has the lock.
 *
 * <p>Versions share most of their chunks, so none has a size of its own, and evicting one can free
 * nothing. Each graph therefore has a {@link ChunkLedger}, which counts references to chunks. A
 * version is <i>charged</i> to it exactly while it is <i>cached</i>, so that {@link #find} returns
 * it, or <i>held</i> by a reader, or both.
 *
 * <p>A version is evicted in three cases:
 *
 * <ul>
 *   <li>It was used only as the head of its branch, and the branch has moved.
 *   <li>It is cheap to derive again, and the versions of its graph need much more than the graph
 *       once. Otherwise a thousand branches would evict another graph that takes seconds to scan.
 *   <li>All versions together exceed the budget.
 * </ul>
 *
 * <p>The last two evict in LRU order. A version that a query, a transaction or an unread result
 * holds counts until it is released, whether it is cached or not.
 *
 * <p>When the budget is exhausted, holders are charged for what only they keep alive. Versions that
 * are no longer cached may then have half of the budget, and all held ones a quarter more than the
 * budget. Beyond that, the tenant and then the account that has most loses its oldest version: its
 * holders are ended, like PostgreSQL's "snapshot too old".
 */
final class VersionCache {
    /** A version is cheap if deriving it costs at most this much: a few milliseconds. */
    static final long CHEAP = 1_024;

    /** The cost of a version that was not derived. */
    static final long SCANNED = Integer.MAX_VALUE;

    /**
     * Cheap versions can add this share of their graph, which keeps the sum below twice the graph.
     */
    private static final double CHEAP_SHARE = 0.75;

    /** Those of a small graph can use this share of the budget. */
    private static final int BUDGET_SHARE = 64;

    private static final int LIKELY = 16;

    private final long budget;
    private final LongSupplier otherBytes;
    private final Map<GraphId, GraphEntries> byGraph = new HashMap<>();

    /** The versions that count: cached or held. */
    private final Map<GraphVersion, Entry> charged = new HashMap<>();

    /** The cached versions of all graphs, the least recently used first. */
    private final LinkedHashSet<Entry> lru = new LinkedHashSet<>();

    /** The versions that have holders, the one that is held longest first. */
    private final LinkedHashSet<Entry> held = new LinkedHashSet<>();

    /**
     * By tenant, the number of versions whose holders were ended, and have not released them yet.
     */
    private final Map<String, Integer> endingByTenant = new ConcurrentHashMap<>();

    /** The sum of all ledgers. */
    private long bytes;

    /** What the versions of ended holders will free when they are released. */
    private volatile long endingBytes;

    /** The bytes that versions have added since their holders were last charged. */
    private long bytesSinceMeasurement;

    /** The versions of one graph. */
    private static final class GraphEntries {
        private final GraphId graph;
        private final ChunkLedger ledger = new ChunkLedger();

        /** The least recently used first. */
        private final LinkedHashMap<CommitTimestamp, Entry> cached = new LinkedHashMap<>();

        /** By the number of the branch on which the commit was made. */
        private final Map<Long, Entry> newest = new HashMap<>();

        GraphEntries(GraphId graph) {
            this.graph = graph;
        }
    }

    private static final class Entry {
        private final GraphEntries ofGraph;
        private final GraphVersion version;
        private ChunkLedger.Charge charge;

        /** How many indexes the charge includes. */
        private int indexes;

        /** Of deriving it from a version that was not evicted with it. */
        private long cost;

        /** Whether it was used for anything but the head of its branch. */
        private boolean isUsedByCommit;

        private final List<Holder> holders = new ArrayList<>(1);

        /** What only this version keeps alive, as of the last measurement. */
        private long exclusiveBytes;

        /** The tenant of its holders, once they were ended. */
        private @Nullable String endedTenant;

        Entry(GraphEntries ofGraph, GraphVersion version, ChunkLedger.Charge charge) {
            this.ofGraph = ofGraph;
            this.version = version;
            this.charge = charge;
        }

        /** That of its first holder. */
        String account() {
            return holders.getFirst().account();
        }

        String tenant() {
            return FairShare.tenant(account());
        }

        long branch() {
            return version.lineage().tip().branch();
        }
    }

    /**
     * @param otherBytes the bytes of the budget that something else uses
     */
    VersionCache(long budget, LongSupplier otherBytes) {
        this.otherBytes = otherBytes;
        this.budget = budget;
    }

    /**
     * The version of a commit.
     *
     * @param asHead whether it is wanted as the head of its own branch, so that a later one will do
     */
    @Nullable GraphVersion find(GraphId graph, Lineage wanted, boolean asHead) {
        GraphEntries ofGraph = byGraph.get(graph);
        if (ofGraph == null) {
            return null;
        }
        Entry entry = asHead ? ofGraph.newest.get(wanted.tip().branch()) : null;
        if (entry == null || wanted.commit().isAfter(entry.version.commit())) {
            entry = ofGraph.cached.get(wanted.commit());
        }
        return use(entry, asHead);
    }

    /** The cached version of exactly this commit, or null. */
    @Nullable GraphVersion find(GraphId graph, CommitTimestamp commit, boolean asHead) {
        GraphEntries ofGraph = byGraph.get(graph);
        return ofGraph == null ? null : use(ofGraph.cached.get(commit), asHead);
    }

    private @Nullable GraphVersion use(@Nullable Entry entry, boolean asHead) {
        if (entry == null) {
            return null;
        }
        entry.isUsedByCommit |= !asHead;
        touch(entry);
        return entry.version;
    }

    /** The version of a commit, without counting that as a use. */
    @Nullable GraphVersion peek(GraphId graph, CommitTimestamp commit) {
        GraphEntries ofGraph = byGraph.get(graph);
        Entry entry = ofGraph == null ? null : ofGraph.cached.get(commit);
        return entry == null ? null : entry.version;
    }

    private void touch(Entry entry) {
        lru.addLast(entry);
        entry.ofGraph.cached.putLast(entry.version.commit(), entry);
    }

    /**
     * Up to three versions from which a commit may be cheap to derive, judged by time: its nearest
     * ancestor, the nearest later commit of the branches that it follows, and the nearest commit of
     * another branch.
     *
     * @param isThorough false to look only at the {@link #likely} ones, whatever the number of
     *     versions
     */
    List<GraphVersion> neighbours(GraphId graph, Lineage target, boolean isThorough) {
        GraphEntries ofGraph = byGraph.get(graph);
        if (ofGraph == null) {
            return List.of();
        }
        Map<Relation, Neighbour> nearest = new EnumMap<>(Relation.class);
        for (Entry entry : isThorough ? ofGraph.cached.values() : likely(ofGraph, target)) {
            assert lru.contains(entry) : "an evicted version is still listed for its graph";
            long commit = entry.version.commit().value();
            long common = entry.version.lineage().commonUntil(target).value();
            Relation relation =
                    commit == common
                            ? Relation.ANCESTOR
                            : target.follows(entry.branch())
                                    ? Relation.LATER
                                    : Relation.OTHER_BRANCH;
            // from the version back to the common ancestor, and from there to the target
            long time = (commit - common) + (target.commit().value() - common);
            nearest.merge(
                    relation,
                    new Neighbour(entry.version, time),
                    (known, other) -> other.time() < known.time() ? other : known);
        }
        return nearest.values().stream().map(Neighbour::version).toList();
    }

    /** The most recently used versions, and the heads and fork points of the nearest ancestors. */
    private static List<Entry> likely(GraphEntries ofGraph, Lineage target) {
        Stream<Entry> related =
                target.tip()
                        .downwards()
                        .limit(LIKELY)
                        .flatMap(each ->
                                Stream.of(
                                        ofGraph.newest.get(each.branch()),
                                        ofGraph.cached.get(each.upTo())))
                        .filter(Objects::nonNull);
        return Stream.concat(
                        related, ofGraph.cached.sequencedValues().reversed().stream().limit(LIKELY))
                .toList();
    }

    private enum Relation {
        ANCESTOR,
        LATER,
        OTHER_BRANCH
    }

    private record Neighbour(GraphVersion version, long time) {}

    /**
     * Caches a version, unless its commit has one.
     *
     * @param cost of deriving it, or {@link #SCANNED}
     * @param asHead as for {@link #find}
     * @return the cached version
     */
    GraphVersion add(GraphId graph, GraphVersion version, long cost, boolean asHead) {
        GraphVersion known = find(graph, version.lineage(), asHead);
        if (known != null) {
            return known;
        }
        Entry entry = charge(graph, version);
        entry.cost = cost;
        entry.isUsedByCommit = !asHead;
        touch(entry);
        Entry previous = entry.ofGraph.newest.get(entry.branch());
        if (previous == null || version.commit().isAfter(previous.version.commit())) {
            entry.ofGraph.newest.put(entry.branch(), entry);
            if (previous != null && !previous.isUsedByCommit) {
                entry.cost = Math.min(SCANNED, cost + previous.cost);
                evict(previous);
            }
        }
        evictCheap(entry);
        enforceBudget();
        return version;
    }

    /**
     * Caches a version with more computed vectors in place of another one of its commit, if that is
     * still cached.
     */
    void replace(GraphVersion old, GraphVersion next) {
        Entry known = charged.get(old);
        if (known == null || !lru.contains(known) || old.equals(next)) {
            return;
        }
        Entry entry = charge(known.ofGraph.graph, next);
        entry.cost = known.cost;
        entry.isUsedByCommit = known.isUsedByCommit;
        entry.ofGraph.newest.replace(entry.branch(), known, entry);
        evict(known);
        touch(entry);
        enforceBudget();
    }

    private Entry charge(GraphId graph, GraphVersion version) {
        Entry entry = charged.get(version);
        if (entry == null) {
            GraphEntries ofGraph = byGraph.computeIfAbsent(graph, GraphEntries::new);
            long before = ofGraph.ledger.bytes();
            int indexes = version.tables().builtIndexes();
            entry = new Entry(ofGraph, version, ofGraph.ledger.add(version::measure));
            entry.indexes = indexes;
            bytes += ofGraph.ledger.bytes() - before;
            bytesSinceMeasurement += ofGraph.ledger.bytes() - before;
            charged.put(version, entry);
        }
        return entry;
    }

    private void evictCheap(Entry added) {
        GraphEntries ofGraph = added.ofGraph;
        long graph = added.version.size().counted();
        long allowed = graph + Math.max((long) (CHEAP_SHARE * graph), budget / BUDGET_SHARE);
        while (ofGraph.ledger.bytes() > allowed) {
            Entry victim = oldestEvictable(ofGraph.cached.values(), each -> each.cost <= CHEAP);
            if (victim == null) {
                return;
            }
            evict(victim);
        }
    }

    /** Evicts what exceeds the budget, and returns the bytes that are free. */
    long trim() {
        enforceBudget();
        return budget - bytes - otherBytes.getAsLong();
    }

    /** Evicts in LRU order, and ends holders where that cannot help. */
    private void enforceBudget() {
        if (excess() <= 0) {
            return;
        }
        // A measurement costs as much as the versions did, so it waits until they have grown.
        boolean isMeasurementDue = bytesSinceMeasurement > budget / BUDGET_SHARE;
        if (isMeasurementDue) {
            bytesSinceMeasurement = 0;
            List<Entry> uncached = measureExclusiveBytes(each -> !lru.contains(each));
            endHolders(
                    uncached,
                    uncached.stream().mapToLong(each -> each.exclusiveBytes).sum() - budget / 2);
        }
        while (excess() > 0) {
            Entry victim = oldestEvictable(lru, _ -> true);
            if (victim == null) {
                break;
            }
            evict(victim);
        }
        if (isMeasurementDue && excess() > budget / 4) {
            endHolders(
                    measureExclusiveBytes(each -> lru.isEmpty() || !each.equals(lru.getLast())),
                    excess() - budget / 4);
        }
    }

    private long excess() {
        return bytes - endingBytes + otherBytes.getAsLong() - budget;
    }

    /**
     * Measures what each of some held versions would free if they were released in this order, by
     * taking them out of the ledger.
     */
    private List<Entry> measureExclusiveBytes(Predicate<Entry> condition) {
        List<Entry> endable =
                held.stream()
                        .filter(each ->
                                each.endedTenant == null
                                        && each.holders.stream()
                                                .allMatch(holder -> holder.end().isPresent()))
                        .filter(condition)
                        .toList();
        // Those that are ending go first, or what they share with others would count for nobody.
        List<Entry> all =
                Stream.concat(
                                held.stream().filter(each -> each.endedTenant != null),
                                endable.stream())
                        .toList();
        for (Entry each : all) {
            long before = each.ofGraph.ledger.bytes();
            each.ofGraph.ledger.remove(each.charge);
            long freed = before - each.ofGraph.ledger.bytes();
            bytes -= freed;
            each.exclusiveBytes = each.endedTenant == null ? freed : each.exclusiveBytes;
        }
        for (Entry each : all) {
            long before = each.ofGraph.ledger.bytes();
            each.charge = each.ofGraph.ledger.add(each.version::measure);
            bytes += each.ofGraph.ledger.bytes() - before;
        }
        return endable;
    }

    /** Ends holders of these versions until that frees so many bytes. */
    private void endHolders(List<Entry> candidates, long wanted) {
        var remaining = new ArrayList<>(candidates);
        for (long freed = 0; freed < wanted && !remaining.isEmpty(); ) {
            Entry victim =
                    ofLargestOwner(ofLargestOwner(remaining, Entry::tenant), Entry::account)
                            .getFirst();
            remaining.remove(victim);
            freed += victim.exclusiveBytes;
            addEnding(victim.exclusiveBytes);
            victim.endedTenant = victim.tenant();
            endingByTenant.merge(victim.tenant(), 1, Integer::sum);
            victim.holders.forEach(holder -> holder.end().ifPresent(Runnable::run));
            // Nobody else gets it, so that it is gone with these holders.
            if (lru.contains(victim)) {
                evict(victim);
            }
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // written under the lock, and read without it
    private void addEnding(long more) {
        endingBytes += more;
    }

    private static List<Entry> ofLargestOwner(List<Entry> entries, Function<Entry, String> owner) {
        return entries.stream()
                .collect(Collectors.groupingBy(owner, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .max(
                        Comparator.comparingLong(
                                same -> same.stream().mapToLong(each -> each.exclusiveBytes).sum()))
                .orElseThrow();
    }

    /**
     * Whether a tenant's ended holders pile up, because they are slow to release their versions. It
     * needs no lock.
     */
    boolean isEnding(String tenant) {
        return endingBytes > budget / 4 && endingByTenant.getOrDefault(tenant, 0) > 1;
    }

    /** The most recently used version stays, and evicting one that is held would free nothing. */
    private @Nullable Entry oldestEvictable(Iterable<Entry> entries, Predicate<Entry> condition) {
        for (Entry each : entries) {
            if (each.holders.isEmpty() && !each.equals(lru.getLast()) && condition.test(each)) {
                return each;
            }
        }
        return null;
    }

    private void evict(Entry entry) {
        lru.remove(entry);
        entry.ofGraph.cached.remove(entry.version.commit());
        entry.ofGraph.newest.remove(entry.branch(), entry);
        dischargeIfUnused(entry);
    }

    private void dischargeIfUnused(Entry entry) {
        if (!entry.holders.isEmpty() || lru.contains(entry)) {
            return;
        }
        ChunkLedger ledger = entry.ofGraph.ledger;
        long before = ledger.bytes();
        ledger.remove(entry.charge);
        bytes += ledger.bytes() - before;
        charged.remove(entry.version);
        if (ledger.bytes() == 0) {
            byGraph.remove(entry.ofGraph.graph);
        }
    }

    /** Evicts the versions of a graph that meet a condition. */
    void evict(GraphId graph, Predicate<GraphVersion> condition) {
        GraphEntries ofGraph = byGraph.get(graph);
        if (ofGraph != null) {
            for (Entry entry : new ArrayList<>(ofGraph.cached.values())) {
                if (condition.test(entry.version)) {
                    evict(entry);
                }
            }
        }
    }

    /** Counts a version until it is released as often as it was held. */
    void hold(GraphId graph, GraphVersion version, Holder holder) {
        Entry entry = charge(graph, version);
        entry.holders.add(holder);
        held.add(entry);
        if (entry.endedTenant != null) {
            holder.end().ifPresent(Runnable::run);
        }
        enforceBudget();
    }

    void release(GraphVersion version, Holder holder) {
        Entry entry = Objects.requireNonNull(charged.get(version));
        entry.holders.remove(holder);
        if (entry.holders.isEmpty()) {
            held.remove(entry);
            if (entry.endedTenant != null) {
                endingByTenant.computeIfPresent(
                        entry.endedTenant, (_, count) -> count == 1 ? null : count - 1);
                addEnding(-entry.exclusiveBytes);
                entry.endedTenant = null;
            }
        }
        if (lru.contains(entry) && entry.indexes != version.tables().builtIndexes()) {
            recharge(entry);
            evictCheap(entry);
        }
        dischargeIfUnused(entry);
        enforceBudget();
    }

    /** Counts the indexes that queries have built on first use. */
    private void recharge(Entry entry) {
        ChunkLedger ledger = entry.ofGraph.ledger;
        long before = ledger.bytes();
        ChunkLedger.Charge old = entry.charge;
        entry.indexes = entry.version.tables().builtIndexes();
        entry.charge = ledger.add(entry.version::measure);
        ledger.remove(old);
        bytes += ledger.bytes() - before;
    }

    boolean contains(GraphVersion version) {
        Entry entry = charged.get(version);
        return entry != null && lru.contains(entry);
    }

    /** The number of cached versions. */
    int size() {
        return lru.size();
    }

    /** Approximate bytes of all cached and held versions. */
    long bytes() {
        return bytes;
    }
}
