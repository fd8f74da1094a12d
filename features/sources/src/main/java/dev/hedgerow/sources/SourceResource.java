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
import dev.hedgerow.connectors.SourceSchema;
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
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.sources.SourcePlanner.Mode;
import dev.hedgerow.sources.SourcePlanner.Policy;
import dev.hedgerow.sources.SourcePlanner.Proposal;
import dev.hedgerow.sources.SourcePlanner.Upstream;
import dev.hedgerow.sources.SourceStore.Fault;
import dev.hedgerow.sources.SourceStore.Period;
import dev.hedgerow.sources.clone.Clones;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

    /** A source is stale while a snapshot is pending, and behind while its log is late. */
    private enum State {
        FRESH,
        STALE,
        BEHIND,
        PAUSED
    }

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
        MIGRATE
    }

    private final Core core;
    private final Authorizer authorizer;
    private final IdempotentExecutor once;
    private final RefreshSource refresh;
    private final SourceContext context;
    private final SourcePlanner planner;

    SourceResource(Core core, RefreshSource refresh) {
        this.core = core;
        this.authorizer = core.authorizer();
        this.once = core.once();
        this.refresh = refresh;
        this.context = refresh.context();
        this.planner = new SourcePlanner(context);
        core.actions()
                .add(
                        "refresh",
                        refresh,
                        (principal, graph, branch) -> {
                            Actions.requireMain("refresh", branch);
                            String id =
                                    steered(principal, graph, Privilege.ADMINISTER).id().value();
                            var _ =
                                    context.read(now ->
                                            SourceStore.require(SourceStore.SETTINGS, now, id));
                            return new RefreshSource.Request(id, false);
                        });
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
                                                + request.body().allowProtected().orElse(false)),
                Route.of(SourceEndpoints.CHANGE_SOURCE, this::change)
                        .needs(Privilege.WRITE, CHANGE_SOURCE)
                        .announced(ChangeSourceRequest.class, request -> request.body().action()),
                Route.of(SourceEndpoints.REMOVE_SOURCE, this::remove)
                        .needs(Privilege.ADMINISTER, "remove a source"));
    }

    private Source.Plan plan(Call call, Source.Upstream body) {
        Proposal proposal = plan(call.principal(), upstream(body));
        return new Source.Plan(
                ResponseFormats.word(proposal.mode()),
                Mappings.toJson(proposal.plan().tables()),
                proposal.schema(),
                proposal.plan().notes(),
                proposal.plan().problems());
    }

    /** Reads the catalog, and proposes a mapping or completes one. Changes nothing. */
    private Proposal plan(Principal principal, Upstream upstream) {
        // Tables and the operator's directories belong to no graph.
        authorizer.checkTenant(principal, Privilege.ADMINISTER, ADD_SOURCE);
        if (SourceContext.isTable(upstream.address())) {
            authorizer.checkOperator(principal, Privilege.ADMINISTER, "follow a table");
        }
        return planner.plan(principal, upstream);
    }

    private static Upstream upstream(Source.Upstream body) {
        return new Upstream(
                body.address(),
                body.password().orElse(""),
                body.mode().map(word -> choice("mode", word, Mode.values())),
                body.tables().orElse(List.of()),
                body.mapping().map(Mappings::parse),
                body.where().map(each -> new Database.Tenant(each.column(), each.value())));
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
     * @throws HedgerowException ALREADY_EXISTS; SCHEMA_INVALID with the problems of the plan
     */
    private Source add(Call call, AddSourceRequest request) {
        Principal principal = call.principal();
        Upstream upstream = upstream(request.body().upstream());
        Policy policy = policy(request.body());
        Graph open = authorizer.graph(principal, Privilege.ADMINISTER, ADD_SOURCE, request.graph());
        require(
                !policy.quiet().isNegative()
                        && policy.quiet().compareTo(policy.limit()) <= 0
                        && policy.limit().compareTo(LIMIT_MAX) <= 0,
                "A source's quiet period (quietMs) must be between 0 and its maximum delay (limitMs), which must be at most 7 days");
        require(
                !open.schema(Branch.MAIN).isOpen(),
                ("A source needs a typed graph, but %s is open: create one with the schema 'typed', or"
                                + " give 'hedgerow source add' a new graph name")
                        .formatted(request.graph()));
        var addition = new Addition(context, open, upstream, policy, plan(principal, upstream));
        String id = open.id().value();
        String act =
                "add source %s %s"
                        .formatted(
                                id,
                                HexFormat.of().formatHex(Digests.sha256(upstream + " " + policy)));
        var _ =
                once.of(new GraphId(id))
                        .execute(
                                call,
                                act,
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

    private static Policy policy(Source.AddSource body) {
        long quiet = body.quietMs().orElse(Math.min(QUIET_MS, body.limitMs().orElse(LIMIT_MS)));
        return new Policy(
                Duration.ofMillis(quiet),
                Duration.ofMillis(body.limitMs().orElse(Math.max(quiet, LIMIT_MS))),
                body.allowProtected().orElse(false),
                body.replace().orElse(false));
    }

    private Source show(Principal principal, String graph) {
        Graph open = authorizer.graph(principal, Privilege.READ, READ_SOURCES, graph);
        return context.read(now -> view(now, open.entry(), true));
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
        List<Source> page =
                context.read(now ->
                        withSource(now, only)
                                .map(GraphId::new)
                                .filter(graphId -> authorizer.includes(principal, graphId))
                                .map(id -> core.graphs().entry(now, id))
                                .filter(each ->
                                        each.tenant().equals(principal.tenant())
                                                && each.name()
                                                                .compareTo(
                                                                        request.page()
                                                                                .after()
                                                                                .orElse(""))
                                                        > 0)
                                .sorted(Comparator.comparing(Graph.CatalogEntry::name))
                                .limit(request.page().limit())
                                .map(each -> view(now, each, false))
                                .toList());
        return new Source.Page(page, request.page().next(page, Source::graph));
    }

    private Stream<String> withSource(Reader now, Optional<Set<String>> among) {
        return among.map(Set::stream)
                .orElseGet(() ->
                        Stream.concat(
                                SourceStore.SETTINGS.all(now).keySet().stream(),
                                Clones.ids(now).stream()))
                .filter(id ->
                        SourceStore.SETTINGS.find(now, id).isPresent()
                                || (Clones.isClone(now, id)
                                        && core.graphs().find(new GraphId(id)).isPresent()));
    }

    /** A source as it is now. It has no password. */
    private Source view(Reader now, Graph.CatalogEntry graph, boolean withMapping) {
        String id = graph.id().value();
        if (Clones.isClone(now, id)) {
            return Clones.view(now, core.graphs().peek(graph));
        }
        SourceStore.Settings settings = SourceStore.require(SourceStore.SETTINGS, now, id);
        SourceStore.Definition definition = SourceStore.require(SourceStore.DEFINITION, now, id);
        Optional<String> position =
                Optional.of(SourceStore.require(SourceStore.CHECKPOINT, now, id).position())
                        .filter(each -> each > 0)
                        .map(each -> Rebuild.position(settings, each));
        Optional<Period> behind = SourceLag.of(now, id, settings, core.store().time());
        List<Operation> latest =
                core.operations()
                        .history(now, RefreshSource.target(id), Page.Request.first(1))
                        .items();
        List<Period> history =
                SourceStore.HISTORY
                        .find(now, id)
                        .map(SourceStore.Periods::periods)
                        .orElse(List.of());
        return new Source(
                graph.name(),
                settings.address(),
                ResponseFormats.word(settings.slot().isPresent() ? Mode.FOLLOW : Mode.REFRESH),
                ResponseFormats.word(state(now, id, behind.isPresent())),
                behind.map(SourceResource::view),
                settings.tenant().map(each -> new Source.Filter(each.column(), each.value())),
                settings.quiet().toMillis(),
                settings.limit().toMillis(),
                settings.allowProtected(),
                settings.slot()
                        .map(slot -> new Source.Log(slot, position, retainedBytes(now, slot))),
                SourceStore.FAULT.find(now, id).map(SourceResource::view),
                latest.stream().findFirst().map(each -> each.id().value()),
                List.copyOf(SourceSchema.parse(definition.schema()).names().keySet()),
                definition.notes(),
                SourceStore.skipped(now, id).stream().sorted().toList(),
                history.stream().map(SourceResource::view).toList(),
                withMapping ? Optional.of(Mappings.toJson(definition.tables())) : Optional.empty());
    }

    private static Source.Fault view(Fault fault) {
        return new Source.Fault(
                ResponseFormats.time(fault.time()),
                fault.code().code(),
                fault.message(),
                fault.rows());
    }

    private static Source.Period view(Period period) {
        return new Source.Period(
                ResponseFormats.time(period.from()),
                period.to().map(ResponseFormats::time),
                period.reason());
    }

    private static long retainedBytes(Reader now, String slot) {
        return SourceStore.HEARTBEAT
                .find(now, slot)
                .map(SourceStore.Heartbeat::retainedBytes)
                .orElse(0L);
    }

    private static State state(Reader now, String id, boolean isBehind) {
        if (SourceStore.PAUSE.find(now, id).isPresent()) {
            return State.PAUSED;
        }
        return SourceStore.isStale(now, id) ? State.STALE : isBehind ? State.BEHIND : State.FRESH;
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
        SourceStore.Settings settings = SourceStore.require(SourceStore.SETTINGS, tx, id);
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
                SourceStore.PAUSE.put(tx, id, pause.orElse(new SourceStore.Pause(now, false)));
                var _ =
                        core.operations()
                                .cancelAll(tx, RefreshSource.target(id), principal.actor());
                return;
            }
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
                                    var _ = SourceStore.require(SourceStore.SETTINGS, tx, id);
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
