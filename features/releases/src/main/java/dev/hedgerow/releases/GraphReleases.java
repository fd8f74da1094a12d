package dev.hedgerow.releases;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.Feature;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.reviews.Checks;
import java.util.List;
import java.util.stream.Stream;

/** Releases and the materialization lock. The engine has their rows. */
public final class GraphReleases implements Feature {
    private final Promotions promotions;
    private final List<Route> routes;

    public GraphReleases(Core core, Checks checks) {
        promotions = new Promotions(core, checks);
        core.actions().add("promote", promotions, promotions::request);
        routes =
                Feature.join(
                        Stream.of(
                                new ReleaseResource(core, promotions).routes(),
                                new LockResource(core.authorizer(), core.queries().locks())
                                        .routes()));
    }

    @Override
    public List<Route> routes() {
        return routes;
    }

    @Override
    public List<OperationType<?>> operationTypes() {
        return List.of(promotions);
    }

    public Promotions promotions() {
        return promotions;
    }
}
