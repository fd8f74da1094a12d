package dev.hedgerow.cli.query;

import dev.hedgerow.api.QueryEndpoints;
import dev.hedgerow.api.QueryEndpoints.OfQuery;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.HedgerowClient;
import java.util.function.Supplier;

/** Cancels a query on the server when the command is interrupted, for example with Ctrl-C. */
public final class QueryCancellation {
    private QueryCancellation() {}

    /**
     * Runs a call and returns its result.
     *
     * @param id of the query that the call sends
     */
    public static <T> T run(HedgerowClient server, String id, Supplier<T> call) {
        var cancellation = Thread.ofPlatform().unstarted(() -> cancel(server, id));
        Runtime.getRuntime().addShutdownHook(cancellation);
        try {
            return call.get();
        } finally {
            remove(cancellation);
        }
    }

    static void cancel(HedgerowClient server, String id) {
        try {
            var _ = server.call(QueryEndpoints.CANCEL_RUNNING_QUERY, new OfQuery(id));
        } catch (ClientException _) {
            // it has ended, or the server cannot be reached
        }
    }

    private static void remove(Thread cancellation) {
        try {
            Runtime.getRuntime().removeShutdownHook(cancellation);
        } catch (IllegalStateException _) {
            // the command is being interrupted
        }
    }
}
