package dev.hedgerow.core.catalog;

import dev.hedgerow.api.Schema.ChangeSchema;
import dev.hedgerow.api.Schema.Plan;
import dev.hedgerow.api.Schema.Step;
import dev.hedgerow.api.SchemaEndpoints;
import dev.hedgerow.api.SchemaEndpoints.SchemaRequest;
import dev.hedgerow.api.SchemaEndpoints.ShowSchemaRequest;
import dev.hedgerow.columns.ObservedSchema;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.operation.OperationResource;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.IdempotentExecutor;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.ApplySchema;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.GraphQueries;
import dev.hedgerow.database.host.TypeCounts;
import dev.hedgerow.database.host.UnfinishedChange;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.SchemaMigrationResult;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.ManagedSchema;
import dev.hedgerow.schema.Relaxation;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaAmendment;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Shows, plans and applies the schema of one graph. */
public final class SchemaResource {
    private static final String CHANGE_SCHEMA = "change the schema";
    private static final String ERASE_DROPPED_VALUES = "erase dropped values";

    /** The rows that a plan searches for obstacles; it also has a time limit. */
    private static final long PLANNED_ROWS = 10_000_000;

    /**
     * The rows that are searched before an operation, which checks all anyway, and for each of many
     * graphs.
     */
    private static final long SAMPLED_ROWS = 10_000;

    private static final Duration PLAN_TIMEOUT = Duration.ofMinutes(1);

    private final Engine engine;
    private final Authorizer authorizer;
    private final IdempotentExecutor once;

    private final OperationResource operations;
    private final ApplySchema applySchema;

    private final UnfinishedChange unfinished;
    private final ManagedSchemas managed;

    public SchemaResource(
            Engine engine,
            Authorizer authorizer,
            IdempotentExecutor once,
            OperationResource operations) {

        this.operations = operations;

        this.unfinished = new UnfinishedChange(engine.operations());
        this.engine = engine;
        this.authorizer = authorizer;
        this.once = once;
        this.applySchema = engine.applySchema();
        this.managed = new ManagedSchemas(engine.store());
    }

    public ManagedSchemas managed() {
        return managed;
    }

