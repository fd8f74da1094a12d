package dev.hedgerow.server.live;

import dev.hedgerow.kernel.InlineThread;
import dev.hedgerow.kernel.Span;
import dev.hedgerow.kernel.Tracer;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Counts the spans of statements by their path, such as {@code query/execution}. */
public final class SpanCounts implements Tracer {
    private final ThreadLocal<Span> current = ThreadLocal.withInitial(() -> Span.NONE);
    private final Map<String, Integer> begun = new ConcurrentHashMap<>();
    private final Map<String, Integer> endedInline = new ConcurrentHashMap<>();

    private final class Counted implements Span {
        private final String name;
        private final String path;
        private final Span parent = current.get();

        Counted(String name, String path) {
            this.name = name;
            this.path = path;
            begun.merge(path, 1, Integer::sum);
            current.set(this);
        }

        @Override
        public Span child(Kind kind, String child) {
            return new Counted(child, path + "/" + child);
        }

        @Override
        public void close() {
            endedInline.merge(name, InlineThread.isInline() ? 1 : 0, Integer::sum);
            current.set(parent);
        }
    }

    @Override
    public Span begin(Kind kind, String name, Optional<String> traceparent) {
        return name.equals("bolt transaction") || name.endsWith("/query")
                ? new Counted(name, name)
                : Span.NONE;
    }

    @Override
    public Span current() {
        return current.get();
    }

    public SortedMap<String, Integer> all() {
        return new TreeMap<>(begun);
    }

    /** How many spans with this name have ended on an event loop. */
    public int inline(String name) {
        return endedInline.getOrDefault(name, 0);
    }
}
