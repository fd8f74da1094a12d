package dev.hedgerow.columns;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.columns.VersionReader.Disk;
import dev.hedgerow.columns.VersionTarget.Base;
import dev.hedgerow.columns.open.OpenIndex;
import dev.hedgerow.columns.open.OpenTables;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.EntityIndex;
import dev.hedgerow.graph.FirstLoad;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.FairShare;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InlineThread;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.search.SearchIndexes;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

/**
 * Provides the version of any view of a graph, within a memory budget. The {@linkplain
 * dev.hedgerow.columns package} describes the model and the races. Thread-safe.
 *
 * <p>Building a version can take microseconds or minutes, and many queries ask for the same one at
 * once. So {@link #get} tries the sources in the order of their cost, and coalesces requests
 * (single flight): a thread registers a {@link VersionTask} before it builds, and others that need
 * the same task wait, and then look into the cache again.
 *
 * <p>One lock guards the {@link VersionCache}. {@link VersionReader} builds outside it. A thread
 * takes tasks in the order target, {@code Slow}, {@code Vectors}, so waits form no cycle.
 */
public final class GraphVersions {
    private static final System.Logger LOG = System.getLogger(GraphVersions.class.getName());
    private static final int MERGED_SHARE = 4;

    /** A load scans at most so many rows for each node of its graph to get an {@link #index}. */
    private static final int INDEXED_ROWS_PER_NODE = 4;

    private static final Duration INDEX_WAIT_MAX = Duration.ofMinutes(10);

    private final BuildMemory buildMemory;
    private final Clock clock;
    private final VersionReader reader;
    private final SearchIndexes search;
    private final VersionVectors vectors;
    private final ReentrantLock lock = new ReentrantLock();
    private final RunningTasks tasks;
    private final MergedVersions merged;

    @GuardedBy("lock")
    private final VersionCache cache;

    private final ErasureEpochs epochs;

    private final LongAdder scans = new LongAdder();
    private final LongAdder derivations = new LongAdder();

    /**
     * Versions that are only in memory. A graph that needs more is refused.
     *
     * @param budget bytes for all versions together
     */
    public GraphVersions(Clock clock, long budget) {
        this(clock, budget, SearchIndexes.inMemory(budget / 2, clock));
    }

    /** The same with search indexes, whose memory counts against the budget too. */
    public GraphVersions(Clock clock, long budget, SearchIndexes search) {
        this(clock, budget, search, Optional.empty(), VersionReader.CHANGES_MIN);
    }

    /** The same with another {@link VersionReader#CHANGES_MIN}. */
    GraphVersions(Clock clock, long budget, int changesMin) {
        this(
                clock,
                budget,
                SearchIndexes.inMemory(budget / 2, clock),
                Optional.empty(),
                changesMin);
    }

    /**
     * Versions that can be in files, so that graphs can be larger than the memory.
     *
     * @param folder for the files
     */
    public GraphVersions(Environment environment, long budget, Path folder, SearchIndexes search) {
        this(
                environment.clock(),
                budget,
                search,
                Optional.of(new Disk(environment, folder)),
                VersionReader.CHANGES_MIN);
    }

    /** The same with search indexes in memory. */
    public GraphVersions(Environment environment, long budget, Path folder) {
        this(environment, budget, folder, SearchIndexes.inMemory(budget / 2, environment.clock()));
    }

    private GraphVersions(
            Clock clock, long budget, SearchIndexes search, Optional<Disk> disk, int changesMin) {
        this.clock = clock;
        this.search = search;
        this.tasks = new RunningTasks(clock);
        this.epochs = new ErasureEpochs(search);
        this.buildMemory = new BuildMemory(budget, this::enforceBudget);
        this.merged = new MergedVersions(budget / MERGED_SHARE);
        this.cache =
                new VersionCache(
                        budget, () -> search.bytes() + buildMemory.bytes() + merged.bytes());
        this.reader = new VersionReader(budget, changesMin, search, buildMemory, disk);
        this.vectors = new VersionVectors(reader);
    }

