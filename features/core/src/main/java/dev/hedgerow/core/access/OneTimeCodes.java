package dev.hedgerow.core.access;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/** Codes that each begin one session within ten minutes. They are only in this server's memory. */
public final class OneTimeCodes {
    public static final Duration VALID = Duration.ofMinutes(10);

    private static final int CODES_MAX = 16;
    private static final int BYTES = 16;

    private final Environment environment;
    private final Clock clock;
    private final ReentrantLock lock = new ReentrantLock();

    /** The oldest one is dropped when there are too many. */
    private final Map<String, OneTimeCode> codes =
            new LinkedHashMap<>() {
                private static final long serialVersionUID = 1;

                @Override
                protected boolean removeEldestEntry(Map.Entry<String, OneTimeCode> eldest) {
                    return size() > CODES_MAX;
                }
            };

    private record OneTimeCode(Principal principal, Deadline deadline) {}

    OneTimeCodes(Environment environment) {
        this.environment = environment;
        this.clock = environment.clock();
    }

    /** Creates a code for the holder of a token. */
    public String create(Principal principal) {
        var bytes = new byte[BYTES];
        environment.random().nextBytes(bytes);
        String code = HexFormat.of().formatHex(bytes);
        lock.lock();
        try {
            codes.put(code, new OneTimeCode(principal, clock.deadline(VALID)));
        } finally {
            lock.unlock();
        }
        return code;
    }

    /** Uses the code; empty if it is unknown, was used or is too old. */
    public Optional<Principal> redeem(String code) {
        lock.lock();
        try {
            return Optional.ofNullable(codes.remove(code))
                    .filter(found -> !found.deadline().passed(clock))
                    .map(OneTimeCode::principal);
        } finally {
            lock.unlock();
        }
    }
}
