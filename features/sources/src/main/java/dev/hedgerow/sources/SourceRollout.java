package dev.hedgerow.sources;

import dev.hedgerow.api.Schema.SourceParameters;
import dev.hedgerow.api.Source;
import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.SourceSchema;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.apply.DeployedSource;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.ManagedSchema;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.sources.SourcePlanner.Policy;
import dev.hedgerow.sources.SourcePlanner.Proposal;
import dev.hedgerow.sources.SourcePlanner.Upstream;
import dev.hedgerow.sources.SourceStore.Latest;
import dev.hedgerow.sources.SourceStore.Settings;
import dev.hedgerow.sources.clone.Clones;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Gives graphs the source of a {@link SourceFile}, each with its own tenant.
 *
 * <p>A graph stores the digest of the file, so an unchanged one costs a few reads of the store. A
 * graph without a source gets one only if the request names it, with a tenant or all rows.
 */
final class SourceRollout implements DeployedSource {
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration WAIT_MAX = Duration.ofHours(1);

    private final SourceContext context;
    private final SourceResource resource;
    private final Principal caller;
    private final SourceFile file;
    private final SourceParameters given;
    private final String branch;
    private final String digest;
    private final Policy policy;

    private Optional<String> password;
    private Optional<Proposal> ofTenants = Optional.empty();
    private Optional<Proposal> ofAllRows = Optional.empty();

    /** So that many graphs do not each wait for a database that does not answer. */
    private Optional<HedgerowException> outage = Optional.empty();

    private boolean mayWait;

    /** The rows that a graph is to have, and the source that it has or has lost. */
    private record Wanted(Optional<Database.Tenant> tenant, Optional<Latest> before) {}

    /**
     * @param mayWait whether a rebuild can get a worker while the operation has one
     */
    SourceRollout(
            SourceContext context,
            SourceResource resource,
            Principal caller,
            String text,
            SourceParameters given,
            String branch,
            boolean mayWait) {
        this.context = context;
        this.resource = resource;
        this.caller = caller;
        this.given = given;
        this.branch = branch;
        this.mayWait = mayWait;
        file = SourceFile.parse(text, given);
        digest = file.digest();
        // The command line sends the password from its environment even if the address needs none.
        password = given.password().filter(_ -> Passwords.isNeeded(file.address().orElseThrow()));
        policy =
                SourceResource.policy(
                        file.request(given.where(), password, given.confirm().orElse(false)));
    }

    private static Optional<Latest> current(Reader reader, String id) {
        return SourceStore.latest(reader, id)
                .filter(_ ->
                        SourceStore.SETTINGS.find(reader, id).isPresent()
                                || SourceStore.lost(reader, id).isPresent());
    }

    private Optional<Database.Tenant> givenTenant() {
        return given.where().map(each -> new Database.Tenant(each.column(), each.value()));
    }

    /** Empty if the graph has this source, or is to have none. */
    private Optional<Wanted> wanted(Reader reader, Graph graph) {
        String id = graph.id().value();
        Optional<Latest> before = current(reader, id);
        Optional<Database.Tenant> had = before.flatMap(each -> each.settings().tenant());
        Optional<Database.Tenant> tenant = givenTenant();
        if (!given.namesRows()) {
            if (before.isEmpty()) {
                return Optional.empty();
            }
            refuseIf(
                    had.isPresent() && file.tenantColumn().isEmpty(),
                    "The graph has the rows of one tenant, but %s has no 'tenantColumn': add it, or apply to this graph alone with --all-rows");
            refuseIf(
                    had.isEmpty() && file.tenantColumn().isPresent(),
                    "The graph has the rows of all tenants, but %s has a 'tenantColumn': apply to this graph alone with --where");
            tenant =
                    had.map(each ->
                            new Database.Tenant(file.tenantColumn().orElseThrow(), each.value()));
        }
        if (had.equals(tenant)
                && SourceStore.DEPLOYED
                        .find(reader, id)
                        .equals(Optional.of(new SourceStore.Deployed(digest)))) {
            return Optional.empty();
        }
        refuseIf(
                !branch.equals(Branch.MAIN),
                "%s changes the source, which belongs to main: apply the directory to main first");
        refuseIf(
                Clones.isClone(reader, id) || graph.schema(Branch.MAIN).isOpen(),
                "%s needs a typed graph that is not a clone: apply the directory to a new name");
        return Optional.of(new Wanted(tenant, before));
    }

