package dev.hedgerow.search.index;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.DiskBudget;
import dev.hedgerow.kernel.DiskClaim;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HeapBudget;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.search.Documents;
import dev.hedgerow.search.IndexDefinition;
import dev.hedgerow.search.SearchIndexes;
import dev.hedgerow.search.segment.Mask;
import dev.hedgerow.search.segment.Segment;
import dev.hedgerow.search.segment.SegmentWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Opens indexes within a memory budget, and brings them up to the versions that are searched. */
public final class Indexes {
    private static final System.Logger LOG = System.getLogger(Indexes.class.getName());

    /** Work that no search waits for is not tried again for so long after a failure. */
    private static final Duration BACKOFF = Duration.ofMinutes(1);

    private static final Duration TOUCH = Duration.ofHours(12);
    private static final Duration CLOSE_MAX = Duration.ofSeconds(10);

    private final SearchIndexes.Settings settings;
    private final Clock clock;
    private final Jobs jobs;
    private final @Nullable IndexFolders folders;
    private final LongAdder indexed = new LongAdder();
    private final ReentrantLock lock = new ReentrantLock();

    /** The least recently used first. */
    @GuardedBy("lock")
    private final Map<Key, Entry> open = new LinkedHashMap<>(16, 0.75f, true);

    /** The current epoch of each graph that has had an erasure. */
    @GuardedBy("lock")
    private final Map<String, Long> epochs = new HashMap<>();

    private volatile long bytes;

    @GuardedBy("lock")
    private boolean isClosed;

    /** Names an index. */
    public record Key(String graph, long epoch, IndexDefinition definition) {}

    private final class Entry {
        private final Index index;
        private final MergePolicy policy;

        /** Null if its segments are in memory. */
        private final @Nullable IndexFolders files;

        /** Guarded by {@link Indexes#lock}. */
        private long counted;

        private volatile boolean isLoaded;
        private volatile long excessiveBytes;
        private volatile Deadline backoff = clock.deadline(Duration.ZERO);
        private volatile Deadline touch = backoff;

        Entry(Key key, @Nullable IndexFolders files) {
            this.index = new Index(key);
            this.policy = MergePolicy.of(key.definition(), settings.segmentBytes());
            this.files = files;
        }
    }

    public Indexes(SearchIndexes.Settings settings, Clock clock, SearchIndexes.Workers workers) {
        this.settings = settings;
        this.clock = clock;
        jobs = new Jobs(clock, workers);
        folders = settings.folder().map(root -> new IndexFolders(root, clock)).orElse(null);
        IndexFolders files = folders;
        if (files != null) {
            files.deleteUnfinished();
            DiskBudget.of(files.root())
                    .add((alsoUsed, isEnough) -> shrink(files, alsoUsed, isEnough));
        }
    }

    /**
     * An index that is being built stays. Running searches keep their mapped files until they end.
     */
    private void shrink(IndexFolders files, boolean alsoUsed, BooleanSupplier isEnough) {
        for (Path folder : isEnough.getAsBoolean() ? List.<Path>of() : files.all()) {
            if (isEnough.getAsBoolean()) {
                return;
            }
            Predicate<Key> isThis =
                    key ->
                            folder.startsWith(files.root().resolve(key.graph()))
                                    && files.of(key).equals(folder);
            lock.lock();
            try {
                if (!jobs.isRunning(isThis)
                        && (alsoUsed || open.keySet().stream().noneMatch(isThis))) {
                    close(isThis);
                    var _ = IndexFolders.delete(folder);
                }
            } finally {
                lock.unlock();
            }
        }
    }

    /**
     * Runs a search on a version whose segments stay open meanwhile. A version of texts has no
     * tail.
     *
     * @param awaitsAll if not null, it also waits for the work that only makes searches faster, and
     *     for all work at most so long
     */
    public <T> T read(
            Key key,
            Documents documents,
            ResourceAccount account,
            @Nullable Duration awaitsAll,
            Function<IndexVersion, T> search) {
        Deadline until = awaitsAll == null ? null : clock.deadline(awaitsAll);
        boolean wasDamaged = false;
        while (true) {
            account.checkpoint();
            Entry entry = entry(key);
            IndexVersion version = prepare(entry, documents, account, until);
            if (entry.excessiveBytes > 0) {
                // a job has closed it; without files, the next attempt would get no further
                throw tooLarge(entry);
            }
            if (version == null) {
                continue;
            }
            List<Segment> held =
                    version.segments().stream()
                            .map(Mask::segment)
                            .takeWhile(Segment::tryRetain)
                            .toList();
            try {
                if (held.size() == version.segments().size()) {
                    return search.apply(version);
                }
            } catch (UncheckedIOException | InternalError e) {
                // a mapped file that is cut or cannot be read gives an InternalError
                if (wasDamaged) {
                    throw HedgerowException.causedBy(
                            e,
                            Failure.CORRUPT,
                            "The search index on %s cannot be read. Check the disk of the server."
                                    .formatted(key.definition().title()));
                }
                LOG.log(Level.WARNING, "A search index could not be read; verifying its files", e);
                wasDamaged = true;
                close(key::equals);
            } finally {
                held.forEach(Segment::release);
            }
        }
    }

