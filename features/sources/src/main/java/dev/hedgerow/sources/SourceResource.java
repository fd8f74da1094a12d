package dev.hedgerow.sources;

import static dev.hedgerow.sources.SourcePlanner.require;

import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Source;
import dev.hedgerow.api.SourceEndpoints;
import dev.hedgerow.api.SourceEndpoints.AddSourceRequest;
import dev.hedgerow.api.SourceEndpoints.ChangeSourceRequest;
import dev.hedgerow.api.SourceEndpoints.ListSourcesRequest;
import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.Mappings;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.operation.Actions;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.IdempotentExecutor;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.GraphPattern;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.sources.SourcePlanner.Mode;
import dev.hedgerow.sources.SourcePlanner.Policy;
import dev.hedgerow.sources.SourcePlanner.Proposal;
import dev.hedgerow.sources.SourcePlanner.Upstream;
import dev.hedgerow.sources.clone.Clones;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Gives graphs a source, and steers it. Readers of a graph see its source, writers touch it, and
 * the rest is for administrators.
 */
final class SourceResource {
    private static final String ADD_SOURCE = "add a source";
    private static final String CHANGE_SOURCE = "change a source";
    private static final String READ_SOURCES = "read sources";

    private static final long QUIET_MS = 5_000;
    private static final long LIMIT_MS = 60_000;
    private static final Duration LIMIT_MAX = Duration.ofDays(7);

    /** What a user can do with a source. */
    private enum Action {
        /** Says that the source has changed. */
        TOUCH,
        PAUSE,
        RESUME,
        /** Resumes without the rows that the last failure names. */
        SKIP,
        /** Takes a new snapshot, with the rows that were skipped. */
        REBUILD,
        /** Takes a new snapshot that may drop and convert properties. */
        MIGRATE,
        /** Takes the snapshot that the last failure asks about. */
        CONFIRM,
        /** Takes a new snapshot, and reports in what the graph differed from it. */
        VERIFY
    }

    private final Core core;
    private final Authorizer authorizer;
    private final IdempotentExecutor once;
    private final RefreshSource refresh;
    private final SourceContext context;
    private final SourcePlanner planner;
    private final SourceViews views;
    private final Passwords passwords;

    SourceResource(Core core, RefreshSource refresh) {
        this.core = core;
        this.authorizer = core.authorizer();
        this.once = core.once();
        this.refresh = refresh;
        this.context = refresh.context();
        this.planner = new SourcePlanner(context);
        this.views = new SourceViews(context);
        this.passwords = new Passwords(context);
        core.actions()
                .add(
                        "refresh",
                        refresh,
                        (principal, graph, branch) -> request("refresh", principal, graph, branch));
        core.actions()
                .add(
                        "verify",
                        new VerifySource(refresh),
                        (principal, graph, branch) -> request("verify", principal, graph, branch));
    }

    SourcePlanner planner() {
        return planner;
    }

    List<Route> routes() {
        return List.of(
                Route.of(SourceEndpoints.LIST_SOURCES, this::list),
                Route.of(SourceEndpoints.PLAN_SOURCE, this::plan)
                        .needs(Privilege.ADMINISTER, ADD_SOURCE),
                Route.of(
                        SourceEndpoints.SHOW_SOURCE,
                        (call, request) -> show(call.principal(), request.graph())),
                Route.of(SourceEndpoints.ADD_SOURCE, this::add)
                        .needs(Privilege.ADMINISTER, ADD_SOURCE)
                        .announced(
                                AddSourceRequest.class,
                                request ->
                                        "allow protected "
                                                + request.body().allowProtected().orElse(false)
                                                + (request.body().confirm().orElse(false)
                                                        ? ", confirmed"
                                                        : "")),
                Route.of(SourceEndpoints.CHANGE_SOURCE_PASSWORD, this::changePassword)
                        .needs(Privilege.ADMINISTER, CHANGE_SOURCE)
                        .announced(Source.ChangePassword.class, _ -> "password"),
                Route.of(SourceEndpoints.CHANGE_SOURCE, this::change)
                        .needs(Privilege.WRITE, CHANGE_SOURCE)
                        .announced(ChangeSourceRequest.class, request -> request.body().action()),
                Route.of(SourceEndpoints.REMOVE_SOURCE, this::remove)
                        .needs(Privilege.ADMINISTER, "remove a source"));
    }

