package dev.hedgerow.core.route;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.kernel.HedgerowException;
import java.util.Optional;
import java.util.function.Function;

/** Gets the progress of a request that may take long. It throws if the client has disconnected. */
@FunctionalInterface
public interface Progress {

    /**
     * @param total 0 if it is not known
     */
    void report(long done, long total, String unit, String detail);

    /**
     * Runs the work. A client that accepts events gets its progress, and then the result or the
     * problem; another one only the result.
     *
     * @param event the name of the event with the result
     */
    static Reply reply(Call call, String event, Function<Progress, Object> work) {
        if (!call.accepts(Endpoint.EVENTS)) {
            return Reply.ok(work.apply((_, _, _, _) -> {}));
        }
        return Reply.events(events -> {
            // begins the response, because the first progress can take long
            events.beat();
            Progress progress =
                    (done, total, unit, detail) ->
                            events.send(
                                    "progress",
                                    new Operation.Progress(done, Optional.of(total), unit, detail));
            try {
                events.send(event, work.apply(progress));
            } catch (HedgerowException e) {
                events.send(
                        "problem",
                        Problems.document(call.isFromConsole() ? PlainMessages.of(e) : e));
            }
        });
    }

    /** {@link #reply} for a write that counts the rows of its steps. */
    static Reply written(Call call, Function<MergeRequest.Progress, WriteResult> write) {
        return reply(
                call,
                "written",
                progress -> write.apply(rows -> progress.report(rows, 0, "rows", "of this step")));
    }
}
