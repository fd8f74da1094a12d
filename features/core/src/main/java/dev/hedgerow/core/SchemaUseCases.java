package dev.hedgerow.core;

import dev.hedgerow.columns.ObservedSchema;
import dev.hedgerow.database.host.ApplySchema;
import dev.hedgerow.database.host.ApplySchemaToGraphs;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.TypeCounts;
import dev.hedgerow.database.host.UnfinishedChange;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graph.CatalogEntry;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.SchemaMigrationResult;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Shows, plans and applies schemas of graphs. */
public final class SchemaUseCases {
    private static final String CHANGE_MANY = "change the schema of many graphs";

    /** The rows that a plan searches for obstacles; it also has a time limit. */
    private static final long PLANNED_ROWS = 10_000_000;

    /** The same before an operation, which checks all rows anyway, and for each of many graphs. */
    private static final long SAMPLED_ROWS = 10_000;

    private static final Duration PLAN_TIMEOUT = Duration.ofMinutes(1);

    private final Engine engine;
    private final Authorizer authorizer;
    private final IdempotentExecutor idempotentExecutor;
    private final ApplySchema applySchema;
    private final ApplySchemaToGraphs applySchemaToGraphs;
    private final UnfinishedChange unfinished;

    SchemaUseCases(Engine engine, Authorizer authorizer, IdempotentExecutor idempotentExecutor) {
        this.applySchemaToGraphs = new ApplySchemaToGraphs(engine.store(), engine.graphs());
        this.unfinished = new UnfinishedChange(engine.operations());
        this.engine = engine;
        this.authorizer = authorizer;
        this.idempotentExecutor = idempotentExecutor;
        this.applySchema = engine.applySchema();
    }

    /**
     * A schema at a view.
     *
     * @param counts nodes or edges by the name of their type; empty if they were not requested
     * @param observed for an open graph, if counts were requested
     */
    public record SchemaAt(
            Graph graph,
            String branch,
            CommitTimestamp commit,
            Schema schema,
            Map<String, String> captions,
            Optional<Map<String, Long>> counts,
            Optional<ObservedSchema> observed) {}

    /**
     * A new schema for a branch.
     *
     * @param text in the schema language
     * @param file the file name in error positions
     * @param ifVersion the migration is refused if the branch follows another version
     * @param allowDataLoss whether what it drops is erased from all history
     */
    public record SchemaRequest(
            String branch,
            String text,
            String file,
            Optional<Integer> ifVersion,
            boolean allowDataLoss,
            Optional<String> key) {
        /** A request whose drops are soft. */
        public SchemaRequest(
                String branch,
                String text,
                String file,
                Optional<Integer> ifVersion,
                Optional<String> key) {
            this(branch, text, file, ifVersion, false, key);
        }
    }

    /**
     * The plan of a migration.
     *
     * @param graph the graph's name
     * @param version the version that the branch follows
     * @param result the version after the migration; the same if nothing changes
     * @param steps in order; empty if nothing changes
     * @param details of each step that changes the schema; empty after a request to apply it
     * @param brokenQueries the stored queries that it breaks; empty after a request to apply it
     */
    public record PlannedMigration(
            String graph,
            String branch,
            int version,
            int result,
            List<String> steps,
            List<SchemaMigrationResult.Assessment> details,
            List<Violation> brokenQueries) {
        public PlannedMigration {
            steps = List.copyOf(steps);
            details = List.copyOf(details);
            brokenQueries = List.copyOf(brokenQueries);
        }

        /** The first rows that prevent each step. */
        public List<Violation> refusals() {
            return details.stream().flatMap(step -> step.first().stream()).toList();
        }
    }

    /**
     * A schema migration that has started.
     *
     * @param operation empty if nothing changes
     */
    public record StartedMigration(PlannedMigration planned, Optional<OperationId> operation) {}

    public SchemaAt show(Principal principal, String graph, ViewAddress at, boolean counts) {
        Graph open = authorizer.graph(principal, Privilege.READ, "read a schema", graph);
        try (GraphView view = open.view(at)) {
            return new SchemaAt(
                    open,
                    at.toString(),
                    view.commit(),
                    view.schema(),
                    GraphSettings.captions(engine.store(), open.id()),
                    counts
                            ? Optional.of(
                                    TypeCounts.of(engine.queries().releases(), open, at, view))
                            : Optional.empty(),
                    counts && view.schema().isOpen()
                            ? Optional.of(
                                    engine.queries()
                                            .observe(open, at, principal.account(), PLAN_TIMEOUT))
                            : Optional.empty());
        }
    }

