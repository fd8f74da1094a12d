package dev.hedgerow.client;

import dev.hedgerow.api.Operation;
import dev.hedgerow.client.http.Paths;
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
        return transport.post(
                "/v1/tables/" + Paths.segment(operation), request, null, JsonNode.class);
    }

    /** The newest operation that has created or changed a table, while it is retained. */
    public Optional<Operation> lastOperation(String table) {
        Paths path =
                Paths.of("/v1/operations")
                        .with("table", Optional.of(table))
                        .with("limit", Optional.of(1));
        return transport.get(path.toString(), Operation.Page.class).operations().stream()
                .findFirst();
    }
}
