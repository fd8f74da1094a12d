package dev.hedgerow.database.host;

import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.cypher.ProjectionCatalog;
import dev.hedgerow.cypher.ProjectionCatalog.Entry;
import dev.hedgerow.cypher.ProjectionCatalog.Job;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.Queries;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The projections of all callers of this process. Each ends with the {@link Dependencies} of the
 * transaction that has made it, or when it is idle. Every use checks that, so the thread that
 * sweeps only frees memory sooner. Thread-safe.
 */
final class Projections {
    private static final Duration IDLE = Duration.ofHours(1);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Each projection counts so much more, which bounds their number. */
    private static final long OVERHEAD_BYTES = 64 << 10;

    private final Queries queries;
    private final Environment environment;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<Scope, Map<String, Held>> scopes = new HashMap<>();
    private final List<ScopedJob> jobs = new ArrayList<>();
    private boolean isSweeping;

    /** Within which a name is unique. */
    private record Scope(GraphId graph, ViewAddress at, String account, String client) {}

    private record ScopedJob(Scope scope, Job job) {}

    /**
     * A projection, whose memory counts until the catalog, its jobs and savepoints have let go of
     * it.
     */
    private static final class Held {
        final Scope scope;
        final Entry entry;
        final Dependencies dependencies;
        final Runnable free;
        volatile Deadline idle;
        int references = 1;

        Held(Scope scope, Entry entry, Dependencies dependencies, Runnable free, Deadline idle) {
            this.scope = scope;
            this.entry = entry;
            this.dependencies = dependencies;
            this.free = free;
            this.idle = idle;
        }

        void release() {
            if (--references == 0) {
                free.run();
            }
        }
    }

    Projections(Queries queries, Environment environment) {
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
        return locked(
                () -> scopes.values().stream().flatMap(each -> each.values().stream()).toList());
    }

    /** Returns false if the name is taken. */
    private boolean put(Held held) {
        return locked(() -> {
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
        });
    }

    /** Returns false if it was gone already. */
    private boolean remove(Held held) {
        return locked(() -> {
            Map<String, Held> named = scopes.get(held.scope);
            if (named == null || !named.remove(held.entry.name(), held)) {
                return false;
            }
            scopes.remove(held.scope, Map.of());
            held.release();
            return true;
        });
    }

    /**
     * Removes a projection that has ended.
     *
     * @throws HedgerowException if an outage hides whether it has
     */
    private boolean isAlive(Held held) {
        try {
            held.dependencies.check();
            if (!held.idle.passed(environment.clock())) {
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
            var _ =
                    locked(() -> {
                        isSweeping = !scopes.isEmpty();
                        return isSweeping
                                ? Optional.of(
                                        environment
                                                .threads()
                                                .start("projection-sweeper", this::sweep))
                                : Optional.empty();
                    });
        }
    }

    private <T> T locked(Supplier<T> work) {
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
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
                    call.graph().id(), call.at(), call.access().account(), call.access().client());
        }

        @Override
        public String database() {
            String graph = call.graph().entry().name();
            return call.at().equals(ViewAddress.MAIN) ? graph : graph + "@" + call.at();
        }

        @Override
        public boolean add(Entry entry) {
            dependencies.add(entry.version().epoch());
            dependencies.check();
            var held =
                    new Held(
                            scope(),
                            entry,
                            dependencies,
                            retain(entry),
                            environment.clock().deadline(IDLE));
            boolean isNew = put(held);
            Undo open = undo;
            if (isNew && open != null) {
                var _ = locked(() -> open.added.add(held));
            }
            return isNew;
        }

        /** Drivers repeat a transaction after an overload, and waiting frees no projection. */
        private Runnable retain(Entry entry) {
            long bytes = entry.content().bytes() + OVERHEAD_BYTES;
            try {
                return queries.retain(call.access().account(), bytes);
            } catch (HedgerowException e) {
                throw HedgerowException.causedBy(
                        e,
                        Failure.LIMIT_EXCEEDED,
                        "There is no memory left for the %,d KiB of the projection '%s'. Drop others with gds.graph.drop, also on other branches, project less, or raise HEDGEROW_HEAP."
                                .formatted(bytes >> 10, entry.name()));
            }
        }

        private Optional<Held> held(String name) {
            return locked(() ->
                            Optional.ofNullable(scopes.getOrDefault(scope(), Map.of()).get(name)))
                    .filter(Projections.this::isAlive);
        }

        @Override
        public Optional<Entry> find(String name) {
            return held(name).map(each -> each.entry);
        }

        @Override
        public List<Entry> list() {
            return locked(() -> List.copyOf(scopes.getOrDefault(scope(), Map.of()).values()))
                    .stream()
                    .filter(Projections.this::isAlive)
                    .map(each -> each.entry)
                    .toList();
        }

        @Override
        public Optional<Entry> drop(String name) {
            return held(name)
                    .filter(held ->
                            locked(() -> {
                                Undo open = undo;
                                if (open != null && !open.added.remove(held) && acquire(held)) {
                                    open.dropped.add(held);
                                }
                                return remove(held);
                            }))
                    .map(each -> each.entry);
        }

        /** Takes a reference, unless another statement has dropped it. */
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
            if (held == null || !locked(() -> acquire(held) && jobs.add(running))) {
                return Optional.empty();
            }
            try {
                held.idle = environment.clock().deadline(IDLE);
                return Optional.of(work.apply(held.entry));
            } finally {
                var _ =
                        locked(() -> {
                            held.release();
                            return jobs.remove(running);
                        });
            }
        }

        @Override
        public List<Job> jobs() {
            Scope own = scope();
            return locked(() ->
                    jobs.stream()
                            .filter(each -> each.scope().equals(own))
                            .map(ScopedJob::job)
                            .toList());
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
                    var _ =
                            locked(() -> {
                                dropped.remove().release();
                                return true;
                            });
                }
            }
        }
    }
}