    /**
     * Previews a schema change.
     *
     * @throws HedgerowException SCHEMA_INVALID if the text is not a valid schema
     */
    public PlannedMigration plan(Principal principal, String graph, SchemaRequest requested) {
        return plan(principal, graph, requested, PLANNED_ROWS);
    }

    /** The search for obstacles takes its turns with queries. */
    private PlannedMigration plan(
            Principal principal, String graph, SchemaRequest requested, long rowsMax) {
        Graph open = authorizer.graph(principal, Privilege.READ, "plan a schema", graph);
        return engine.queries()
                .admit(
                        principal.account(),
                        PLAN_TIMEOUT,
                        account ->
                                account.bind(() ->
                                        withBrokenQueries(
                                                open,
                                                requested,
                                                plan(open, requested, rowsMax),
                                                account)));
    }

    private PlannedMigration withBrokenQueries(
            Graph graph, SchemaRequest requested, PlannedMigration plan, ResourceAccount account) {
        if (plan.details().isEmpty()) {
            return plan;
        }
        List<Violation> broken;
        try (GraphView view = graph.view(new ViewAddress.Head(requested.branch()))) {
            broken =
                    GraphQueries.broken(
                            engine.queries(),
                            GraphQueries.all(view),
                            view.schema(),
                            Schemas.parse(requested.file(), requested.text()),
                            account);
        }
        return new PlannedMigration(
                plan.graph(),
                plan.branch(),
                plan.version(),
                plan.result(),
                plan.steps(),
                plan.details(),
                broken);
    }

    private PlannedMigration plan(Graph graph, SchemaRequest requested, long rowsMax) {
        var preview =
                graph.planSchema(
                        requested.branch(),
                        Schemas.parse(requested.file(), requested.text()),
                        rowsMax);
        return new PlannedMigration(
                graph.entry().name(),
                requested.branch(),
                preview.version(),
                preview.result(),
                steps(graph, requested.branch(), preview),
                requested.allowDataLoss()
                        ? preview.steps().stream()
                                .map(step -> withErasure(graph, requested.branch(), step))
                                .toList()
                        : preview.steps(),
                List.of());
    }

    /** Adds what prevents the erasure of the values that a step drops. */
    private SchemaMigrationResult.Assessment withErasure(
            Graph graph, String branch, SchemaMigrationResult.Assessment step) {
        if (step.step().category() != SchemaStep.Category.SOFT_DROP) {
            return step;
        }
        try (var now = engine.store().snapshot()) {
            List<Violation> all =
                    engine.graphs()
                            .erasure(graph.id(), "")
                            .obstacles(now, branch, List.of(step.step()));
            return new SchemaMigrationResult.Assessment(
                    step.step(),
                    step.rows(),
                    all.size(),
                    all.stream().limit(SchemaMigrationResult.Assessment.LISTED_MAX).toList(),
                    true);
        }
    }

    private List<String> steps(Graph graph, String branch, SchemaMigrationResult.Preview preview) {
        if (!preview.steps().isEmpty()) {
            return preview.steps().stream().map(each -> each.step().toString()).toList();
        }
        try (var now = engine.store().snapshot()) {
            return unfinished
                    .find(now, applySchema, graph.id().value(), branch, preview.version())
                    .map(change -> "complete the change to version " + change.version())
                    .stream()
                    .toList();
        }
    }

    /**
     * Previews a schema change of main for one graph of many.
     *
     * @param graph from {@link GraphUseCases#list}, whose scope it respects
     */
    public PlannedMigration plan(
            Principal principal, CatalogEntry graph, String text, String file) {
        var requested =
                new SchemaRequest(Branch.MAIN, text, file, Optional.empty(), Optional.empty());
        return plan(principal, graph.id().value(), requested, SAMPLED_ROWS);
    }

