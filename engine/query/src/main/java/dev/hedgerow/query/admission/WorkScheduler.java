package dev.hedgerow.query.admission;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.columns.GraphVersions;
import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.cypher.SpillSpace;
import dev.hedgerow.graph.UsageCounters;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.FairShare;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HeapBudget;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InlineThread;
import dev.hedgerow.kernel.MemoryWaiters;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.Threads;
import dev.hedgerow.kernel.Tracer;
import dev.hedgerow.query.QueryLoad;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs work in time slices of the {@link QuerySlots}, with working memory from a {@link FairShare}.
 */
public final class WorkScheduler {
    private static final long SLICE_NANOS = Duration.ofMillis(10).toNanos();

    /**
     * Accounts take memory in such steps. The first is not counted: the number of requests is
     * limited.
     */
    private static final long STEP_BYTES = 64 << 10;

    private static final Duration ADMISSION_MAX = Duration.ofSeconds(30);
    private static final Duration FOREVER = Duration.ofDays(3_650);

    private final Clock clock;
    private final Threads threads;
    private final Tracer tracer;
    private final LongAdder helpers = new LongAdder();
    private final QuerySlots slots;
    private final long bytes;
    private final FairShare pool;
    private final MemoryWaiters memoryWaiters;

    private final SpillFiles spills;

    /**
     * The account through which this thread takes its turns, so that nested work never waits for
     * its own slot.
     */
    private final ScopedValue<Account> turns = ScopedValue.newInstance();

    private volatile LongSupplier cap = () -> 0;
    private volatile BooleanSupplier hasOneTenant = () -> true;

    /**
     * @param bytes the working memory of all owners together
     */
    public WorkScheduler(Environment environment, int slots, long bytes, SpillFiles spills) {
        this.spills = spills;
        this.clock = environment.clock();
        this.threads = environment.threads();
        this.tracer = environment.tracer();
        this.slots = new QuerySlots(clock, slots);
        this.bytes = bytes;
        this.memoryWaiters = new MemoryWaiters(clock);
        this.pool = new FairShare(bytes, this::share, () -> hasOneTenant.getAsBoolean());
    }

    /**
     * Runs work when it gets a slot, and releases its memory afterwards.
     *
     * @param owner the token that the work counts against
     * @param graph the work of one owner takes turns by this name
     * @throws HedgerowException DEADLINE_EXCEEDED while it waits; OVERLOADED when too many wait
     */
    public <T extends @Nullable Object> T run(
            String owner, String graph, Deadline deadline, Function<ResourceAccount, T> work) {
        return run(new Job(owner), graph, deadline, work);
    }

    /**
     * A transaction or query with several accounts. If these together need more than the share of
     * their owner, no retry can succeed.
     */
    public static final class Job {
        private final String owner;
        private final Cancellation cancellation;
        private final AtomicLong taken = new AtomicLong();

        /**
         * @param owner the {@linkplain FairShare#account account} that it counts against
         */
        public Job(String owner) {
            this(owner, new Cancellation());
        }

        public Job(String owner, Cancellation cancellation) {
            this.owner = owner;
            this.cancellation = cancellation;
        }

        /** The job as the holder of versions, which can be ended to free them. */
        public GraphVersions.Holder holder() {
            return new GraphVersions.Holder(
                    owner,
                    Optional.of(() ->
                            cancellation.request(
                                    HedgerowException.of(
                                            Failure.TRANSACTION_CONFLICT,
                                            "The transaction was aborted, because the server needs the memory of the old version of the graph that it reads. Run it again, keep transactions short, and read results promptly."))));
        }

        public String owner() {
            return owner;
        }
    }

    /** Runs one part of a job. */
    public <T extends @Nullable Object> T run(
            Job job, String graph, Deadline deadline, Function<ResourceAccount, T> work) {
        if (turns.isBound() && turns.get().borrows) {
            turns.get().leave();
        }
        var account = new Account(job, graph, deadline);
        return inTurns(
                tracer.stage(
                        "admission",
                        () -> {
                            account.enter(false);
                            return account;
                        }),
                work);
    }

    private <T extends @Nullable Object> T inTurns(
            Account account, Function<ResourceAccount, T> work) {
        return ScopedValue.where(turns, account).call(() -> run(account, work));
    }

    /**
     * Starts work of the server on a thread of its own. It takes turns with queries like one more
     * token, has no deadline, and is never rejected.
     */
    public void startInBackground(String owner, String graph, Consumer<ResourceAccount> work) {
        var _ =
                threads.start(
                        owner,
                        () -> {
                            try (var account =
                                    new Account(new Job(owner), graph, clock.deadline(FOREVER))) {
                                account.enter(true);
                                work.accept(account);
                            }
                        });
    }

