package dev.hedgerow.operations.runner;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Decides how many operations run at once, and for whom. Operations cannot be suspended, so long
 * ones can occupy all regular slots. Each {@link Share} that has no running operation then gets a
 * spare slot. Thread-safe.
 */
public final class WorkerSlots {
    /** The most operations beyond the regular number. */
    public static final int SPARE = 16;

    /** A shorter operation frees its slot soon, and round-robin passes that to the next tenant. */
    private static final Duration LONG = Duration.ofSeconds(1);

    private final Clock clock;
    private final int regular;
    private final ReentrantLock lock = new ReentrantLock();
    private final List<Slot> taken = new ArrayList<>();

    /** A tenant's preemptible operations count separately, so that its agents cannot starve it. */
    record Share(String tenant, boolean isPreemptible) {}

    record Slot(Share share, Deadline longAfter) {}

    public WorkerSlots(Clock clock, int regular) {
        this.clock = clock;
        this.regular = regular;
    }

    /** Whether any share could get a slot. */
    boolean hasRoom() {
        lock.lock();
        try {
            return taken.size() < regular
                    || taken.stream().filter(each -> each.longAfter().passed(clock)).count()
                            >= regular;
        } finally {
            lock.unlock();
        }
    }

    /** The number of worker threads bounds the spare slots. */
    Optional<Slot> reserve(Share share) {
        lock.lock();
        try {
            if (taken.size() >= regular
                    && (taken.stream().anyMatch(each -> each.share().equals(share))
                            || !hasRoom())) {
                return Optional.empty();
            }
            taken.add(new Slot(share, clock.deadline(LONG)));
            return Optional.of(taken.getLast());
        } finally {
            lock.unlock();
        }
    }

    void release(Slot slot) {
        lock.lock();
        try {
            taken.remove(slot);
        } finally {
            lock.unlock();
        }
    }
}
