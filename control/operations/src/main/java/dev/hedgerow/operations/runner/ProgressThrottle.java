package dev.hedgerow.operations.runner;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.operations.Progress;
import dev.hedgerow.operations.ProgressReport;
import dev.hedgerow.operations.record.Json;
import dev.hedgerow.operations.record.Keys;
import dev.hedgerow.operations.record.OperationsContext;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Limits how often progress is written: the first report of a step, then two each second. */
final class ProgressThrottle implements Progress {
    private static final Duration INTERVAL = Duration.ofMillis(500);

    private final WorkerSteps steps;
    private final OperationsContext operationsContext;
    private @Nullable ProgressReport unwritten;
    private boolean written;
    private long writtenNanos;

    ProgressThrottle(WorkerSteps steps, OperationsContext operationsContext) {
        this.steps = steps;
        this.operationsContext = operationsContext;
    }

    @Override
    public void at(long done, long total, String unit) {
        report(done, OptionalLong.of(total), unit);
    }

    @Override
    public void at(long done, String unit) {
        report(done, OptionalLong.empty(), unit);
    }

    @Override
    public void check() {
        steps.checkHints();
    }

    /** Starts a new step. */
    void reset() {
        written = false;
        unwritten = null;
    }

    private void report(long done, OptionalLong total, String unit) {
        steps.checkHints();
        Clock clock = operationsContext.environment().clock();
        unwritten =
                new ProgressReport(
                        steps.current(), done, total, unit, operationsContext.records().now());
        if (!written || clock.nanos() - writtenNanos >= INTERVAL.toNanos()) {
            written = true;
            writtenNanos = clock.nanos();
            operationsContext
                    .store()
                    .transact(tx -> {
                        steps.guard(tx);
                        flush(tx);
                        return true;
                    });
        }
    }

    /** Writes the last report, together with another change. */
    void flush(Transaction transaction) {
        ProgressReport report = unwritten;
        if (report != null) {
            transaction.put(Keys.progress(steps.id()), Json.bytes(report));
        }
    }
}
