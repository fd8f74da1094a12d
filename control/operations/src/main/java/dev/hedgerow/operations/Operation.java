package dev.hedgerow.operations;

import dev.hedgerow.kernel.OperationId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The state of a background operation when it was read. */
public record Operation(
        OperationId id,
        Work work,
        Origin origin,
        Instant created,
        Journal journal,
        Optional<CancelRequest> cancelRequest,
        Status status) {

    public String kind() {
        return work.kind();
    }

    public State state() {
        return status.state();
    }

    public List<Target> targets() {
        return work.places().stream().map(QueuePosition::target).toList();
    }

    /** The result as JSON, if the operation succeeded and has one. */
    public Optional<String> output() {
        return switch (status) {
            case Status.Succeeded succeeded -> succeeded.output();
            case Status.Failed failed -> failed.output();
            default -> Optional.empty();
        };
    }

    /** The reason why the operation or its latest attempt failed. */
    public Optional<OperationError> fault() {
        return status instanceof Status.Failed failed
                ? Optional.of(failed.fault())
                : journal.lastFault();
    }

    /** The same operation in another state. An invalid transition is a bug. */
    public Operation become(Status next) {
        if (!state().next().contains(next.state())) {
            throw new IllegalStateException(
                    "%s is %s and cannot become %s".formatted(id, state(), next.state()));
        }
        return withStatus(next);
    }

    public Operation withStatus(Status next) {
        return new Operation(id, work, origin, created, journal, cancelRequest, next);
    }

    public Operation withJournal(Journal next) {
        return new Operation(id, work, origin, created, next, cancelRequest, status);
    }

    public Operation withDeadline(Instant deadline) {
        var next =
                new Work(
                        work.kind(),
                        work.version(),
                        work.request(),
                        work.places(),
                        work.lane(),
                        deadline,
                        work.retention(),
                        work.attached());
        return new Operation(id, next, origin, created, journal, cancelRequest, status);
    }

    public Operation withCancelRequest(CancelRequest request) {
        return new Operation(id, work, origin, created, journal, Optional.of(request), status);
    }

    /**
     * The request of an operation. Only its deadline changes, when it is preempted.
     *
     * @param version of the request's form
     * @param request JSON
     * @param deadline the operation does not start afterwards, and a running one stops at its next
     *     step
     * @param retention how long the operation is kept after its end
     * @param attached whether it runs on the thread of a request; see {@link AttachedOperation}
     */
    public record Work(
            String kind,
            int version,
            String request,
            List<QueuePosition> places,
            Priority lane,
            Instant deadline,
            Duration retention,
            boolean attached) {
        public Work {
            places = List.copyOf(places);
        }
    }

    /**
     * A target with the operation's position in its queue.
     *
     * @param number grows with each operation created for the target
     */
    public record QueuePosition(Target target, long number) {}

    /**
     * The progress of an operation.
     *
     * @param attempt the current one, or the next one while none runs; from 1
     * @param epoch of the latest claim; 0 before the first
     * @param takeovers the number of lost workers
     * @param steps the number of recorded steps
     * @param events the number of events
     * @param started the first claim
     * @param lastFault of the latest failed attempt
     */
    public record Journal(
            int attempt,
            long epoch,
            int takeovers,
            int steps,
            long events,
            Optional<Instant> started,
            Optional<OperationError> lastFault) {
        public static final Journal EMPTY =
                new Journal(1, 0, 0, 0, 0, Optional.empty(), Optional.empty());

        public Journal claimed(Instant now) {
            Optional<Instant> first = Optional.of(started.orElse(now));
            return new Journal(attempt, epoch + 1, takeovers, steps, events, first, lastFault);
        }

        public Journal failed(OperationError operationError) {
            Optional<OperationError> last = Optional.of(operationError);
            return new Journal(attempt + 1, epoch, takeovers, steps, events, started, last);
        }

        public Journal withFault(OperationError fault) {
            return new Journal(
                    attempt, epoch, takeovers, steps, events, started, Optional.of(fault));
        }

        public Journal lost() {
            return new Journal(attempt, epoch, takeovers + 1, steps, events, started, lastFault);
        }

        public Journal recorded() {
            return new Journal(attempt, epoch, takeovers, steps + 1, events, started, lastFault);
        }

        public Journal appended() {
            return new Journal(attempt, epoch, takeovers, steps, events + 1, started, lastFault);
        }
    }

    /** Cancellation was requested. */
    public record CancelRequest(String actor, Instant at) {}
}
