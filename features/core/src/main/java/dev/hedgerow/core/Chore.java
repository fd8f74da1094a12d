package dev.hedgerow.core;

import dev.hedgerow.database.host.Engine;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Background work of a server. It runs each second while it finds something to do, and otherwise
 * after a change of its rows or a pause.
 */
public final class Chore implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Chore.class.getName());
    private static final Duration BUSY = Duration.ofSeconds(1);

    private final Store.Watch watch;
    private volatile boolean isClosed;

    /**
     * @param work returns whether it must run again soon
     */
    public Chore(
            Engine engine, String name, List<KeyRange> rows, Duration pause, BooleanSupplier work) {
        watch = engine.store().watch(rows);
        var _ =
                engine.environment()
                        .threads()
                        .start(
                                name,
                                () -> {
                                    while (!isClosed) {
                                        boolean isBusy = !rows.isEmpty();
                                        try {
                                            isBusy = work.getAsBoolean();
                                        } catch (RuntimeException e) {
                                            LOG.log(
                                                    e instanceof HedgerowException
                                                            ? System.Logger.Level.DEBUG
                                                            : System.Logger.Level.WARNING,
                                                    name + " failed and will be retried",
                                                    e);
                                        }
                                        if (isBusy) {
                                            engine.environment().clock().sleep(BUSY);
                                        } else {
                                            var _ = watch.await(pause);
                                        }
                                    }
                                });
    }

    @Override
    public void close() {
        isClosed = true;
        watch.close();
    }
}
