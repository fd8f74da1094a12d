package dev.hedgerow.operations.record;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.store.Store;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.function.Supplier;

/** The components that the API and the runner share. */
public record OperationsContext(
        Store store,
        Environment environment,
        Records records,
        TargetQueues lines,
        RunOutcomeHandler endings) {
    private static final System.Logger LOG = System.getLogger("dev.hedgerow.operations");

    public static OperationsContext of(Store store, Environment machine) {
        Environment environment = machine.withTime(store::time);
        var records = new Records(environment.clock());
        var targetQueues = new TargetQueues(records);
        return new OperationsContext(
                store,
                environment,
                records,
                targetQueues,
                new RunOutcomeHandler(records, targetQueues));
    }

    /** Runs one of several independent tasks. A failure is logged, and the others continue. */
    public <T> Optional<T> runIsolated(String what, Supplier<T> work) {
        try {
            return Optional.of(work.get());
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, what + " could not be processed; it will be retried", e);
            return Optional.empty();
        }
    }
}
