package dev.hedgerow.database.host;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.cypher.ProjectionCatalog;
import dev.hedgerow.cypher.ProjectionCatalog.Entry;
import dev.hedgerow.cypher.ProjectionCatalog.Job;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HeapBudget;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.Queries;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The projections of all callers of this process. Each ends with the {@link Dependencies} of the
 * transaction that has used it last, when it is idle, or to make room. Every use checks that, so
 * the thread that sweeps only frees memory sooner. Thread-safe.
 */
final class Projections {
    private static final Duration IDLE = Duration.ofHours(1);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Each projection counts so much more, which bounds their number. */
    private static final long OVERHEAD_BYTES = 64 << 10;

    private final Queries queries;
    private final long bytesMax;
    private final Environment environment;
    private final ReentrantLock lock = new ReentrantLock();

    @GuardedBy("lock")
    private final Map<Scope, Map<String, Held>> scopes = new HashMap<>();

    @GuardedBy("lock")
    private final List<ScopedJob> jobs = new ArrayList<>();

    @GuardedBy("lock")
    private boolean isSweeping;

    /** Within which a name is unique. */
    private record Scope(
            GraphId graph, ViewAddress at, String tenant, String account, String client) {}

    private record ScopedJob(Scope scope, Job job) {}

    /**
     * A projection, whose memory counts until the catalog, its jobs and savepoints have let go of
     * it.
     */
    private static final class Held {
        final Scope scope;
        final Entry entry;
        final long bytes;
        final Runnable free;

        /** Throws once the projection has ended. */
        volatile Runnable check;

        volatile long usedNanos;

        /** Guarded by {@link Projections#lock}. */
        int references = 1;

        Held(Scope scope, Entry entry, long bytes, Runnable free, Runnable check, long usedNanos) {
            this.scope = scope;
            this.entry = entry;
            this.bytes = bytes;
            this.free = free;
            this.check = check;
            this.usedNanos = usedNanos;
        }

        void release() {
            if (--references == 0) {
                free.run();
            }
        }
    }

    /**
     * @param bytesMax of all projections; an account gets half
     */
    Projections(Queries queries, long bytesMax, Environment environment) {
        this.bytesMax = bytesMax;
        this.queries = queries;
        this.environment = environment;
    }

    /** What one transaction sees. */
    View of(Commands.Call call, Dependencies dependencies) {
        return new View(call, dependencies);
    }

    void dropAll() {
        all().forEach(this::remove);
    }

