package dev.hedgerow.raft;

/** The number, time and size of the entries that a leader has appended. */
public record AppendTotals(long count, long nanos, long bytes) {
    static final AppendTotals NONE = new AppendTotals(0, 0, 0);

    AppendTotals plus(AppendTotals other) {
        return new AppendTotals(count + other.count, nanos + other.nanos, bytes + other.bytes);
    }
}
