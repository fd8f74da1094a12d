package dev.hedgerow.kernel;

import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A timed part of a trace. The thread that began it closes it, after its children on that thread.
 * Spans leave the server, so names and attributes must never have stored values, keys, secrets or
 * messages of errors.
 */
public interface Span extends AutoCloseable {
    /** The span of work that is not traced. */
    Span NONE = new Span() {};

    /** Begins a child on the calling thread, which can be another one. */
    default Span child(Tracer.Kind kind, String name) {
        return NONE;
    }

    default void set(String attribute, String value) {}

    default void set(String attribute, long value) {}

    default void fail(Failure failure) {}

    /** Whether it will be exported, so that attributes are worth computing. */
    default boolean isRecorded() {
        return false;
    }

    /** The value with which another process continues the trace below this span. */
    default Optional<String> traceparent() {
        return Optional.empty();
    }

    /** 32 hexadecimal digits. */
    default Optional<String> traceId() {
        return Optional.empty();
    }

    /** Runs work, records its failure, and closes the span. */
    default <T extends @Nullable Object> T around(Supplier<T> work) {
        try {
            return work.get();
        } catch (HedgerowException e) {
            fail(e.failure());
            throw e;
        } finally {
            close();
        }
    }

    @Override
    default void close() {}
}
