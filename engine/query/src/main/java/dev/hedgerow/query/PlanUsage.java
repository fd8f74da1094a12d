package dev.hedgerow.query;

import dev.hedgerow.kernel.InlineThread;
import dev.hedgerow.query.admission.WriteGroups;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What is remembered between the executions of one cached plan, such as whether the last one was
 * short. Thread-safe.
 */
final class PlanUsage {
    /** Well above the budget of an {@link InlineThread}, so that a short pause changes nothing. */
    private static final long SHORT_NANOS = Duration.ofMillis(2).toNanos();

    private volatile boolean wasShort;
    private volatile boolean wroteMany;
    private volatile @Nullable String shown;

    boolean wasShort() {
        return wasShort;
    }

    void recordRun(long nanos) {
        boolean isShort = nanos < SHORT_NANOS;
        if (wasShort != isShort) {
            wasShort = isShort;
        }
    }

    /** Whether its last execution was short, and committed few rows. */
    boolean wasSmallWrite() {
        return wasShort && !wroteMany;
    }

    void recordCommit(long rows) {
        boolean isMany = rows > WriteGroups.ROWS_MAX;
        if (wroteMany != isMany) {
            wroteMany = isMany;
        }
    }

    /** The query's text without its values, computed on first use. */
    String shown(Supplier<String> make) {
        String known = shown;
        if (known == null) {
            known = make.get();
            shown = known;
        }
        return known;
    }
}
