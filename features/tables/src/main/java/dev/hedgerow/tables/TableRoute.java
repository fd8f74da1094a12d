package dev.hedgerow.tables;

import dev.hedgerow.api.TableEndpoints;
import dev.hedgerow.api.TableEndpoints.OfAction;
import dev.hedgerow.core.Call;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.Reply;
import dev.hedgerow.core.Route;
import java.util.List;
import java.util.Map;

/**
 * REST route for operations of the DynamoDB API, {@code POST /v1/tables/{action}}, for holders of
 * an access token.
 */
final class TableRoute {
    private final TableUseCases tables;

    TableRoute(TableUseCases tables) {
        this.tables = tables;
    }

    public List<Route> routes() {
        return List.of(
                Route.replying(TableEndpoints.USE_TABLES, this::run)
                        .needs(Privilege.READ, "use tables")
                        .auditedByItself());
    }

    private Reply run(Call call, OfAction request) {
        tables.checkRight(call.principal(), request.action());
        byte[] body = call.bytes();
        byte[] answer = tables.run(call.reauthenticate(), request.action(), body, call.key());
        return new Reply.Bytes(200, answer, "application/json", Map.of());
    }
}