    private RefreshSource.Request request(
            String action, Principal principal, String graph, String branch) {
        Actions.requireMain(action, branch);
        String id = steered(principal, graph, Privilege.ADMINISTER).id().value();
        var _ = context.read(now -> settings(now, id));
        return new RefreshSource.Request(id, false);
    }

    private static SourceStore.Settings settings(Reader reader, String id) {
        SourceStore.lost(reader, id)
                .ifPresent(lost -> {
                    throw HedgerowException.of(
                            Failure.WRONG_STATE,
                            "Cannot change the source: " + LostSource.reason(lost));
                });
        return SourceStore.require(SourceStore.SETTINGS, reader, id);
    }

    private Source.Plan plan(Call call, Source.Upstream body) {
        Principal principal = call.principal();
        Proposal proposal =
                planner.plan(
                        principal,
                        upstream(principal, body, Optional.empty(), false),
                        Optional.empty());
        return new Source.Plan(
                ResponseFormats.word(proposal.mode()),
                Mappings.toJson(proposal.plan().tables()),
                proposal.schema(),
                Stream.concat(proposal.plan().notes().stream(), proposal.warnings().stream())
                        .toList(),
                proposal.plan().problems());
    }

    /**
     * Completes a request with the password of its connection, and with what a replacement keeps.
     */
    Upstream upstream(
            Principal principal,
            Source.Upstream body,
            Optional<SourceStore.Settings> replaced,
            boolean allRows) {
        // Tables and the operator's directories belong to no graph.
        authorizer.checkTenant(principal, Privilege.ADMINISTER, ADD_SOURCE);
        String address = body.address();
        if (SourceContext.isTable(address)) {
            authorizer.checkOperator(principal, Privilege.ADMINISTER, "follow a table");
        }
        require(
                !allRows || body.where().isEmpty(),
                "Specify either a filter (--where) or all rows (--all-rows), not both");
        return new Upstream(
                address,
                body.password()
                        .orElseGet(() ->
                                context.read(
                                        now -> passwords.known(now, principal.tenant(), address))),
                body.mode()
                        .map(word -> choice("mode", word, Mode.values()))
                        .or(() ->
                                replaced.filter(each -> each.address().equals(address))
                                        .map(SourceStore.Settings::mode)),
                body.tables().orElse(List.of()),
                body.mapping().map(Mappings::parse),
                body.where()
                        .map(each -> new Database.Tenant(each.column(), each.value()))
                        .or(() ->
                                replaced.filter(_ -> !allRows)
                                        .flatMap(SourceStore.Settings::tenant)));
    }

    /** Signs in with the new password first, so that a mistake stops no source. */
    private Source.Connection changePassword(Call call, Source.ChangePassword body) {
        Principal principal = call.principal();
        authorizer.checkTenant(principal, Privilege.ADMINISTER, CHANGE_SOURCE);
        SourcePlanner.requireShort(body.address(), body.password());
        require(
                Passwords.isNeeded(body.address()),
                "Only postgresql:// and jdbc: sources have a password");
        Map<String, SourceStore.Settings> sources =
                context.read(now -> passwords.sources(now, principal.tenant(), body.address()));
        String address =
                sources.values().stream()
                        .map(SourceStore.Settings::address)
                        .findFirst()
                        .orElseThrow(() ->
                                HedgerowException.of(
                                        Failure.NOT_FOUND,
                                        "No source has this address: 'hedgerow source list' shows the addresses"));
        context.connector(address, body.password()).open().close();
        String sealed = context.seal(body.password());
        var graphs = new TreeSet<String>();
        var _ =
                once.execute(
                        principal,
                        Optional.empty(),
                        "",
                        tx -> {
                            graphs.clear();
                            passwords
                                    .change(tx, principal.tenant(), address, sealed)
                                    .keySet()
                                    .forEach(id ->
                                            graphs.add(
                                                    core.graphs()
                                                            .entry(tx, new GraphId(id))
                                                            .name()));
                            return "";
                        });
        return new Source.Connection(Passwords.connection(address), List.copyOf(graphs));
    }