    /**
     * Starts the migration of all graphs whose names match, as one operation.
     *
     * @param pattern as in {@link GraphUseCases#list}
     * @throws HedgerowException SCHEMA_INVALID if the text is invalid; GRAPH_NOT_FOUND if no graph
     *     matches
     */
    public OperationId applyToGraphs(
            Principal principal, String pattern, String text, String file, Optional<String> key) {
        authorizer.checkTenant(principal, Privilege.SCHEMA, CHANGE_MANY);
        var _ = Schemas.parse(file, text);
        String tenant = principal.tenant();
        if (GraphLocator.matching(engine.cells().directory(), tenant, pattern)
                .findAny()
                .isEmpty()) {
            throw HedgerowException.of(
                    Failure.GRAPH_NOT_FOUND, "No graph matches '%s'".formatted(pattern));
        }
        var request =
                new ApplySchemaToGraphs.Request(
                        tenant,
                        pattern,
                        text,
                        Authorizer.allowsInTenant(principal, Privilege.ADMINISTER));
        var origin = Origin.of(principal.actor(), tenant);
        return new OperationId(
                idempotentExecutor
                        .execute(
                                principal,
                                key,
                                "apply schema to %s\n%s".formatted(pattern, text),
                                tx -> {
                                    String id =
                                            engine.operations()
                                                    .enqueue(
                                                            tx,
                                                            applySchemaToGraphs,
                                                            request,
                                                            origin)
                                                    .value();
                                    authorizer
                                            .audit()
                                            .record(tx, principal, CHANGE_MANY, "", pattern, id);
                                    return id;
                                })
                        .text());
    }

    /**
     * Starts the migration of the branch to the schema, as an operation. If nothing changes, no
     * operation starts.
     *
     * @throws HedgerowException SCHEMA_INVALID if the text is invalid or the migration is
     *     impossible, with every reason; PRECONDITION_FAILED if the branch follows another version
     */
    public StartedMigration apply(Principal principal, String graph, SchemaRequest requested) {
        Graph open =
                authorizer.change(
                        principal,
                        Privilege.SCHEMA,
                        "change the schema",
                        graph,
                        requested.branch());
        // a plan can be made for a tag, but its operation would fail
        var _ = open.branch(requested.branch());
        if (requested.allowDataLoss()) {
            var _ = authorizer.checkAllBranches(principal, "erase dropped values", open.entry());
            authorizer
                    .audit()
                    .announce(
                            principal,
                            "erase dropped values",
                            open.entry().name(),
                            requested.branch());
        } else if (!Authorizer.allows(principal, Privilege.ADMINISTER, open.entry())) {
            // conversions and indexes write rows; an administrator can make room with a change
            authorizer.checkStorage(principal);
        }
        String act =
                "%s %s@%s\n%s"
                        .formatted(
                                requested.allowDataLoss() ? "erase by schema" : "apply schema",
                                open.id(),
                                requested.branch(),
                                requested.text());
        IdempotentExecutor.IdempotentResult idempotentResult =
                idempotentExecutor
                        .of(open.id())
                        .execute(
                                principal,
                                requested.key(),
                                act,
                                tx -> text(begin(tx, principal, open, requested)));
        return begun(open, requested, idempotentResult.text());
    }

    private StartedMigration begin(
            Transaction tx, Principal principal, Graph open, SchemaRequest requested) {
        PlannedMigration plannedMigration = plan(open, requested, SAMPLED_ROWS);
        ApplySchema.requirePossible(plannedMigration.graph(), plannedMigration.details());
        if (plannedMigration.steps().isEmpty()) {
            return new StartedMigration(plannedMigration, Optional.empty());
        }
        var request =
                new ApplySchema.Request(
                        open.id().value(),
                        requested.branch(),
                        requested.text(),
                        requested.ifVersion().orElse(0),
                        ApplySchema.notAdditive(plannedMigration.details()),
                        requested.allowDataLoss());
        var origin = principal.origin();
        return new StartedMigration(
                plannedMigration,
                Optional.of(engine.operations().enqueue(tx, applySchema, request, origin)));
    }

    /**
     * The result for a repeated request: the operation, the versions, and one line for each step.
     */
    private static String text(StartedMigration startedMigration) {
        var lines = new ArrayList<String>();
        lines.add(startedMigration.operation().map(OperationId::value).orElse(""));
        lines.add(Integer.toString(startedMigration.planned().version()));
        lines.add(Integer.toString(startedMigration.planned().result()));
        startedMigration.planned().steps().forEach(step -> lines.add(step.replaceAll("\\R", " ")));
        return String.join("\n", lines);
    }

    private static StartedMigration begun(Graph graph, SchemaRequest requested, String text) {
        List<String> lines = text.lines().toList();
        var plannedMigration =
                new PlannedMigration(
                        graph.entry().name(),
                        requested.branch(),
                        Integer.parseInt(lines.get(1)),
                        Integer.parseInt(lines.get(2)),
                        lines.subList(3, lines.size()),
                        List.of(),
                        List.of());
        Optional<OperationId> operation =
                lines.getFirst().isEmpty()
                        ? Optional.empty()
                        : Optional.of(new OperationId(lines.getFirst()));
        return new StartedMigration(plannedMigration, operation);
    }
}
