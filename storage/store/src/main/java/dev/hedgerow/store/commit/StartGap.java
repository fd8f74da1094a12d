package dev.hedgerow.store.commit;

import dev.hedgerow.disk.Batch;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.log.StorageFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Detects that a store starts more than a day after its newest commit. A long pause and a wrong
 * wall clock look the same then. The gap is stored, because the commits of this start close it: a
 * restart must not end the time in which an operator can correct the clock.
 */
record StartGap(Storage storage) {

    static final Duration LONG = Duration.ofDays(1);

    private static final System.Logger LOG = System.getLogger(StartGap.class.getName());

    /** The time of the last commit before a long gap; empty if there is none. */
    Optional<Instant> before(Instant newest, Instant now) {
        Instant begin =
                storage.read(StorageFormat.GAP)
                        .map(Tuple::decode)
                        .filter(gap -> newest.toEpochMilli() < gap.number(1))
                        .map(gap -> Instant.ofEpochMilli(gap.number(0)))
                        .orElse(newest);
        boolean isNew = begin.equals(Instant.EPOCH);
        if (isNew || Duration.between(begin, now).compareTo(LONG) <= 0) {
            return Optional.empty();
        }
        LOG.log(
                System.Logger.Level.WARNING,
                "The clock says {0}, more than a day after the store last ran at {1}. Nothing is deleted by expiry for {2} minutes. If the clock is wrong, correct it or stop the server now",
                now,
                begin,
                StoreClock.CONFIRMED.toMinutes());
        var batch = new Batch();
        long confirmed =
                (now.isAfter(newest) ? now : newest).plus(StoreClock.CONFIRMED).toEpochMilli();
        batch.put(StorageFormat.GAP, Tuple.of(begin.toEpochMilli(), confirmed).encode());
        try {
            storage.write(batch);
        } catch (HedgerowException e) {
            // a store that cannot write still serves reads, and no commit closes the gap
            LOG.log(System.Logger.Level.DEBUG, "The downtime gap could not be stored", e);
        }
        return Optional.of(begin);
    }
}
