package dev.hedgerow.core.apply;

import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.ManagedSchemas;
import dev.hedgerow.core.catalog.PropertyMarks;
import dev.hedgerow.core.operation.ApplyInput;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.stored.QueryValidator;
import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.database.host.Access;
import dev.hedgerow.database.host.ApplyToGraphs;
import dev.hedgerow.database.host.CheckedTransaction;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.GraphQueries;
import dev.hedgerow.database.host.SavedQuery;
import dev.hedgerow.files.CypherScript;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.schema.ManagedSchema;
import dev.hedgerow.schema.Schema;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Brings the branches of graphs up to date, with the checks that the caller's own requests would
 * pass.
 */
final class Deployment implements ApplyToGraphs.Change {
    private static final String WHAT = "apply migrations";
    private static final Duration STATEMENT_MAX = Duration.ofHours(1);
    private static final Duration POLL = Duration.ofMillis(250);
    private static final int ATTEMPTS = 5;

    private final Engine engine;
    private final Authorizer authorizer;
    private final Access access;
    private final Principal caller;
    private final String branch;
    private final Steps steps;
    private final SourceTree tree;

    /** The schema of {@code schema apply}, which has no number and leaves no record. */
    private final Optional<Function<ManagedSchema, Schema>> schema;

    private final ManagedSchemas managed;
    private final Optional<DeployedSource> source;

    Deployment(
            Engine engine,
            Authorizer authorizer,
            Access access,
            ManagedSchemas managed,
            ApplyInput input,
            BiFunction<SourceTree, ApplyInput, Optional<DeployedSource>> sources,
            Steps steps) {
        this.engine = engine;
        this.authorizer = authorizer;
        this.access = access;
        this.caller = input.caller();
        this.branch = Parameters.branch(input.change().on());
        this.steps = steps;
        tree = new SourceTree(input.change().files().orElse(Map.of()));
        this.managed = managed;
        source = sources.apply(tree, input);
        schema =
                input.change()
                        .schema()
                        .map(text ->
                                parts ->
                                        parts.complete(
                                                input.change().source(),
                                                text,
                                                ManagedSchema.Age.PRESENT));
    }

    private Graph open(GraphId id) {
        while (true) {
            try {
                return authorizer.graph(caller, Privilege.SCHEMA, WHAT, id.value());
            } catch (HedgerowException e) {
                // A large graph takes longer to wake from hibernation than a request waits.
                if (!e.has(Reason.WAKING)) {
                    throw e;
                }
                steps.progress().check();
            }
        }
    }

    @Override
    public boolean isPending(GraphId id) {
        Graph graph = open(id);
        return isPending(graph)
                || !tree.missingMarks(marks(graph)).isEmpty()
                || source.filter(each -> each.isPending(graph)).isPresent();
    }

    @Override
    public void prepare(GraphId id) {
        // A source must not bring values before they are hidden.
        source.filter(_ -> tree.missingMarks(marks(open(id))).isEmpty())
                .ifPresent(each -> each.start(open(id)));
    }

    private boolean isPending(Graph graph) {
        return schema.map(each ->
                        !graph.planSchema(branch, each.apply(managed.of(graph, branch)), 0)
                                .steps()
                                .isEmpty())
                .orElseGet(() ->
                        !tree.after(graph.migrations(branch)).isEmpty()
                                || !tree.changedQueries(graph, branch).isEmpty());
    }

    @Override
    public boolean apply(GraphId id) {
        Graph graph = open(id);
        PropertyMarks marks = marks(graph);
        List<String> missing = tree.missingMarks(marks);
        // Properties are hidden before the migrations create them, so the marks are validated
        // afterwards.
        if (!missing.isEmpty()) {
            var _ = authorizer.checkAllBranches(caller, PropertyMarks.ACTION, graph.entry());
            marks.change(caller, all -> all.addAll(missing));
        }
        boolean hasMigrated = migrate(graph);
        for (String line : tree.hidden()) {
            SourceTree.at(SourceTree.HIDDEN, () -> check(marks, marks.parse(line), missing));
        }
        return hasMigrated || !missing.isEmpty();
    }

    /** Validates a mark. An invalid new one is removed, so that the next run reports it too. */
    private void check(PropertyMarks marks, String mark, List<String> added) {
        try (var now = engine.store().snapshot()) {
            marks.check(now, mark);
        } catch (HedgerowException e) {
            if (e.failure() == Failure.INVALID_REQUEST && added.contains(mark)) {
                marks.change(caller, all -> all.remove(mark));
            }
            throw e;
        }
    }

    private PropertyMarks marks(Graph graph) {
        return new PropertyMarks(engine, authorizer, graph);
    }

    private boolean migrate(Graph graph) {
        // It fails for a tag.
        var _ = graph.branch(branch);
        if (Authorizer.mayCommit(caller, graph, branch)) {
            ApplyToGraphs.settleIndexes(graph, branch, steps);
        }
        // first, because it rejects a directory that does not continue the graph's migrations
        boolean isPending = isPending(graph);
        Optional<DeployedSource> changed = source.filter(each -> each.isPending(graph));
        changed.ifPresent(each -> {
            each.start(graph);
            each.await(graph, steps.progress()::check);
        });
        if (!isPending) {
            return changed.isPresent();
        }
        CommitPolicy policy =
                CommitPolicy.of(_ -> steps.progress().check())
                        .and(tx -> access.confirmCommit(tx, graph, branch));
        schema.ifPresentOrElse(
                each -> changeSchema(policy, graph, each), () -> deploy(policy, graph));
        return true;
    }

