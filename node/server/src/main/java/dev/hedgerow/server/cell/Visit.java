package dev.hedgerow.server.cell;

import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.service.Principal;

/**
 * An authenticated call on its way through the fleet.
 *
 * @param secret the caller's token, also if a cookie has brought it
 * @param hops 0 on the node to which the client is connected
 */
record Visit(Route route, Call call, Principal principal, String secret, int hops) {
    Reply here() {
        return route.handler().handle(call);
    }

    /** Without the secret, so that it is in no message or log. */
    @Override
    public String toString() {
        return call.toString();
    }
}