    /** A private version of main's head that also has its {@link GraphView#deletedRows}. */
    public GraphVersion withDeleted(Graph graph, Deadline deadline) {
        GraphVersion head = get(graph, ViewAddress.MAIN, deadline);
        try (GraphView view = graph.view(new ViewAddress.AtCommit(head.commit()))) {
            List<Change> rows =
                    MergedVersionBuilder.attached(head.tables(), view.deletedRows().iterator());
            return head.with(head.tables().with(rows, ResourceAccount.current()::checkpoint));
        }
    }

    /** See {@link FirstLoad.Host#take}. Cached versions make room, as they do for a builder. */
    public boolean lend(long bytes) {
        return buildMemory.lend(bytes);
    }

    public VersionVectors vectors() {
        return vectors;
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
        return get(graph, at, Optional.empty(), deadline, account);
    }

    /** A version, if {@link #get} would find it in memory and need nothing from the store. */
    public Optional<GraphVersion> find(GraphId graph, VersionId id) {
        lock.lock();
        try {
            return Optional.ofNullable(cache.find(graph, id.commit(), id.asHead()))
                    .filter(each ->
                            each.epoch() == id.epoch()
                                    && !each.isDamaged()
                                    && vectors.isComplete(each));
        } finally {
            lock.unlock();
        }
    }

    /**
     * {@link #get(Graph, ViewAddress, Deadline, ResourceAccount)} for the head of a branch, which
     * is built from the rows of a load that has just committed.
     */
    public GraphVersion get(
            Graph graph, FirstLoad load, Deadline deadline, ResourceAccount account) {
        return get(
                graph, new ViewAddress.Head(load.branch()), Optional.of(load), deadline, account);
    }

    private GraphVersion get(
            Graph graph,
            ViewAddress at,
            Optional<FirstLoad> load,
            Deadline deadline,
            ResourceAccount account) {
        try (GraphView view = epochs.view(graph, at)) {
            load.ifPresent(view::use);
            var target = VersionTarget.of(graph, at, view);
            GraphVersion version = findOrBuild(target, deadline, account);
            assert target.isSatisfiedBy(version)
                    : "a reader of %s gets the version of %s"
                            .formatted(view.lineage().commit(), version.commit());
            assert version.epoch() >= view.lineage().epoch()
                    : "a reader gets a version with erased rows";
            return vectors.isCurrent(version, view)
                    ? version
                    : account.offCpu(() -> withVectors(target, at, version, deadline));
        }
    }

    /**
     * Checks by its counters that a view can be read into memory, whether or not it is cached now.
     *
     * @throws HedgerowException LIMIT_EXCEEDED
     */
    public void requireReadable(Graph graph, ViewAddress at) {
        try (GraphView view = graph.view(at)) {
            reader.requireReadable(graph, view);
        }
    }

    /** See {@link EntityIndex.Source#open}. The version is held until the index is closed. */
    public Optional<EntityIndex> index(Graph graph, String branch, CommitTimestamp commit) {
        var head = new ViewAddress.Head(branch);
        ResourceAccount account = ResourceAccount.current();
        Deadline deadline = clock.deadline(INDEX_WAIT_MAX);
        try {
            if (!isWorthIndex(graph, head)) {
                return Optional.empty();
            }
            // A version that was requested by its commit would stay cached after the head has
            // moved.
            GraphVersion version = get(graph, head, deadline, account);
            if (!version.commit().equals(commit)) {
                version = get(graph, new ViewAddress.AtCommit(commit), deadline, account);
            }
            return Optional.of(
                    new OpenIndex(
                            (OpenTables) version.tables(), hold(graph.id(), version, Holder.NODE)));
        } catch (HedgerowException e) {
            // If the load was cancelled, its scan fails too.
            LOG.log(Level.DEBUG, "A load gets no index", e);
            return Optional.empty();
        }
    }

    private boolean isWorthIndex(Graph graph, ViewAddress at) {
        try (GraphView view = epochs.view(graph, at)) {
            var target = VersionTarget.of(graph, at, view);
            long max = reader.costMax(view);
            return view.count()
                            <= INDEXED_ROWS_PER_NODE * view.count(view.schema().nodes().getFirst())
                    || cached(target).isPresent()
                    || nearest(target, max, true).isPresent()
                    || reader.hasFileNear(graph, view, max);
        }
    }