    private void deploy(CommitPolicy policy, Graph graph) {
        var applied = new ArrayList<>(graph.migrations(branch));
        Optional<ManagedSchema> template =
                source.filter(_ -> tree.after(applied).stream().anyMatch(SourceTree.Step::isSchema))
                        .flatMap(each -> each.ofTemplate(graph));
        ManagedSchema first = template.orElseGet(() -> managed.of(graph, branch));
        for (SourceTree.Step step : tree.pending(applied, graph.schema(branch), first)) {
            Consumer<CommitPolicy> work =
                    step.isSchema()
                            ? recording ->
                                    changeSchema(
                                            recording,
                                            graph,
                                            parts -> tree.schema(step, template.orElse(parts)))
                            : recording -> execute(recording, graph, step);
            var migration = new CommitPolicy.Step(branch, applied, step.migration());
            SourceTree.at(
                    step.file(), () -> graph.migrate(policy, migration, caller.actor(), work));
            applied.add(step.migration());
        }
        List<SavedQuery> changed = tree.changedQueries(graph, branch);
        if (!changed.isEmpty()) {
            var _ = authorizer.commit(caller, "save a query", graph.id().value(), branch);
            QueryValidator.checkRoom(graph, branch, changed);
            var validator = new QueryValidator(engine.queries());
            for (SavedQuery query : changed) {
                SourceTree.at(
                        "query '%s'".formatted(query.name()),
                        () -> validator.check(caller, graph, branch, query));
            }
            var rows = changed.stream().map(GraphQueries::upsert).toList();
            var _ =
                    graph.write(
                                    policy,
                                    new WriteRequest(
                                            branch,
                                            rows,
                                            Optional.empty(),
                                            "apply stored queries",
                                            caller.actor(),
                                            Optional.empty()))
                            .orThrow();
        }
    }

    private void changeSchema(
            CommitPolicy policy, Graph graph, Function<ManagedSchema, Schema> requested) {
        access.checkSchemaChange(graph.id(), branch, true);
        ApplyToGraphs.changeSchema(
                policy,
                engine.store(),
                graph,
                branch,
                tx -> requested.apply(managed.of(tx, graph, branch)),
                steps);
        ApplyToGraphs.settleIndexes(graph, branch, steps);
    }

    /** Runs a Cypher migration as one serializable transaction. */
    private void execute(CommitPolicy policy, Graph graph, SourceTree.Step step) {
        access.checkCommit(graph.id(), branch);
        List<CypherScript.Statement> statements = CypherScript.read(step.text());
        for (int attempt = 1; ; attempt++) {
            Cancellation cancellation = cancellationOfOperation();
            // A lone statement commits itself, and so queues behind conflicting writers.
            var settings =
                    new CheckedTransaction.Settings(
                            statements.size() == 1,
                            false,
                            true,
                            Optional.of("apply " + step.file()),
                            Optional.empty(),
                            cancellation,
                            Optional.of(
                                    new CheckedTransaction.OfRequest(
                                            Optional.empty(), false, true, Optional.empty())));
            try (var transaction =
                    new CheckedTransaction(
                            policy,
                            engine,
                            access,
                            graph,
                            new ViewAddress.Head(branch),
                            settings)) {
                for (CypherScript.Statement statement : statements) {
                    var _ =
                            transaction.read(
                                    transaction.run(statement.text(), Map.of(), STATEMENT_MAX),
                                    _ -> {});
                }
                transaction.commit(STATEMENT_MAX);
                return;
            } catch (HedgerowException e) {
                if (e.failure() == Failure.CANCELLED && !isCancelled()) {
                    // The administrator of one graph must not end the rollout for the others.
                    throw HedgerowException.of(
                            Failure.WRONG_STATE,
                            "The migration's statement was terminated by another request: run 'hedgerow apply' again to continue");
                }
                if (e.failure() != Failure.TRANSACTION_CONFLICT || attempt == ATTEMPTS) {
                    throw e;
                }
            } finally {
                cancellation.request();
            }
        }
    }

    /** A thread passes on the cancellation of the operation, until the result is cancelled. */
    private Cancellation cancellationOfOperation() {
        var cancellation = new Cancellation();
        var _ =
                engine.environment()
                        .threads()
                        .start(
                                "apply-cancellation",
                                () -> {
                                    while (!cancellation.isRequested()) {
                                        engine.environment().clock().sleep(POLL);
                                        if (!cancellation.isRequested() && isCancelled()) {
                                            cancellation.request();
                                        }
                                    }
                                });
        return cancellation;
    }

    private boolean isCancelled() {
        try {
            return engine.operations()
                    .find(steps.id())
                    .flatMap(Operation::cancelRequest)
                    .isPresent();
        } catch (HedgerowException _) {
            // The next poll follows the outage.
            return false;
        }
    }
}
