package dev.hedgerow.store;

import java.time.Duration;
import java.util.Optional;

/**
 * The retention of a cluster. It is a row, so it does not depend on which member leads. Without the
 * row, and on a single node, {@link StoreOptions#retention} applies.
 */
public final class SharedRetention {

    private static final Key KEY = new Subspace(3, "history").key("retention");

    private SharedRetention() {}

    public static Optional<Duration> read(Reader reader) {
        return reader.get(KEY).map(row -> Duration.ofMillis(row.tuple().number(0)));
    }

    public static void write(Transaction tx, Duration retention) {
        tx.put(KEY, Tuple.of(retention.toMillis()));
    }
}
