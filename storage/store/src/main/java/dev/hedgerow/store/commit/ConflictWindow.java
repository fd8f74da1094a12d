package dev.hedgerow.store.commit;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Recent write history for optimistic concurrency control, like FoundationDB's resolver: the last
 * commit timestamp of each key. The history is bounded, and a transaction with an older snapshot is
 * retried.
 */
final class ConflictWindow {
    private static final int RANGES_MAX = 1_024;

    /** So many writes become a segment. */
    private static final int SEGMENT_WRITES = 4_096;

    private static final int SEGMENTS_MAX = 256;

    record Written(Key key, long stamp) {}

    private record WrittenRange(KeyRange range, long stamp) {}

    private final TreeMap<Key, Long> newest = new TreeMap<>();
    private final ArrayDeque<Written> order = new ArrayDeque<>();

    /**
     * The last writes of {@code order}, which are sorted only when a transaction has not seen them.
     * A single writer never needs that.
     */
    private final ArrayDeque<Written> unsorted = new ArrayDeque<>();

    private final ArrayDeque<WrittenRange> ranges = new ArrayDeque<>();
    private final ArrayDeque<WindowSegment> segments = new ArrayDeque<>();
    private final int keysMax;
    private int keysInSegments;
    private long begins;
    private long highest;

    /** Creates a window that does not know writes up to {@code start}. */
    ConflictWindow(CommitTimestamp start, int keysMax) {
        this.begins = start.value();
        this.keysMax = keysMax;
    }

    /** The reason why the transaction must run again, if there is one. */
    Optional<Proposal.Verdict.Conflicted> check(Proposal proposal) {
        if (proposal.reads.areNone()) {
            return Optional.empty();
        }
        long read = proposal.reads.stamp().value();
        if (read < begins) {
            return Optional.of(new Proposal.Verdict.Conflicted(null));
        }
        if (read >= highest) {
            return inRange(proposal.reads, read);
        }
        sort();
        for (Key key : proposal.reads.keys()) {
            Long written = newest.get(key);
            if (written != null && written > read) {
                return Optional.of(new Proposal.Verdict.Conflicted(key));
            }
        }
        for (KeyRange range : proposal.reads.ranges()) {
            for (Map.Entry<Key, Long> entry : newest.subMap(range.from(), range.to()).entrySet()) {
                if (entry.getValue() > read) {
                    return Optional.of(new Proposal.Verdict.Conflicted(entry.getKey()));
                }
            }
        }
        for (WindowSegment segment : segments) {
            Key key = segment.conflict(proposal.reads);
            if (key != null) {
                return Optional.of(new Proposal.Verdict.Conflicted(key));
            }
        }
        return inRange(proposal.reads, read);
    }

    private void sort() {
        for (Written next = unsorted.poll(); next != null; next = unsorted.poll()) {
            newest.put(next.key(), next.stamp());
        }
    }

    private Optional<Proposal.Verdict.Conflicted> inRange(Proposal.Reads reads, long since) {
        for (var written : ranges) {
            if (written.stamp() <= since) {
                continue;
            }
            boolean met =
                    reads.keys().stream().anyMatch(written.range()::contains)
                            || reads.ranges().stream().anyMatch(written.range()::intersects);
            if (met) {
                return Optional.of(new Proposal.Verdict.Conflicted(written.range().from()));
            }
        }
        return Optional.empty();
    }

    /** Records that every key of the range may have been written. */
    void wrote(KeyRange range, CommitTimestamp commitTimestamp) {
        ranges.add(new WrittenRange(range, commitTimestamp.value()));
        if (ranges.size() > RANGES_MAX) {
            begins = Math.max(begins, ranges.remove().stamp());
        }
    }

    void wrote(Key key, CommitTimestamp commitTimestamp) {
        var written = new Written(key, commitTimestamp.value());
        highest = Math.max(highest, written.stamp());
        order.add(written);
        unsorted.add(written);
        if (order.size() == SEGMENT_WRITES) {
            segments.add(new WindowSegment(order));
            keysInSegments += segments.getLast().size();
            unsorted.clear();
            newest.clear();
            order.clear();
        }
        while (keysInSegments + order.size() > keysMax || segments.size() > SEGMENTS_MAX) {
            if (segments.isEmpty()) {
                forget(order.remove());
            } else {
                forget(segments.remove());
            }
        }
    }

    private void forget(WindowSegment oldest) {
        keysInSegments -= oldest.size();
        begins = Math.max(begins, oldest.newest());
    }

    /** Called after the write has left {@code order}. */
    private void forget(Written oldest) {
        if (unsorted.size() > order.size()) {
            unsorted.remove();
        } else {
            newest.remove(oldest.key(), oldest.stamp());
        }
        begins = Math.max(begins, oldest.stamp());
    }

    /** Forgets writes up to a timestamp, because no older transaction can still commit. */
    void forget(CommitTimestamp upTo) {
        long last = upTo.value();
        while (!segments.isEmpty() && segments.element().newest() <= last) {
            forget(segments.remove());
        }
        while (!order.isEmpty() && order.element().stamp() <= last) {
            forget(order.remove());
        }
        while (!ranges.isEmpty() && ranges.element().stamp() <= last) {
            begins = Math.max(begins, ranges.remove().stamp());
        }
    }

    /** The number of recorded keys. */
    int keys() {
        sort();
        return newest.size() + keysInSegments;
    }
}