    private static <E extends Enum<E>> E choice(String field, String word, E[] values) {
        List<String> words = Arrays.stream(values).map(ResponseFormats::word).toList();
        if (!words.contains(word)) {
            throw Call.invalid("'%s' must be one of %s, got '%.64s'".formatted(field, words, word));
        }
        return values[words.indexOf(word)];
    }

    /**
     * Gives a typed graph a source. The sensor starts its first load.
     *
     * @throws HedgerowException ALREADY_EXISTS; CONFIRMATION_REQUIRED; SCHEMA_INVALID with the
     *     problems of the plan
     */
    private Source add(Call call, AddSourceRequest request) {
        Principal principal = call.principal();
        Source.AddSource body = request.body();
        Graph open = authorizer.graph(principal, Privilege.ADMINISTER, ADD_SOURCE, request.graph());
        String id = open.id().value();
        Optional<SourceStore.Latest> replaced =
                context.read(now -> SourceStore.latest(now, id))
                        .filter(_ -> body.replace().orElse(false));
        Optional<SourceStore.Settings> before = replaced.map(SourceStore.Latest::settings);
        Upstream upstream =
                upstream(principal, body.upstream(), before, body.allRows().orElse(false));
        Policy policy = policy(body);
        require(
                !open.schema(Branch.MAIN).isOpen(),
                ("A source needs a typed graph, but %s is open: create one with the schema 'typed', or"
                                + " give 'hedgerow source add' a new graph name")
                        .formatted(request.graph()));
        var addition =
                new Addition(
                        context,
                        open,
                        upstream,
                        policy,
                        planner.plan(
                                principal, upstream, replaced.map(SourceStore.Latest::selection)),
                        policy.replace());
        var _ =
                once.of(new GraphId(id))
                        .execute(
                                call,
                                requestIdentity(id, body, policy),
                                tx -> {
                                    var _ =
                                            authorizer.graph(
                                                    tx,
                                                    principal,
                                                    Privilege.ADMINISTER,
                                                    ADD_SOURCE,
                                                    id);
                                    var _ =
                                            core.operations()
                                                    .cancelAll(
                                                            tx,
                                                            RefreshSource.target(id),
                                                            principal.actor());
                                    require(
                                            !Clones.isClone(tx, id),
                                            "A clone cannot have another source: remove its source first");
                                    addition.store(tx);
                                    return id;
                                });
        return show(principal, id);
    }

    /**
     * Identifies a request for its idempotency key. It uses the request alone, because the first
     * execution changes what a replacement keeps.
     */
    private static String requestIdentity(String id, Source.AddSource body, Policy policy) {
        Source.Upstream from = body.upstream();
        String request =
                List.of(
                                from.address(),
                                from.mode(),
                                from.tables(),
                                from.mapping(),
                                from.where(),
                                policy)
                        .toString();
        return "add source %s %s".formatted(id, HexFormat.of().formatHex(Digests.sha256(request)));
    }

