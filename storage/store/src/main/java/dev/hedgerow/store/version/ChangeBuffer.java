package dev.hedgerow.store.version;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Store.ChangePage;
import dev.hedgerow.store.Store.ChangePosition;
import dev.hedgerow.store.Store.RowChange;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Keeps the first changes after a position, among changes that arrive in any order. */
final class ChangeBuffer {
    private static final long BYTES_MAX = 16L << 20;
    private static final Comparator<RowChange> ORDER =
            Comparator.comparing(RowChange::stamp).thenComparing(RowChange::key);

    private final ChangePosition after;
    private final int limit;
    private final NavigableSet<RowChange> first = new TreeSet<>(ORDER);
    private long bytes;

    /** The earliest change without room. The page must end before it. */
    private @Nullable RowChange dropped;

    ChangeBuffer(ChangePosition after, int limit) {
        if (limit < 1 || limit > ChangePage.CHANGES_MAX) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "A page has 1 to %d changes, not %d".formatted(ChangePage.CHANGES_MAX, limit));
        }
        this.after = after;
        this.limit = limit;
    }

    void offer(RowChange change) {
        if (isNew(change)
                && (dropped == null || ORDER.compare(change, dropped) < 0)
                && first.add(change)) {
            bytes += bytes(change);
            while (first.size() > limit || bytes > BYTES_MAX) {
                dropped = first.removeLast();
                bytes -= bytes(dropped);
            }
        }
    }

    private boolean isNew(RowChange change) {
        return change.stamp().equals(after.stamp())
                ? after.key().filter(key -> change.key().compareTo(key) > 0).isPresent()
                : change.stamp().isAfter(after.stamp());
    }

    private static int bytes(RowChange change) {
        return change.key().bytes().length + change.value().map(value -> value.length).orElse(0);
    }

    /** The page, after all changes up to this timestamp were offered. */
    ChangePage upTo(CommitTimestamp resolved) {
        return new ChangePage(
                List.copyOf(first),
                dropped == null
                        ? ChangePosition.after(resolved)
                        : new ChangePosition(
                                first.getLast().stamp(), Optional.of(first.getLast().key())));
    }
}
