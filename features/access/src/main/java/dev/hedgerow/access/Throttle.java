package dev.hedgerow.access;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.database.host.KeyedLock;
import dev.hedgerow.kernel.CacheBudget;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Exponential back-off for guessed passwords. Only wrong ones count. The attempts of an address,
 * and those for a user, take turns, so that parallel ones gain nothing.
 */
final class Throttle {
    /** For each of the two caches. */
    private static final long KEYS_MAX = CacheBudget.THROTTLE.entries(250) / 2;

    private static final Duration FORGOTTEN = Duration.ofHours(1);

    private final InstantSource clock;
    private final KeyedLock<String> addresses = new KeyedLock<>();
    private final KeyedLock<String> users = new KeyedLock<>();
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
     * Returns whether the password is right.
     *
     * @param check an exception from it counts as no attempt
     * @throws HedgerowException UNAUTHENTICATED if it is too early
     */
    boolean attempt(String user, String address, BooleanSupplier check) {
        // a guess that is too early does not wait for its turn
        requireDue(user, address);
        return addresses.withLock(
                address,
                () ->
                        users.withLock(
                                user,
                                () -> {
                                    requireDue(user, address);
                                    boolean isRight = check.getAsBoolean();
                                    if (isRight) {
                                        succeeded(user, address);
                                    } else {
                                        limits(user, address).forEach(this::failed);
                                    }
                                    return isRight;
                                }));
    }

    private State state(Limit limit, Instant now) {
        return Optional.ofNullable(states.getIfPresent(limit.key()))
                .filter(old -> old.next().plus(FORGOTTEN).isAfter(now))
                .orElse(new State(0, now));
    }

    private void requireDue(String user, String address) {
        for (Limit limit : limits(user, address)) {
            State state = state(limit, clock.instant());
            Duration wait = Duration.between(clock.instant(), state.next());
            if (state.failures() >= limit.free() && wait.isPositive()) {
                throw HedgerowException.of(
                        Failure.UNAUTHENTICATED,
                        "Too many failed sign-in attempts; try again in %d s"
                                .formatted(wait.toSeconds() + 1));
            }
        }
    }

    private void failed(Limit limit) {
        Instant now = clock.instant();
        int failures = state(limit, now).failures() + 1;
        int excess = failures - limit.free();
        long seconds =
                excess < 0 ? 0 : Math.min(1L << Math.min(excess, 30), limit.longest().toSeconds());
        states.put(limit.key(), new State(failures, now.plusSeconds(seconds)));
    }

    /** One right password does not excuse the guesses of its address for other users. */
    private void succeeded(String user, String address) {
        states.invalidate(address + " " + user);
        if (known.asMap().put(address + " " + user, true) == null) {
            states.invalidate(" " + user);
        }
    }
}