    static Policy policy(Source.AddSource body) {
        long quiet = body.quietMs().orElse(Math.min(QUIET_MS, body.limitMs().orElse(LIMIT_MS)));
        long limit = body.limitMs().orElse(Math.max(quiet, LIMIT_MS));
        require(
                0 <= quiet && quiet <= limit && limit <= LIMIT_MAX.toMillis(),
                "A source's quiet period (quietMs) must be between 0 and its maximum delay (limitMs), which must be at most 7 days");
        return new Policy(
                Duration.ofMillis(quiet),
                Duration.ofMillis(limit),
                body.allowProtected().orElse(false),
                body.replace().orElse(false),
                body.allRows().orElse(false),
                body.confirm().orElse(false));
    }

    private Source show(Principal principal, String graph) {
        Graph open = authorizer.graph(principal, Privilege.READ, READ_SOURCES, graph);
        return context.read(now -> views.of(now, open.entry(), true));
    }

    /** The sources of the caller's graphs, by the name of the graph. */
    private Source.Page list(Call call, ListSourcesRequest request) {
        Principal principal = call.principal();
        Optional<String> graph = Parameters.nonEmpty(request.graph());
        authorizer.check(principal, Privilege.READ, READ_SOURCES);
        Optional<Set<String>> only =
                graph.map(name ->
                        Set.of(
                                authorizer
                                        .graph(principal, Privilege.READ, READ_SOURCES, name)
                                        .id()
                                        .value()));
        var pattern = new GraphPattern(request.match().orElse("*"));
        List<Source> page =
                context.read(now ->
                        withSource(now, only)
                                .map(GraphId::new)
                                .filter(graphId -> authorizer.includes(principal, graphId))
                                .map(id -> core.graphs().entry(now, id))
                                .filter(each ->
                                        each.tenant().equals(principal.tenant())
                                                && pattern.matches(each.name())
                                                && each.name()
                                                                .compareTo(
                                                                        request.page()
                                                                                .after()
                                                                                .orElse(""))
                                                        > 0)
                                .sorted(Comparator.comparing(CatalogEntry::name))
                                .limit(request.page().limit())
                                .map(each -> views.of(now, each, false))
                                .toList());
        return new Source.Page(page, request.page().next(page, Source::graph));
    }

    private Stream<String> withSource(Reader now, Optional<Set<String>> among) {
        return among.map(Set::stream)
                .orElseGet(() ->
                        Stream.of(
                                        SourceStore.SETTINGS.all(now).keySet(),
                                        SourceStore.LOST.all(now).keySet(),
                                        Clones.ids(now))
                                .flatMap(Collection::stream))
                .filter(id ->
                        SourceStore.SETTINGS.find(now, id).isPresent()
                                || ((Clones.isClone(now, id)
                                                || SourceStore.lost(now, id).isPresent())
                                        && core.graphs().find(new GraphId(id)).isPresent()));
    }

    /** Returns at once; a snapshot that the action asks for is pending. */
    private Source change(Call call, ChangeSourceRequest request) {
        Principal principal = call.principal();
        Action action = choice("action", request.body().action(), Action.values());
        String id =
                steered(
                                principal,
                                request.graph(),
                                action == Action.TOUCH ? Privilege.WRITE : Privilege.ADMINISTER)
                        .id()
                        .value();
        var _ =
                once.of(new GraphId(id))
                        .execute(
                                call,
                                "%s source %s".formatted(action, id),
                                tx -> {
                                    act(tx, principal, id, action);
                                    return id;
                                });
        return show(principal, id);
    }

    private Graph steered(Principal principal, String graph, Privilege needed) {
        return authorizer.branch(principal, needed, CHANGE_SOURCE, graph, Branch.MAIN);
    }

