package dev.hedgerow.bolt.session;

import dev.hedgerow.bolt.cluster.Tunnel;
import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;

/**
 * A transaction that runs on the writer of its graph. Requests and responses pass through
 * unchanged.
 */
final class RemoteTransaction implements OpenTransaction {
    private final Wire wire;
    private final Tunnel tunnel;
    private final boolean isAutoCommit;
    private final boolean mayWrite;
    private final Cancellation cancellation;
    private final Clock clock;
    private final Duration idle;

    RemoteTransaction(
            Wire wire,
            Tunnel tunnel,
            boolean isAutoCommit,
            boolean mayWrite,
            Cancellation cancellation,
            Session.Context context) {
        this.wire = wire;
        this.tunnel = tunnel;
        this.isAutoCommit = isAutoCommit;
        this.mayWrite = mayWrite;
        this.cancellation = cancellation;
        this.clock = context.environment().clock();
        this.idle = context.settings().limits().idle();
    }

    @Override
    public Request next() {
        Deadline end = clock.deadline(idle);
        while (!end.passed(clock)) {
            Request request =
                    wire.next(
                            Link.State.IN_TRANSACTION, end.min(clock.deadline(Tunnel.KEEP_ALIVE)));
            if (request != null) {
                return request;
            }
            tunnel.keepAlive();
        }
        throw new Expired(Expired.timedOut());
    }

    @Override
    public Link.State handle(Request request) {
        boolean isCommit = request.kind() == Request.Kind.COMMIT;
        try {
            return tunnel.exchange(
                    request.encoded(), wire::relay, () -> !isCommit && cancellation.isRequested());
        } catch (HedgerowException e) {
            if (tunnel.isInMessage()) {
                throw new Disconnected();
            }
            if (e.failure() == Failure.CANCELLED) {
                throw e;
            }
            throw mayWrite && (isAutoCommit || isCommit)
                    ? HedgerowException.of(
                            Failure.OUTCOME_UNKNOWN,
                            "The member that writes this graph did not answer (%s), so the transaction may or may not be committed. Read the graph to find out."
                                    .formatted(e.getMessage()))
                    : HedgerowException.of(
                            Failure.UNAVAILABLE,
                            "The member that writes this graph did not answer (%s). Nothing was written. Try again."
                                    .formatted(e.getMessage()));
        }
    }

    @Override
    public void close() {
        tunnel.close();
    }
}
