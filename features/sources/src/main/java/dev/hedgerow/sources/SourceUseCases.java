package dev.hedgerow.sources;

import static dev.hedgerow.sources.SourcePlanner.require;

import dev.hedgerow.api.Source;
import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.Mappings;
import dev.hedgerow.connectors.SourcePlan;
import dev.hedgerow.connectors.SourceSchema;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.core.Actions;
import dev.hedgerow.core.Authorizer;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.Digests;
import dev.hedgerow.core.IdempotentExecutor;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.ResponseFormats;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Gives graphs a source, and steers it. Readers of a graph see its source, writers touch it, and
 * the rest is for administrators.
 */
final class SourceUseCases {
    private static final Duration LIMIT_MAX = Duration.ofDays(7);

    /** How changes arrive. */
    public enum Mode {
        FOLLOW,
        REFRESH
    }

    /** A source is stale while a snapshot is pending, and behind while its log is late. */
    private enum State {
        FRESH,
        STALE,
        BEHIND,
        PAUSED
    }

    /** What a user can do with a source. */
    public enum Action {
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

    /**
     * What to read.
     *
     * @param mode if empty, it is followed where that is possible
     * @param tables patterns, if there is no mapping
     */
    public record Upstream(
            String address,
            String password,
            Optional<Mode> mode,
            List<String> tables,
            Optional<List<TableMap>> mapping,
            Optional<Database.Tenant> tenant) {
        @Override
        public String toString() {
            return List.of(address, mode, tables, mapping, tenant).toString();
        }
    }

    /**
     * @param quiet without further changes, before a refresh or promotion
     * @param limit after which they start in any case
     * @param replace whether the graph may have a source, or its types, already
     */
    public record Policy(Duration quiet, Duration limit, boolean allowProtected, boolean replace) {}

    /**
     * @param schema empty if the plan has problems
     */
    public record Proposal(Mode mode, SourcePlan plan, Optional<String> schema) {}

    /**
     * @param rows that break a rule, by table and key
     */
    public record Fault(Instant time, Failure code, String message, List<Violation> rows) {}

    /**
     * A time in which main was behind its source.
     *
     * @param to empty while it lasts
     * @param isOverdue whether it has outlasted the limit
     */
    public record Period(Instant from, Optional<Instant> to, String reason, boolean isOverdue) {}

    private final Core core;
    private final Authorizer authorizer;
    private final IdempotentExecutor once;
    private final RefreshSource refresh;
    private final SourceContext context;
    private final SourcePlanner planner;

    SourceUseCases(
            Core core,
            Authorizer authorizer,
            IdempotentExecutor once,
            RefreshSource refresh,
            Actions actions) {
        this.core = core;
        this.authorizer = authorizer;
        this.once = once;
        this.refresh = refresh;
        this.context = refresh.context();
        this.planner = new SourcePlanner(context);
        actions.add(
                "refresh",
                refresh,
                (principal, graph, branch) -> {
                    Actions.requireMain("refresh", branch);
                    String id = steered(principal, graph, Privilege.ADMINISTER).id().value();
                    var _ = context.read(now -> SourceStore.require(SourceStore.SETTINGS, now, id));
                    return new RefreshSource.Request(id, false);
                });
    }

    /** Reads the catalog, and proposes a mapping or completes one. Changes nothing. */
    public Proposal plan(Principal principal, Upstream upstream) {
        // tables and the operator's directories belong to no graph
        authorizer.checkTenant(principal, Privilege.ADMINISTER, "add a source");
        if (SourceContext.isTable(upstream.address())) {
            authorizer.checkOperator(principal, Privilege.ADMINISTER, "follow a table");
        }
        return planner.plan(principal, upstream);
    }

    /**
     * Gives a typed graph a source. The sensor starts its first load.
     *
     * @throws HedgerowException ALREADY_EXISTS; SCHEMA_INVALID with the problems of the plan
     */
    public Source add(
            Principal principal,
            String graph,
            Upstream upstream,
            Policy policy,
            Optional<String> key) {
        Graph open = authorizer.graph(principal, Privilege.ADMINISTER, "add a source", graph);
        require(
                !policy.quiet().isNegative()
                        && policy.quiet().compareTo(policy.limit()) <= 0
                        && policy.limit().compareTo(LIMIT_MAX) <= 0,
                "Expected 0 <= quiet time <= limit <= 7 days");
        require(
                !open.schema(Branch.MAIN).isOpen(),
                "A source needs a typed graph, and %s is open: create one with the schema 'typed', as 'hedgerow source add' does for a new name"
                        .formatted(graph));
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
                                principal,
                                key,
                                act,
                                tx -> {
                                    var _ =
                                            authorizer.graph(
                                                    tx,
                                                    principal,
                                                    Privilege.ADMINISTER,
                                                    "add a source",
                                                    id);
                                    var _ =
                                            core.operations()
                                                    .cancelAll(
                                                            tx,
                                                            RefreshSource.target(id),
                                                            principal.actor());
                                    addition.store(tx);
                                    return id;
                                });
        return show(principal, id);
    }

