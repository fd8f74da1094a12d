package dev.hedgerow.server.rest;

import dev.hedgerow.api.History;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.AdmissionControl;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.server.cell.CellRoutes;
import dev.hedgerow.server.cell.ProviderRoutes;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.server.http.limit.Quota;
import dev.hedgerow.server.http.limit.Reservation;
import dev.hedgerow.server.rest.automation.AutomationRoutes;
import dev.hedgerow.server.rest.source.SourceRoutes;
import dev.hedgerow.server.rest.transfer.TransferRoutes;
import dev.hedgerow.server.rest.view.RowViews;
import dev.hedgerow.server.session.BrowserSessions;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.Principal;
import dev.hedgerow.service.UseCases;
import dev.hedgerow.service.UseCases.Quotas;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * What all routes share: the use cases and authentication. The server listens before the node has
 * started, so that its address is known. Until then it answers every call with an error that says
 * so.
 */
public final class RestContext {
    private final AtomicReference<Optional<UseCases>> started =
            new AtomicReference<>(Optional.empty());
    private final Clock clock;
    private final BrowserSessions sessions;
    private final Quota tenants;
    private final Quota tokens;
    private final ImportRoutes imports;
    private final BackupRoute backups;

    /**
     * @param bodyMemory for the bodies of all requests
     * @param uploads a folder in the data folder for received files, which is empty when the node
     *     starts
     */
    public RestContext(Environment environment, Quotas quotas, long bodyMemory, Path uploads) {
        this.clock = environment.clock();
        this.sessions = new BrowserSessions(environment, () -> useCases().accessTokens());
        this.tenants = quota("the tenant", quotas.tenant(), bodyMemory);
        this.tokens = quota("the token", quotas.token(), bodyMemory);
        this.imports = new ImportRoutes(this, uploads, environment);
        this.backups = new BackupRoute(this, uploads.resolve("..").normalize());
    }

    private static Quota quota(String kind, Quotas.Quota limits, long bodyMemory) {
        return new Quota(kind, limits.requests(), bodyMemory * limits.bodyMemory() / 100);
    }

    /**
     * Accepts calls from now on.
     *
     * @param id of the cluster, or of a node that runs alone
     */
    public void open(UseCases useCases, String id) {
        sessions.open(id);
        started.set(Optional.of(useCases));
    }

    /** The sessions of the console. */
    public BrowserSessions sessions() {
        return sessions;
    }

    /** Whether the node has started. */
    public boolean isOpen() {
        return started.get().isPresent();
    }

    /** All routes below {@code /v1}, except those of the node itself. */
    public List<Route> routes() {
        var routes = new ArrayList<Route>();
        routes.addAll(new GraphRoutes(this).routes());
        routes.addAll(new SchemaRoutes(this).routes());
        routes.addAll(new BranchRoutes(this).routes());
        routes.addAll(new RowRoutes(this).routes());
        routes.addAll(new SearchRoutes(this).routes());
        routes.addAll(new LoadRoute(this).routes());
        routes.addAll(imports.routes());
        routes.addAll(new MergeRoutes(this).routes());
        routes.addAll(new ReviewRoutes(this).routes());
        routes.addAll(new GraphQueryRoutes(this).routes());
        routes.addAll(new CypherRoutes(this).routes());
        routes.addAll(new ReleaseRoutes(this).routes());
        routes.addAll(new LockRoutes(this).routes());
        routes.addAll(new OperationRoutes(this).routes());
        routes.addAll(new AutomationRoutes(this).routes());
        routes.addAll(new SourceRoutes(this).routes());
        routes.addAll(new StorageRoutes(this).routes());
        routes.addAll(new TransferRoutes(this).routes());
        routes.addAll(new FleetRoutes(this).routes());
        routes.addAll(new CellRoutes(this).routes());
        routes.addAll(new ProviderRoutes(this).routes());
        routes.addAll(new ClusterRoutes(this).routes());
        routes.addAll(new TokenRoutes(this).routes());
        routes.addAll(sessions.routes());
        routes.addAll(backups.routes());
        routes.addAll(new KeyRoutes(this).routes());
        routes.addAll(new TableRoute(this).routes());
        return routes;
    }

    public Clock clock() {
        return clock;
    }

