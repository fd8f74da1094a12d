package dev.hedgerow.server.mcp;

import dev.hedgerow.api.NoParameters;
import dev.hedgerow.api.QueryEndpoints;
import dev.hedgerow.http.HttpCall;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Stops the statement or the write of a call when its client sends {@code notifications/cancelled}.
 *
 * <p>Clients that share a token use the same request ids, so each also sends a session id. Nothing
 * is stored for it: a statement's id begins with a digest of both, and any server finds it among
 * the running queries.
 */
final class Cancellations {
    static final String SESSION = "Mcp-Session-Id";

    private static final int DIGEST_BYTES = 12;

    private Cancellations() {}

    /**
     * The beginning of the ids of a request's statements; empty for a client without a session id.
     */
    static Optional<String> prefix(HttpCall call, @Nullable Object requestId) {
        return call.header(SESSION.toLowerCase(Locale.ROOT))
                .map(session ->
                        "mcp-"
                                + HexFormat.of()
                                        .formatHex(
                                                Digests.sha256(session + " " + requestId),
                                                0,
                                                DIGEST_BYTES));
    }

    /** Cancels with the rights of the caller. */
    static void cancel(ToolCall call, String prefix) {
        for (Object query :
                ReadTools.list(
                        call.send(QueryEndpoints.LIST_RUNNING_QUERIES, NoParameters.NONE),
                        "queries")) {
            if (((Map<?, ?>) query).get("id") instanceof String id && id.startsWith(prefix)) {
                try {
                    var _ =
                            call.send(
                                    QueryEndpoints.CANCEL_RUNNING_QUERY,
                                    new QueryEndpoints.OfQuery(id));
                } catch (HedgerowException e) {
                    if (e.failure() != Failure.ENTITY_NOT_FOUND) {
                        throw e;
                    }
                }
            }
        }
    }
}
