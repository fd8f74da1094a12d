package dev.hedgerow.server.cell;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.QueryEndpoints;
import dev.hedgerow.api.StoredQueryEndpoints;
import dev.hedgerow.api.TransactionEndpoints;
import dev.hedgerow.core.access.Permissions;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.http.Handler;
import dev.hedgerow.http.HttpCall;
import dev.hedgerow.kernel.HedgerowException;
import java.util.Set;

/**
 * An authenticated call on its way through the fleet.
 *
 * @param local answers it on this server
 * @param secret the caller's token, also if a cookie has brought it
 * @param hops 0 on the server to which the client is connected
 */
record Visit(
        Endpoint<?, ?> endpoint,
        Handler local,
        HttpCall call,
        Principal principal,
        String secret,
        int hops) {

    /** They write only if their text does. */
    static final Set<Endpoint<?, ?>> QUERIES =
            Set.of(
                    QueryEndpoints.QUERY,
                    StoredQueryEndpoints.RUN_STORED_QUERY,
                    StoredQueryEndpoints.RUN_GQ);

    /** Only the member that has begun the transaction has it. */
    static final Set<Endpoint<?, ?>> OF_TRANSACTION =
            Set.of(
                    TransactionEndpoints.RUN_STATEMENT,
                    TransactionEndpoints.COMMIT_TRANSACTION,
                    TransactionEndpoints.RENEW_TRANSACTION,
                    TransactionEndpoints.ROLL_BACK_TRANSACTION);

    /**
     * Whether the call cannot change anything, so that it can be repeated. It can parse the body.
     */
    boolean isRead() {
        return endpoint.effect() == Endpoint.Effect.READ
                || (QUERIES.contains(endpoint)
                        && (!Permissions.mayChange(principal)
                                || (endpoint.equals(QueryEndpoints.QUERY) && isReadOnly())));
    }

    private boolean isReadOnly() {
        try {
            return call.body(Query.class).readOnly().orElse(false);
        } catch (HedgerowException _) {
            // the receiver rejects the body
            return false;
        }
    }

    Reply here() {
        return local.handle(call);
    }

    /** Without the secret, so that it is in no message or log. */
    @Override
    public String toString() {
        return call.toString();
    }
}
