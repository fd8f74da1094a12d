package dev.hedgerow.client;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.OperationEndpoints;
import dev.hedgerow.api.OperationEndpoints.ListOperationsRequest;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.TableEndpoints;
import dev.hedgerow.api.TableEndpoints.OfAction;
import dev.hedgerow.client.http.Transport;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The DynamoDB API through REST and an access token. Programs with an AWS SDK use the DynamoDB port
 * instead.
 */
public final class Tables {
    private final Transport transport;

    Tables(Transport transport) {
        this.transport = transport;
    }

    /**
     * Runs an operation. After a lost response it runs again, so a write with a condition can meet
     * its own effect; a transaction with a {@code ClientRequestToken} does not.
     *
     * @param operation the name in the DynamoDB API, such as {@code GetItem}
     * @param request the JSON of the request
     * @return the JSON of the response
     */
    public JsonNode ask(String operation, Object request) {
        return transport.write(
                transport
                        .request(TableEndpoints.USE_TABLES, new OfAction(operation))
                        .header("Content-Type", Endpoint.JSON)
                        .POST(Transport.publisher(request)),
                JsonNode.class);
    }

    /** The newest operation that has created or changed a table, while it is retained. */
    public Optional<Operation> lastOperation(String table) {
        var request =
                new ListOperationsRequest(
                        Optional.empty(),
                        Optional.of(table),
                        Optional.empty(),
                        PageRequest.first(1));
        return transport.call(OperationEndpoints.LIST_OPERATIONS, request).operations().stream()
                .findFirst();
    }
}
