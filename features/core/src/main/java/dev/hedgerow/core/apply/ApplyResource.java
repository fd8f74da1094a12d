package dev.hedgerow.core.apply;

import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Schema.ChangeGraphs;
import dev.hedgerow.api.Schema.GraphPlan;
import dev.hedgerow.api.Schema.GraphPlans;
import dev.hedgerow.api.Schema.Plan;
import dev.hedgerow.api.SchemaEndpoints;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphLocator;
import dev.hedgerow.core.catalog.GraphResource;
import dev.hedgerow.core.catalog.SchemaResource;
import dev.hedgerow.core.cypher.Databases;
import dev.hedgerow.core.operation.ApplyInput;
import dev.hedgerow.core.operation.OperationResource;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.ApplyToGraphs;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graph.CatalogEntry;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.MemoryReservation;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.ManagedSchema;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/** Plans and starts the changes of many graphs. */
public final class ApplyResource {
    private static final String CHANGE_MANY = "change the schema of many graphs";

    /** The number of graphs that one request plans. */
    private static final int GRAPHS_PAGE = 500;

    private final Engine engine;
    private final Authorizer authorizer;
    private final GraphResource graphs;
    private final SchemaResource schemas;
    private final OperationResource operations;
    private final ApplyToGraphs type;

    public ApplyResource(
            Engine engine,
            Authorizer authorizer,
            Databases databases,
            GraphResource graphs,
            SchemaResource schemas,
            OperationResource operations) {
        this.engine = engine;
        this.authorizer = authorizer;
        this.graphs = graphs;
        this.schemas = schemas;
        this.operations = operations;
        type =
                new ApplyToGraphs(
                        engine.graphs(),
                        (request, steps) -> {
                            ApplyInput input =
                                    engine.operations()
                                            .input(steps.id(), ApplyInput.class)
                                            .orElseThrow();
                            return new Deployment(
                                    engine,
                                    authorizer,
                                    databases.access(input.caller()),
                                    schemas.managed(),
                                    input,
                                    request.branch(),
                                    steps);
                        });
    }

