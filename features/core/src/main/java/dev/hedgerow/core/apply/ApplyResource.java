package dev.hedgerow.core.apply;

import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Schema.ChangeGraphs;
import dev.hedgerow.api.Schema.GraphPlan;
import dev.hedgerow.api.Schema.GraphPlans;
import dev.hedgerow.api.Schema.Plan;
import dev.hedgerow.api.Schema.SourceParameters;
import dev.hedgerow.api.SchemaEndpoints;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.cells.Requirements;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphLocator;
import dev.hedgerow.core.catalog.GraphResource;
import dev.hedgerow.core.catalog.PropertyMarks;
import dev.hedgerow.core.catalog.SchemaResource;
import dev.hedgerow.core.cypher.Databases;
import dev.hedgerow.core.operation.ApplyInput;
import dev.hedgerow.core.operation.OperationResource;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.ApplyToGraphs;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.egress.Egress;
import dev.hedgerow.egress.Secrets;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Migration;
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
    private static final CellLink.Method<NewGraph, String> CREATE =
            new CellLink.Method<>("apply.create", NewGraph.class, String.class);
    private static final String CHANGE_MANY = "change the schema of many graphs";

    /** The number of graphs that one request plans. */
    private static final int GRAPHS_PAGE = 500;

    private final Engine engine;
    private final Authorizer authorizer;
    private final GraphResource graphs;
    private final SchemaResource schemas;
    private final OperationResource operations;
    private final ApplyToGraphs type;
    private final Secrets secrets;
    private volatile Optional<DeployedSource.Parser> sources = Optional.empty();

    private record NewGraph(Principal caller, String name) {}

    /** The files of a valid request. */
    private record Directory(SourceTree tree, Optional<DeployedSource> source) {}

    public ApplyResource(
            Engine engine,
            Authorizer authorizer,
            Databases databases,
            GraphResource graphs,
            SchemaResource schemas,
            OperationResource operations,
            Egress egress) {
        this.secrets = egress.secrets();
        this.engine = engine;
        this.authorizer = authorizer;
        this.graphs = graphs;
        this.schemas = schemas;
        this.operations = operations;
        type =
                new ApplyToGraphs(
                        engine.graphs(),
                        (_, steps) -> {
                            ApplyInput input =
                                    engine.operations()
                                            .input(steps.id(), ApplyInput.class)
                                            .orElseThrow();
                            return new Deployment(
                                    engine,
                                    authorizer,
                                    databases.access(input.caller()),
                                    schemas.managed(),
                                    input.withPassword(secrets::open),
                                    this::source,
                                    steps);
                        });
        engine.cells()
                .link()
                .serve(
                        CREATE,
                        graph ->
                                graphs.create(
                                                graph.caller(),
                                                graph.name(),
                                                Schemas.TYPED,
                                                "typed.pg",
                                                Requirements.NONE,
                                                Optional.empty())
                                        .entry()
                                        .name());
    }

    public void deploySourcesWith(DeployedSource.Parser parser) {
        sources = Optional.of(parser);
    }

    private Optional<DeployedSource> source(SourceTree tree, ApplyInput input) {
        ChangeGraphs body = input.change();
        try {
            return tree.source()
                    .map(text ->
                            sources.orElseThrow()
                                    .parse(
                                            input.caller(),
                                            text,
                                            body.upstream().orElse(SourceParameters.NONE),
                                            Parameters.branch(body.on())));
        } catch (HedgerowException e) {
            throw HedgerowException.of(e.failure(), DeployedSource.FILE + ": " + e.getMessage());
        }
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
    private Optional<Directory> validate(Principal principal, ChangeGraphs body) {
        if (body.schema().isPresent() == body.files().isPresent()
                || (body.files().isPresent() && body.file().isPresent())) {
            throw Call.invalid(
                    "The request must have either 'files', or 'schema' with an optional 'file'");
        }
        body.schema().ifPresent(text -> ManagedSchema.validate(body.source(), text));
        Optional<SourceTree> tree = body.files().map(SourceTree::new);
        tree.ifPresent(each -> each.validate(engine.queries()));
        if (body.upstream().isPresent() && tree.flatMap(SourceTree::source).isEmpty()) {
            throw Call.invalid(
                    "The parameters of a source need a directory with the file source.json: add it, or leave them out");
        }
        if (namesRows(body) && body.graphs().contains("*")) {
            throw Call.invalid(
                    "--where and --all-rows must be given for one graph, got the pattern '%.100s'"
                            .formatted(body.graphs()));
        }
        return tree.map(each -> new Directory(each, source(each, new ApplyInput(principal, body))));
    }

    private static boolean namesRows(ChangeGraphs body) {
        return body.upstream().filter(SourceParameters::namesRows).isPresent();
    }

    private boolean matchesNone(Principal principal, ChangeGraphs body) {
        return GraphLocator.matching(engine.cells().directory(), principal.tenant(), body.graphs())
                .findAny()
                .isEmpty();
    }

    /** Checks all that can be checked before the request creates its graph. */
    private GraphPlan planNew(
            Principal principal, ChangeGraphs body, Directory directory, LongConsumer memory) {
        authorizer.checkCreate(principal, "create a graph", Graphs.checkedName(body.graphs()));
        if (!Parameters.branch(body.on()).equals(Branch.MAIN)) {
            throw Call.invalid("A new graph has only the branch main: leave out the branch");
        }
        DeployedSource.Plan source =
                directory.source().orElseThrow().plan(Optional.empty()).orElseThrow();
        var lines = new ArrayList<>(List.of("create the graph"));
        lines.addAll(source.steps());
        SourceTree tree = directory.tree();
        lines.addAll(lines(tree, List.of(), source.result().current(), source.result(), memory));
        tree.queryNames().forEach(name -> lines.add("store '%s'".formatted(name)));
        tree.hidden().forEach(name -> lines.add("hide " + name));
        return new GraphPlan(
                lines, List.of(), Optional.empty(), List.of(body.graphs()), Optional.empty());
    }

    /** The pending migrations, each with the steps of its schema. */
    private static List<String> lines(
            SourceTree tree,
            List<Migration> applied,
            Schema current,
            ManagedSchema managed,
            LongConsumer memory) {
        var lines = new ArrayList<String>();
        Schema schema = current;
        for (SourceTree.Step step : tree.pending(applied, schema, managed)) {
            ResourceAccount.current().checkpoint();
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
        return lines;
    }

    /** Plans a page of graphs, so that a request is short whatever their number. */
    private GraphPlans plan(Call call, ChangeGraphs body) {
        Principal principal = call.principal();
        var entries = graphs.list(principal, body.graphs(), body.after(), GRAPHS_PAGE);
        Optional<Directory> tree = validate(principal, body);
        var groups = new GraphPlans.Groups();
        try (var memory = new MemoryReservation()) {
            if (namesRows(body) && body.after().isEmpty() && matchesNone(principal, body)) {
                groups.add(planNew(principal, body, tree.orElseThrow(), memory));
            }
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
            Optional<Directory> tree,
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
                    List.of(),
                    List.of(refusal),
                    Optional.empty(),
                    List.of(entry.name()),
                    Optional.empty());
        }
    }

    private GraphPlan planSchema(
            Principal principal, CatalogEntry entry, SchemaResource.Change change) {
        Plan plan = schemas.sample(principal, entry.id().value(), change);
        return new GraphPlan(
                plan.steps(),
                plan.refusals(),
                plan.brokenQueries(),
                List.of(entry.name()),
                Optional.empty());
    }

    private GraphPlan planTree(
            Principal principal,
            CatalogEntry entry,
            String branch,
            Directory directory,
            LongConsumer memory) {
        Graph graph =
                authorizer.graph(principal, Privilege.READ, "plan a schema", entry.id().value());
        SourceTree tree = directory.tree();
        List<Migration> applied = graph.migrations(branch);
        List<SourceTree.Step> pending = tree.after(applied);
        Optional<DeployedSource.Plan> source =
                directory.source().flatMap(each -> each.plan(Optional.of(graph)));
        Optional<ManagedSchema> after = source.map(DeployedSource.Plan::result);
        Schema schema =
                after.map(ManagedSchema::current)
                        .orElseGet(() -> graph.schema(graph.branch(branch).schemaVersion()));
        ManagedSchema managed =
                after.or(() ->
                                directory
                                        .source()
                                        .filter(_ ->
                                                pending.stream()
                                                        .anyMatch(SourceTree.Step::isSchema))
                                        .flatMap(each -> each.ofTemplate(graph)))
                        .orElseGet(() -> schemas.managed().of(graph, branch));
        var lines = new ArrayList<>(lines(tree, applied, schema, managed, memory));
        var broken = new ArrayList<Violation>();
        var refusals = new ArrayList<Violation>();
        // Later steps will find other rows.
        if (source.isEmpty() && !pending.isEmpty() && pending.getFirst().isSchema()) {
            SourceTree.Step step = pending.getFirst();
            String text =
                    managed.isEmpty() ? step.text() : Schemas.print(tree.schema(step, managed));
            GraphPlan next =
                    planSchema(
                            principal, entry, new SchemaResource.Change(branch, text, step.file()));
            refusals.addAll(next.refusals());
            next.brokenQueries().ifPresent(broken::addAll);
        }
        tree.changedQueries(graph, branch)
                .forEach(query -> {
                    lines.add("store '%s'".formatted(query.name()));
                    broken.removeIf(each -> each.place().equals(query.name()));
                });
        if (!lines.isEmpty()) {
            protection(principal, graph, branch).ifPresent(refusals::add);
        }
        source.ifPresent(each -> lines.addAll(0, each.steps()));
        var marks = new PropertyMarks(engine, authorizer, graph);
        List<String> missing = tree.missingMarks(marks);
        missing.forEach(mark -> lines.add("hide " + mark));
        lines.addAll(marks.unused(principal, missing));
        return new GraphPlan(
                lines,
                refusals,
                broken.isEmpty() ? Optional.empty() : Optional.of(broken),
                List.of(entry.name()),
                source.map(DeployedSource.Plan::confirmations).filter(each -> !each.isEmpty()));
    }

    /**
     * The violation if the branch's protection stops the caller. A caller without the schema
     * privilege gets none, because somebody else will apply its plan.
     */
    private static Optional<Violation> protection(Principal principal, Graph graph, String branch) {
        return Optional.of(
                        new Violation(
                                branch,
                                "it is protected",
                                "apply to another branch, and open a review of it"))
                .filter(_ ->
                        Authorizer.has(principal, Privilege.SCHEMA)
                                && !Authorizer.mayCommit(principal, graph, branch));
    }

    private void create(Principal principal, ChangeGraphs body, Optional<Directory> directory) {
        String name = body.graphs();
        if (!namesRows(body)) {
            throw HedgerowException.of(
                    Failure.GRAPH_NOT_FOUND,
                    "No graph matches '%s'%s"
                            .formatted(
                                    name,
                                    directory
                                            .flatMap(Directory::source)
                                            .map(_ ->
                                                    ": to create one, give its name with --where COLUMN=VALUE or --all-rows")
                                            .orElse("")));
        }
        try (var memory = new MemoryReservation()) {
            var _ = planNew(principal, body, directory.orElseThrow(), memory);
        }
        int cell = engine.cells().directory().choose(principal.tenant(), name, Requirements.NONE);
        var _ = engine.cells().link().call(cell, CREATE, new NewGraph(principal, name));
    }

    /** Starts the migration of all graphs whose names match, as one operation. */
    private Operation apply(Call call, ChangeGraphs body) {
        Principal principal = call.principal();
        String pattern = body.graphs();
        authorizer.checkTenant(principal, Privilege.SCHEMA, CHANGE_MANY);
        if (body.after().isPresent()) {
            throw Call.invalid("'after' is valid only when paging through a plan: leave it out");
        }
        Optional<Directory> directory = validate(principal, body);
        if (matchesNone(principal, body)) {
            create(principal, body, directory);
        }
        var request =
                new ApplyToGraphs.Request(
                        principal.tenant(), pattern, Parameters.branch(body.on()));
        return operations.start(
                call,
                "apply %s\n%s\n%s%s"
                        .formatted(
                                request,
                                body.schema(),
                                body.files().map(files -> new TreeMap<>(files)),
                                body.upstream().map(each -> "\n" + each).orElse("")),
                tx -> {
                    OperationId id =
                            engine.operations().enqueue(tx, type, request, principal.origin());
                    engine.operations()
                            .putInput(
                                    tx,
                                    id,
                                    new ApplyInput(principal, body).withPassword(secrets::seal));
                    authorizer.audit().record(tx, principal, CHANGE_MANY, "", pattern, id.value());
                    return id;
                });
    }
}