    private GraphVersion findOrBuild(
            VersionTarget target, Deadline deadline, ResourceAccount account) {
        VersionTask task = target.task();
        while (true) {
            Optional<GraphVersion> cached = cached(target);
            if (cached.isPresent()) {
                return cached.get();
            }
            InlineThread.offload();
            if (tasks.tryStart(task, target)) {
                return buildAndEndTask(target, task, deadline, account);
            }
            var _ = account.offCpu(() -> tasks.await(() -> !tasks.isRunning(task), deadline));
        }
    }

    private GraphVersion withVectors(
            VersionTarget target, ViewAddress at, GraphVersion found, Deadline deadline) {
        var task = new VersionTask.Vectors(target.graph().id());
        var _ = tasks.await(() -> tasks.tryStart(task, target), deadline);
        try {
            GraphVersion known = cached(target).orElse(found);
            GraphVersion filled = vectors.filled(target.graph(), at, known, target.view());
            lock.lock();
            try {
                cache.replace(known, filled);
                enforceBudget();
            } finally {
                lock.unlock();
            }
            return filled;
        } finally {
            tasks.end(task);
        }
    }

    /** Evicts the versions of older epochs. Returns whether this one is the newest. */
    @GuardedBy("lock")
    private boolean enterEpoch(GraphId graph, long epoch) {
        if (epochs.advance(graph, epoch)) {
            evict(graph, _ -> true);
        }
        return epoch >= epochs.of(graph);
    }

