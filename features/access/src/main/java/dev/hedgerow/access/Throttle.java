package dev.hedgerow.access;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Exponential back-off for guessed passwords. An attempt counts before it is checked, so that
 * parallel ones gain nothing.
 */
final class Throttle {
    private static final int KEYS_MAX = 100_000;
    private static final Duration FORGOTTEN = Duration.ofHours(1);

    private final InstantSource clock;
    private final ReentrantLock lock = new ReentrantLock();
    private final Cache<String, State> states =
            Caffeine.newBuilder().maximumSize(KEYS_MAX).executor(Runnable::run).build();

    private final Cache<String, Boolean> known =
            Caffeine.newBuilder().maximumSize(KEYS_MAX).executor(Runnable::run).build();

    private record State(int failures, Instant next) {}

    private record Limit(String key, int free, Duration longest) {}

    Throttle(InstantSource clock) {
        this.clock = clock;
    }

    /**
     * Who has signed in from an address before is held back only by guesses for that user from
     * there. Otherwise a stranger could take each attempt that the other limits leave.
     */
    private List<Limit> limits(String user, String address) {
        var own = new Limit(address + " " + user, 5, Duration.ofMinutes(15));
        return known.getIfPresent(own.key()) != null
                ? List.of(own)
                : List.of(
                        own,
                        new Limit(" " + user, 20, Duration.ofSeconds(30)),
                        new Limit(address, 20, Duration.ofSeconds(2)));
    }

    /**
     * @throws HedgerowException UNAUTHENTICATED if it is too early
     */
    void attempt(String user, String address) {
        Instant now = clock.instant();
        lock.lock();
        try {
            var next = new HashMap<String, State>();
            for (Limit limit : limits(user, address)) {
                State state =
                        Optional.ofNullable(states.getIfPresent(limit.key()))
                                .filter(old -> old.next().plus(FORGOTTEN).isAfter(now))
                                .orElse(new State(0, now));
                if (state.next().isAfter(now)) {
                    throw HedgerowException.of(
                            Failure.UNAUTHENTICATED,
                            "Too many passwords were wrong; try again in %d s"
                                    .formatted(
                                            Duration.between(now, state.next()).toSeconds() + 1));
                }
                int excess = state.failures() + 1 - limit.free();
                next.put(
                        limit.key(),
                        new State(
                                state.failures() + 1,
                                now.plusSeconds(
                                        excess < 0
                                                ? 0
                                                : Math.min(
                                                        1L << Math.min(excess, 30),
                                                        limit.longest().toSeconds()))));
            }
            states.putAll(next);
        } finally {
            lock.unlock();
        }
    }

    /** One right password does not excuse the guesses of its address for other users. */
    void succeeded(String user, String address) {
        states.invalidate(address + " " + user);
        if (known.asMap().put(address + " " + user, true) == null) {
            states.invalidate(" " + user);
            states.asMap()
                    .computeIfPresent(
                            address, (_, old) -> new State(old.failures() - 1, clock.instant()));
        }
    }
}