    /**
     * Runs work that also waits for I/O, locks and other work, without saying when. It begins
     * without a slot, and borrows one at a checkpoint once it has lasted a time slice.
     */
    public <T extends @Nullable Object> T runBorrowing(Job job, Function<ResourceAccount, T> work) {
        var account = new Account(job, "", clock.deadline(FOREVER));
        if (turns.isBound() && (turns.get().hasSlot || turns.get().borrows)) {
            account.outer = turns.get();
            return run(account, work);
        }
        account.borrows = true;
        account.sliceBegan = clock.nanos();
        return inTurns(account, work);
    }

    /**
     * {@link #runBorrowing} that begins with a slot, so that it waits for its turn even if it has
     * no checkpoints.
     *
     * @throws HedgerowException OVERLOADED after {@link #ADMISSION_MAX}
     */
    public <T extends @Nullable Object> T runRequest(
            String owner, Function<ResourceAccount, T> work) {
        return runBorrowing(
                new Job(owner),
                given -> {
                    if (given instanceof Account account && account.borrows) {
                        account.admit();
                    }
                    return work.apply(given);
                });
    }

    /** Memory from the pool that outlasts a call, until it is closed. */
    public interface Lease extends ResourceAccount, AutoCloseable {
        @Override
        void close();
    }

    /** Memory for an open transaction. It takes no slot. */
    public Lease lease(Job job) {
        return new Account(job, "", clock.deadline(Duration.ZERO));
    }

    /**
     * Takes memory for data that outlasts all transactions.
     *
     * @return gives the memory back
     * @throws HedgerowException OVERLOADED
     */
    public Runnable retain(String owner, long bytes) {
        take(owner, bytes);
        return () -> pool.give(owner, bytes);
    }

    private static <T extends @Nullable Object> T run(
            Lease account, Function<ResourceAccount, T> work) {
        try (account) {
            return work.apply(account);
        }
    }

    public SpillFiles spills() {
        return spills;
    }

    /**
     * The files of a query. It spills at half of its memory, because tables grow by doubling and
     * lists need the rest.
     */
    public SpillSpace spillSpace(ResourceAccount account, GraphId graph, GraphVersion version) {
        return spills.of(account.owner(), graph, version.epoch(), share() / 2);
    }

    /** The most bytes of one owner. */
    public long share() {
        long most = cap.getAsLong();
        return most == 0 ? bytes / 2 : Math.min(most, bytes / 2);
    }

    private String advice(long needed, long limit) {
        return share() < bytes / 2 && limit <= share()
                ? "raise the query memory of the cell's tier to %,d MiB or more"
                        .formatted(Math.ceilDiv(share() + needed - limit, 1 << 20))
                : HeapBudget.advice(needed, limit);
    }

    private void take(String owner, long more) {
        pool.take(owner, more)
                .ifPresent(refusal -> {
                    throw HedgerowException.of(
                            Failure.OVERLOADED,
                            "Other queries, transactions, imports and projections hold the %,d MiB of working memory of %s: try again when they have finished, cancel them, or %s"
                                    .formatted(
                                            refusal.limit() >> 20,
                                            refusal.whose(),
                                            advice(refusal.limit() + more, refusal.limit())),
                            Reason.MEMORY_MAX.with(refusal.limit()));
                });
    }

    /**
     * Keeps a part of the memory for other tenants, unless the supplier says that there are none.
     */
    public void shareByTenant(BooleanSupplier isAlone) {
        hasOneTenant = isAlone;
    }

    /** Lowers {@link #share} while the supplier returns more than 0. */
    public void cap(LongSupplier bytes) {
        cap = bytes;
    }

    public QueryLoad load() {
        return new QueryLoad(used(), spills.bytes(), share(), waiting(), stalled());
    }

    /** The bytes of working memory in use. */
    public long used() {
        return pool.used();
    }

    /** The number of queries and imports that wait for a slot. */
    public int waiting() {
        return slots.waiting();
    }

    /** How many helpers long queries have started on idle CPUs. */
    public long helpers() {
        return helpers.sum();
    }

    /** For how long work has waited without any of it getting a slot. */
    public Duration stalled() {
        return slots.stalled();
    }

    private final class Account implements Lease {
        private final Job job;
        private final String owner;
        private final String graph;
        private final Deadline deadline;
        private final Optional<UsageCounters.Meter> meter = UsageCounters.current();
        private boolean hasSlot;
        private boolean borrows;

        /** Whose turns it uses, if it is a part of other work. */
        private @Nullable Account outer;

        private QuerySlots.@Nullable Loan loan;

        /** Whether it has used up a time slice. Shorter work is not worth a second thread. */
        private boolean isLong;

        private long sliceBegan;
        private long needed;
        private long taken;

        Account(Job job, String graph, Deadline deadline) {
            this.job = job;
            this.owner = job.owner;
            this.graph = graph;
            this.deadline = deadline;
        }

