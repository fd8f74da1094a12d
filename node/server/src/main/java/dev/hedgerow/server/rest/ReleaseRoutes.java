package dev.hedgerow.server.rest;

import dev.hedgerow.api.Release.ChangeRelease;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.ResponseFormats;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.server.rest.view.OperationViews;
import dev.hedgerow.server.rest.view.QueryViews;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.GraphUseCases;
import dev.hedgerow.service.Principal;
import dev.hedgerow.service.ReleaseUseCases;
import dev.hedgerow.service.ReleaseUseCases.ReleaseAction;
import java.util.Arrays;
import java.util.List;

/** Routes for releases, and for reading a graph into memory. */
final class ReleaseRoutes {
    private final RestContext restContext;

    ReleaseRoutes(RestContext restContext) {
        this.restContext = restContext;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/v1/graphs/{graph}/release", this::show),
                Route.post("/v1/graphs/{graph}/release", this::change),
                Route.post("/v1/graphs/{graph}/warm", this::warm));
    }

    private Reply show(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters("branch"));
        String branch = RestContext.branch(call.query("branch"));
        return Reply.ok(
                QueryViews.status(
                        restContext
                                .useCases()
                                .releases()
                                .release(principal, RestContext.graph(call), branch)));
    }

    private Reply change(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        ChangeRelease body = call.body(ChangeRelease.class);
        ReleaseAction action =
                Arrays.stream(ReleaseAction.values())
                        .filter(each -> ResponseFormats.word(each).equals(body.action()))
                        .findFirst()
                        .orElseThrow(() ->
                                Call.invalid(
                                        "'action' is promote, rollback or follow, not '%s'"
                                                .formatted(body.action())));
        return Reply.ok(
                QueryViews.status(
                        restContext
                                .useCases()
                                .releases()
                                .change(
                                        principal,
                                        RestContext.graph(call),
                                        RestContext.branch(body.branch()),
                                        action,
                                        body.commit().map(GraphUseCases::commit),
                                        new ReleaseUseCases.Options(
                                                call.key(),
                                                LockRoutes.token(call),
                                                body.reason()))));
    }

    private Reply warm(Call call) {
        Principal principal =
                restContext.caller(call.allowQueryParameters(), AccessLevel.WRITE, "warm");
        call.requireNoFields();
        OperationId operation =
                restContext
                        .useCases()
                        .releases()
                        .warm(principal, RestContext.graph(call), call.key());
        return Reply.json(
                202,
                OperationViews.seen(
                        restContext.useCases().operations().show(principal, operation)));
    }
}
