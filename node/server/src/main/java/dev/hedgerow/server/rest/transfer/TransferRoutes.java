package dev.hedgerow.server.rest.transfer;

import dev.hedgerow.api.Graph;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.server.rest.RestContext;
import dev.hedgerow.server.rest.view.GraphViews;
import dev.hedgerow.server.rest.view.OperationViews;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.Principal;
import dev.hedgerow.service.TransferUseCases;
import java.util.List;

/** REST routes that take a graph out of its cell, and bring it back. */
public record TransferRoutes(RestContext context) {
    public List<Route> routes() {
        return List.of(
                Route.post("/v1/moves", this::move),
                Route.post("/v1/moves/plan", this::plan),
                Route.post("/v1/graphs/{graph}/hibernate", this::hibernate),
                Route.post("/v1/graphs/{graph}/wake", this::wake),
                Route.post("/v1/graphs/{graph}/backup", this::backUp),
                Route.post("/v1/backups", this::backUpCell),
                Route.get("/v1/backups", this::backups),
                Route.post("/v1/restores", this::restore));
    }

    private TransferUseCases transfers() {
        return context.useCases().transfers();
    }

    private Principal administrator(Call call, String what) {
        return context.caller(call.allowQueryParameters(), AccessLevel.ADMINISTER, what);
    }

    private Reply started(Principal principal, OperationId operation) {
        return Reply.json(
                202,
                OperationViews.seen(context.useCases().operations().show(principal, operation)));
    }

    private Reply move(Call call) {
        Principal principal = administrator(call, "move a graph");
        Graph.Move body = call.body(Graph.Move.class);
        return started(principal, transfers().move(principal, body.graph(), body.to(), call.key()));
    }

    private Reply plan(Call call) {
        Principal principal = administrator(call, "move a graph");
        Graph.Move body = call.body(Graph.Move.class);
        var plan = transfers().previewMove(principal, body.graph(), body.to());
        return Reply.ok(new Graph.MovePlan(plan.graphs(), plan.from(), plan.to(), plan.bytes()));
    }

    private Reply hibernate(Call call) {
        Principal principal = administrator(call, "hibernate a graph");
        call.requireNoFields();
        return started(
                principal, transfers().hibernate(principal, RestContext.graph(call), call.key()));
    }

    private Reply wake(Call call) {
        Principal principal = context.caller(call.allowQueryParameters());
        call.requireNoFields();
        return Reply.ok(GraphViews.graph(transfers().wake(principal, RestContext.graph(call))));
    }

    private Reply backUp(Call call) {
        Principal principal = administrator(call, "back up a graph");
        call.requireNoFields();
        return started(
                principal, transfers().backUp(principal, RestContext.graph(call), call.key()));
    }

    private Reply backups(Call call) {
        Principal principal = context.caller(call.allowQueryParameters("graph"));
        return Reply.ok(
                new Graph.ArchivedBackups(
                        transfers().backups(principal, call.given("graph")).stream()
                                .map(each -> new Graph.ArchivedBackup(each.id(), each.at()))
                                .toList()));
    }

    private Reply restore(Call call) {
        Principal principal = administrator(call, "restore a backup");
        Graph.RestoreBackup body = call.body(Graph.RestoreBackup.class);
        return Reply.json(
                201,
                GraphViews.graph(
                        transfers()
                                .restore(
                                        principal,
                                        body.graph(),
                                        body.backup(),
                                        body.name(),
                                        call.key())));
    }

    private Reply backUpCell(Call call) {
        Principal principal = administrator(call, "back up a cell");
        call.requireNoFields();
        return started(principal, transfers().backUpCell(principal, call.key()));
    }
}
