package dev.hedgerow.client;

import dev.hedgerow.api.Token;
import dev.hedgerow.client.http.Paths;
import dev.hedgerow.client.http.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Creates, lists and revokes access tokens. */
public final class Tokens {
    private final Transport transport;

    Tokens(Transport transport) {
        this.transport = transport;
    }

    /** Creates a token. Only this response contains its secret. */
    public Token create(Token.CreateToken requested) {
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

    /** Creates a tenant. Only this response contains the token of its administrator. */
    public Token.Tenant createTenant(String name) {
        return transport.post(
                "/v1/tenants", new Token.CreateTenant(name), null, Token.Tenant.class);
    }

    /** Creates a further token that administers a tenant. */
    public Token.Tenant administratorOf(String tenant) {
        return transport.post(
                "/v1/tenants/" + Paths.segment(tenant) + "/tokens", null, null, Token.Tenant.class);
    }

    /** All tenants, ordered by name, over all pages. */
    public List<Token.Tenant> tenants() {
        var tenants = new ArrayList<Token.Tenant>();
        Optional<String> after = Optional.empty();
        do {
            Token.TenantPage page =
                    transport.get(
                            Paths.of("/v1/tenants").with("after", after).toString(),
                            Token.TenantPage.class);
            tenants.addAll(page.tenants());
            after = page.next();
        } while (after.isPresent());
        return tenants;
    }
}
