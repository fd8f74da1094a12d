package dev.hedgerow.cli.terminal;

import dev.hedgerow.api.Operation;
import dev.hedgerow.kernel.Clock;
import java.time.Duration;

/** A progress bar on standard error. It is printed only on a terminal. */
public final class ProgressBar implements AutoCloseable {
    private static final long PAUSE_NANOS = Duration.ofMillis(80).toNanos();
    private static final long ESTIMATE_NANOS = Duration.ofSeconds(2).toNanos();

    /** A share that falls by more than this belongs to the next step. */
    private static final double RESTART = 0.25;

    private static final int CELLS = 28;
    private static final Styled ERASE = new Styled("\r\u001b[K");

    private final Terminal terminal;
    private final Clock clock;
    private long drawnNanos;
    private boolean drawn;

    /** The current step, and the time and the share of it at its first report. */
    private String step = "";

    private long stepNanos;
    private double stepShare;
    private double lastShare;

    public ProgressBar(Terminal terminal, Clock clock) {
        this.terminal = terminal;
        this.clock = clock;
        this.drawnNanos = clock.nanos() - PAUSE_NANOS;
    }

    /**
     * Draws the bar, at a limited rate, with the remaining time of the step that has the label. A
     * total of 0 is unknown.
     */
    public void show(String label, long done, long total, String figures) {
        long now = clock.nanos();
        if (!terminal.liveErr() || now - drawnNanos < PAUSE_NANOS) {
            return;
        }
        drawnNanos = now;
        drawn = true;
        String bar = "";
        if (total > 0) {
            int full = Math.clamp(done * CELLS / total, 0, CELLS);
            long percent = Math.clamp(done * 100 / total, 0, 100);
            String cells = "█".repeat(full) + "░".repeat(CELLS - full);
            bar =
                    " %s %3d%%".formatted(cells, percent)
                            + remaining(label, (double) done / total, now);
        }
        String line = label + bar + "  " + figures;
        terminal.err()
                .print(ERASE.then(TextFormat.cut(TextFormat.plain(line), terminal.errWidth() - 1)));
        terminal.err().flush();
    }

    /** Extrapolates the rate of the step, once that means something. */
    private String remaining(String label, double share, long now) {
        if (!label.equals(step) || share < lastShare - RESTART) {
            step = label;
            stepNanos = now;
            stepShare = share;
        }
        lastShare = share;
        if (now - stepNanos < ESTIMATE_NANOS || share <= stepShare || share >= 1) {
            return "";
        }
        long seconds =
                (long) Math.ceil((now - stepNanos) / 1e9 * (1 - share) / (share - stepShare));
        return seconds < 60
                ? " %d s left".formatted(seconds)
                : " %s left".formatted(TextFormat.duration(Duration.ofSeconds(seconds)));
    }

    /** Draws the progress that a server reports. Its unit names the step. */
    public void show(Operation.Progress progress) {
        show(
                progress.unit(),
                progress.done(),
                progress.total().orElse(0L),
                TextFormat.count(progress.done())
                        + (progress.text().isEmpty() ? "" : ", " + progress.text()));
    }

    /** Erases the bar, which can be drawn again. */
    @Override
    public void close() {
        if (drawn) {
            drawn = false;
            terminal.err().print(ERASE);
            terminal.err().flush();
        }
    }
}