    private static void refuseIf(boolean holds, String sentence) {
        if (holds) {
            throw HedgerowException.of(Failure.WRONG_STATE, sentence.formatted(FILE));
        }
    }

    private static boolean isLoading(Reader reader, String id) {
        return SourceStore.CHECKPOINT
                .find(reader, id)
                .filter(each -> each.demand() == 0)
                .isPresent();
    }

    @Override
    public boolean isPending(Graph graph) {
        return context.read(
                now -> wanted(now, graph).isPresent() || isLoading(now, graph.id().value()));
    }

    private Upstream upstream(Optional<Database.Tenant> tenant) {
        Optional<Source.Filter> where =
                tenant.map(each -> new Source.Filter(each.column(), each.value()));
        Upstream upstream =
                resource.upstream(
                        caller,
                        file.request(where, password, false).upstream(),
                        Optional.empty(),
                        false);
        password = Optional.of(upstream.password());
        return upstream;
    }

    /** One plan serves all graphs whose value was validated for the same column and mode. */
    private Proposal proposal(Wanted wanted) {
        Optional<Settings> before = wanted.before().map(Latest::settings);
        Optional<Proposal> shared =
                wanted.tenant().isEmpty()
                        ? ofAllRows
                        : ofTenants.filter(plan ->
                                before.filter(each -> each.mode() == plan.mode())
                                        .flatMap(Settings::tenant)
                                        .equals(wanted.tenant()));
        Proposal plan = shared.orElseGet(() -> ask(wanted.tenant()));
        Selection all = plan.selection();
        return new Proposal(
                plan.mode(),
                plan.plan().orThrow(),
                new Selection(all.address(), wanted.tenant(), all.tables(), all.growing()),
                plan.schema(),
                plan.warnings());
    }

    private Proposal ask(Optional<Database.Tenant> tenant) {
        if (outage.isPresent()) {
            throw outage.get();
        }
        Upstream upstream = upstream(tenant);
        try {
            Proposal plan = resource.planner().plan(caller, upstream, Optional.empty());
            if (tenant.isPresent()) {
                ofTenants = Optional.of(plan);
            } else {
                ofAllRows = Optional.of(plan);
            }
            return plan;
        } catch (HedgerowException e) {
            if (e.failure() == Failure.INVALID_REQUEST) {
                throw e;
            }
            // The database is unavailable, not this server, so the operation is not repeated.
            outage =
                    Optional.of(
                            e.failure().kind() == Failure.Kind.UNAVAILABLE
                                    ? HedgerowException.causedBy(
                                            e, Failure.WRONG_STATE, String.valueOf(e.getMessage()))
                                    : e);
            throw outage.get();
        }
    }

    @Override
    public Optional<Plan> plan(Optional<Graph> graph) {
        if (graph.isEmpty()) {
            var wanted = new Wanted(givenTenant(), Optional.empty());
            Schema declared = declared(proposal(wanted)).declared();
            return Optional.of(
                    new Plan(
                            steps(Schemas.evolve(SourceSchema.NONE.declared(), declared)),
                            List.of(),
                            new ManagedSchema(declared, declared)));
        }
        return context.read(now -> wanted(now, graph.get()))
                .map(wanted -> {
                    Addition addition = addition(graph.get(), wanted, proposal(wanted), false);
                    return context.read(now -> plan(now, addition, wanted));
                });
    }