        void enter(boolean resumes) {
            slots.enter(owner, graph, deadline, resumes);
            hasSlot = true;
            sliceBegan = clock.nanos();
        }

        void admit() {
            try {
                loan = slots.admit(owner, clock.deadline(ADMISSION_MAX));
                sliceBegan = clock.nanos();
            } catch (HedgerowException e) {
                if (e.failure() != Failure.DEADLINE_EXCEEDED) {
                    throw e;
                }
                throw HedgerowException.of(
                        Failure.OVERLOADED,
                        "Timed out after %d s waiting for a CPU: try again later"
                                .formatted(ADMISSION_MAX.toSeconds()),
                        Reason.NOT_BEGUN.with(true));
            }
        }

        @Override
        public void pause() {
            if (outer != null) {
                outer.pause();
            } else if (borrows) {
                leave();
            }
        }

        @Override
        public void releaseCpu() {
            leave();
        }

        void leave() {
            if (hasSlot || loan != null) {
                meter.ifPresent(each -> each.ran(clock.nanos() - sliceBegan));
            }
            if (hasSlot) {
                hasSlot = false;
                slots.leave();
            } else if (loan != null) {
                slots.giveBack(loan);
                loan = null;
            }
        }

        @Override
        public String owner() {
            return owner;
        }

        @Override
        public void close() {
            leave();
            if (taken > 0) {
                give(taken);
            }
        }

        private void give(long bytes) {
            job.taken.addAndGet(-bytes);
            pool.give(owner, bytes);
            taken -= bytes;
        }

        @Override
        public String advice(long wanted, long limit) {
            return WorkScheduler.this.advice(wanted, limit);
        }

        @Override
        public void reserve(long bytes) {
            if (bytes > share() - needed) {
                throw exceeded(needed + bytes, share());
            }
            long missing = needed + bytes - STEP_BYTES - taken;
            if (missing > 0) {
                // Work with so much memory is not short, and neither is encoding its result.
                InlineThread.offload();
                long more = Math.ceilDiv(missing, STEP_BYTES) * STEP_BYTES;
                if (job.taken.get() + more > share()) {
                    throw exceeded(job.taken.get() + more, share());
                }
                takeOrWait(more);
                job.taken.addAndGet(more);
                taken += more;
            }
            needed += bytes;
        }

        /** A query does not wait, because it would keep its slot. */
        private void takeOrWait(long more) {
            if (!(outer == null ? this : outer).borrows) {
                take(owner, more);
            } else if (pool.take(owner, more).isPresent()) {
                pause();
                memoryWaiters.take(owner, () -> take(owner, more));
            }
        }

        @Override
        public void release(long bytes) {
            needed -= bytes;
            long spare = taken - needed - STEP_BYTES;
            if (spare > STEP_BYTES) {
                give(spare);
            }
        }

        @Override
        @SuppressWarnings("ThreadPriorityCheck") // virtual threads are not preempted
        public void checkpoint() {
            InlineThread.checkpoint();
            if (outer != null) {
                outer.checkpoint();
                return;
            }
            if (!(hasSlot || borrows) || clock.nanos() - sliceBegan < SLICE_NANOS) {
                return;
            }
            if (borrows) {
                // A nested query takes the turns of this thread, and may hold its slot.
                if (turns.orElse(this).equals(this)) {
                    leave();
                    Thread.yield();
                    loan = slots.borrow(owner, graph, deadline);
                    sliceBegan = clock.nanos();
                }
                return;
            }
            isLong = true;
            if (slots.waiting() > 0) {
                leave();
                enter(true);
            } else {
                meter.ifPresent(each -> each.ran(clock.nanos() - sliceBegan));
                // a request that has not reached the queue yet needs a carrier thread
                Thread.yield();
                sliceBegan = clock.nanos();
            }
        }

        @Override
        public boolean fork(Consumer<ResourceAccount> helper) {
            if (!isLong || !slots.tryEnter()) {
                return false;
            }
            var account = new Account(job, graph, deadline);
            account.hasSlot = true;
            account.sliceBegan = clock.nanos();
            helpers.increment();
            var _ =
                    threads.start(
                            "query-helper",
                            () ->
                                    run(
                                            account,
                                            own -> {
                                                helper.accept(own);
                                                return true;
                                            }));
            return true;
        }

        @Override
        public boolean isCpuWanted() {
            return slots.waiting() > 0;
        }

        @Override
        public <T extends @Nullable Object> T offCpu(Supplier<T> work) {
            if (outer != null) {
                return outer.offCpu(work);
            }
            boolean hadSlot = hasSlot;
            leave();
            InlineThread.offload();
            T result = work.get();
            if (hadSlot) {
                enter(true);
            }
            return result;
        }
    }
}
