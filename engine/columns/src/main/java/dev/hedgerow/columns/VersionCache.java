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
 * The versions in memory, by commit. Chunks that versions share count once. Not thread-safe.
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
    private final LongSupplier others;
    private final Map<GraphId, Family> families = new HashMap<>();

    /** The versions that count: cached or held. */
    private final Map<GraphVersion, Entry> charged = new HashMap<>();

    /** The cached versions of all graphs, the least recently used first. */
    private final LinkedHashSet<Entry> order = new LinkedHashSet<>();

    /** The versions that have holders, the one that is held longest first. */
    private final LinkedHashSet<Entry> held = new LinkedHashSet<>();

    /**
     * By tenant, the number of versions whose holders were ended, and have not released them yet.
     */
    private final Map<String, Integer> ending = new ConcurrentHashMap<>();

    private long bytes;

    /** What these versions will free. */
    private volatile long endingBytes;

    /** The bytes that versions have added since their holders were last charged. */
    private long uncharged;

    /** The versions of one graph. */
    private static final class Family {
        private final GraphId graph;
        private final ChunkLedger ledger = new ChunkLedger();

        /** The least recently used first. */
        private final LinkedHashMap<CommitTimestamp, Entry> cached = new LinkedHashMap<>();

        /** By the number of the branch on which the commit was made. */
        private final Map<Long, Entry> newest = new HashMap<>();

        Family(GraphId graph) {
            this.graph = graph;
        }
    }

    private static final class Entry {
        private final Family family;
        private final GraphVersion version;
        private ChunkLedger.Charge charge;

        /** How many indexes the charge includes. */
        private int indexes;

        /** Of deriving it from a version that was not evicted with it. */
        private long cost;

        /** Whether it was used for anything but the head of its branch. */
        private boolean shared;

        private final List<Holder> holders = new ArrayList<>(1);

        /** What only this version keeps alive, as of the last measurement. */
        private long own;

        /** The tenant of its holders, once they were ended. */
        private @Nullable String endedOf;

        Entry(Family family, GraphVersion version, ChunkLedger.Charge charge) {
            this.family = family;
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
     * @param others the bytes of the budget that something else uses
     */
    VersionCache(long budget, LongSupplier others) {
        this.others = others;
        this.budget = budget;
    }

    /**
     * The version of a commit.
     *
     * @param asHead whether it is wanted as the head of its own branch, so that a later one will do
     */
    @Nullable GraphVersion find(GraphId graph, Lineage wanted, boolean asHead) {
        Family family = families.get(graph);
        if (family == null) {
            return null;
        }
        Entry entry = asHead ? family.newest.get(wanted.tip().branch()) : null;
        if (entry == null || wanted.commit().isAfter(entry.version.commit())) {
            entry = family.cached.get(wanted.commit());
        }
        if (entry == null) {
            return null;
        }
        entry.shared |= !asHead;
        touch(entry);
        return entry.version;
    }

    /** The version of a commit, without counting that as a use. */
    @Nullable GraphVersion peek(GraphId graph, CommitTimestamp commit) {
        Family family = families.get(graph);
        Entry entry = family == null ? null : family.cached.get(commit);
        return entry == null ? null : entry.version;
    }

    private void touch(Entry entry) {
        order.addLast(entry);
        entry.family.cached.putLast(entry.version.commit(), entry);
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
        Family family = families.get(graph);
        if (family == null) {
            return List.of();
        }
        Map<Relation, Neighbour> nearest = new EnumMap<>(Relation.class);
        for (Entry entry : isThorough ? family.cached.values() : likely(family, target)) {
            long commit = entry.version.commit().value();
            long common = entry.version.lineage().commonUntil(target).value();
            Relation relation =
                    commit == common
                            ? Relation.ANCESTOR
                            : target.follows(entry.branch())
                                    ? Relation.LATER
                                    : Relation.OTHER_BRANCH;
            long time = (commit - common) + (target.commit().value() - common);
            nearest.merge(
                    relation,
                    new Neighbour(entry.version, time),
                    (known, other) -> other.time() < known.time() ? other : known);
        }
        return nearest.values().stream().map(Neighbour::version).toList();
    }

    /** The most recently used versions, and the heads and fork points of the nearest ancestors. */
    private static List<Entry> likely(Family family, Lineage target) {
        Stream<Entry> related =
                target.tip()
                        .downwards()
                        .limit(LIKELY)
                        .flatMap(each ->
                                Stream.of(
                                        family.newest.get(each.branch()),
                                        family.cached.get(each.upTo())))
                        .filter(Objects::nonNull);
        return Stream.concat(
                        related, family.cached.sequencedValues().reversed().stream().limit(LIKELY))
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
        entry.shared = !asHead;
        touch(entry);
        Entry previous = entry.family.newest.get(entry.branch());
        if (previous == null || version.commit().isAfter(previous.version.commit())) {
            entry.family.newest.put(entry.branch(), entry);
            if (previous != null && !previous.shared) {
                entry.cost = Math.min(SCANNED, cost + previous.cost);
                evict(previous);
            }
        }
        evictCheap(entry);
        evictOldest();
        return version;
    }

    /**
     * Caches a version with more computed vectors in place of another one of its commit, if that is
     * still cached.
     */
    void replace(GraphVersion old, GraphVersion next) {
        Entry known = charged.get(old);
        if (known == null || !order.contains(known) || old.equals(next)) {
            return;
        }
        Entry entry = charge(known.family.graph, next);
        entry.cost = known.cost;
        entry.shared = known.shared;
        entry.family.newest.replace(entry.branch(), known, entry);
        evict(known);
        touch(entry);
        evictOldest();
    }

    private Entry charge(GraphId graph, GraphVersion version) {
        Entry entry = charged.get(version);
        if (entry == null) {
            Family family = families.computeIfAbsent(graph, Family::new);
            long before = family.ledger.bytes();
            int indexes = version.tables().builtIndexes();
            entry = new Entry(family, version, family.ledger.add(version.tables()::measure));
            entry.indexes = indexes;
            bytes += family.ledger.bytes() - before;
            uncharged += family.ledger.bytes() - before;
            charged.put(version, entry);
        }
        return entry;
    }

    private void evictCheap(Entry added) {
        Family family = added.family;
        long graph = added.version.size().counted();
        long allowed = graph + Math.max((long) (CHEAP_SHARE * graph), budget / BUDGET_SHARE);
        while (family.ledger.bytes() > allowed) {
            Entry victim = first(family.cached.values(), each -> each.cost <= CHEAP);
            if (victim == null) {
                return;
            }
            evict(victim);
        }
    }

    /** Evicts what exceeds the budget, and returns the bytes that are free. */
    long trim() {
        evictOldest();
        return budget - bytes - others.getAsLong();
    }

    private void evictOldest() {
        if (excess() <= 0) {
            return;
        }
        // A measurement costs as much as the versions did, so it waits until they have grown.
        boolean measures = uncharged > budget / BUDGET_SHARE;
        if (measures) {
            uncharged = 0;
            List<Entry> uncached = measured(each -> !order.contains(each));
            end(uncached, uncached.stream().mapToLong(each -> each.own).sum() - budget / 2);
        }
        while (excess() > 0) {
            Entry victim = first(order, _ -> true);
            if (victim == null) {
                break;
            }
            evict(victim);
        }
        if (measures && excess() > budget / 4) {
            end(
                    measured(each -> order.isEmpty() || !each.equals(order.getLast())),
                    excess() - budget / 4);
        }
    }

    private long excess() {
        return bytes - endingBytes + others.getAsLong() - budget;
    }

    /**
     * Measures what each of some held versions would free if they were released in this order, by
     * taking them out of the ledger.
     */
    private List<Entry> measured(Predicate<Entry> condition) {
        List<Entry> some =
                held.stream()
                        .filter(each ->
                                each.endedOf == null
                                        && each.holders.stream()
                                                .allMatch(holder -> holder.end().isPresent()))
                        .filter(condition)
                        .toList();
        // Those that are ending go first, or what they share with others would count for nobody.
        List<Entry> all =
                Stream.concat(held.stream().filter(each -> each.endedOf != null), some.stream())
                        .toList();
        for (Entry each : all) {
            long before = each.family.ledger.bytes();
            each.family.ledger.remove(each.charge);
            long freed = before - each.family.ledger.bytes();
            bytes -= freed;
            each.own = each.endedOf == null ? freed : each.own;
        }
        for (Entry each : all) {
            long before = each.family.ledger.bytes();
            each.charge = each.family.ledger.add(each.version.tables()::measure);
            bytes += each.family.ledger.bytes() - before;
        }
        return some;
    }

    /** Ends holders of these versions until that frees so many bytes. */
    private void end(List<Entry> candidates, long wanted) {
        var left = new ArrayList<>(candidates);
        for (long freed = 0; freed < wanted && !left.isEmpty(); ) {
            Entry victim = ofGreediest(ofGreediest(left, Entry::tenant), Entry::account).getFirst();
            left.remove(victim);
            freed += victim.own;
            addEnding(victim.own);
            victim.endedOf = victim.tenant();
            ending.merge(victim.tenant(), 1, Integer::sum);
            victim.holders.forEach(holder -> holder.end().ifPresent(Runnable::run));
            // Nobody else gets it, so that it is gone with these holders.
            if (order.contains(victim)) {
                evict(victim);
            }
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // written under the lock, and read without it
    private void addEnding(long more) {
        endingBytes += more;
    }

    private static List<Entry> ofGreediest(List<Entry> entries, Function<Entry, String> owner) {
        return entries.stream()
                .collect(Collectors.groupingBy(owner, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .max(
                        Comparator.comparingLong(
                                same -> same.stream().mapToLong(each -> each.own).sum()))
                .orElseThrow();
    }

    /**
     * Whether a tenant's ended holders pile up, because they are slow to release their versions. It
     * needs no lock.
     */
    boolean isEnding(String tenant) {
        return endingBytes > budget / 4 && ending.getOrDefault(tenant, 0) > 1;
    }

    /** The most recently used version stays, and evicting one that is held would free nothing. */
    private @Nullable Entry first(Iterable<Entry> entries, Predicate<Entry> condition) {
        for (Entry each : entries) {
            if (each.holders.isEmpty() && !each.equals(order.getLast()) && condition.test(each)) {
                return each;
            }
        }
        return null;
    }

    private void evict(Entry entry) {
        order.remove(entry);
        entry.family.cached.remove(entry.version.commit());
        entry.family.newest.remove(entry.branch(), entry);
        dischargeIfUnused(entry);
    }

    private void dischargeIfUnused(Entry entry) {
        if (!entry.holders.isEmpty() || order.contains(entry)) {
            return;
        }
        ChunkLedger ledger = entry.family.ledger;
        long before = ledger.bytes();
        ledger.remove(entry.charge);
        bytes += ledger.bytes() - before;
        charged.remove(entry.version);
        if (ledger.bytes() == 0) {
            families.remove(entry.family.graph);
        }
    }

    /** Evicts the versions of a graph that meet a condition. */
    void evict(GraphId graph, Predicate<GraphVersion> condition) {
        Family family = families.get(graph);
        if (family != null) {
            for (Entry entry : new ArrayList<>(family.cached.values())) {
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
        if (entry.endedOf != null) {
            holder.end().ifPresent(Runnable::run);
        }
        evictOldest();
    }

    void release(GraphVersion version, Holder holder) {
        Entry entry = Objects.requireNonNull(charged.get(version));
        entry.holders.remove(holder);
        if (entry.holders.isEmpty()) {
            held.remove(entry);
            if (entry.endedOf != null) {
                ending.computeIfPresent(entry.endedOf, (_, count) -> count == 1 ? null : count - 1);
                addEnding(-entry.own);
                entry.endedOf = null;
            }
        }
        if (order.contains(entry) && entry.indexes != version.tables().builtIndexes()) {
            recharge(entry);
            evictCheap(entry);
        }
        dischargeIfUnused(entry);
        evictOldest();
    }

    /** Counts the indexes that queries have built on first use. */
    private void recharge(Entry entry) {
        ChunkLedger ledger = entry.family.ledger;
        long before = ledger.bytes();
        ChunkLedger.Charge old = entry.charge;
        entry.indexes = entry.version.tables().builtIndexes();
        entry.charge = ledger.add(entry.version.tables()::measure);
        ledger.remove(old);
        bytes += ledger.bytes() - before;
    }

    boolean contains(GraphVersion version) {
        Entry entry = charged.get(version);
        return entry != null && order.contains(entry);
    }

    /** The number of cached versions. */
    int size() {
        return order.size();
    }

    /** Approximate bytes of all cached and held versions. */
    long bytes() {
        return bytes;
    }
}
