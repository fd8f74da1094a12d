package dev.hedgerow.cypher.value;

import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.SpillSpace;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.VectorValue;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The resource limits of one query: its deadline, and the memory for buffered rows. Cancellation
 * and preemption are cooperative: every loop whose length depends on the data calls {@link
 * #step()}.
 */
public final class Budget {
    private static final int STEPS = 1 << 12;

    /** Bytes of the largest list or text; Java has none of more than 2 GiB. */
    private static final long VALUE_MAX = 1L << 30;

    private final Clock clock;
    private final Deadline deadline;
    private final long bytesMax;
    private final Cancellation cancellation;
    private final ResourceAccount account;
    private final SpillSpace spill;
    private final long spillThreshold;

    /**
     * The most that the query has needed at a time. Its account keeps this until the query ends.
     */
    private long charged;

    private long bytes;
    private long peak;
    private int steps;

    public Budget(Clock clock, Deadline deadline, long bytesMax) {
        this(clock, deadline, bytesMax, new Cancellation(), ResourceAccount.UNLIMITED);
    }

    public Budget(
            Clock clock,
            Deadline deadline,
            long bytesMax,
            Cancellation cancellation,
            ResourceAccount account) {
        this(clock, deadline, bytesMax, cancellation, account, SpillSpace.NONE);
    }

    public Budget(
            Clock clock,
            Deadline deadline,
            long bytesMax,
            Cancellation cancellation,
            ResourceAccount account,
            SpillSpace spill) {
        this.spill = spill;
        this.spillThreshold = spill.threshold();
        this.account = account;
        this.clock = clock;
        this.deadline = deadline;
        this.bytesMax = bytesMax;
        this.cancellation = cancellation;
    }

    /**
     * The budget of another thread of the same query.
     *
     * @param stop ends its work; the thread that started it watches the query's own cancellation
     */
    public Budget forHelper(ResourceAccount own, Cancellation stop) {
        return new Budget(clock, deadline, bytesMax, stop, own);
    }

    /** The budget of a nested query: the memory that this one has left. The caller closes it. */
    public Budget nested() {
        return new Budget(clock, deadline, bytesMax - bytes, cancellation, account, spill);
    }

    /**
     * For work outside the operators. Its checkpoints watch the deadline too, and its memory counts
     * against the token but not against the limit for rows.
     */
    public ResourceAccount forStorage() {
        return new ResourceAccount() {
            @Override
            public void reserve(long more) {
                account.reserve(more);
            }

            @Override
            public void release(long less) {
                account.release(less);
            }

            @Override
            public void checkpoint() {
                check();
            }

            @Override
            public String owner() {
                return account.owner();
            }

            @Override
            public <T extends @Nullable Object> T offCpu(Supplier<T> work) {
                return account.offCpu(work);
            }
        };
    }

    /** The memory for changes that are not yet in the compact form of the graph. */
    public long bufferBytes() {
        return Math.min(bytesMax / 8, spillThreshold / 4);
    }

    public SpillSpace spillSpace() {
        return spill;
    }

    /**
     * Whether an operator that holds so many bytes should move rows to disk. One with little memory
     * would write only tiny runs.
     */
    public boolean shouldSpill(long own) {
        return bytes > spillThreshold && own > spillThreshold / 8;
    }

    public ResourceAccount account() {
        return account;
    }

    /** Counts a small piece of work and checks the deadline from time to time. */
    public void step() {
        if (++steps >= STEPS) {
            check();
        }
    }

    /** Counts work that takes as long as some small pieces. */
    public void step(long pieces) {
        steps += (int) Math.min(pieces, STEPS);
        if (steps >= STEPS) {
            check();
        }
    }

    /** Counts an operator's work on a batch. Small batches of subqueries do not read the clock. */
    public void batch(int rows) {
        step(32 + 4L * rows);
    }

    /** Counts the work of reading a whole value. */
    public void visit(@Nullable Object value) {
        if (value instanceof Long || value instanceof Double) {
            return;
        }
        if (value instanceof String text) {
            step(text.length() >>> 8);
        } else if (value instanceof BigDecimal number) {
            step((long) number.precision() * number.precision() / 256);
        } else if (value instanceof Collection<?>
                || value instanceof Map<?, ?>
                || value instanceof Blob
                || value instanceof VectorValue
                || value instanceof PathValue) {
            step(1 + (ValueSizes.of(value) >>> 5));
        }
    }

    /**
     * Lets other queries run, and checks the deadline.
     *
     * @throws HedgerowException DEADLINE_EXCEEDED; CANCELLED
     */
    public void check() {
        steps = 0;
        account.checkpoint();
        if (cancellation.isRequested() || Thread.currentThread().isInterrupted()) {
            throw HedgerowException.of(Failure.CANCELLED, "The query was cancelled.");
        }
        if (deadline.passed(clock)) {
            throw HedgerowException.of(
                    Failure.DEADLINE_EXCEEDED,
                    "The query did not finish before its deadline. Allow more time (timeoutMs, or --timeout), or read less data.");
        }
    }

    /**
     * Takes memory for values that are kept.
     *
     * @throws HedgerowException LIMIT_EXCEEDED when the query would hold more than it may
     */
    public void reserve(long more) {
        bytes += more;
        peak = Math.max(peak, bytes);
        if (bytes > bytesMax) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "The query needs more than %,d MiB for lists, paths and changes. Process less data at a time, batch writes with CALL … IN TRANSACTIONS, or %s."
                            .formatted(bytesMax >> 20, account.advice(bytes, bytesMax)),
                    Map.of("bytes", bytesMax));
        }
        charge(bytes);
    }

    private void charge(long needed) {
        if (needed > charged) {
            account.reserve(needed - charged);
            charged = needed;
        }
    }

    /**
     * Checks that a value which is not kept has room.
     *
     * @throws HedgerowException LIMIT_EXCEEDED
     */
    public void admit(long size) {
        if (bytes + size > bytesMax || size > VALUE_MAX) {
            reserve(Math.max(size, bytesMax));
        }
        charge(bytes + size);
    }

    /** Returns the memory to the account, which can go on to other work. */
    public void close() {
        account.release(charged);
        charged = 0;
    }

    /** The largest memory that was taken at one time. */
    public long peak() {
        return peak;
    }

    /** Returns memory of values that are not kept any more. */
    public void release(long less) {
        bytes -= less;
    }
}
