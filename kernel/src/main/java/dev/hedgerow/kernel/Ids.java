package dev.hedgerow.kernel;

import dev.hedgerow.kernel.text.Base32;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Generates ULID-like ids of 26 characters of {@link Base32}. The first ten encode wall-clock
 * milliseconds, so that the ids of one server sort by age. The rest are random.
 */
public final class Ids {
    private static final int SEQUENCE_BITS = 15;

    /** After a larger step back, ids follow the corrected clock. */
    private static final long STEP_BACK_MAX = 10_000L << SEQUENCE_BITS;

    private final Environment environment;
    private final AtomicLong lastOperation = new AtomicLong();

    public Ids(Environment environment) {
        this.environment = environment;
    }

    public GraphId graph() {
        return new GraphId(GraphId.PREFIX + body());
    }

    /**
     * Operations are listed by id, so those of one generator increase also within a millisecond:
     * three characters after the time are a counter (RFC 9562, section 6.2, method 1).
     */
    public OperationId operation(int cell) {
        long now = environment.clock().millis() << SEQUENCE_BITS;
        long stamp =
                lastOperation.updateAndGet(
                        last -> now > last || last - now > STEP_BACK_MAX ? now : last + 1);
        return new OperationId(
                OperationId.PREFIX
                        + Base32.encode(stamp)
                        + body().substring(Base32.LONG_CHARS + OperationId.CELL_CHARS)
                        + Base32.encode(cell)
                                .substring(Base32.LONG_CHARS - OperationId.CELL_CHARS));
    }

    /** For the control cell. */
    public OperationId operation() {
        return operation(0);
    }

    public InstanceId instance() {
        return new InstanceId(InstanceId.PREFIX + body());
    }

    public VolumeId volume() {
        return new VolumeId(VolumeId.PREFIX + body());
    }

    /** A fresh id without a prefix, for entities and lock tokens. */
    public String body() {
        String time = Base32.encode(environment.clock().millis()).substring(3);
        String suffix = Base32.encode(environment.random().nextLong()).substring(5);
        String more = Base32.encode(environment.random().nextLong()).substring(5);
        return time + suffix + more;
    }

    /** A UUID of version 7 (RFC 9562): milliseconds, then 74 random bits. */
    public UUID uuid() {
        return new UUID(
                (environment.clock().millis() << 16)
                        | 0x7000
                        | environment.random().nextInt(1 << 12),
                (environment.random().nextLong() >>> 2) | Long.MIN_VALUE);
    }

    static String checked(String prefix, String value) {
        String body = value.startsWith(prefix) ? value.substring(prefix.length()) : "";
        if (body.length() != 26 || !Base32.isEncoded(body)) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Invalid id '%s': expected %s followed by 26 characters"
                            .formatted(value, prefix));
        }
        return value;
    }
}
