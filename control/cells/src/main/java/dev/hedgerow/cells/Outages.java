package dev.hedgerow.cells;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Finds a cell that is down most of the time, but never for long enough to be silent, as in a crash
 * loop. An outage is the time between two heartbeats if the process has restarted in it, or if two
 * heartbeats are missing. Not thread-safe.
 */
public final class Outages {
    /** How long an outage counts. */
    public static final Duration WINDOW = Duration.ofMinutes(5);

    private static final Duration GAP = Membership.BEAT.multipliedBy(3);
    private static final int OUTAGES_MIN = 3;

    private final Deque<Outage> recent = new ArrayDeque<>();
    private Optional<CellStatus> last = Optional.empty();

    private record Outage(Instant from, Instant to) {}

    /** Call it more often than the cell sends heartbeats. */
    public void observe(CellStatus status) {
        if (status.heard().isEmpty()) {
            return;
        }
        Instant heard = status.heard().get();
        last.ifPresent(before -> {
            Instant previous = before.heard().orElseThrow();
            if (!before.report().started().equals(status.report().started())) {
                recent.add(new Outage(previous, heard));
            } else if (!previous.plus(GAP).isAfter(heard)) {
                recent.add(new Outage(previous.plus(Membership.BEAT), heard));
            }
        });
        last = Optional.of(status);
        recent.removeIf(each -> each.to().plus(WINDOW).isBefore(heard));
    }

    /** The number of outages in the window before the last heartbeat. */
    public int count() {
        return recent.size();
    }

    /** Whether several outages in a row take more than half of the time that they span. */
    public boolean areMostOfTheTime() {
        Duration down = Duration.ZERO;
        int count = 0;
        for (Outage each : recent.reversed()) {
            down = down.plus(Duration.between(each.from(), each.to()));
            Duration span = Duration.between(each.from(), recent.getLast().to());
            if (++count >= OUTAGES_MIN && down.multipliedBy(2).compareTo(span) > 0) {
                return true;
            }
        }
        return false;
    }
}