    private void act(Transaction tx, Principal principal, String id, Action action) {
        if (Clones.isClone(tx, id)) {
            require(
                    action == Action.PAUSE || action == Action.RESUME,
                    "A clone can only be paused and resumed: use 'hedgerow pull'");
            Clones.pause(
                    tx,
                    new GraphId(id),
                    Optional.of(ResponseFormats.time(core.store().time()))
                            .filter(_ -> action == Action.PAUSE));
            return;
        }
        SourceStore.Settings settings = settings(tx, id);
        Optional<SourceStore.Pause> pause = SourceStore.PAUSE.find(tx, id);
        boolean hasFailed = pause.filter(SourceStore.Pause::isFailure).isPresent();
        Instant now = core.store().time();
        switch (action) {
            case TOUCH -> {
                require(
                        settings.slot().isEmpty(),
                        "Cannot touch a followed source, which updates continuously; use 'rebuild' to take a new snapshot");
                SourceStore.raiseDemand(tx, id, "it was touched", now, settings.quiet());
                return;
            }
            case PAUSE -> {
                SourceStore.PAUSE.put(
                        tx,
                        id,
                        new SourceStore.Pause(
                                pause.map(SourceStore.Pause::since).orElse(now),
                                hasFailed,
                                Optional.empty()));
                var _ =
                        core.operations()
                                .cancelAll(tx, RefreshSource.target(id), principal.actor());
                return;
            }
            case VERIFY -> {
                SourceStore.verify(tx, id, now);
                SourceStore.REBUILDS.delete(tx, id);
                return;
            }
            case CONFIRM -> confirm(tx, id, hasFailed);
            case SKIP ->
                    SourceStore.skip(
                            tx, id, hasFailed && !SourceContext.isFiles(settings.address()));
            case REBUILD -> SourceStore.SKIPPED.delete(tx, id);
            case MIGRATE ->
                    SourceStore.DEFINITION.put(
                            tx,
                            id,
                            SourceStore.require(SourceStore.DEFINITION, tx, id).migrating());
            case RESUME -> {}
        }
        SourceStore.resume(tx, id);
        // The log still has a row that was corrected later.
        if (action != Action.RESUME || hasFailed) {
            SourceStore.raiseDemand(tx, id, "a rebuild was requested", now, Duration.ZERO);
        }
    }

    private static void confirm(Transaction tx, String id, boolean hasFailed) {
        boolean isAsked =
                hasFailed
                        && SourceStore.require(SourceStore.FAULT, tx, id).code()
                                == Failure.CONFIRMATION_REQUIRED;
        SourceStore.Doubt doubt =
                SourceStore.DOUBT
                        .find(tx, id)
                        .filter(_ -> isAsked)
                        .orElseThrow(() ->
                                HedgerowException.of(
                                        Failure.WRONG_STATE,
                                        "There is nothing to confirm: this source is not waiting for a confirmation"));
        SourceStore.DOUBT.put(
                tx,
                id,
                new SourceStore.Doubt(
                        doubt.database(), doubt.isAnother(), doubt.annotations(), true));
    }

    /**
     * The rows stay, and other writers can change them. The last source of a feed takes its
     * replication slot with it.
     */
    private Source.Removed remove(Call call, OfGraph request) {
        Principal principal = call.principal();
        Graph open = steered(principal, request.graph(), Privilege.ADMINISTER);
        String id = open.id().value();
        String branch =
                once.execute(
                                call,
                                "remove source " + id,
                                tx -> {
                                    if (Clones.isClone(tx, id)) {
                                        Clones.detach(tx, open.id());
                                        return "";
                                    }
                                    if (SourceStore.lost(tx, id).isEmpty()) {
                                        var _ = SourceStore.require(SourceStore.SETTINGS, tx, id);
                                    }
                                    SourceStore.recordLostSource(
                                            tx, id, id, Optional.empty(), context.now());
                                    var _ =
                                            core.operations()
                                                    .cancelAll(
                                                            tx,
                                                            RefreshSource.target(id),
                                                            principal.actor());
                                    return SourceStore.remove(tx, open.id()).orElse("");
                                })
                        .text();
        if (!branch.isEmpty()) {
            refresh.deleteBranch(open, branch);
        }
        return new Source.Removed(request.graph());
    }
}
