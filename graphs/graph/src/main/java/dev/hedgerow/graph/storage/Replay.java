package dev.hedgerow.graph.storage;

import dev.hedgerow.kernel.CommitTimestamp;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A commit of a clone's origin that this thread repeats. Loads and merges end in {@link
 * CommitCodec} on several paths, so it is a scoped value.
 *
 * @param commit its id in the origin, which must never be compared with a local timestamp
 */
public record Replay(CommitTimestamp commit) {
    private static final ScopedValue<Replay> CURRENT = ScopedValue.newInstance();

    public <T> T during(Supplier<T> writes) {
        return ScopedValue.where(CURRENT, this).call(writes::get);
    }

    static Optional<Replay> current() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }
}
