package dev.hedgerow.api;

import dev.hedgerow.api.Endpoint.Site;
import java.util.Optional;

/**
 * Users, their policy and identity provider, and the audit log. Most of them need the right to
 * administer all graphs.
 */
public interface UserEndpoints {
    /** Lists the tenant's users. */
    Endpoint<PageRequest, User.Page> LIST_USERS =
            Endpoint.get("/v1/users", PageRequest.class, User.Page.class);

    /** Creates a user with a password, and without any grant. */
    Endpoint<User.CreateUser, User.Changed> CREATE_USER =
            Endpoint.post("/v1/users", User.CreateUser.class, User.Changed.class).withStatus(201);

    /** Sets the password of a user, or disables or enables the user. */
    Endpoint<ChangeUserRequest, User.Changed> CHANGE_USER =
            Endpoint.put("/v1/users/{user}", ChangeUserRequest.class, User.Changed.class);

    record ChangeUserRequest(String user, User.ChangeUser body) {}

    /**
     * Deletes a user with its sessions and tokens. The audit log then shows only its id. Commits
     * keep their actor.
     */
    Endpoint<OfUser, User.Changed> DELETE_USER =
            Endpoint.delete("/v1/users/{user}", OfUser.class, User.Changed.class);

    record OfUser(String user) {}

    /** Changes the password of the caller, and ends all its sessions. */
    Endpoint<User.ChangePassword, User.Changed> CHANGE_PASSWORD =
            Endpoint.post("/v1/password", User.ChangePassword.class, User.Changed.class)
                    .withoutKey();

    /** Shows how the users of a tenant sign in. */
    Endpoint<SignInOptionsRequest, SignIn.Options> SHOW_SIGN_IN =
            Endpoint.get("/v1/sign-in", SignInOptionsRequest.class, SignIn.Options.class)
                    .withoutToken();

    /**
     * Names a tenant.
     *
     * @param tenant the tenant's name; default: {@code default}
     */
    record SignInOptionsRequest(Optional<String> tenant) {}

    /** Exchanges a password for a session of 12 hours. */
    Endpoint<SignIn.Credentials, SignIn.SessionToken> SIGN_IN =
            Endpoint.post("/v1/sign-in", SignIn.Credentials.class, SignIn.SessionToken.class)
                    .withStatus(201)
                    .withoutKey()
                    .withoutToken();

    /** Shows the tenant's policy. */
    Endpoint<ShowPolicyRequest, AccessPolicy> SHOW_POLICY =
            Endpoint.get("/v1/policy", ShowPolicyRequest.class, AccessPolicy.class);

    /**
     * Names a version of the policy.
     *
     * @param version the policy version, one of the last 100; default: the current one
     */
    record ShowPolicyRequest(Optional<Long> version) {}

    /**
     * Replaces the policy, or adds a rule to it. An invalid policy is rejected with line numbers,
     * and the old one stays in effect.
     */
    Endpoint<AccessPolicy.ApplyPolicy, AccessPolicy> APPLY_POLICY =
            Endpoint.post("/v1/policy", AccessPolicy.ApplyPolicy.class, AccessPolicy.class);

    /**
     * Names the rule that allows a user an action, or says what is missing. Users can ask about
     * themselves.
     */
    Endpoint<ExplainRequest, AccessPolicy.Explanation> EXPLAIN_POLICY =
            Endpoint.get(
                            "/v1/policy/explanation",
                            ExplainRequest.class,
                            AccessPolicy.Explanation.class)
                    .at(Site.OWNER);

    /**
     * A question about the policy.
     *
     * @param action run, read, write, schema, release, approve, create, unmask or administer
     * @param graph the name of a graph, which need not exist
     * @param branch the branch to check; default: main
     */
    record ExplainRequest(String user, String action, String graph, Optional<String> branch) {}

    /** Shows the identity provider of a tenant. This is for the operator. */
    Endpoint<AccessEndpoints.OfTenant, SignIn.Provider> SHOW_OIDC =
            Endpoint.get(
                    "/v1/tenants/{tenant}/oidc",
                    AccessEndpoints.OfTenant.class,
                    SignIn.Provider.class);

    /**
     * Sets the identity provider of a tenant, whose host must be in {@code oidc-hosts}. Another
     * issuer ends the sessions and tokens of the users of the old one. This is for the operator.
     */
    Endpoint<SetOidcRequest, SignIn.Provider> SET_OIDC =
            Endpoint.put("/v1/tenants/{tenant}/oidc", SetOidcRequest.class, SignIn.Provider.class);

    record SetOidcRequest(String tenant, SignIn.Provider body) {}

    /**
     * Removes the identity provider of a tenant, and ends the sessions and tokens of its users.
     * This is for the operator.
     */
    Endpoint<AccessEndpoints.OfTenant, SignIn.Provider> DELETE_OIDC =
            Endpoint.delete(
                    "/v1/tenants/{tenant}/oidc",
                    AccessEndpoints.OfTenant.class,
                    SignIn.Provider.class);

    /** Lists the tenant's audit log of all cells, oldest first. */
    Endpoint<ListAuditRequest, AuditEntry.Page> LIST_AUDIT =
            Endpoint.get("/v1/audit", ListAuditRequest.class, AuditEntry.Page.class);

    /**
     * The entries to list.
     *
     * @param since list only entries from this ISO 8601 time on
     * @param user the name of a user or a token, or the id of a user
     * @param graph the graph's name at the time, or a pattern such as {@code cust/*}
     * @param newest whether the newest comes first
     * @param page its position is the {@code cursor} of the page before
     */
    record ListAuditRequest(
            Optional<String> since,
            Optional<String> user,
            Optional<String> graph,
            boolean newest,
            PageRequest page) {}
}
