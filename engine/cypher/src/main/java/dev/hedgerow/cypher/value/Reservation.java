package dev.hedgerow.cypher.value;

/** Memory reservation of one operator, released as a whole. */
public final class Reservation {
    private final Budget budget;
    private long bytes;

    public Reservation(Budget budget) {
        this.budget = budget;
    }

    public Budget budget() {
        return budget;
    }

    /**
     * Takes more memory.
     *
     * @throws dev.hedgerow.kernel.HedgerowException LIMIT_EXCEEDED
     */
    public void reserve(long more) {
        bytes += more;
        budget.reserve(more);
    }

    public long bytes() {
        return bytes;
    }

    /** Returns all memory. */
    public void clear() {
        budget.release(bytes);
        bytes = 0;
    }
}
