package dev.hedgerow.server.rest;

import dev.hedgerow.api.ClusterEndpoints;
import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.Endpoints;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.core.access.MaskedCallers;
import dev.hedgerow.core.access.Permissions;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.access.Quotas;
import dev.hedgerow.core.access.RestrictedTokens;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Form;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.graph.UsageCounters;
import dev.hedgerow.http.HttpCall;
import dev.hedgerow.http.Quota;
import dev.hedgerow.http.Reservation;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.server.session.BrowserSessions;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Authenticates requests, binds their records and passes them to the routes. The server listens
 * before the server has started, so that its address is known. Until then it answers every call
 * with an error that says so.
 */
public final class RestContext {

    /** The address of the client, in a request that a server makes for it. */
    public static final String CLIENT = "hedgerow-client";

    /** The header that proves that a request comes from a cell of the fleet. */
    public static final String TICKET = "hedgerow-ticket";

    private record Started(Core core, Map<Endpoint<?, ?>, BoundRoute> routes) {}

    private final AtomicReference<Optional<Started>> started =
            new AtomicReference<>(Optional.empty());

    private final BrowserSessions sessions;
    private final Quota tenants;
    private final Quota tokens;
    private final HeapWatchdog watchdog;

    /**
     * @param bodyMemory for the bodies of all requests
     */
    public RestContext(
            Environment environment, Quotas quotas, long bodyMemory, HeapWatchdog watchdog) {
        this.watchdog = watchdog;
        this.sessions = new BrowserSessions(environment, this::core);
        this.tenants = quota("the tenant", quotas.tenant(), bodyMemory);
        this.tokens = quota("the token", quotas.token(), bodyMemory);
    }

    private static Quota quota(String kind, Quotas.Quota limits, long bodyMemory) {
        return Quota.ofHeap(kind, limits.requests(), bodyMemory * limits.bodyMemory() / 100);
    }

    /**
     * The endpoints that need a started server: all but those of its status, console and sessions.
     */
    public static List<Endpoint<?, ?>> endpoints() {
        return Endpoints.all().stream()
                .filter(each -> each.needsToken() || each.equals(ClusterEndpoints.JOIN_CLUSTER))
                .toList();
    }

    /** Accepts calls from now on. */
    public void open(Core core, List<Route> all) {
        var undeclared = new ArrayList<Endpoint<?, ?>>();
        var routes = new HashMap<Endpoint<?, ?>, BoundRoute>();
        for (Route route : all) {
            if ((route.endpoint().needsToken() && route.right().isEmpty())
                    || route.audit().isEmpty()) {
                undeclared.add(route.endpoint());
            }
            BoundRoute other = routes.put(route.endpoint(), new BoundRoute(route));
            assert other == null : route.endpoint() + " has two routes";
        }
        if (!undeclared.isEmpty()) {
            throw new IllegalArgumentException(
                    "Internal error, please report it: these routes declare no privilege, or nothing about the audit log: "
                            + undeclared);
        }
        assert routes.keySet().equals(Set.copyOf(endpoints())) : "an endpoint has no route";
        started.set(Optional.of(new Started(core, routes)));
    }

    /** The sessions of the console. */
    public BrowserSessions sessions() {
        return sessions;
    }

    /** Whether the server has started. */
    public boolean isOpen() {
        return started.get().isPresent();
    }

    public Core core() {
        return started().core();
    }

