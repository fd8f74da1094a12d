package dev.hedgerow.core;

import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Schema;
import dev.hedgerow.api.Schema.ChangeGraphs;
import dev.hedgerow.api.Schema.ChangeSchema;
import dev.hedgerow.api.SchemaEndpoints;
import dev.hedgerow.api.SchemaEndpoints.SchemaRequest;
import dev.hedgerow.api.SchemaEndpoints.ShowSchemaRequest;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.SchemaStep;
import java.util.List;
import java.util.Optional;

/** REST routes for schemas, {@code /v1/graphs/{graph}/schema} and {@code /v1/schema}. */
final class SchemaRoutes {
    /** The number of graphs that one request plans. */
    private static final int GRAPHS_PAGE = 500;

    private final SchemaUseCases schemas;
    private final OperationUseCases operations;
    private final GraphUseCases graphs;

    SchemaRoutes(SchemaUseCases schemas, OperationUseCases operations, GraphUseCases graphs) {
        this.schemas = schemas;
        this.operations = operations;
        this.graphs = graphs;
    }

    public List<Route> routes() {
        return List.of(
                Route.replying(SchemaEndpoints.SHOW_SCHEMA, this::show),
                Route.of(SchemaEndpoints.PLAN_SCHEMA, this::plan),
                Route.replying(SchemaEndpoints.APPLY_SCHEMA, this::apply)
                        .needs(Privilege.SCHEMA, "change the schema")
                        .onlyCommits(),
                Route.of(SchemaEndpoints.PLAN_SCHEMAS, this::planGraphs),
                Route.of(SchemaEndpoints.APPLY_SCHEMAS, this::applyToGraphs)
                        .needs(Privilege.SCHEMA, "change the schema")
                        .auditedByItself());
    }

    private Reply show(Call call, ShowSchemaRequest request) {
        var at =
                schemas.show(
                        call.principal(),
                        request.graph(),
                        Parameters.view(request.at()),
                        request.counts());
        return call.accepts("text/plain")
                ? Reply.text("text/plain; charset=utf-8", at.schema().toString())
                : Reply.ok(GraphViews.schema(at));
    }

    private static SchemaUseCases.SchemaRequest wanted(Call call, ChangeSchema body) {
        return new SchemaUseCases.SchemaRequest(
                Parameters.branch(body.on()),
                body.schema(),
                body.file().filter(name -> !name.isEmpty()).orElse("schema"),
                body.ifVersion(),
                body.allowDataLoss().orElse(false),
                call.key());
    }

    private Schema.Plan plan(Call call, SchemaRequest request) {
        var requested = wanted(call, request.body());
        var plannedMigration = schemas.plan(call.principal(), request.graph(), requested);
        return plan(plannedMigration, requested.allowDataLoss(), Optional.empty());
    }

    private Reply apply(Call call, SchemaRequest request) {
        var startedMigration =
                schemas.apply(call.principal(), request.graph(), wanted(call, request.body()));
        Optional<Operation> operation =
                startedMigration.operation().map(id -> operations.show(call.principal(), id));
        return Reply.json(
                operation.isPresent() ? 202 : 200,
                plan(startedMigration.planned(), false, operation));
    }

    /** Plans a page of graphs, so that a request is short whatever their number. */
    private Schema.GraphPlans planGraphs(Call call, ChangeGraphs body) {
        var entries = graphs.list(call.principal(), body.graphs(), body.after(), GRAPHS_PAGE);
        var groups = new Schema.GraphPlans.Groups();
        for (var entry : entries) {
            var planned = schemas.plan(call.principal(), entry, body.schema(), body.source());
            groups.add(
                    new Schema.GraphPlan(
                            planned.steps(),
                            planned.refusals(),
                            broken(planned),
                            List.of(entry.name())));
        }
        Optional<String> next =
                entries.size() == GRAPHS_PAGE
                        ? Optional.of(entries.getLast().name())
                        : Optional.empty();
        return new Schema.GraphPlans(groups.plans(), next);
    }

    private Operation applyToGraphs(Call call, ChangeGraphs body) {
        OperationId operation =
                schemas.applyToGraphs(
                        call.principal(), body.graphs(), body.schema(), body.source(), call.key());
        return operations.show(call.principal(), operation);
    }

    private static Schema.Plan plan(
            SchemaUseCases.PlannedMigration plannedMigration,
            boolean erases,
            Optional<Operation> operation) {
        return new Schema.Plan(
                plannedMigration.graph(),
                plannedMigration.branch(),
                plannedMigration.version(),
                plannedMigration.result(),
                plannedMigration.steps(),
                plannedMigration.details().stream()
                        .map(each ->
                                new Schema.Step(
                                        each.step().toString(),
                                        erases
                                                        && each.step().category()
                                                                == SchemaStep.Category.SOFT_DROP
                                                ? "hard drop"
                                                : each.step().category().toString(),
                                        each.rows(),
                                        each.obstacles(),
                                        each.complete()))
                        .toList(),
                plannedMigration.refusals(),
                broken(plannedMigration),
                operation);
    }

    private static Optional<List<Violation>> broken(SchemaUseCases.PlannedMigration planned) {
        return Optional.of(planned.brokenQueries()).filter(queries -> !queries.isEmpty());
    }
}