    public UseCases useCases() {
        return started.get()
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.NOT_READY,
                                "The node is starting; try again in a moment",
                                Map.of(AdmissionControl.NOT_BEGUN, true)));
    }

    /**
     * Authenticates the caller by its bearer token, or by the session of its browser. The call
     * counts for the quotas of the token and the tenant.
     */
    public Principal caller(Call call) {
        return admitted(call, authenticated(call));
    }

    /**
     * {@link #caller(Call)} for the few routes that a token which is limited to stored queries may
     * use.
     */
    public Principal anyCaller(Call call) {
        return admitted(call, anyAuthenticated(call));
    }

    private Principal admitted(Call call, Principal principal) {
        charge(call, principal);
        if (call.method().equals("GET") || call.method().equals("DELETE")) {
            call.requireNoFields();
        }
        return principal;
    }

    /** Counts a request on another port for the quotas of its token and its tenant. */
    public void charge(Reservation reservation, Principal principal) {
        reservation.join(tokens, principal.account());
        reservation.join(tenants, principal.tenant());
    }

    private void charge(Call call, Principal principal) {
        call.chargeTo(tokens, principal.account());
        call.chargeTo(tenants, principal.tenant());
    }

    /**
     * Checks the bearer token of a call that leads to others, and counts the call. A session is not
     * enough, because it is only for the console.
     *
     * @throws HedgerowException UNAUTHENTICATED
     */
    public void authenticate(Call call) {
        charge(call, useCases().accessTokens().anyCaller(required(call.token())));
    }

    /**
     * {@link #caller(Call)} with a check of the permission. Must be called before the body is read,
     * so that no body of an unauthorized caller is parsed.
     *
     * @param what the action, for the message: {@code create a graph}
     */
    public Principal caller(Call call, AccessLevel needed, String what) {
        Principal principal = caller(call);
        useCases().checkRight(principal, needed, what);
        return principal;
    }

    /**
     * Authenticates the caller of a long call again.
     *
     * @throws HedgerowException UNAUTHENTICATED if the token was revoked or has expired meanwhile
     */
    Principal authenticated(Call call) {
        return authenticated(call.token().or(() -> sessions.secret(call)));
    }

    /** {@link #authenticated(Call)} that accepts a token which is limited to stored queries. */
    Principal anyAuthenticated(Call call) {
        return useCases().accessTokens().anyCaller(secret(call));
    }

    /** The bearer token of a call, or that of its session. */
    public String secret(Call call) {
        return required(call.token().or(() -> sessions.secret(call)));
    }

    /** Says later whether the token or session of a call is still valid. */
    public BooleanSupplier validity(Call call) {
        Optional<String> secret = call.token().or(() -> sessions.secret(call));
        return () -> {
            try {
                var _ = authenticated(secret);
                return true;
            } catch (HedgerowException e) {
                return e.failure() != Failure.UNAUTHENTICATED;
            }
        };
    }

    private Principal authenticated(Optional<String> token) {
        return useCases().accessTokens().caller(required(token));
    }

    private static String required(Optional<String> token) {
        return token.orElseThrow(() ->
                HedgerowException.of(
                        Failure.UNAUTHENTICATED,
                        "The request has no bearer token; send the one in the file 'token' of the node's data directory, in a fleet that of the control cell"));
    }

    public static String graph(Call call) {
        return call.parameter("graph");
    }

    public static ViewAddress at(Call call) {
        return call.given("at").map(ViewAddress::parse).orElse(ViewAddress.MAIN);
    }

    /**
     * A branch in a query or body; main when it is absent. An empty name is refused, because a
     * script with an unset variable sends it.
     */
    public static String branch(Optional<String> on) {
        if (on.filter(String::isEmpty).isPresent()) {
            throw Call.invalid("The name of the branch is empty: leave it out for main");
        }
        return on.orElse(Branch.MAIN);
    }

    public static int limit(Call call) {
        return call.intParameter("limit", 1, 1000, 100);
    }

    /** A query parameter that is {@code true} or {@code false}, the default. */
    public static boolean flag(Call call, String name) {
        return call.query(name)
                .map(word ->
                        switch (word) {
                            case "true" -> true;
                            case "false" -> false;
                            default ->
                                    throw Call.invalid(
                                            "'%s' is not a value of '%s': expected true or false"
                                                    .formatted(word, name));
                        })
                .orElse(false);
    }

    /** Whether integers beyond 2^53 are written as strings. */
    public static boolean safeNumbers(Call call) {
        return call.query("numbers")
                .map(word ->
                        switch (word) {
                            case "safe" -> true;
                            case "plain" -> false;
                            default ->
                                    throw Call.invalid(
                                            "'%s' is not a value of 'numbers': expected plain or safe"
                                                    .formatted(word));
                        })
                .orElse(false);
    }

    /** The changes between two commits of the request's graph. */
    List<History.Change> changes(
            Principal principal,
            Call call,
            List<Change> changes,
            CommitTimestamp newer,
            CommitTimestamp older) {
        return RowViews.changes(
                changes,
                useCases().rows().ends(principal, graph(call), changes, List.of(newer, older)));
    }
}