    private Started started() {
        return started.get()
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.NOT_READY,
                                "The server is starting; try again in a moment",
                                Reason.NOT_BEGUN.with(true)));
    }

    /** Answers a call of one of the {@link #endpoints} on this server. */
    public Reply serve(Endpoint<?, ?> endpoint, HttpCall call) {
        return serve(endpoint, call, _ -> Optional.empty());
    }

    /**
     * The same, unless another member answers.
     *
     * @param elsewhere gets the admitted caller, and can return the answer of that member
     */
    public Reply serve(
            Endpoint<?, ?> endpoint,
            HttpCall call,
            Function<Principal, Optional<Reply>> elsewhere) {
        BoundRoute bound = Objects.requireNonNull(started().routes().get(endpoint));
        Route route = bound.route();
        bound.checkNames(call);
        Optional<Principal> principal = Optional.empty();
        if (endpoint.needsToken()) {
            Principal caller = anyCaller(endpoint, call);
            Route.Right right = route.right().orElseThrow();
            if (right.level() != Privilege.RUN
                    && !(right.exemptsPersons() && caller.kind() == Principal.Kind.PERSON)) {
                if (!caller.credential().memoryOnly()) {
                    Permissions.checkUnlimited(caller);
                }
                core().authorizer().check(caller, right.level(), right.action());
            }
            core().authorizer()
                    .checkListed(
                            caller,
                            endpoint,
                            route.changes() || right.level() == Privilege.ADMINISTER
                                    ? right.action()
                                    : "call " + endpoint);
            principal = Optional.of(MaskedCallers.entering(caller, endpoint));
            call.reserve(route.cost().bytes());
        }
        Optional<Reply> forwarded = principal.flatMap(elsewhere);
        if (forwarded.isPresent()) {
            return forwarded.get();
        }
        var routed = new RouteCall(call, principal);
        Optional<Admission> admission = principal.map(each -> new Admission(core().engine(), each));
        Object request = bound.request(call, admission);
        Supplier<Reply> handler = () -> handle(route, routed, request);
        Supplier<Reply> admitted =
                admission.isEmpty() || Admission.exempts(endpoint)
                        ? handler
                        : () -> admission.get().serve(route, watchdog, handler);
        return endpoint.path().contains("{graph}") ? metered(admitted) : admitted.get();
    }

    /**
     * Runs the parser of a JSON body outside the REST routes, in the caller's turn if it is large.
     *
     * @throws HedgerowException OVERLOADED if that turn does not come
     */
    public <T> T parse(Principal caller, HttpCall call, Supplier<T> parser) {
        return new Admission(core().engine(), caller).parse(call, parser);
    }

    /** Counts a request, and the time of its handler and its stream, as usage of its graph. */
    private Reply metered(Supplier<Reply> handler) {
        UsageCounters.Meter meter = core().graphs().usage().begin();
        return switch (meter.call(handler)) {
            case Reply.Lines(var writer, var headers) ->
                    new Reply.Lines(sink -> meter.run(() -> writer.write(sink)), headers);
            case Reply.Archive(var files, var headers) ->
                    new Reply.Archive(sink -> meter.run(() -> files.accept(sink)), headers);
            case Reply whole -> whole;
        };
    }

    private Reply handle(Route route, RouteCall routed, Object request) {
        HttpCall call = routed.call;
        if (route.changes()) {
            // The body can have been held back, and the request can have waited for its turn.
            var _ = routed.reauthenticate();
        }
        if (route.audit().orElseThrow() instanceof Route.Audit.Announced(var details)) {
            Principal caller = routed.principal();
            core().audit()
                    .announce(
                            caller,
                            route.right().orElseThrow().action(),
                            route.endpoint().path().contains("{graph}")
                                    ? name(caller, call.parameter("graph"))
                                    : "",
                            call.toString(),
                            details.apply(request));
        }
        return route.handler().apply(routed, request);
    }

    /**
     * Authenticates the caller by its bearer token, or by the session of its browser. The call
     * counts for the quotas of the token and the tenant.
     */
    public Principal caller(HttpCall call) {
        return admitted(call, authenticated(call, false));
    }

    /**
     * {@link #caller} that accepts a token which is limited to stored queries, and one for a memory
     * if the endpoint is on its list.
     */
    public Principal anyCaller(Endpoint<?, ?> endpoint, HttpCall call) {
        Principal principal = admitted(call, authenticated(call, true));
        core().authorizer()
                .checkMemoryOnly(
                        principal, RestrictedTokens.isOfMemory(endpoint), "call " + endpoint);
        return principal;
    }

    private String name(Principal caller, String graph) {
        try {
            return GraphId.matches(graph)
                    ? core().authorizer().entry(caller, Privilege.READ, "use a graph", graph).name()
                    : graph;
        } catch (HedgerowException _) {
            // the use case reports it
            return graph;
        }
    }

    private Principal admitted(HttpCall call, Principal principal) {
        charge(call, principal);
        if (call.method().equals("GET") || call.method().equals("DELETE")) {
            call.requireNoFields();
        }
        return principal;
    }

    /** Counts a request on another port for the quotas of its token and its tenant. */
    public void charge(Reservation reservation, Principal principal) {
        watchdog.admit();
        reservation.join(tokens, principal.account());
        reservation.join(tenants, principal.tenant());
    }

    private void charge(HttpCall call, Principal principal) {
        if (call.peer().isPresent()) {
            // The local calls of an MCP tool skip this: their request is admitted, and may hold
            // memory.
            watchdog.admit();
        }
        call.chargeTo(tokens, principal.account());
        call.chargeTo(tenants, principal.tenant());
    }

    /**
     * Checks the bearer token of a call to MCP, and counts the call. A browser's session is not
     * enough.
     *
     * @throws HedgerowException UNAUTHENTICATED, also for the session or JWT of a person
     */
    public Principal authenticate(HttpCall call) {
        String secret = required(call.token());
        Principal principal = core().accessTokens().anyCaller(secret, address(call));
        if (principal.kind() == Principal.Kind.PERSON) {
            throw HedgerowException.of(
                    Failure.UNAUTHENTICATED,
                    AccessTokens.isJwt(secret)
                            ? "This JWT was not issued for MCP: request one with the MCP endpoint's audience"
                            : "An agent cannot use a person's session: run 'hedgerow mcp --as NAME', or give it a token from 'hedgerow token create'");
        }
        charge(call, principal);
        call.reserve(Route.Cost.STATEMENT.bytes());
        return principal;
    }

    private Principal authenticated(HttpCall call, boolean mayBeLimited) {
        Principal principal = core().accessTokens().anyCaller(secret(call), address(call));
        if (principal.kind() == Principal.Kind.AGENT && !isOfFleet(call)) {
            throw AccessTokens.onlyForMcp();
        }
        if (!mayBeLimited) {
            Permissions.checkUnlimited(principal);
        }
        return principal;
    }

    /** Whether a server has made the call, for one that it has authenticated. */
    private boolean isOfFleet(HttpCall call) {
        call.header(TICKET).ifPresent(core().locator().link()::authenticate);
        return call.peer().isEmpty() || call.header(TICKET).isPresent();
    }

    private String address(HttpCall call) {
        return call.header(CLIENT).filter(_ -> isOfFleet(call)).or(call::peer).orElse("");
    }

    /** The bearer token of a call, or that of its session. */
    public String secret(HttpCall call) {
        return required(call.token().or(() -> sessions.secret(call)));
    }

    private static String required(Optional<String> token) {
        return token.orElseThrow(() ->
                HedgerowException.of(
                        Failure.UNAUTHENTICATED,
                        "The request has no bearer token. Sign in with 'hedgerow auth login', or send the administrator token from the file 'token' in the server's data directory (in a fleet, the control cell's)"));
    }

    private final class RouteCall implements Call {

        private final HttpCall call;
        private final Optional<Principal> principal;

        RouteCall(HttpCall call, Optional<Principal> principal) {
            this.call = call;
            this.principal = principal;
        }

        @Override
        public Principal principal() {
            return principal.orElseThrow();
        }

        @Override
        public Principal reauthenticate() {
            try (var now = core().store().snapshot()) {
                core().accessTokens().requireValid(now, principal());
            }
            return principal();
        }

        @Override
        public BooleanSupplier validity() {
            Principal caller = principal();
            AccessTokens holders = core().accessTokens();
            return () -> holders.isValid(caller);
        }

        @Override
        public Optional<String> key() {
            return call.key();
        }

        @Override
        public boolean isFromConsole() {
            return call.isFromConsole();
        }

        @Override
        public boolean accepts(String mediaType) {
            return call.accepts(mediaType);
        }

        @Override
        public boolean sends(String mediaType) {
            return call.sends(mediaType);
        }

        @Override
        public <T> T body(Class<T> type) {
            return call.body(type);
        }

        @Override
        public byte[] bytes() {
            return call.bytes();
        }

        @Override
        public InputStream stream() {
            return call.stream();
        }

        @Override
        public Form form(String filePart) {
            return call.form(filePart);
        }
    }
}