    /**
     * @throws HedgerowException NOT_FOUND if the graph has no source
     */
    public Source show(Principal principal, String graph) {
        Graph open = authorizer.graph(principal, Privilege.READ, "read sources", graph);
        return context.read(now -> view(now, open.entry(), true));
    }

    /** The sources of the caller's graphs, by the name of the graph. */
    public List<Source> list(
            Principal principal, Optional<String> graph, Optional<String> after, int limit) {
        authorizer.check(principal, Privilege.READ, "read sources");
        Optional<Set<String>> only =
                graph.map(name ->
                        Set.of(
                                authorizer
                                        .graph(principal, Privilege.READ, "read sources", name)
                                        .id()
                                        .value()));
        return context.read(now ->
                only.orElseGet(() -> SourceStore.SETTINGS.all(now).keySet()).stream()
                        .filter(id -> SourceStore.SETTINGS.find(now, id).isPresent())
                        .map(GraphId::new)
                        .filter(graphId -> authorizer.includes(principal, graphId))
                        .map(id -> core.graphs().entry(now, id))
                        .filter(each ->
                                each.tenant().equals(principal.tenant())
                                        && each.name().compareTo(after.orElse("")) > 0)
                        .sorted(Comparator.comparing(Graph.CatalogEntry::name))
                        .limit(limit)
                        .map(each -> view(now, each, false))
                        .toList());
    }

    /** A source as it is now. It has no password. */
    private Source view(Reader now, Graph.CatalogEntry graph, boolean withMapping) {
        String id = graph.id().value();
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
                behind.map(SourceUseCases::view),
                settings.tenant().map(each -> new Source.Tenant(each.column(), each.value())),
                settings.quiet().toMillis(),
                settings.limit().toMillis(),
                settings.allowProtected(),
                settings.slot()
                        .map(slot -> new Source.Log(slot, position, retainedBytes(now, slot))),
                SourceStore.FAULT.find(now, id).map(SourceUseCases::view),
                latest.stream().findFirst().map(each -> each.id().value()),
                List.copyOf(SourceSchema.parse(definition.schema()).names().keySet()),
                definition.notes(),
                SourceStore.skipped(now, id).stream().sorted().toList(),
                history.stream().map(SourceUseCases::view).toList(),
                withMapping ? Optional.of(Mappings.toJson(definition.tables())) : Optional.empty());
    }

    private static long retainedBytes(Reader now, String slot) {
        return SourceStore.HEARTBEAT
                .find(now, slot)
                .map(SourceStore.Heartbeat::retainedBytes)
                .orElse(0L);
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

    private static State state(Reader now, String id, boolean isBehind) {
        if (SourceStore.PAUSE.find(now, id).isPresent()) {
            return State.PAUSED;
        }
        return SourceStore.isStale(now, id) ? State.STALE : isBehind ? State.BEHIND : State.FRESH;
    }

    /** Returns at once; a snapshot that the action asks for is pending. */
    public Source act(Principal principal, String graph, Action action, Optional<String> key) {
        String id =
                steered(
                                principal,
                                graph,
                                action == Action.TOUCH ? Privilege.WRITE : Privilege.ADMINISTER)
                        .id()
                        .value();
        var _ =
                once.of(new GraphId(id))
                        .execute(
                                principal,
                                key,
                                "%s source %s".formatted(action, id),
                                tx -> {
                                    act(tx, principal, id, action);
                                    return id;
                                });
        return show(principal, id);
    }

    private Graph steered(Principal principal, String graph, Privilege needed) {
        return authorizer.branch(principal, needed, "change a source", graph, Branch.MAIN);
    }

    private void act(Transaction tx, Principal principal, String id, Action action) {
        SourceStore.Settings settings = SourceStore.require(SourceStore.SETTINGS, tx, id);
        Optional<SourceStore.Pause> pause = SourceStore.PAUSE.find(tx, id);
        boolean hasFailed = pause.filter(SourceStore.Pause::isFailure).isPresent();
        Instant now = core.store().time();
        switch (action) {
            case TOUCH -> {
                require(
                        settings.slot().isEmpty(),
                        "A followed source needs no touch; 'rebuild' takes a new snapshot");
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
        // the log still has a row that was corrected later
        if (action != Action.RESUME || hasFailed) {
            SourceStore.raiseDemand(tx, id, "a rebuild was requested", now, Duration.ZERO);
        }
    }

    /**
     * The rows stay, and other writers can change them. The last source of a feed takes its
     * replication slot with it.
     */
    public void remove(Principal principal, String graph, Optional<String> key) {
        Graph open = steered(principal, graph, Privilege.ADMINISTER);
        String id = open.id().value();
        String branch =
                once.execute(
                                principal,
                                key,
                                "remove source " + id,
                                tx -> {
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
    }
}
