package dev.hedgerow.api;

import dev.hedgerow.api.Endpoint.Site;
import dev.hedgerow.api.schema.Constraint;

/** The DynamoDB API and its access keys. */
public interface TableEndpoints {

    /**
     * Executes an operation of the DynamoDB API with its JSON. Reads need the right to read, writes
     * of items the right to write, and all other operations the right to administer. The token must
     * see all graphs, because tables belong to no graph. An error of DynamoDB becomes a problem
     * with the name of the error in {@code error}. A repeated request with the same Idempotency-Key
     * returns the first response, or {@code outcome_unknown}.
     */
    Endpoint<OfAction, Object> USE_TABLES =
            Endpoint.post("/v1/tables/{action}", OfAction.class, Object.class)
                    .reading(Endpoint.JSON, Object.class)
                    .at(Site.SERVER);

    /**
     * Names one action.
     *
     * @param action an operation of the DynamoDB API, such as {@code GetItem}
     */
    record OfAction(String action) {}

    /**
     * Lists the access keys for the DynamoDB API, oldest first, without their secrets. Requires the
     * right to administer all graphs.
     */
    Endpoint<PageRequest, AccessKey.Page> LIST_KEYS =
            Endpoint.get("/v1/keys", PageRequest.class, AccessKey.Page.class).at(Site.SERVER);

    /**
     * Creates an access key for the DynamoDB API. Only this response contains the secret. A
     * repeated request with the same Idempotency-Key returns the response without it. Tables belong
     * to the server, not to a tenant. Requires the right to administer all graphs.
     */
    Endpoint<AccessKey.CreateKey, AccessKey> CREATE_KEY =
            Endpoint.post("/v1/keys", AccessKey.CreateKey.class, AccessKey.class)
                    .withStatus(201)
                    .at(Site.SERVER);

    /** Revokes an access key. The next request with it is rejected. */
    Endpoint<OfKey, AccessKey.Revoked> REVOKE_KEY =
            Endpoint.delete("/v1/keys/{key}", OfKey.class, AccessKey.Revoked.class).at(Site.SERVER);

    /**
     * Names one key.
     *
     * @param key the id of a key
     */
    record OfKey(@Constraint(pattern = "^AK[0-9A-Z]{26}$") String key) {}
}