    private List<Held> all() {
        lock.lock();
        try {
            return scopes.values().stream().flatMap(each -> each.values().stream()).toList();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Evicts the least recently used projections of those who have more than the caller would,
     * first among tenants and then among the accounts of its own. So nobody can keep others out by
     * holding memory.
     *
     * @throws HedgerowException LIMIT_EXCEEDED, which drivers do not repeat: waiting frees nothing
     */
    @GuardedBy("lock")
    private void makeRoom(Scope scope, String name, long bytes) {
        List<Held> all = all();
        long own = bytes(all.stream().filter(each -> each.scope.account().equals(scope.account())));
        if (own + bytes > bytesMax / 2) {
            throw full(name, bytes, "this token", own, bytesMax / 2);
        }
        for (; bytes(all.stream()) + bytes > bytesMax; all = all()) {
            List<Held> ofTenant =
                    all.stream()
                            .filter(each -> each.scope.tenant().equals(scope.tenant()))
                            .toList();
            var _ =
                    remove(
                            victim(all, Scope::tenant, scope, bytes)
                                    .or(() -> victim(ofTenant, Scope::account, scope, bytes))
                                    .orElseThrow(() ->
                                            full(
                                                    name,
                                                    bytes,
                                                    "this server",
                                                    bytes(all().stream()),
                                                    bytesMax)));
        }
    }

    private static Optional<Held> victim(
            List<Held> among, Function<Scope, String> owner, Scope caller, long more) {
        Map<String, Long> owned =
                among.stream()
                        .collect(
                                Collectors.toMap(
                                        each -> owner.apply(each.scope),
                                        each -> each.bytes,
                                        Long::sum));
        long own = owned.getOrDefault(owner.apply(caller), 0L) + more;
        ToLongFunction<Held> ofOwner = each -> owned.getOrDefault(owner.apply(each.scope), 0L);
        return among.stream()
                .filter(each -> ofOwner.applyAsLong(each) > own)
                .min(
                        Comparator.comparingLong(ofOwner)
                                .reversed()
                                .thenComparingLong(each -> each.usedNanos));
    }

    private static long bytes(Stream<Held> some) {
        return some.mapToLong(each -> each.bytes).sum();
    }

    private static HedgerowException full(
            String name, long bytes, String whose, long held, long max) {
        return HedgerowException.of(
                Failure.LIMIT_EXCEEDED,
                ("The projection '%s' needs %,d KiB, more than is left of the %,d MiB for the projections"
                                + " of %s. Drop others with gds.graph.drop (including on other branches), project less, or"
                                + " %s.")
                        .formatted(
                                name,
                                bytes >> 10,
                                max >> 20,
                                whose,
                                HeapBudget.advice(held + bytes, max)),
                Map.of("bytes", max));
    }

    /** Returns false if the name is taken. */
    private boolean put(Held held) {
        lock.lock();
        try {
            if (scopes.computeIfAbsent(held.scope, _ -> new TreeMap<>())
                            .putIfAbsent(held.entry.name(), held)
                    != null) {
                held.release();
                return false;
            }
            if (!isSweeping) {
                var _ = environment.threads().start("projection-sweeper", this::sweep);
                isSweeping = true;
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Returns false if it was gone already. */
    private boolean remove(Held held) {
        lock.lock();
        try {
            Map<String, Held> named = scopes.get(held.scope);
            if (named == null || !named.remove(held.entry.name(), held)) {
                return false;
            }
            scopes.remove(held.scope, Map.of());
            held.release();
            return true;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Removes a projection that has ended.
     *
     * @throws HedgerowException if an outage hides whether it has
     */
    private boolean isAlive(Held held) {
        try {
            held.check.run();
            if (environment.clock().nanos() - held.usedNanos < IDLE.toNanos()) {
                return true;
            }
        } catch (HedgerowException e) {
            if (e.failure().kind().ours() && e.failure() != Failure.MOVED) {
                throw e;
            }
        }
        var _ = remove(held);
        return false;
    }

    /** One round. It pauses longer for more projections, since each costs a read of the store. */
    private void sweep() {
        try {
            environment.clock().sleep(INTERVAL.plusMillis(all().size()));
            for (Held held : all()) {
                try {
                    var _ = isAlive(held);
                } catch (HedgerowException _) {
                    // The next round asks again.
                }
            }
        } finally {
            lock.lock();
            try {
                isSweeping = !scopes.isEmpty();
                if (isSweeping) {
                    var _ = environment.threads().start("projection-sweeper", this::sweep);
                }
            } finally {
                lock.unlock();
            }
        }
    }

    /**
     * The catalog of one transaction's caller. Its changes take effect at once, and no rollback
     * undoes them.
     */
    final class View implements ProjectionCatalog {
        private final Commands.Call call;
        private final Dependencies dependencies;
        private volatile @Nullable Undo undo;

        private View(Commands.Call call, Dependencies dependencies) {
            this.call = call;
            this.dependencies = dependencies;
        }

        private Scope scope() {
            return new Scope(
                    call.graph().id(),
                    call.at(),
                    call.access().origin().tenant(),
                    call.access().account(),
                    call.access().client());
        }

        @Override
        public String database() {
            String graph = call.graph().entry().name();
            return call.at().equals(ViewAddress.MAIN) ? graph : graph + "@" + call.at();
        }

        @Override
        public boolean add(Entry entry) {
            Runnable check = check(entry);
            check.run();
            Scope scope = scope();
            long bytes = entry.content().bytes() + OVERHEAD_BYTES;
            lock.lock();
            try {
                makeRoom(scope, entry.name(), bytes);
                var held =
                        new Held(
                                scope,
                                entry,
                                bytes,
                                queries.retain(scope.account(), bytes),
                                check,
                                environment.clock().nanos());
                Undo open = undo;
                return put(held) && (open == null || open.added.add(held));
            } finally {
                lock.unlock();
            }
        }

        /**
         * A transaction outlasts its tag, but nobody could reach the projections of a deleted one.
         */
        private Runnable check(Entry entry) {
            Dependencies own = dependencies;
            own.add(entry.version().epoch());
            Graph graph = call.graph();
            if (!(call.at() instanceof ViewAddress.Head(String name))
                    || graph.findBranch(name).isPresent()) {
                return own::check;
            }
            CommitTimestamp created = graph.tag(name).created();
            return () -> {
                own.check();
                if (!graph.tag(name).created().equals(created)) {
                    throw HedgerowException.of(
                            Failure.BRANCH_NOT_FOUND,
                            "The tag '%s' was deleted and created again, so the projection is stale. Project the graph again."
                                    .formatted(name));
                }
            };
        }

        private Optional<Held> held(String name) {
            Held held;
            lock.lock();
            try {
                held = scopes.getOrDefault(scope(), Map.of()).get(name);
            } finally {
                lock.unlock();
            }
            return Optional.ofNullable(held).filter(Projections.this::isAlive);
        }

        @Override
        public Optional<Entry> find(String name) {
            return held(name).map(each -> each.entry);
        }

        @Override
        public List<Entry> list() {
            List<Held> inScope;
            lock.lock();
            try {
                inScope = List.copyOf(scopes.getOrDefault(scope(), Map.of()).values());
            } finally {
                lock.unlock();
            }
            return inScope.stream()
                    .filter(Projections.this::isAlive)
                    .map(each -> each.entry)
                    .toList();
        }

        @Override
        public Optional<Entry> drop(String name) {
            return held(name).filter(this::removeWithUndo).map(each -> each.entry);
        }

        private boolean removeWithUndo(Held held) {
            lock.lock();
            try {
                Undo open = undo;
                if (open != null && !open.added.remove(held) && acquire(held)) {
                    open.dropped.add(held);
                }
                return remove(held);
            } finally {
                lock.unlock();
            }
        }

        /** Takes a reference, unless another statement has dropped it. */
        @GuardedBy("lock")
        private boolean acquire(Held held) {
            boolean isListed =
                    held.equals(scopes.getOrDefault(held.scope, Map.of()).get(held.entry.name()));
            held.references += isListed ? 1 : 0;
            return isListed;
        }

        @Override
        public <T> Optional<T> run(String name, Job job, Function<Entry, T> work) {
            var running = new ScopedJob(scope(), job);
            Held held = held(name).orElse(null);
            if (held == null) {
                return Optional.empty();
            }
            lock.lock();
            try {
                if (!acquire(held)) {
                    return Optional.empty();
                }
                jobs.add(running);
            } finally {
                lock.unlock();
            }
            try {
                // The caller can have a newer JWT or session than the one that made the projection.
                held.check = check(held.entry);
                held.usedNanos = environment.clock().nanos();
                return Optional.of(work.apply(held.entry));
            } finally {
                lock.lock();
                try {
                    held.release();
                    jobs.remove(running);
                } finally {
                    lock.unlock();
                }
            }
        }

        @Override
        public List<Job> jobs() {
            Scope own = scope();
            lock.lock();
            try {
                return jobs.stream()
                        .filter(each -> each.scope().equals(own))
                        .map(ScopedJob::job)
                        .toList();
            } finally {
                lock.unlock();
            }
        }

        Dbms.Savepoint savepoint() {
            var begun = new Undo();
            undo = begun;
            return begun;
        }

        /**
         * Without it, the second run of a statement would find the projections as the first has
         * left them.
         */
        private final class Undo implements Dbms.Savepoint {
            private final Set<Held> added = new LinkedHashSet<>();
            private final Deque<Held> dropped = new ArrayDeque<>(0);

            @Override
            public void restore() {
                added.forEach(Projections.this::remove);
                added.clear();
                while (!dropped.isEmpty()) {
                    var _ = put(dropped.remove());
                }
            }

            @Override
            public void close() {
                undo = null;
                while (!dropped.isEmpty()) {
                    lock.lock();
                    try {
                        dropped.remove().release();
                    } finally {
                        lock.unlock();
                    }
                }
            }
        }
    }
}
