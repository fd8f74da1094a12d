package dev.hedgerow.reviews;

import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Release;
import dev.hedgerow.api.Release.ChangeRelease;
import dev.hedgerow.api.ReleaseEndpoints;
import dev.hedgerow.api.ReleaseEndpoints.ChangeReleaseRequest;
import dev.hedgerow.api.ReleaseEndpoints.ShowReleaseRequest;
import dev.hedgerow.core.Call;
import dev.hedgerow.core.OperationResource;
import dev.hedgerow.core.Parameters;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.ResponseFormats;
import dev.hedgerow.core.Route;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.reviews.ReleaseUseCases.ReleaseAction;
import java.util.Arrays;
import java.util.List;

/** Routes for releases, and for reading a graph into memory. */
final class ReleaseRoutes {
    private final ReleaseUseCases releases;
    private final OperationResource operations;

    ReleaseRoutes(ReleaseUseCases releases, OperationResource operations) {
        this.releases = releases;
        this.operations = operations;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(ReleaseEndpoints.SHOW_RELEASE, this::show),
                Route.of(ReleaseEndpoints.CHANGE_RELEASE, this::change)
                        .needs(Privilege.RELEASE, "change a release")
                        .auditedByItself(),
                Route.of(ReleaseEndpoints.WARM, this::warm)
                        .needs(Privilege.WRITE, "warm")
                        .unaudited("Only caches change"));
    }

    private Release show(Call call, ShowReleaseRequest request) {
        String branch = Parameters.branch(Parameters.nonEmpty(request.branch()));
        return releases.release(call.principal(), request.graph(), branch);
    }

    private Release change(Call call, ChangeReleaseRequest request) {
        ChangeRelease body = request.body();
        ReleaseAction action =
                Arrays.stream(ReleaseAction.values())
                        .filter(each -> ResponseFormats.word(each).equals(body.action()))
                        .findFirst()
                        .orElseThrow(() ->
                                Call.invalid(
                                        "'action' is promote, rollback or follow, not '%s'"
                                                .formatted(body.action())));
        return releases.change(
                call.principal(),
                request.graph(),
                Parameters.branch(body.branch()),
                action,
                body.commit().map(Parameters::commit),
                new ReleaseUseCases.Options(
                        call.key(), LockRoutes.token(request.lockToken()), body.reason()));
    }

    private Operation warm(Call call, OfGraph request) {
        OperationId operation = releases.warm(call.principal(), request.graph(), call.key());
        return operations.show(call.principal(), operation);
    }
}
