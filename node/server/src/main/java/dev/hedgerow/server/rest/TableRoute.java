package dev.hedgerow.server.rest;

import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.service.Principal;
import java.util.List;
import java.util.Map;

/**
 * REST route for operations of the DynamoDB API, {@code POST /v1/tables/{action}}, for holders of
 * an access token.
 */
final class TableRoute {
    private final RestContext restContext;

    TableRoute(RestContext restContext) {
        this.restContext = restContext;
    }

    List<Route> routes() {
        return List.of(Route.post("/v1/tables/{action}", this::run));
    }

    private Reply run(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        restContext.useCases().tables().checkRight(principal, call.parameter("action"));
        byte[] answer =
                restContext
                        .useCases()
                        .tables()
                        .run(principal, call.parameter("action"), call.bytes(), call.key());
        return new Reply.Bytes(200, answer, "application/json", Map.of());
    }
}