    public ApplyToGraphs operationType() {
        return type;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(SchemaEndpoints.PLAN_SCHEMAS, this::plan),
                Route.of(SchemaEndpoints.APPLY_SCHEMAS, this::apply)
                        .needs(Privilege.SCHEMA, "change the schema")
                        .auditedByItself());
    }

    /** Validates a request, and returns its directory if it has one. */
    private Optional<SourceTree> validate(ChangeGraphs body) {
        if (body.schema().isPresent() == body.files().isPresent()
                || (body.files().isPresent() && body.file().isPresent())) {
            throw Call.invalid(
                    "The request must have either 'files', or 'schema' with an optional 'file'");
        }
        body.schema().ifPresent(text -> ManagedSchema.validate(body.source(), text));
        Optional<SourceTree> tree = body.files().map(SourceTree::new);
        tree.ifPresent(each -> each.validate(engine.queries()));
        return tree;
    }

    /** Plans a page of graphs, so that a request is short whatever their number. */
    private GraphPlans plan(Call call, ChangeGraphs body) {
        Principal principal = call.principal();
        var entries = graphs.list(principal, body.graphs(), body.after(), GRAPHS_PAGE);
        Optional<SourceTree> tree = validate(body);
        var groups = new GraphPlans.Groups();
        try (var memory = new MemoryReservation()) {
            entries.forEach(
                    entry -> groups.add(planOrRefusal(principal, entry, body, tree, memory)));
        }
        return new GraphPlans(
                groups.plans(),
                entries.size() == GRAPHS_PAGE
                        ? Optional.of(entries.getLast().name())
                        : Optional.empty());
    }

    private GraphPlan planOrRefusal(
            Principal principal,
            CatalogEntry entry,
            ChangeGraphs body,
            Optional<SourceTree> tree,
            LongConsumer memory) {
        String branch = Parameters.branch(body.on());
        try {
            return tree.isPresent()
                    ? planTree(principal, entry, branch, tree.get(), memory)
                    : planSchema(
                            principal,
                            entry,
                            new SchemaResource.Change(
                                    branch, body.schema().orElseThrow(), body.source()));
        } catch (HedgerowException e) {
            if (e.failure().kind() == Failure.Kind.UNAVAILABLE) {
                throw e;
            }
            var refusal = new Violation(branch, ApplyToGraphs.reason(e));
            return new GraphPlan(
                    List.of(), List.of(refusal), Optional.empty(), List.of(entry.name()));
        }
    }

    private GraphPlan planSchema(
            Principal principal, CatalogEntry entry, SchemaResource.Change change) {
        Plan plan = schemas.sample(principal, entry.id().value(), change);
        return new GraphPlan(
                plan.steps(), plan.refusals(), plan.brokenQueries(), List.of(entry.name()));
    }

    private GraphPlan planTree(
            Principal principal,
            CatalogEntry entry,
            String branch,
            SourceTree tree,
            LongConsumer memory) {
        Graph graph =
                authorizer.graph(principal, Privilege.READ, "plan a schema", entry.id().value());
        var lines = new ArrayList<String>();
        var broken = new ArrayList<Violation>();
        var refusals = new ArrayList<Violation>();
        Schema schema = graph.schema(graph.branch(branch).schemaVersion());
        ManagedSchema managed = schemas.managed().of(graph, branch);
        for (SourceTree.Step step : tree.pending(graph.migrations(branch), schema, () -> managed)) {
            ResourceAccount.current().checkpoint();
            if (step.isSchema() && lines.isEmpty()) {
                // Later steps will find other rows.
                String text =
                        managed.isEmpty() ? step.text() : Schemas.print(tree.schema(step, managed));
                var change = new SchemaResource.Change(branch, text, step.file());
                GraphPlan next = planSchema(principal, entry, change);
                refusals.addAll(next.refusals());
                next.brokenQueries().ifPresent(broken::addAll);
            }
            lines.add(step.file());
            if (step.isSchema()) {
                Schemas.Plan plan = Schemas.evolve(schema, tree.schema(step, managed));
                for (SchemaStep each : plan.steps()) {
                    lines.add("  " + each);
                    memory.accept(HeapSize.of(lines.getLast()));
                }
                schema = plan.result();
            }
        }
        tree.changedQueries(graph, branch)
                .forEach(query -> {
                    lines.add("store '%s'".formatted(query.name()));
                    broken.removeIf(each -> each.place().equals(query.name()));
                });
        // A caller that only reads plans for somebody else.
        if (!lines.isEmpty()
                && Authorizer.has(principal, Privilege.SCHEMA)
                && !Authorizer.mayCommit(principal, graph, branch)) {
            refusals.add(
                    new Violation(
                            branch,
                            "it is protected",
                            "apply to another branch, and open a review of it"));
        }
        return new GraphPlan(
                lines,
                refusals,
                broken.isEmpty() ? Optional.empty() : Optional.of(broken),
                List.of(entry.name()));
    }

    /** Starts the migration of all graphs whose names match, as one operation. */
    private Operation apply(Call call, ChangeGraphs body) {
        Principal principal = call.principal();
        String pattern = body.graphs();
        authorizer.checkTenant(principal, Privilege.SCHEMA, CHANGE_MANY);
        if (body.after().isPresent()) {
            throw Call.invalid("'after' is valid only when paging through a plan: leave it out");
        }
        var _ = validate(body);
        if (GraphLocator.matching(engine.cells().directory(), principal.tenant(), pattern)
                .findAny()
                .isEmpty()) {
            throw HedgerowException.of(
                    Failure.GRAPH_NOT_FOUND, "No graph matches '%s'".formatted(pattern));
        }
        var request =
                new ApplyToGraphs.Request(
                        principal.tenant(), pattern, Parameters.branch(body.on()));
        return operations.start(
                call,
                "apply %s\n%s\n%s"
                        .formatted(
                                request,
                                body.schema(),
                                body.files().map(files -> new TreeMap<>(files))),
                tx -> {
                    OperationId id =
                            engine.operations().enqueue(tx, type, request, principal.origin());
                    engine.operations().putInput(tx, id, new ApplyInput(principal, body));
                    authorizer.audit().record(tx, principal, CHANGE_MANY, "", pattern, id.value());
                    return id;
                });
    }
}
