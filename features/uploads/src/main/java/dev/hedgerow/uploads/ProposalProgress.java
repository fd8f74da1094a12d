package dev.hedgerow.uploads;

import dev.hedgerow.core.route.Progress;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.ResourceAccount;
import java.time.Duration;
import java.util.function.Supplier;

/** Sends the progress of a proposal to its client at a limited rate, and ends a cancelled one. */
final class ProposalProgress implements InputFile.Progress {
    private static final long PAUSE_NANOS = Duration.ofMillis(100).toNanos();

    private final ImportFolder folder;
    private final Progress client;
    private final Clock clock;
    private long sentNanos;

    ProposalProgress(ImportFolder folder, Progress client, Clock clock) {
        this.folder = folder;
        this.client = client;
        this.clock = clock;
        this.sentNanos = clock.nanos() - PAUSE_NANOS;
    }

    @Override
    public void read(String file, long bytes, long total) {
        send(file, bytes, total, () -> "");
    }

    @Override
    public void at(String step, long rows, long bytes, long total) {
        send(step, bytes, total, () -> "%,d rows".formatted(rows));
    }

    private void send(String unit, long bytes, long total, Supplier<String> detail) {
        folder.checkOpen();
        if (clock.nanos() - sentNanos >= PAUSE_NANOS) {
            sentNanos = clock.nanos();
            var _ =
                    ResourceAccount.current()
                            .offCpu(() -> {
                                client.report(bytes, total, unit, detail.get());
                                return unit;
                            });
        }
    }
}
