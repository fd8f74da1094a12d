package dev.hedgerow.query;

import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.query.admission.WorkScheduler;
import dev.hedgerow.query.transaction.LockTable;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The open transactions of this server, so that they can be listed and cancelled. A query outside a
 * session is a transaction of one statement. Thread-safe.
 */
public final class RunningQueries {
    private static final int TEXT_MAX = 1_000;

    private final Clock clock;
    private final Ids ids;
    private final LockTable locks;

    /** By the id that the client has chosen, or else by a key of its own. */
    private final Map<Object, Entry> entries = new ConcurrentHashMap<>();

    RunningQueries(Environment environment) {
        this.clock = environment.clock();
        this.ids = new Ids(environment);
        this.locks = new LockTable(clock);
    }

    /**
     * A transaction that has not ended.
     *
     * @param cypher the first 1,000 characters of its running statement; empty between statements
     * @param changes the branch that it changes; empty while it only reads
     * @param owner the token that started it
     * @param idle the time since its last statement; zero while a statement runs
     * @param waitsFor the ids of the holders of the lock that it waits for
     */
    public record RunningQuery(
            String id,
            String tenant,
            GraphId graph,
            String cypher,
            Instant since,
            Optional<String> changes,
            String owner,
            String actor,
            Duration idle,
            int locks,
            List<String> waitsFor) {
        /** Converts this transaction to a row of {@code SHOW TRANSACTIONS}. */
        public Dbms.Transaction on(String database) {
            return new Dbms.Transaction(
                    id,
                    database,
                    actor,
                    Optional.of(cypher).filter(text -> !text.isEmpty()),
                    since,
                    idle,
                    locks,
                    waitsFor);
        }
    }

    /** The mutable state of an open transaction. */
    final class Entry {
        private final Object key;

        /** Most transactions end before anybody asks for their id, which costs random numbers. */
        private final AtomicReference<@Nullable String> id;

        private final String tenant;
        private final GraphId graph;
        private final WorkScheduler.Job job;
        private final String actor;
        private final Cancellation cancellation;
        private final Instant since = clock.instant();
        private volatile String cypher = "";
        private volatile Instant idleSince = since;
        private volatile Optional<String> changes = Optional.empty();

        private Entry(
                Optional<String> chosen,
                String tenant,
                GraphId graph,
                WorkScheduler.Job job,
                String actor,
                Cancellation cancellation) {
            this.key = chosen.isPresent() ? chosen.get() : new Object();
            this.id = new AtomicReference<>(chosen.orElse(null));
            this.tenant = tenant;
            this.graph = graph;
            this.job = job;
            this.actor = actor;
            this.cancellation = cancellation;
        }

        void end() {
            entries.remove(key, this);
        }

        private String id() {
            return Objects.requireNonNull(
                    id.updateAndGet(known -> known == null ? ids.body() : known));
        }

        private RunningQuery view(LockTable.Holdings held, Map<WorkScheduler.Job, String> names) {
            String text = cypher.strip();
            return new RunningQuery(
                    id(),
                    tenant,
                    graph,
                    Cypher.withoutPassword(text.substring(0, Math.min(text.length(), TEXT_MAX))),
                    since,
                    changes,
                    job.owner(),
                    actor,
                    text.isEmpty() ? Duration.between(idleSince, clock.instant()) : Duration.ZERO,
                    held.locks(),
                    held.waitsFor().stream().map(names::get).filter(Objects::nonNull).toList());
        }
    }

    /** A running statement. Closing it also ends a transaction of only this statement. */
    final class Statement implements AutoCloseable {
        private final Entry entry;
        private final boolean isAlone;

        private Statement(Entry entry, boolean isAlone) {
            this.entry = entry;
            this.isAlone = isAlone;
        }

        void changes(String branch) {
            entry.changes = Optional.of(branch);
        }

        @Override
        public void close() {
            entry.idleSince = clock.instant();
            entry.cypher = "";
            if (isAlone) {
                entry.end();
            }
        }
    }

    LockTable locks() {
        return locks;
    }

    /**
     * @throws HedgerowException ALREADY_EXISTS when a running query has the id
     */
    Entry open(
            Optional<String> id,
            Graph graph,
            WorkScheduler.Job job,
            String actor,
            Cancellation cancellation) {
        var entry = new Entry(id, graph.entry().tenant(), graph.id(), job, actor, cancellation);
        if (entries.putIfAbsent(entry.key, entry) != null) {
            throw HedgerowException.of(
                    Failure.ALREADY_EXISTS,
                    "A query with the id '%s' is running. Choose another id.".formatted(entry.key));
        }
        return entry;
    }

