package dev.hedgerow.columns;

import dev.hedgerow.columns.build.TableBuilder;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The LRU cache of graph versions, within a memory budget: the head of each branch in use, and
 * older commits. A running query keeps its version even after eviction.
 *
 * <p>{@link VersionReader} builds and derives the versions.
 */
public final class GraphVersions {
    private static final int SCANS_MAX = 2;
    private static final int SMALL_SHARE = 64;

    private final Semaphore smallScans = new Semaphore(SCANS_MAX);
    private final Semaphore largeScans = new Semaphore(SCANS_MAX);
    private final Clock clock;
    private final long budget;
    private final VersionReader reader;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition done = lock.newCondition();
    private final MergedVersions merged = new MergedVersions();

    /** By their last use, the oldest first. */
    private final Map<Key, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);

    /** What a version belongs to: the head of a branch, or a commit. */
    private record Key(GraphId graph, String address) {}

    /** A version, and whether a thread is making the next one. */
    private static final class Entry {
        private @Nullable GraphVersion version;
        private Optional<Branch> branch = Optional.empty();
        private boolean busy;
    }

    /**
     * Versions that are only in memory. A graph that needs more is refused.
     *
     * @param budget bytes for all versions together
     */
    public GraphVersions(Clock clock, long budget) {
        this.clock = clock;
        this.budget = budget;
        this.reader = new VersionReader(budget);
    }

    /**
     * Versions that can be in files, so that graphs can be larger than the memory.
     *
     * @param folder for the files
     */
    public GraphVersions(Environment environment, long budget, Path folder) {
        this.clock = environment.clock();
        this.budget = budget;
        this.reader = new VersionReader(budget, environment, folder);
    }

    /**
     * The version of a view. It contains every commit that was acknowledged before the call.
     *
     * @throws HedgerowException BRANCH_NOT_FOUND, COMMIT_NOT_FOUND; LIMIT_EXCEEDED for a graph that
     *     needs more memory than there is; DEADLINE_EXCEEDED
     */
    public GraphVersion get(Graph graph, ViewAddress at, Deadline deadline) {
        return get(graph, at, deadline, ResourceAccount.UNLIMITED);
    }

    /** The same for a query, which gives up its CPU slot while the graph is read from the store. */
    public GraphVersion get(
            Graph graph, ViewAddress at, Deadline deadline, ResourceAccount account) {
        Optional<Branch> branch =
                at instanceof ViewAddress.Head(String name)
                        ? Optional.of(graph.branch(name))
                        : Optional.empty();
        CommitTimestamp wanted =
                branch.isPresent() ? graph.head(branch.get().name()) : CommitTimestamp.ZERO;
        var key = new Key(graph.id(), at.toString());
        Claim claim = claim(key, branch, wanted);
        while (claim == null) {
            var _ = account.offCpu(() -> awaitIdle(key, deadline));
            claim = claim(key, branch, wanted);
        }
        if (claim.current() != null) {
            return claim.current();
        }
        Entry entry = claim.entry();
        Optional<GraphVersion> derived;
        try {
            derived = branch.flatMap(each -> derive(graph, each, entry));
        } catch (RuntimeException | Error e) {
            release(key, entry, branch, null);
            throw e;
        }
        if (derived.isPresent()) {
            release(key, entry, branch, derived.get());
            return derived.get();
        }
        return account.offCpu(() -> {
            GraphVersion built = null;
            try {
                built = build(graph, at, deadline);
                return built;
            } finally {
                release(key, entry, branch, built);
            }
        });
    }

    /**
     * The state that a branch would have after a merge. Both branches are read once.
     *
     * @throws HedgerowException LIMIT_EXCEEDED for a merge with too many changes; those of {@link
     *     #get}
     */
    public MergedVersion merged(Graph graph, MergeRequest request, Deadline deadline) {
        GraphVersion base = get(graph, new ViewAddress.Head(request.into()), deadline);
        CommitTimestamp from = graph.head(request.from());
        Optional<MergedVersion> known = merged.find(graph.id(), request, from, base);
        if (known.isPresent()) {
            return known.get();
        }
        var result = MergedVersion.of(graph, base, request, () -> check(deadline));
        merged.put(graph.id(), request, result);
        return result;
    }

    private void check(Deadline deadline) {
        if (deadline.passed(clock)) {
            throw HedgerowException.of(
                    Failure.DEADLINE_EXCEEDED,
                    "The merge was not computed before the deadline. Try again.");
        }
    }

    /** The newest version of a branch that is in memory, without waiting for a newer one. */
    public Optional<GraphVersion> peek(GraphId graph, String branch) {
        lock.lock();
        try {
            Entry entry = entries.get(new Key(graph, branch));
            return entry == null ? Optional.empty() : Optional.ofNullable(entry.version);
        } finally {
            lock.unlock();
        }
    }

    /**
     * An entry.
     *
     * @param current its version if that is new enough; otherwise the caller has to renew the entry
     */
    private record Claim(Entry entry, @Nullable GraphVersion current) {}

    /** Null while another thread renews the entry. */
    private @Nullable Claim claim(Key key, Optional<Branch> branch, CommitTimestamp wanted) {
        lock.lock();
        try {
            Entry entry = entries.computeIfAbsent(key, _ -> new Entry());
            if (entry.version != null && reader.dropIfDamaged(entry.version)) {
                entry.version = null;
            }
            GraphVersion version = entry.version;
            if (version != null
                    && sameBranch(entry.branch, branch)
                    && !wanted.isAfter(version.commit())) {
                return new Claim(entry, version);
            }
            if (entry.busy) {
                return null;
            }
            entry.busy = true;
            return new Claim(entry, null);
        } finally {
            lock.unlock();
        }
    }

    private boolean awaitIdle(Key key, Deadline deadline) {
        await(
                () -> Optional.ofNullable(entries.get(key)).filter(entry -> entry.busy).isEmpty(),
                deadline);
        return true;
    }

    /**
     * @param condition is tested under the lock
     */
    private void await(BooleanSupplier condition, Deadline deadline) {
        lock.lock();
        try {
            while (!condition.getAsBoolean()) {
                if (deadline.passed(clock)) {
                    throw HedgerowException.of(
                            Failure.DEADLINE_EXCEEDED,
                            "The graph was not read into memory before the deadline. Try again.");
                }
                var _ = clock.await(lock, done, deadline.left(clock));
            }
        } finally {
            lock.unlock();
        }
    }

    /** A branch that was deleted and created again has the same name, but other commits. */
    private static boolean sameBranch(Optional<Branch> known, Optional<Branch> now) {
        return known.map(Branch::created).equals(now.map(Branch::created));
    }

    private Optional<GraphVersion> derive(Graph graph, Branch branch, Entry entry) {
        GraphVersion base =
                sameBranch(entry.branch, Optional.of(branch)) && entry.version != null
                        ? entry.version
                        : inherited(graph.id(), branch);
        return reader.derive(graph, branch, base);
    }

    /** A version of the parent that has nothing which the branch does not have. */
    private @Nullable GraphVersion inherited(GraphId graph, Branch branch) {
        return branch.parent()
                .flatMap(parent -> peek(graph, parent))
                .filter(version -> !version.commit().isAfter(branch.fork()))
                .orElse(null);
    }

    private GraphVersion build(Graph graph, ViewAddress at, Deadline deadline) {
        try (GraphView view = graph.view(at)) {
            return peek(graph.id(), view.address().branch())
                    .filter(version -> version.commit().equals(view.commit()))
                    .orElseGet(() -> scan(graph, view, deadline));
        }
    }

    /**
     * Few scans run at a time, because their memory is not in the budget yet. Small ones have their
     * own queue.
     */
    private GraphVersion scan(Graph graph, GraphView view, Deadline deadline) {
        Semaphore permits =
                TableBuilder.estimate(view) > budget / SMALL_SHARE ? largeScans : smallScans;
        await(permits::tryAcquire, deadline);
        try {
            return reader.build(graph, view);
        } finally {
            // the release of the entry wakes the waiters
            permits.release();
        }
    }

    private void release(
            Key key, Entry entry, Optional<Branch> branch, @Nullable GraphVersion made) {
        lock.lock();
        try {
            entry.busy = false;
            if (made != null) {
                entry.version = made;
                entry.branch = branch;
            } else if (entry.version == null) {
                entries.remove(key, entry);
            }
            done.signalAll();
        } finally {
            lock.unlock();
        }
        makeRoom(key);
    }

    /**
     * Drops the least recently used versions until the others fit; the one that was just made
     * stays.
     */
    private void makeRoom(Key made) {
        lock.lock();
        try {
            long used = bytes();
            List<Key> dropped = new ArrayList<>();
            for (Map.Entry<Key, Entry> each : entries.entrySet()) {
                GraphVersion version = each.getValue().version;
                boolean idle = !each.getKey().equals(made) && !each.getValue().busy;
                if (used > budget && version != null && idle) {
                    used -= version.bytes();
                    dropped.add(each.getKey());
                }
            }
            dropped.forEach(entries::remove);
            reader.keepChunks(budget - used);
            merged.retain(this::isInMemory);
        } finally {
            lock.unlock();
        }
    }

    private boolean isInMemory(GraphVersion version) {
        return entries.values().stream().anyMatch(each -> version.equals(each.version));
    }

    /** Bytes of all versions in memory, about. */
    public long bytes() {
        lock.lock();
        try {
            return entries.values().stream()
                    .mapToLong(each -> each.version == null ? 0 : each.version.bytes())
                    .sum();
        } finally {
            lock.unlock();
        }
    }

    /** Deletes the files of graphs that were deleted while the process did not run. */
    public void dropAllBut(Predicate<GraphId> existing) {
        reader.deleteAllBut(existing);
    }

    /** Forgets all versions of a graph that was deleted. */
    public void drop(GraphId graph) {
        reader.delete(graph);
        lock.lock();
        try {
            entries.keySet().removeIf(key -> key.graph().equals(graph));
            merged.retain(this::isInMemory);
        } finally {
            lock.unlock();
        }
    }
}
