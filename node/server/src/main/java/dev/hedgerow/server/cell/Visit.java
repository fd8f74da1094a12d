package dev.hedgerow.server.cell;

import dev.hedgerow.api.Query;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.Principal;
import java.util.regex.Pattern;

/**
 * An authenticated call on its way through the fleet.
 *
 * @param secret the caller's token, also if a cookie has brought it
 * @param hops 0 on the node to which the client is connected
 */
record Visit(Route route, Call call, Principal principal, String secret, int hops) {
    private static final Pattern READS =
            Pattern.compile(".*/(query/check|find|search|compare|preview|plan)");
    private static final Pattern QUERIES = Pattern.compile(".*/(query|run)");

    /**
     * Whether the call cannot change anything, so that it can be repeated. It can parse the body.
     */
    boolean isRead() {
        if (!route.method().equals("POST")) {
            return route.method().equals("GET");
        }
        return READS.matcher(route.path()).matches()
                || (QUERIES.matcher(route.path()).matches()
                        && (!principal.right().includes(AccessLevel.WRITE)
                                || (route.path().endsWith("/query") && isReadOnly())));
    }

    private boolean isReadOnly() {
        try {
            return call.body(Query.class).readOnly().orElse(false);
        } catch (HedgerowException _) {
            // the receiver refuses the body
            return false;
        }
    }

    Reply here() {
        return route.handler().handle(call);
    }

    /** Without the secret, so that it is in no message or log. */
    @Override
    public String toString() {
        return call.toString();
    }
}