    private Entry entry(Key key) {
        lock.lock();
        try {
            if (isClosed) {
                throw HedgerowException.of(Failure.CANCELLED, "The server is shutting down.");
            }
            boolean isOutdated = key.epoch() < epochs.getOrDefault(key.graph(), 0L);
            return open.computeIfAbsent(
                    key,
                    _ ->
                            new Entry(
                                    key,
                                    isOutdated || !key.definition().isDeclared() ? null : folders));
        } finally {
            lock.unlock();
        }
    }

    /** Null after it has waited for a job, and must begin again. */
    private @Nullable IndexVersion prepare(
            Entry entry, Documents documents, ResourceAccount account, @Nullable Deadline until) {
        if (!load(entry, account)) {
            return null;
        }
        Index.State state = entry.index.resolve(documents, account);
        count(entry);
        boolean hasTexts = entry.index.key().definition().content() instanceof IndexDefinition.Text;
        if (hasTexts && entry.policy.hasLongTail(state.version())) {
            jobs.await(submit(entry, documents, Jobs.Lane.URGENT), account, until);
            return null;
        }
        if (hasTexts && state.version().tailWeight() > 0) {
            state = entry.index.publish(state.with(withoutTail(entry, state, documents, account)));
            count(entry);
        }
        if (entry.policy.hasWork(state.version(), state.shared())
                && (until != null || entry.backoff.passed(clock))) {
            Jobs.Job job = submit(entry, documents, Jobs.Lane.IDLE);
            if (until != null) {
                jobs.await(job, account, until);
                return null;
            }
        }
        return state.version();
    }

    /** Returns whether the files were open before. */
    private boolean load(Entry entry, ResourceAccount account) {
        IndexFolders files = entry.files;
        Key key = entry.index.key();
        if (files == null) {
            return true;
        }
        if (entry.touch.passed(clock)) {
            entry.touch = clock.deadline(TOUCH);
            files.touch(key);
        }
        if (entry.isLoaded || !Files.isDirectory(files.of(key))) {
            entry.isLoaded = true;
            return true;
        }
        var job =
                new Jobs.Job(
                        entry.index,
                        Jobs.Lane.URGENT,
                        own -> {
                            if (!entry.isLoaded) {
                                entry.index.add(files.load(key, own)).forEach(Segment::release);
                                entry.isLoaded = true;
                            }
                        },
                        () -> {});
        jobs.await(jobs.submit(job), account, null);
        return false;
    }

    /**
     * Indexes a short tail in memory. Only the versions that are derived from this one get the
     * segment.
     */
    private IndexVersion withoutTail(
            Entry entry, Index.State state, Documents documents, ResourceAccount account) {
        List<Mask> absorbed = entry.policy.absorbedByTail(state.version(), state.shared());
        long[] entities =
                LongStream.concat(
                                absorbed.stream().flatMapToLong(Mask::entities),
                                state.version().tail())
                        .toArray();
        long weight =
                state.version().tailWeight() + absorbed.stream().mapToLong(Mask::weight).sum();
        Segment segment =
                write(entry, documents, new MergePolicy.Plan(entities, weight), null, account);
        return state.version().with(segment, entities, absorbed);
    }

    /** A job builds one segment, so that indexes take turns. Then it asks for the next one. */
    private Jobs.Job submit(Entry entry, Documents documents, Jobs.Lane lane) {
        var next = new AtomicReference<Optional<Jobs.Lane>>(Optional.empty());
        return jobs.submit(
                new Jobs.Job(
                        entry.index,
                        lane,
                        account -> next.set(build(entry, documents, account)),
                        () -> next.get().ifPresent(again -> submit(entry, documents, again))));
    }

    /** Returns the lane of the work that is left for the version. */
    private Optional<Jobs.Lane> build(Entry entry, Documents documents, ResourceAccount account) {
        Index.State state = entry.index.resolve(documents, account);
        Optional<MergePolicy.Plan> plan = entry.policy.plan(state.version(), state.shared());
        if (plan.isEmpty()) {
            return Optional.empty();
        }
        entry.backoff = clock.deadline(BACKOFF);
        for (Segment garbage :
                entry.index.add(List.of(writeShared(entry, documents, plan.get(), account)))) {
            garbage.release();
            Optional.ofNullable(garbage.folder()).ifPresent(IndexFolders::delete);
        }
        account.checkpoint();
        state = entry.index.resolve(documents, account);
        count(entry);
        entry.backoff = clock.deadline(Duration.ZERO);
        boolean isUrgent =
                entry.index.key().definition().content() instanceof IndexDefinition.Text
                        && entry.policy.hasLongTail(state.version());
        return entry.policy.hasWork(state.version(), state.shared())
                ? Optional.of(isUrgent ? Jobs.Lane.URGENT : Jobs.Lane.IDLE)
                : Optional.empty();
    }