    /**
     * A schema at a view.
     *
     * @param counts nodes or relationships by the name of their type; empty if they were not
     *     requested
     * @param observed for an open graph, if counts were requested
     */
    record SchemaAt(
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
     * @param ifVersion the migration is rejected if the branch follows another version
     * @param allowDataLoss whether what it drops is erased from all history
     * @param edit if present, the text only describes it until the change is {@link #resolved}
     */
    public record Change(
            String branch,
            String text,
            String file,
            Optional<Integer> ifVersion,
            boolean allowDataLoss,
            Optional<SchemaAmendment> edit) {
        public Change(
                String branch,
                String text,
                String file,
                Optional<Integer> ifVersion,
                boolean allowDataLoss) {
            this(branch, text, file, ifVersion, allowDataLoss, Optional.empty());
        }

        /** Creates an unconditional change whose drops are soft. */
        public Change(String branch, String text, String file) {
            this(branch, text, file, Optional.empty(), false);
        }

        private static Change of(ChangeSchema body) {
            var edits = new ArrayList<SchemaAmendment>();
            body.addProperty()
                    .map(p -> new SchemaAmendment.OfProperty(p.owner(), p.name(), p.type()))
                    .ifPresent(edits::add);
            body.addRelationship()
                    .map(r -> new SchemaAmendment.OfRelationship(r.name(), r.from(), r.to()))
                    .ifPresent(edits::add);
            body.relax()
                    .map(r ->
                            new Relaxation(r.owner(), Relaxation.Rule.of(r.rule()), r.arguments()))
                    .ifPresent(edits::add);
            if (edits.size() != (body.schema().isPresent() ? 0 : 1)) {
                throw Call.invalid(
                        "The request must have exactly one of the fields 'schema', 'addProperty', 'addRelationship' and 'relax'");
            }
            if (!edits.isEmpty() && body.allowDataLoss().orElse(false)) {
                throw Call.invalid(
                        "'allowDataLoss' cannot be combined with 'addProperty', 'addRelationship' or 'relax': remove 'allowDataLoss'");
            }
            return new Change(
                    Parameters.branch(body.on()),
                    body.schema().orElseGet(edits::toString),
                    body.file().filter(name -> !name.isEmpty()).orElse("schema"),
                    body.ifVersion(),
                    body.allowDataLoss().orElse(false),
                    edits.stream().findFirst());
        }

        /**
         * Applies the edit to the branch's schema. The result is conditional on that version,
         * because its text would undo any change that overtakes it. A text gets the parts of the
         * source.
         */
        private Change resolved(Graph graph, ManagedSchemas managed) {
            if (edit.isEmpty()) {
                ManagedSchema parts = managed.of(graph, branch);
                return parts.isEmpty()
                        ? this
                        : new Change(
                                branch,
                                Schemas.print(
                                        parts.complete(file, text, ManagedSchema.Age.PRESENT)),
                                file,
                                ifVersion,
                                allowDataLoss);
            }
            Schema current = graph.schema(branch);
            if (current.isOpen() && edit.get() instanceof Relaxation) {
                throw Call.invalid(
                        "The graph %s is open, so its rules have names: list them with SHOW CONSTRAINTS, and remove one with DROP CONSTRAINT"
                                .formatted(graph.entry().name()));
            }
            if (current.isOpen()) {
                throw Call.invalid(
                        ("No schema change is needed: the graph %s is open, so it accepts any property and"
                                        + " relationship type")
                                .formatted(graph.entry().name()));
            }
            int version = current.version();
            if (ifVersion.orElse(version) != version) {
                throw HedgerowException.of(
                        Failure.PRECONDITION_FAILED,
                        "The schema of '%s' has version %d, expected %d ('ifVersion'): plan again against the current schema"
                                .formatted(branch, version, ifVersion.orElseThrow()));
            }
            return new Change(
                    branch, edit.get().applyTo(current), file, Optional.of(version), false);
        }
    }

    /**
     * The plan of a migration.
     *
     * @param version the version that the branch follows
     * @param result the version after the migration; the same if nothing changes
     * @param steps in order; empty if nothing changes
     * @param details of each step that changes the schema
     */
    private record Migration(
            int version,
            int result,
            List<String> steps,
            List<SchemaMigrationResult.Assessment> details) {}

    public List<Route> routes() {
        return List.of(
                Route.replying(SchemaEndpoints.SHOW_SCHEMA, this::show),
                Route.of(SchemaEndpoints.PLAN_SCHEMA, this::plan).costs(Route.Cost.SCAN),
                Route.replying(SchemaEndpoints.APPLY_SCHEMA, this::apply)
                        .needs(Privilege.SCHEMA, CHANGE_SCHEMA)
                        .onlyCommits());
    }

    private ObservedSchema observe(
            Principal principal, Graph graph, ViewAddress at, Duration timeout) {
        return engine.queries()
                .observe(
                        graph,
                        at,
                        authorizer.hidden(principal, graph),
                        principal.account(),
                        timeout);
    }

    private Reply show(Call call, ShowSchemaRequest request) {
        ViewAddress at = Parameters.view(request.at());
        Graph open =
                authorizer.graph(
                        call.principal(), Privilege.READ, "read a schema", request.graph());
        try (GraphView view = open.view(at)) {
            Schema visible = authorizer.hidden(call.principal(), open).mask(view.schema());
            if (call.accepts("text/plain")) {
                return Reply.text("text/plain; charset=utf-8", visible.toString());
            }
            return Reply.ok(
                    GraphViews.schema(
                            new SchemaAt(
                                    open,
                                    at.toString(),
                                    view.commit(),
                                    visible,
                                    GraphSettings.captions(engine.store(), open.id()),
                                    request.counts()
                                            ? Optional.of(
                                                    TypeCounts.of(
                                                            engine.queries().releases(),
                                                            open,
                                                            at,
                                                            view))
                                            : Optional.empty(),
                                    request.counts() && view.schema().isOpen()
                                            ? Optional.of(
                                                    observe(
                                                            call.principal(),
                                                            open,
                                                            at,
                                                            PLAN_TIMEOUT))
                                            : Optional.empty())));
        }
    }

    /**
     * The labels that the nodes of an open graph's branch have. The caller has authorized the read.
     */
    public List<String> labels(Principal principal, Graph graph, String branch, Duration timeout) {
        return observe(principal, graph, new ViewAddress.Head(branch), timeout).labels().stream()
                .map(ObservedSchema.Label::name)
                .toList();
    }

    private Plan plan(Call call, SchemaRequest request) {
        return plan(call.principal(), request.graph(), Change.of(request.body()), PLANNED_ROWS);
    }

    /** Previews a change. The search for obstacles takes its turns with queries. */
    private Plan plan(Principal principal, String graph, Change change, long rowsMax) {
        Graph open = authorizer.graph(principal, Privilege.READ, "plan a schema", graph);
        return engine.queries()
                .admit(
                        principal.account(),
                        PLAN_TIMEOUT,
                        account ->
                                account.bind(() -> {
                                    Change whole = change.resolved(open, managed);
                                    return view(open, whole, plan(open, whole, rowsMax), account);
                                }));
    }

    private Plan view(Graph graph, Change change, Migration migration, ResourceAccount account) {
        List<Violation> broken = List.of();
        if (!migration.details().isEmpty()) {
            try (GraphView view = graph.view(new ViewAddress.Head(change.branch()))) {
                broken =
                        GraphQueries.broken(
                                engine.queries(),
                                GraphQueries.all(view),
                                view.schema(),
                                Schemas.parse(change.file(), change.text()),
                                account);
            }
        }
        return new Plan(
                graph.entry().name(),
                change.branch(),
                migration.version(),
                migration.result(),
                migration.steps(),
                migration.details().stream()
                        .map(step -> view(step, change.allowDataLoss()))
                        .toList(),
                migration.details().stream().flatMap(step -> step.first().stream()).toList(),
                Optional.of(broken).filter(queries -> !queries.isEmpty()),
                Optional.empty());
    }

    private static Step view(SchemaMigrationResult.Assessment step, boolean erases) {
        SchemaStep.Category category = step.step().category();
        return new Step(
                step.step().toString(),
                erases && category == SchemaStep.Category.SOFT_DROP
                        ? "hard drop"
                        : category.toString(),
                step.rows(),
                step.obstacles(),
                step.complete());
    }

    private Migration plan(Graph graph, Change change, long rowsMax) {
        var preview =
                graph.planSchema(
                        change.branch(), Schemas.parse(change.file(), change.text()), rowsMax);
        return migration(graph, change, preview);
    }

    private Migration migration(Graph graph, Change change, SchemaMigrationResult.Preview preview) {
        return new Migration(
                preview.version(),
                preview.result(),
                steps(graph, change.branch(), preview),
                change.allowDataLoss()
                        ? preview.steps().stream()
                                .map(step -> withErasure(graph, change.branch(), step))
                                .toList()
                        : preview.steps());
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

    /** Previews a change for one of many graphs, so it searches only a sample of the rows. */
    public Plan sample(Principal principal, String graph, Change change) {
        return plan(principal, graph, change, SAMPLED_ROWS);
    }

    private Reply apply(Call call, SchemaRequest request) {
        Plan plan = apply(call.principal(), request.graph(), Change.of(request.body()), call.key());
        return Reply.json(plan.operation().isPresent() ? 202 : 200, plan);
    }

    /**
     * Starts the migration of the branch to the schema, as an operation. If nothing changes, no
     * operation starts. One that only adds types and properties has usually ended.
     *
     * @throws HedgerowException SCHEMA_INVALID if the text is invalid or the migration is
     *     impossible, with every reason; PRECONDITION_FAILED if the branch follows another version
     */
    public Plan apply(Principal principal, String graph, Change change, Optional<String> key) {
        Graph open =
                authorizer.change(
                        principal, Privilege.SCHEMA, CHANGE_SCHEMA, graph, change.branch());
        // A plan can be made for a tag, but its operation would fail.
        var _ = open.branch(change.branch());
        if (change.allowDataLoss()) {
            var _ = authorizer.checkAllBranches(principal, ERASE_DROPPED_VALUES, open.entry());
            authorizer
                    .audit()
                    .announce(
                            principal, ERASE_DROPPED_VALUES, open.entry().name(), change.branch());
        } else if (!Authorizer.allows(principal, Privilege.ADMINISTER, open.entry())) {
            // Conversions and indexes write rows. An administrator can make room with a change.
            authorizer.checkStorage(principal);
        }
        String act =
                "%s %s@%s\n%s"
                        .formatted(
                                change.allowDataLoss() ? "erase by schema" : "apply schema",
                                open.id(),
                                change.branch(),
                                change.text());
        var sampled = new AtomicReference<SchemaMigrationResult.@Nullable Preview>();
        var result =
                once.of(open.id())
                        .execute(
                                principal,
                                key,
                                act,
                                tx -> begin(tx, principal, open, change, sampled));
        List<String> lines = result.text().lines().toList();
        return new Plan(
                open.entry().name(),
                change.branch(),
                Integer.parseInt(lines.get(1)),
                Integer.parseInt(lines.get(2)),
                lines.subList(3, lines.size()),
                List.of(),
                List.of(),
                Optional.empty(),
                Parameters.nonEmpty(Optional.of(lines.getFirst()))
                        .map(id -> operations.show(principal, new OperationId(id))));
    }

    /**
     * Returns the result for a repeated request: the operation, both versions, and a line for each
     * step.
     *
     * @param sampled the plan of an earlier attempt. Sampling rows again would make each attempt so
     *     long that the short additions of other callers overtake it.
     */
    private String begin(
            Transaction tx,
            Principal principal,
            Graph graph,
            Change asked,
            AtomicReference<SchemaMigrationResult.@Nullable Preview> sampled) {
        Change change = asked.resolved(graph, managed);
        Schema requested = Schemas.parse(change.file(), change.text());
        SchemaMigrationResult.Preview preview = sampled.get();
        if (asked.edit().isPresent()) {
            // Reading the branch makes the transaction retry if its schema changes meanwhile.
            var _ = graph.findBranch(tx, change.branch());
            preview = graph.planSchema(change.branch(), requested, 0);
        } else if (preview == null
                || ApplySchema.addsOnly(preview)
                || preview.version() != graph.schema(change.branch()).version()) {
            preview = graph.planSchema(change.branch(), requested, SAMPLED_ROWS);
            sampled.set(preview);
        }
        Migration migration = migration(graph, change, preview);
        ApplySchema.requirePossible(graph.entry().name(), migration.details());
        String operation = "";
        if (!migration.steps().isEmpty()) {
            var request =
                    new ApplySchema.Request(
                            graph.id().value(),
                            change.branch(),
                            change.text(),
                            change.ifVersion().orElse(0),
                            ApplySchema.notAdditive(migration.details()),
                            change.allowDataLoss());
            OperationId id =
                    applySchema.start(
                            tx,
                            graph,
                            request,
                            requested,
                            preview,
                            Authorizer.schemaOrigin(principal, graph));
            engine.operations().putInput(tx, id, principal);
            operation = id.value();
        }
        var lines =
                new ArrayList<>(
                        List.of(
                                operation,
                                String.valueOf(migration.version()),
                                String.valueOf(migration.result())));
        migration.steps().forEach(step -> lines.add(step.replaceAll("\\R", " ")));
        return String.join("\n", lines);
    }
}