    private static SourceSchema declared(Proposal proposal) {
        return SourceSchema.parse(proposal.schema().orElseThrow());
    }

    private static SourceSchema previous(Wanted wanted) {
        return wanted.before()
                .map(each -> SourceSchema.parse(each.definition().schema()))
                .orElse(SourceSchema.NONE);
    }

    private static List<String> steps(Schemas.Plan plan) {
        var steps = new ArrayList<>(List.of(FILE + ": load a snapshot of the source"));
        plan.steps().forEach(each -> steps.add("  " + each));
        return steps;
    }

    private Addition addition(Graph graph, Wanted wanted, Proposal proposal, boolean mayMigrate) {
        return new Addition(
                context, graph, upstream(wanted.tenant()), policy, proposal, mayMigrate);
    }

    /** Whether the graph reads the same already, as after {@code source add} with that mapping. */
    private boolean needsNoSnapshot(Reader reader, Addition addition, Wanted wanted) {
        return SourceStore.SETTINGS
                        .find(reader, addition.graph().id().value())
                        .filter(each ->
                                each.mode() == addition.proposal().mode()
                                        && each.allowProtected() == policy.allowProtected())
                        .isPresent()
                && wanted.before()
                        .map(Latest::selection)
                        .equals(Optional.of(addition.proposal().selection()));
    }

    private Plan plan(Reader reader, Addition addition, Wanted wanted) {
        Graph graph = addition.graph();
        Schema current = graph.schema(Branch.MAIN);
        SourceSchema previous = previous(wanted);
        if (needsNoSnapshot(reader, addition, wanted)) {
            return new Plan(
                    List.of(FILE + ": store the settings"),
                    List.of(),
                    new ManagedSchema(previous.declared(), current));
        }
        context.checkMayCommit(reader, graph, policy.allowProtected());
        SourceSchema declared = declared(addition.proposal());
        Schemas.Plan change = Schemas.evolve(current, declared.applyTo(current, previous));
        var questions = new ArrayList<>(addition.widening(reader));
        if (wanted.tenant().isPresent()
                && wanted.before().filter(it -> it.settings().tenant().isEmpty()).isPresent()) {
            questions.add(
                    new Violation("rows", "those of other tenants go, with their annotations"));
        }
        change.steps().stream()
                .filter(each -> each.category() != SchemaStep.Category.ADDITIVE)
                .forEach(each -> questions.add(new Violation("schema", each.toString())));
        declared.takenOver(previous, current).stream()
                .filter(name -> !isEmptyType(graph, name))
                .forEach(name ->
                        questions.add(new Violation(name, "the source overwrites what it has")));
        return new Plan(
                steps(change), questions, new ManagedSchema(declared.declared(), change.result()));
    }

    /** Whether main declares the type but has no rows of it, as in the fork of a template. */
    private static boolean isEmptyType(Graph graph, String name) {
        try (GraphView view = graph.view(ViewAddress.MAIN)) {
            return view.schema()
                    .node(name)
                    .<Iterable<?>>map(view::nodes)
                    .or(() -> view.schema().edge(name).map(view::edges))
                    .filter(rows -> !rows.iterator().hasNext())
                    .isPresent();
        }
    }

    @Override
    public void start(Graph graph) {
        context.read(now -> wanted(now, graph))
                .map(this::proposal)
                .ifPresent(proposal ->
                        context.write(tx ->
                                wanted(tx, graph)
                                        .ifPresent(wanted -> store(tx, graph, wanted, proposal))));
    }

