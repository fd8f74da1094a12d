package dev.hedgerow.operations.record;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;

/** Limits for the sizes and numbers of operations. */
public final class Limits {
    public static final int KIND_CHARS_MAX = 64;
    public static final int NAME_CHARS_MAX = 255;
    public static final int REQUEST_CHARS_MAX = 64 * 1024;
    public static final int INPUT_BYTES_MAX = 5 << 20;
    public static final int INPUT_PART_BYTES = 512 << 10;
    public static final int RESULT_CHARS_MAX = 256 * 1024;
    public static final int SENTENCE_CHARS_MAX = 2000;
    static final int TARGETS_MAX = 64;
    public static final int STEPS_MAX = 1000;

    /** The maximum number of operations in the queue of one target that have not ended. */
    public static final int LINE_MAX = 10_000;

    /**
     * The most preemptible operations in flight on one target. One transaction preempts them all.
     */
    static final int PREEMPTIBLE_MAX = 32;

    /** How long preemptible operations can continue while another operation waits for them. */
    static final Duration PREEMPTION_GRACE = Duration.ofSeconds(30);

    /**
     * The maximum number of lost workers. An operation with more fails, because it can be the
     * reason.
     */
    public static final int TAKEOVERS_MAX = 50;

    /** The most prerequisites of one operation, and the most operations that wait for one. */
    public static final int DEPENDENCIES_MAX = 100;

    private Limits() {}

    public static void name(String what, String text, int charsMax) {
        if (text.isEmpty() || text.length() > charsMax) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The %s must have 1 to %d characters, got %d"
                            .formatted(what, charsMax, text.length()));
        }
    }

    public static void range(String what, long value, long min, long max) {
        if (value < min || value > max) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The %s must be between %d and %d, got %d".formatted(what, min, max, value));
        }
    }

    public static String sized(String what, String json, int charsMax) {
        if (json.length() > charsMax) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "The %s is too large: got %d characters of JSON, but the limit is %d"
                            .formatted(what, json.length(), charsMax));
        }
        return json;
    }
}
