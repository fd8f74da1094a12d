package dev.hedgerow.kernel;

import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Distributed tracing (Sigelman et al., "Dapper", 2010), with the identifiers of W3C Trace Context.
 * Servers and workers begin spans for requests and operations. Other layers only add stages to the
 * span of their thread, so background work makes no traces.
 */
public interface Tracer {
    /** Records nothing, and allocates nothing. */
    Tracer NONE =
            new Tracer() {
                @Override
                public Span begin(Kind kind, String name, Optional<String> traceparent) {
                    return Span.NONE;
                }

                @Override
                public Span current() {
                    return Span.NONE;
                }
            };

    /** The name of the header, and of the entry in the metadata of MCP and Bolt. */
    String TRACEPARENT = "traceparent";

    /** The role of a span in a call between processes. */
    enum Kind {
        SERVER,
        CLIENT,
        INTERNAL
    }

    /**
     * Begins a span, which is the current one of this thread until it is closed.
     *
     * @param traceparent of its parent. Without a valid one, the parent is the current span, or a
     *     new trace begins.
     */
    Span begin(Kind kind, String name, Optional<String> traceparent);

    /** The innermost open span of this thread, or {@link Span#NONE}. */
    Span current();

    /** Runs work as a child of the current span, if there is one. */
    default <T extends @Nullable Object> T stage(String name, Supplier<T> work) {
        return current().child(Kind.INTERNAL, name).around(work);
    }
}
