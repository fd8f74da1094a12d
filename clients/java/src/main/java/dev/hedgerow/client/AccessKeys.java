package dev.hedgerow.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.hedgerow.api.AccessKey;
import dev.hedgerow.client.http.Paths;
import dev.hedgerow.client.http.Transport;
import java.util.List;
import java.util.Optional;

/** Creates, lists and revokes access keys for the DynamoDB API. */
public final class AccessKeys {
    private final Transport transport;

    AccessKeys(Transport transport) {
        this.transport = transport;
    }

    /** Creates a key. Only this response contains its secret. */
    public AccessKey create(CreateRequest requested) {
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

    /**
     * A request to create an access key.
     *
     * @param name of the holder
     * @param tables table names, or prefixes that end with {@code *}; none for an empty list, all
     *     when absent
     * @param actions DynamoDB operations, or {@code read}, {@code write}, {@code admin}; none for
     *     an empty list, {@code read} when absent
     * @param validSeconds unlimited when empty
     */
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    public record CreateRequest(
            String name,
            Optional<List<String>> tables,
            Optional<List<String>> actions,
            Optional<Long> validSeconds) {}
}