    private void store(Transaction tx, Graph graph, Wanted wanted, Proposal proposal) {
        String id = graph.id().value();
        if (!wanted.tenant().equals(proposal.selection().tenant())) {
            throw SourceContext.superseded();
        }
        context.core().accessTokens().requireNotRevoked(tx.snapshot(), caller);
        // it fails for a graph that was deleted or has moved
        String name = context.core().graphs().entry(tx, graph.id()).name();
        SourceSchema declared = declared(proposal);
        // Only if the plan takes over or drops something. Otherwise the snapshot could accept a
        // change of the database that nobody saw.
        boolean mayMigrate =
                !declared.takenOver(previous(wanted), graph.schema(Branch.MAIN)).isEmpty()
                        || !declared.dropped(previous(wanted)).isEmpty();
        Addition addition = addition(graph, wanted, proposal, mayMigrate);
        requireConsent(plan(tx, addition, wanted).confirmations());
        if (needsNoSnapshot(tx, addition, wanted)) {
            SourceStore.SETTINGS.put(
                    tx,
                    id,
                    SourceStore.require(SourceStore.SETTINGS, tx, id)
                            .withDelays(policy.quiet(), policy.limit()));
        } else {
            var _ =
                    context.core()
                            .operations()
                            .cancelAll(tx, RefreshSource.target(id), caller.actor());
            Optional<SourceStore.Pause> pause = SourceStore.pauseOfUser(tx, id);
            addition.store(tx);
            pause.ifPresent(each -> SourceStore.PAUSE.put(tx, id, each));
        }
        SourceStore.DEPLOYED.put(tx, id, new SourceStore.Deployed(digest));
        context.core()
                .audit()
                .record(
                        tx,
                        caller,
                        "deploy a source",
                        name,
                        FILE,
                        policy.isConfirmed() ? "confirmed" : "");
    }

    private void requireConsent(List<Violation> questions) {
        if (!questions.isEmpty() && !policy.isConfirmed()) {
            throw HedgerowException.of(
                    Failure.CONFIRMATION_REQUIRED,
                    "%s needs a confirmation (--yes, or 'confirm' in a request) for this: %.500s"
                            .formatted(
                                    FILE,
                                    questions.stream()
                                            .map(Violation::toString)
                                            .collect(Collectors.joining("; "))));
        }
    }

    @Override
    public void await(Graph graph, Runnable check) {
        String id = graph.id().value();
        Deadline deadline = context.clock().deadline(WAIT_MAX);
        while (context.read(now -> isStillLoading(now, id))) {
            check.run();
            mayWait &= !deadline.passed(context.clock());
            refuseIf(
                    !mayWait,
                    "The snapshot for %s is pending: apply the directory again when 'hedgerow source list' shows the graph as fresh");
            context.clock().sleep(POLL);
        }
    }

    private static boolean isStillLoading(Reader reader, String id) {
        if (!isLoading(reader, id)) {
            return false;
        }
        refuseIf(
                SourceStore.pauseOfUser(reader, id).isPresent(),
                "The source has %s, but is paused: run 'hedgerow source resume', and apply the directory again");
        SourceStore.Demand demand = SourceStore.require(SourceStore.DEMAND, reader, id);
        boolean isPaused = SourceStore.PAUSE.find(reader, id).isPresent();
        SourceStore.FAULT
                .find(reader, id)
                .filter(each -> isPaused || each.time().isAfter(demand.due()))
                .ifPresent(fault -> {
                    // its message can have the values of rows, and differs from graph to graph
                    throw HedgerowException.of(
                            Failure.WRONG_STATE,
                            "The snapshot of the source has failed with %s: correct what 'hedgerow source show' names, run 'hedgerow source resume', and apply the directory again"
                                    .formatted(fault.code().code()));
                });
        return true;
    }

    @Override
    public Optional<ManagedSchema> ofTemplate(Graph graph) {
        String id = graph.id().value();
        if (given.namesRows() || context.read(now -> current(now, id)).isPresent()) {
            return Optional.empty();
        }
        Schema declared =
                declared(proposal(new Wanted(Optional.empty(), Optional.empty()))).declared();
        return Optional.of(new ManagedSchema(declared, declared));
    }
}
