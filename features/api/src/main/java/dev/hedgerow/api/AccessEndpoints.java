package dev.hedgerow.api;

import dev.hedgerow.api.Endpoint.Site;
import dev.hedgerow.api.schema.Constraint;

/** Tenants, access tokens and the sessions of browsers. */
public interface AccessEndpoints {

    /** Lists the tenants by name. */
    Endpoint<PageRequest, Token.TenantPage> LIST_TENANTS =
            Endpoint.get("/v1/tenants", PageRequest.class, Token.TenantPage.class);

    /** Creates a tenant with a token that administers it. */
    Endpoint<Token.CreateTenant, Token.Tenant> CREATE_TENANT =
            Endpoint.post("/v1/tenants", Token.CreateTenant.class, Token.Tenant.class)
                    .withStatus(201);

    /** Creates an additional token that administers the tenant. */
    Endpoint<OfTenant, Token.Tenant> CREATE_TENANT_TOKEN =
            Endpoint.post("/v1/tenants/{tenant}/tokens", OfTenant.class, Token.Tenant.class)
                    .withStatus(201);

    record OfTenant(String tenant) {}

    /**
     * Lists the tenant's tokens, oldest first, without their secrets. A user who does not
     * administer all graphs sees only their own.
     */
    Endpoint<PageRequest, Token.Page> LIST_TOKENS =
            Endpoint.get("/v1/tokens", PageRequest.class, Token.Page.class);

    /**
     * Creates a token for the caller's tenant. Only this response contains the secret, in {@code
     * token}. A repeated request with the same Idempotency-Key returns the response without it.
     * Users create tokens for themselves; others need the right to administer all graphs.
     */
    Endpoint<Token.CreateToken, Token> CREATE_TOKEN =
            Endpoint.post("/v1/tokens", Token.CreateToken.class, Token.class).withStatus(201);

    /** Shows the caller and its permissions. */
    Endpoint<NoParameters, Token.Self> SHOW_OWN_TOKEN =
            Endpoint.get("/v1/tokens/self", NoParameters.class, Token.Self.class).at(Site.SERVER);

    /**
     * Revokes a token. The next request with it is rejected. If nobody would be left to administer
     * the tenant, it fails with {@code wrong_state}.
     */
    Endpoint<OfToken, Token.Revoked> REVOKE_TOKEN =
            Endpoint.delete("/v1/tokens/{token}", OfToken.class, Token.Revoked.class);

    /**
     * Names one token.
     *
     * @param token the id of a token, not its secret
     * @param force also revoke the last credential that administers the tenant
     */
    record OfToken(@Constraint(pattern = "^to_[0-9a-z]{26}$") String token, boolean force) {
        public OfToken(String token) {
            this(token, false);
        }
    }

    /**
     * Lists and resumes the tokens, users and access keys that the restore of a server has
     * suspended: those of the caller's tenant, and for the operator those of all tenants. It needs
     * the right to administer all graphs.
     */
    Endpoint<Token.Resume, Token.Resumed> RESUME_CREDENTIALS =
            Endpoint.post("/v1/credentials/resume", Token.Resume.class, Token.Resumed.class)
                    .withoutKey();

    /**
     * Creates the code of a sign-in link, {@code URL/#code=CODE}. It begins one session with the
     * caller's token, within ten minutes, on the server that answers. That server keeps its newest
     * 16 codes. It needs an access token that administers the operator's tenant.
     */
    Endpoint<NoParameters, Token.SignInCode> CREATE_SIGN_IN_CODE =
            Endpoint.post("/v1/sign-in/codes", NoParameters.class, Token.SignInCode.class)
                    .withStatus(201)
                    .withoutKey()
                    .at(Site.SERVER);

    /**
     * Signs a browser in with a password, an access token, or the one-time code of a sign-in link.
     * The response has a secret and sets a cookie. Together they stand for the token, for at most a
     * week, and end when it is revoked. Every request needs both, the secret in the header {@code
     * Hedgerow-Session}.
     */
    Endpoint<Token.SignIn, Token.Session> BEGIN_SESSION =
            Endpoint.post("/v1/session", Token.SignIn.class, Token.Session.class)
                    .withStatus(201)
                    .withoutKey()
                    .withoutToken();

    /** Ends the session of the browser, or of the bearer token. */
    Endpoint<NoParameters, Token.Session> END_SESSION =
            Endpoint.delete("/v1/session", NoParameters.class, Token.Session.class)
                    .withoutKey()
                    .withoutToken();

    /** Lists the hidden properties of a graph. */
    Endpoint<OfGraph, HiddenProperties> SHOW_HIDDEN_PROPERTIES =
            Endpoint.get("/v1/graphs/{graph}/hidden", OfGraph.class, HiddenProperties.class);

    /**
     * Hides properties in every branch and commit from callers without the right {@code unmask}, or
     * shows them again. Requires the right to administer.
     */
    Endpoint<HideRequest, HiddenProperties> HIDE_PROPERTIES =
            Endpoint.post("/v1/graphs/{graph}/hidden", HideRequest.class, HiddenProperties.class)
                    .withoutKey();

    record HideRequest(String graph, HiddenProperties.Change body) {}
}