    private Optional<GraphVersion> cached(VersionTarget target) {
        GraphId graph = target.graph().id();
        Commit.Lineage lineage = target.view().lineage();
        lock.lock();
        try {
            var _ = enterEpoch(graph, lineage.epoch());
            GraphVersion version = cache.find(graph, lineage, target.asHead());
            if (version != null && version.isDamaged()) {
                cache.evict(graph, reader::dropIfDamaged);
                return Optional.empty();
            }
            return Optional.ofNullable(version);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Derives a cheap version in the caller's CPU slot, and gives up the slot for anything else. It
     * ends the task before it waits for a slot again, because other queries wait for the task.
     */
    private GraphVersion buildAndEndTask(
            VersionTarget target, VersionTask task, Deadline deadline, ResourceAccount account) {
        Optional<GraphVersion> cheap;
        try {
            cheap =
                    cached(target)
                            .or(() -> fromCache(target, VersionCache.CHEAP, Optional.empty()));
        } catch (RuntimeException | Error e) {
            tasks.end(task);
            throw e;
        }
        if (cheap.isPresent()) {
            tasks.end(task);
            return cheap.get();
        }
        return account.offCpu(() -> {
            try {
                return buildOffCpu(target, deadline);
            } finally {
                tasks.end(task);
            }
        });
    }

    /**
     * The expensive sources. One thread at a time tries them for a graph, because its result is
     * usually near to what the next one wants.
     */
    private GraphVersion buildOffCpu(VersionTarget target, Deadline deadline) {
        var task = new VersionTask.Slow(target.graph().id());
        var _ = tasks.await(() -> tasks.tryStart(task, target), deadline);
        try {
            // a damaged file must not be found again
            lock.lock();
            try {
                cache.evict(target.graph().id(), reader::dropIfDamaged);
            } finally {
                lock.unlock();
            }
            long max = reader.costMax(target.view());
            return cached(target)
                    .or(() -> fromCache(target, max, Optional.of(deadline)))
                    .or(() -> fromFile(target, max, deadline))
                    .or(() -> fromMain(target, max, deadline))
                    .orElseGet(() -> add(target, scan(target, deadline), VersionCache.SCANNED));
        } finally {
            tasks.end(task);
        }
    }

    /**
     * Empty if no cached version is near enough.
     *
     * @param deadline see {@link #baseAtForkPoint}
     */
    private Optional<GraphVersion> fromCache(
            VersionTarget target, long costMax, Optional<Deadline> deadline) {
        return nearest(target, costMax, deadline.isPresent())
                .flatMap(base -> baseAtForkPoint(target, base, costMax, deadline))
                .flatMap(base -> derive(target, base));
    }

    private Optional<Base> nearest(VersionTarget target, long costMax, boolean isThorough) {
        GraphId graph = target.graph().id();
        List<GraphVersion> neighbours;
        lock.lock();
        try {
            neighbours = cache.neighbours(graph, target.view().lineage(), isThorough);
        } finally {
            lock.unlock();
        }
        return target.nearest(neighbours, costMax);
    }

    /**
     * The fork point of the target's branch, if the path from the base passes it; else the base.
     * The fork point gets its computed vectors first, or each branch would read all of them again.
     * A branch with many changes does without it: it would often write the same rows twice.
     *
     * @param deadline empty if the caller must not wait, and then the result is empty if vectors
     *     have to be read
     */
    private Optional<Base> baseAtForkPoint(
            VersionTarget target, Base base, long costMax, Optional<Deadline> deadline) {
        Commit.Lineage lineage = target.view().lineage();
        if (base.version().lineage().follows(lineage.tip().branch())) {
            return Optional.of(base);
        }
        try (GraphView fork = target.view().forkPoint()) {
            var forkTarget = new VersionTarget(target.graph(), fork, false);
            Optional<GraphVersion> found = cached(forkTarget);
            if (found.isEmpty()
                    && target.view()
                            .distanceFrom(fork.lineage(), reader.changesMin())
                            .isPresent()) {
                found = derive(forkTarget, base);
            }
            if (found.isPresent() && !vectors.isCurrent(found.get(), fork)) {
                if (deadline.isEmpty()) {
                    return Optional.empty();
                }
                found =
                        Optional.of(
                                withVectors(
                                        forkTarget, fork.address(), found.get(), deadline.get()));
            }
            return found.flatMap(version ->
                            target.view()
                                    .distanceFrom(version.lineage(), costMax)
                                    .map(distance -> new Base(version, distance.cost())))
                    .or(() -> Optional.of(base));
        }
    }

    private Optional<GraphVersion> derive(VersionTarget target, Base base) {
        assert !lock.isHeldByCurrentThread() : "a derivation would block the queries of all graphs";
        Optional<GraphVersion> derived =
                reader.derive(target.graph(), base.version(), target.view());
        derived.ifPresent(_ -> derivations.increment());
        return derived.map(
                version -> add(target, version.withFill(base.version().fill()), base.cost()));
    }

    private Optional<GraphVersion> fromFile(VersionTarget target, long costMax, Deadline deadline) {
        return reader.fromNearestFile(target.graph(), target.view(), costMax)
                .flatMap(version -> {
                    GraphVersion saved =
                            add(target.graph().id(), version, VersionCache.SCANNED, true);
                    if (saved.commit().equals(target.view().lineage().commit())) {
                        return Optional.of(saved);
                    }
                    return derivedFrom(target, saved, costMax, deadline);
                });
    }

    /**
     * Scans main instead of a branch that is near it, since all other branches can use that too.
     */
    private Optional<GraphVersion> fromMain(VersionTarget target, long costMax, Deadline deadline) {
        if (target.view().lineage().tip().name().equals(Branch.MAIN)) {
            return Optional.empty();
        }
        try (GraphView view = target.graph().view(ViewAddress.MAIN)) {
            if (view.lineage().epoch() != target.view().lineage().epoch()
                    || target.view().distanceFrom(view.lineage(), costMax).isEmpty()) {
                return Optional.empty();
            }
            var main = VersionTarget.of(target.graph(), ViewAddress.MAIN, view);
            return derivedFrom(
                    target,
                    cached(main)
                            .orElseGet(() -> add(main, scan(main, deadline), VersionCache.SCANNED)),
                    costMax,
                    deadline);
        }
    }

    private Optional<GraphVersion> derivedFrom(
            VersionTarget target, GraphVersion version, long costMax, Deadline deadline) {
        return target.nearest(List.of(version), costMax)
                .flatMap(base -> baseAtForkPoint(target, base, costMax, Optional.of(deadline)))
                .flatMap(base -> derive(target, base));
    }

    private GraphVersion scan(VersionTarget target, Deadline deadline) {
        assert !lock.isHeldByCurrentThread() : "a scan would block the queries of all graphs";
        Semaphore permits = buildMemory.scans(target.view());
        var _ = tasks.await(permits::tryAcquire, deadline);
        try {
            scans.increment();
            return reader.scan(target.graph(), target.view());
        } finally {
            // the end of the task wakes the waiters
            permits.release();
        }
    }

    private GraphVersion add(VersionTarget target, GraphVersion version, long cost) {
        return add(target.graph().id(), version, cost, target.asHead());
    }

    /**
     * Returns the version that readers get: a cached one that will do, or else this one. A version
     * that an erasure has overtaken is not cached.
     */
    private GraphVersion add(GraphId graph, GraphVersion version, long cost, boolean asHead) {
        lock.lock();
        try {
            if (!enterEpoch(graph, version.lineage().epoch())) {
                return version;
            }
            GraphVersion cached = cache.add(graph, version, cost, asHead);
            enforceBudget();
            return cached;
        } finally {
            lock.unlock();
        }
    }

    /** Evicts what exceeds the budget, and gives the rest to the chunks of files. */
    private void enforceBudget() {
        lock.lock();
        try {
            reader.resizeChunkCache(cache.trim());
            dropMergesOfEvictedVersions();
        } finally {
            lock.unlock();
        }
    }

    /** Frees the chunks that can be read from their files again. */
    public void clearChunkCache() {
        reader.clearChunkCache();
    }

    /**
     * Makes the private version of a transaction the head of its branch, so that the next query
     * need not read the changes from the store. Does nothing if another commit came between.
     *
     * @param commit has written the changes
     */
    public void adopt(Graph graph, String branch, GraphVersion own, WriteOutcome.Committed commit) {
        if (!commit.replayed()) {
            adopt(graph, branch, own, own.commit(), commit.commit(), commit.counts().total());
        }
    }

    /**
     * The same for the cached head of a branch that was merged into a target which had not moved.
     */
    public void adopt(Graph graph, String branch, MergeOutcome.Merged merge) {
        merge.fastForward()
                .ifPresent(fastForward -> {
                    GraphVersion merged;
                    lock.lock();
                    try {
                        merged = cache.peek(graph.id(), fastForward.to());
                    } finally {
                        lock.unlock();
                    }
                    if (merged != null) {
                        adopt(
                                graph,
                                branch,
                                merged,
                                fastForward.from(),
                                merge.commit(),
                                merge.counts().total());
                    }
                });
    }

    /**
     * @param version has the rows of {@code commit}, if that directly follows {@code parent}
     */
    private void adopt(
            Graph graph,
            String branch,
            GraphVersion version,
            CommitTimestamp parent,
            CommitTimestamp commit,
            long rows) {
        if (rows == 0) {
            return;
        }
        try (GraphView view = graph.view(new ViewAddress.AtTimestamp(branch, commit))) {
            Commit.Lineage lineage = view.lineage();
            if (lineage.commit().equals(commit)
                    && lineage.epoch() == version.epoch()
                    && lineage.schemaVersion() == version.schema().version()
                    && view.follows(parent)) {
                GraphVersion head =
                        reader.afterChanges(graph, version, lineage, version.tables(), rows, 0);
                var _ = add(graph.id(), head.withFill(version.fill()), 1 + rows, true);
            }
        } catch (HedgerowException e) {
            // the commit has succeeded, and the next query derives the version
            LOG.log(Level.DEBUG, "The version of a commit was not cached", e);
        }
    }

    /**
     * A query, transaction or unread result that keeps a version in memory.
     *
     * @param account {@linkplain FairShare#account of a tenant}
     * @param end asks it to release the version soon. It runs under a lock, and must not block.
     */
    public record Holder(String account, Optional<Runnable> end) {
        /** Work of the server, of which there is little, and which is not ended. */
        public static final Holder NODE = new Holder("", Optional.empty());
    }

    /**
     * Counts the memory of a version, even if it is evicted, until the result is run. If held
     * versions exhaust the budget, {@link VersionCache} ends some of their holders.
     */
    public Runnable hold(GraphId graph, GraphVersion version, Holder holder) {
        lock.lock();
        try {
            cache.hold(graph, version.whole(), holder);
        } finally {
            lock.unlock();
        }
        return () -> {
            lock.lock();
            try {
                cache.release(version.whole(), holder);
            } finally {
                lock.unlock();
            }
        };
    }

    /**
     * Keeps a tenant from taking versions faster than its ended holders release theirs.
     *
     * @throws HedgerowException OVERLOADED
     */
    @SuppressWarnings("GuardedBy") // isEnding is the one thread-safe method of the cache
    public void requireRoom(String account) {
        if (cache.isEnding(FairShare.tenant(account))) {
            throw HedgerowException.of(
                    Failure.OVERLOADED,
                    "This tenant's open transactions and unread results hold too many old versions of graphs in memory, so the oldest transactions and results are being aborted: try again, and close transactions sooner");
        }
    }

    /**
     * The state that a branch would have after a merge.
     *
     * @throws HedgerowException LIMIT_EXCEEDED if the new keys do not fit into the current account;
     *     those of {@link #get}
     */
    public MergedVersion merged(Graph graph, MergeRequest request, Deadline deadline) {
        GraphVersion base = get(graph, new ViewAddress.Head(request.into()), deadline);
        CommitTimestamp from = graph.sourceCommit(request);
        // a known result can lack vectors that were computed since
        MergedVersion result =
                vectors.filled(
                        graph,
                        request.into(),
                        merged.find(graph.id(), request, from, base)
                                .orElseGet(() ->
                                        new MergedVersionBuilder(
                                                        reader, graph, base, clock, deadline)
                                                .build(request, from)));
        merged.put(graph.id(), request, result);
        return result;
    }

    /**
     * Approximate bytes of all versions and search indexes in memory. Chunks that versions share
     * count once.
     */
    public long bytes() {
        lock.lock();
        try {
            return cache.bytes() + search.bytes();
        } finally {
            lock.unlock();
        }
    }

    public VersionStatistics statistics() {
        lock.lock();
        try {
            return new VersionStatistics(cache.size(), scans.sum(), derivations.sum());
        } finally {
            lock.unlock();
        }
    }

    /** Deletes the files of graphs that were deleted while the process did not run. */
    public void dropAllBut(Predicate<GraphId> existing) {
        reader.deleteAllBut(existing);
        search.sweep(name -> GraphId.matches(name) && existing.test(new GraphId(name)));
    }

    /** Forgets the versions of a branch that was deleted. */
    public void drop(GraphId graph, String branch) {
        evict(graph, version -> version.lineage().tip().name().equals(branch));
    }

    /** Forgets all versions of a graph that was deleted. */
    public void drop(GraphId graph) {
        var _ = reader.delete(graph);
        search.drop(graph.value());
        evict(graph, _ -> true);
    }

    /**
     * Removes the versions of a graph after an erasure, from memory and from files.
     *
     * @param epoch the current one; {@code Long.MAX_VALUE} if the graph is gone
     * @return false while older versions are still being built
     */
    public boolean purge(GraphId graph, long epoch) {
        epochs.readmit(graph, epoch);
        boolean isIdle;
        lock.lock();
        try {
            isIdle = enterEpoch(graph, epoch) && !tasks.hasOlder(graph, epoch);
        } finally {
            lock.unlock();
        }
        boolean isPurged = search.purge(graph.value(), epoch);
        return reader.delete(graph) && isIdle && isPurged;
    }

    /** Waits for a checkpoint that is being written, and writes no more. */
    public void endCheckpoints() {
        reader.close();
    }

    private void evict(GraphId graph, Predicate<GraphVersion> condition) {
        lock.lock();
        try {
            cache.evict(graph, condition);
            dropMergesOfEvictedVersions();
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    @SuppressWarnings("GuardedBy") // retain tests the predicate before it returns
    private void dropMergesOfEvictedVersions() {
        merged.retain(cache::contains);
    }
}
