package dev.hedgerow.client;

import dev.hedgerow.api.AccessKey;
import dev.hedgerow.client.http.Paths;
import dev.hedgerow.client.http.Transport;
import java.util.Optional;

/** Creates, lists and revokes access keys for the DynamoDB API. */
public final class AccessKeys {
    private final Transport transport;

    AccessKeys(Transport transport) {
        this.transport = transport;
    }

    /** Creates a key. Only this response contains its secret. */
    public AccessKey create(AccessKey.CreateKey requested) {
        return transport.post("/v1/keys", requested, null, AccessKey.class);
    }

    /** Lists the keys, oldest first. */
    public AccessKey.Page list(Optional<Integer> limit, Optional<String> after) {
        Paths path = Paths.of("/v1/keys").with("limit", limit).with("after", after);
        return transport.get(path.toString(), AccessKey.Page.class);
    }

    /** Revokes a key. The next request with it is refused. */
    public AccessKey.Revoked revoke(String id) {
        return transport.delete("/v1/keys/" + Paths.segment(id), null, AccessKey.Revoked.class);
    }
}
