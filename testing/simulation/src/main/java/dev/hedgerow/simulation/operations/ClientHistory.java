package dev.hedgerow.simulation.operations;

import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Target;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.WorkloadStatistics;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The requests, the responses, and which worker runs which operation. It is outside of the
 * simulated server.
 */
final class ClientHistory {
    private final Map<String, Order> orders = new LinkedHashMap<>();
    private final Map<String, Set<Job>> atWork = new LinkedHashMap<>();
    private final WorkloadStatistics.Counts counts = new WorkloadStatistics.Counts();

    /** A requested job. */
    static final class Order {
        private final Job job;
        private final boolean keyed;
        private Optional<OperationId> acknowledged = Optional.empty();
        private boolean refused;
        private boolean cancelled;

        /**
         * @param keyed whether it has an idempotency key, so that the request can be repeated
         */
        Order(Job job, boolean keyed) {
            this.job = job;
            this.keyed = keyed;
        }

        Job job() {
            return job;
        }

        boolean keyed() {
            return keyed;
        }

        /** The operation, if its creation was acknowledged. */
        Optional<OperationId> acknowledged() {
            return acknowledged;
        }

        boolean wasRefused() {
            return refused;
        }

        boolean wasCancelled() {
            return cancelled;
        }

        void refuse() {
            refused = true;
        }

        void cancel() {
            cancelled = true;
        }
    }

    Order order(Job job, boolean keyed) {
        var order = new Order(job, keyed);
        orders.put(job.name(), order);
        return order;
    }

    Map<String, Order> orders() {
        return orders;
    }

    WorkloadStatistics.Counts counts() {
        return counts;
    }

    void acknowledged(Order order, OperationId id) {
        if (order.acknowledged.isPresent()) {
            InvariantViolation.unless(
                    order.acknowledged.get().equals(id),
                    "%s was made as %s and as %s",
                    order.job,
                    order.acknowledged.get(),
                    id);
            counts.replay();
        } else {
            counts.acknowledge();
        }
        order.acknowledged = Optional.of(id);
    }

    /** Forgets all running work, because the server has crashed. */
    void empty() {
        atWork.clear();
    }

    /** Records that an operation works on its targets. Fails if another one excludes it. */
    void enter(Job job) {
        for (Target target : job.all()) {
            var here = atWork.computeIfAbsent(target.id(), _ -> new LinkedHashSet<>());
            boolean alone = target.mode() == Target.Mode.EXCLUSIVE;
            InvariantViolation.unless(
                    here.stream()
                            .allMatch(other -> !alone && !other.targets().contains(target.id())),
                    "%s works on %s together with %s",
                    job,
                    target,
                    here);
            here.add(job);
        }
    }

    void leave(Job job) {
        atWork.values().forEach(here -> here.remove(job));
    }
}
