package dev.hedgerow.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.hedgerow.api.Token;
import dev.hedgerow.client.http.Paths;
import dev.hedgerow.client.http.Transport;
import java.util.List;
import java.util.Optional;

/** Creates, lists and revokes access tokens. */
public final class Tokens {
    private final Transport transport;

    Tokens(Transport transport) {
        this.transport = transport;
    }

    /** Creates a token. Only this response contains its secret. */
    public Token create(CreateRequest requested) {
        return transport.post("/v1/tokens", requested, null, Token.class);
    }

    /** Lists the tokens, oldest first. */
    public Token.Page list(Optional<Integer> limit, Optional<String> after) {
        Paths path = Paths.of("/v1/tokens").with("limit", limit).with("after", after);
        return transport.get(path.toString(), Token.Page.class);
    }

    /** Revokes a token. The next request with it is refused. */
    public Token.Revoked revoke(String id) {
        return transport.delete("/v1/tokens/" + Paths.segment(id), null, Token.Revoked.class);
    }

    /** The permissions of the client's token. */
    public Token.Self self() {
        return transport.get("/v1/tokens/self", Token.Self.class);
    }

    /**
     * A request to create an access token.
     *
     * @param name the actor that commits and operations will name
     * @param right {@code read}, {@code write} or {@code administer}
     * @param graphs the graphs that it can see; none for an empty list, all when absent
     * @param branches the prefix of the branches that it can write to; none for an empty text, all
     *     when absent
     * @param validSeconds unlimited when empty
     */
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    public record CreateRequest(
            String name,
            String right,
            Optional<List<String>> graphs,
            Optional<String> branches,
            Optional<Long> validSeconds) {}
}