    /**
     * Runs work that executes statements in a separate database, and lists it meanwhile, so that it
     * can be cancelled too.
     */
    public <T> T during(
            String tenant,
            String actor,
            String owner,
            GraphId graph,
            String text,
            Cancellation cancellation,
            Supplier<T> work) {
        var entry =
                new Entry(
                        Optional.empty(),
                        tenant,
                        graph,
                        new WorkScheduler.Job(owner),
                        actor,
                        cancellation);
        entry.cypher = text;
        entries.put(entry.key, entry);
        try {
            return work.get();
        } finally {
            entry.end();
        }
    }

    /** A write request that is not a single statement. It is listed until it is closed. */
    public static final class Write implements AutoCloseable {
        private final Optional<Entry> listed;

        private Write(Optional<Entry> listed) {
            this.listed = listed;
        }

        /** The condition for its commits, which fails with CANCELLED after a cancellation. */
        public Consumer<Transaction> notCancelled() {
            return _ -> {
                if (listed.filter(entry -> entry.cancellation.isRequested()).isPresent()) {
                    throw HedgerowException.of(
                            Failure.CANCELLED, "The write was cancelled before its commit");
                }
            };
        }

        @Override
        public void close() {
            listed.ifPresent(Entry::end);
        }
    }

    /**
     * Lists a write if its client has given it an id.
     *
     * @param branch empty if the write has yet to create it
     * @param text shown in place of a statement
     * @throws HedgerowException ALREADY_EXISTS when a running query has the id
     */
    public Write openWrite(
            Optional<String> id,
            Graph graph,
            Optional<String> branch,
            String owner,
            String actor,
            String text) {
        return new Write(
                id.map(_ -> {
                    Entry entry =
                            open(
                                    id,
                                    graph,
                                    new WorkScheduler.Job(owner),
                                    actor,
                                    new Cancellation());
                    entry.changes = branch;
                    entry.cypher = text;
                    return entry;
                }));
    }

    /** Registers a statement, and {@linkplain #open opens} a transaction for it if it has none. */
    Statement begin(Call call) {
        QueryRequest request = call.request();
        Entry entry =
                call.control()
                        .listed()
                        .orElseGet(() ->
                                open(
                                        request.id(),
                                        call.graph(),
                                        call.control().job(),
                                        request.dbms().user(),
                                        call.cancellation()));
        entry.cypher = request.text();
        return new Statement(entry, call.control().listed().isEmpty());
    }

    /** The transactions of a tenant, the oldest first. */
    public List<RunningQuery> list(String tenant) {
        List<Entry> own =
                entries.values().stream().filter(entry -> entry.tenant.equals(tenant)).toList();
        Map<WorkScheduler.Job, String> names =
                own.stream().collect(Collectors.toMap(entry -> entry.job, Entry::id));
        Map<WorkScheduler.Job, LockTable.Holdings> held = locks.holdings();
        return own.stream()
                .map(entry ->
                        entry.view(held.getOrDefault(entry.job, LockTable.Holdings.NONE), names))
                .sorted(Comparator.comparing(RunningQuery::since))
                .toList();
    }

    /** The owner of each transaction that is not cancelled yet. */
    public List<String> owners() {
        return entries.values().stream()
                .filter(entry -> !entry.cancellation.isRequested())
                .map(entry -> entry.job.owner())
                .toList();
    }

    /** {@linkplain #cancel Cancels} all transactions of an owner, which fail with the reason. */
    public void cancelAll(String owner, HedgerowException reason) {
        entries.values().stream()
                .filter(entry -> entry.job.owner().equals(owner))
                .forEach(entry -> entry.cancellation.request(reason));
    }

    /**
     * Cancels a listed transaction, which then fails with CANCELLED. A commit that is already in
     * progress still completes.
     */
    public void cancel(RunningQuery query) {
        // The id may belong to another client by now, because clients can choose ids.
        entries.values().stream()
                .filter(entry ->
                        query.id().equals(entry.id.get())
                                && entry.job.owner().equals(query.owner()))
                .forEach(entry -> entry.cancellation.request());
    }
}
