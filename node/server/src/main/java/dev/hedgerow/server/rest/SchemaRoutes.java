package dev.hedgerow.server.rest;

import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Schema;
import dev.hedgerow.api.Schema.ChangeGraphs;
import dev.hedgerow.api.Schema.ChangeSchema;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.server.rest.view.GraphViews;
import dev.hedgerow.server.rest.view.OperationViews;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.Principal;
import dev.hedgerow.service.SchemaUseCases;
import java.util.List;
import java.util.Optional;

/** REST routes for schemas, {@code /v1/graphs/{graph}/schema} and {@code /v1/schema}. */
final class SchemaRoutes {
    /** The number of graphs that one request plans. */
    private static final int GRAPHS_PAGE = 500;

    private final RestContext restContext;

    SchemaRoutes(RestContext restContext) {
        this.restContext = restContext;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/v1/graphs/{graph}/schema", this::show),
                Route.post("/v1/graphs/{graph}/schema/plan", this::plan),
                Route.post("/v1/graphs/{graph}/schema/apply", this::apply),
                Route.post("/v1/schema/plan", this::planGraphs),
                Route.post("/v1/schema/apply", this::applyToGraphs));
    }

    private Reply show(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters("at", "counts"));
        var at =
                restContext
                        .useCases()
                        .schemas()
                        .show(
                                principal,
                                RestContext.graph(call),
                                RestContext.at(call),
                                RestContext.flag(call, "counts"));
        return call.accepts("text/plain")
                ? Reply.text("text/plain; charset=utf-8", at.schema().toString())
                : Reply.ok(GraphViews.schema(at));
    }

    private static SchemaUseCases.SchemaRequest wanted(Call call) {
        ChangeSchema body = call.body(ChangeSchema.class);
        return new SchemaUseCases.SchemaRequest(
                RestContext.branch(body.on()),
                body.schema(),
                body.file().filter(name -> !name.isEmpty()).orElse("schema"),
                body.ifVersion(),
                body.allowDataLoss().orElse(false),
                call.key());
    }

    private Reply plan(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        var requested = wanted(call);
        var plannedMigration =
                restContext
                        .useCases()
                        .schemas()
                        .plan(principal, RestContext.graph(call), requested);
        return Reply.ok(plan(plannedMigration, requested.allowDataLoss(), Optional.empty()));
    }

    private Reply apply(Call call) {
        Principal principal =
                restContext.caller(
                        call.allowQueryParameters(), AccessLevel.WRITE, "change the schema");
        var startedMigration =
                restContext
                        .useCases()
                        .schemas()
                        .apply(principal, RestContext.graph(call), wanted(call));
        Optional<Operation> operation =
                startedMigration
                        .operation()
                        .map(id -> restContext.useCases().operations().show(principal, id))
                        .map(OperationViews::seen);
        return Reply.json(
                operation.isPresent() ? 202 : 200,
                plan(startedMigration.planned(), false, operation));
    }

    /** Plans a page of graphs, so that a request is short whatever their number. */
    private Reply planGraphs(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        ChangeGraphs body = call.body(ChangeGraphs.class);
        var entries =
                restContext
                        .useCases()
                        .graphs()
                        .list(principal, body.graphs(), body.after(), GRAPHS_PAGE);
        var groups = new Schema.GraphPlans.Groups();
        for (var entry : entries) {
            var planned =
                    restContext
                            .useCases()
                            .schemas()
                            .plan(principal, entry, body.schema(), body.source());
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
        return Reply.ok(new Schema.GraphPlans(groups.plans(), next));
    }

    private Reply applyToGraphs(Call call) {
        Principal principal =
                restContext.caller(
                        call.allowQueryParameters(), AccessLevel.WRITE, "change the schema");
        ChangeGraphs body = call.body(ChangeGraphs.class);
        OperationId operation =
                restContext
                        .useCases()
                        .schemas()
                        .applyToGraphs(
                                principal, body.graphs(), body.schema(), body.source(), call.key());
        return Reply.json(
                202,
                OperationViews.seen(
                        restContext.useCases().operations().show(principal, operation)));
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
