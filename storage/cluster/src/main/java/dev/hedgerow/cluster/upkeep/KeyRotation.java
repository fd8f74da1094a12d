package dev.hedgerow.cluster.upkeep;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.raft.MemberCertificate;
import dev.hedgerow.raft.RatisGroups;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Replaces the key with which this server proves itself to the other members.
 *
 * <p>Certificates have a generation instead of an expiry, so neither a wrong clock nor a long stop
 * locks a member out. A server stores and uses its new certificate before it publishes the
 * generation. Members refuse only older ones, so one that is behind accepts the new certificate
 * too.
 */
public final class KeyRotation {
    /** The first element of the rows, which a new cluster deletes. */
    public static final String KEY = "key";

    private static final Duration AGE_MAX = Duration.ofDays(30);
    private static final String SERVICE = "rotate-key";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The refusal of the previous key and that of the current one can each fail a request. */
    private static final int ATTEMPTS = 3;

    private final Store store;
    private final RatisGroups groups;
    private final Holder holder;
    private final Clock clock;
    private final ReentrantLock lock = new ReentrantLock();

    /** The files with this server's key. */
    public interface Holder {

        Instant issued();

        /** Durably replaces the key by a new one of the next generation. */
        MemberCertificate renew();
    }

    KeyRotation(Store store, RatisGroups groups, Holder holder, Clock clock) {
        this.store = store;
        this.groups = groups;
        this.holder = holder;
        this.clock = clock;
    }

    void serve() {
        groups.transport()
                .serve(
                        SERVICE,
                        (_, request) -> {
                            advanceTo(Tuple.decode(request).number(0));
                            return new byte[0];
                        });
    }

    /** Gives a member a new key, and returns its generation. */
    public long rotate(InstanceId member) {
        long next = store.transact(tx -> published(tx, member)) + 1;
        Deadline deadline = clock.deadline(TIMEOUT);
        for (int attempt = 1; ; attempt++) {
            try {
                var _ =
                        groups.transport()
                                .request(
                                        member,
                                        SERVICE,
                                        Tuple.of(next).encode(),
                                        deadline.left(clock));
                return next;
            } catch (HedgerowException e) {
                // the request is idempotent, and its success ends its own connection or handshake
                if (e.failure() != Failure.UNAVAILABLE
                        || attempt == ATTEMPTS
                        || deadline.passed(clock)) {
                    throw e;
                }
            }
        }
    }

    private static long published(Reader reader, InstanceId member) {
        return reader.get(Upkeep.ROWS.key(KEY, member.value()))
                .map(row -> row.tuple().number(0))
                .orElse(0L);
    }

    public Duration age() {
        return Duration.between(holder.issued(), store.time());
    }

    /** Also publishes the generation of a rotation that was interrupted. */
    public void rotateIfDue() {
        advanceTo(age().compareTo(AGE_MAX) > 0 ? groups.generation() + 1 : 0);
    }

    private void advanceTo(long wanted) {
        lock.lock();
        try {
            if (groups.generation() < wanted) {
                groups.present(holder.renew());
            }
            long generation = groups.generation();
            InstanceId self = groups.system().membership().self();
            store.transact(tx -> {
                if (published(tx, self) < generation) {
                    tx.put(Upkeep.ROWS.key(KEY, self.value()), Tuple.of(generation));
                }
                return generation;
            });
        } finally {
            lock.unlock();
        }
    }

    void refuseReplacedKeys() {
        try (var here = store.snapshot(store.lastCommitted())) {
            here.stream(KeyRange.prefix(Upkeep.ROWS, Tuple.of(KEY)))
                    .forEach(row ->
                            groups.refuseBefore(
                                    new InstanceId(row.key().tuple().string(1)),
                                    row.tuple().number(0)));
        }
    }
}