    /** Reads continue on a full disk, so the segment then stays in the heap, within the budget. */
    private Segment writeShared(
            Entry entry, Documents documents, MergePolicy.Plan plan, ResourceAccount account) {
        try {
            return write(entry, documents, plan, entry.files, account);
        } catch (HedgerowException e) {
            if (e.failure() != Failure.DISK_FULL) {
                throw e;
            }
            LOG.log(Level.WARNING, "{0}. It stays in memory.", e.getMessage());
            return write(entry, documents, plan, null, account);
        }
    }

    private Segment write(
            Entry entry,
            Documents documents,
            MergePolicy.Plan plan,
            @Nullable IndexFolders files,
            ResourceAccount account) {
        Key key = entry.index.key();
        long buffer = plan.weight() + plan.weight() / 4;
        account.reserve(buffer);
        Path folder = null;
        try (var claim = files == null ? null : DiskClaim.shared(files.root())) {
            if (claim != null) {
                // Lucene copies the files of a segment into its compound file
                claim.add(2 * buffer);
            }
            folder = files == null ? null : files.create(key);
            Segment segment =
                    SegmentWriter.write(
                            key.definition(), documents, plan.entities(), folder, account);
            indexed.add(segment.size());
            folder = null;
            return segment;
        } catch (IOException e) {
            throw HedgerowException.ofFile(
                    e,
                    "The search index on %s could not be written"
                            .formatted(key.definition().title()));
        } finally {
            account.release(buffer);
            Optional.ofNullable(folder).ifPresent(IndexFolders::delete);
        }
    }

    /** Updates the sum of the memory, and closes other indexes until it fits. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // written under the lock, and read without it
    private void count(Entry entry) {
        long own = entry.index.bytes();
        if (own > settings.bytes()) {
            entry.excessiveBytes = own;
            close(entry.index.key()::equals);
            throw tooLarge(entry);
        }
        lock.lock();
        try {
            if (!entry.index.isClosed()) {
                bytes += own - entry.counted;
                entry.counted = own;
            }
            for (var all = open.values().iterator(); bytes > settings.bytes() && all.hasNext(); ) {
                Entry other = all.next();
                if (!other.equals(entry) && !jobs.has(other.index)) {
                    all.remove();
                    close(other);
                }
            }
        } finally {
            lock.unlock();
        }
    }

    private HedgerowException tooLarge(Entry entry) {
        return HedgerowException.of(
                Failure.LIMIT_EXCEEDED,
                "The search index on %s needs more than %,d MiB of memory. %s the setting 'graph-cache-memory', or %s."
                        .formatted(
                                entry.index.key().definition().title(),
                                settings.bytes() >> 20,
                                entry.index.key().definition().isDeclared()
                                        ? "Raise"
                                        : "Declare it in the schema, raise",
                                HeapBudget.advice(entry.excessiveBytes, settings.bytes())));
    }

    @SuppressWarnings("NonAtomicVolatileUpdate")
    @GuardedBy("lock")
    private void close(Entry entry) {
        bytes -= entry.counted;
        entry.index.close();
    }

    private void close(Predicate<Key> condition) {
        lock.lock();
        try {
            for (Entry entry : open.values()) {
                if (condition.test(entry.index.key())) {
                    close(entry);
                }
            }
            open.keySet().removeIf(condition);
        } finally {
            lock.unlock();
        }
    }

    /** See {@link SearchIndexes#purge}. */
    public boolean drop(String graph, long epoch) {
        if (epoch > 0) {
            lock.lock();
            try {
                epochs.merge(graph, epoch, Math::max);
            } finally {
                lock.unlock();
            }
        }
        close(key -> key.graph().equals(graph));
        boolean isIdle = !jobs.isRunning(key -> key.graph().equals(graph) && key.epoch() < epoch);
        return (folders == null || folders.delete(graph)) && isIdle;
    }

    /** See {@link SearchIndexes#readmit}. */
    public void readmit(String graph, long epoch) {
        lock.lock();
        try {
            epochs.replace(graph, Long.MAX_VALUE, epoch);
        } finally {
            lock.unlock();
        }
    }

    public void sweep(Predicate<String> exists) {
        if (folders != null) {
            folders.sweep(exists);
        }
    }

    public long bytes() {
        return bytes;
    }

    public SearchIndexes.Statistics statistics() {
        int size;
        lock.lock();
        try {
            size = open.size();
        } finally {
            lock.unlock();
        }
        return new SearchIndexes.Statistics(size, jobs.size(), indexed.sum());
    }

    public void close() {
        lock.lock();
        try {
            isClosed = true;
        } finally {
            lock.unlock();
        }
        close(_ -> true);
        jobs.drain(CLOSE_MAX);
    }
}
