package dev.hedgerow.reviews;

import dev.hedgerow.core.Authorizer;
import dev.hedgerow.core.BranchExpiry;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.Events;
import dev.hedgerow.core.Feature;
import dev.hedgerow.core.GraphSettings;
import dev.hedgerow.core.Route;
import dev.hedgerow.database.host.GraphPart;
import dev.hedgerow.operations.OperationType;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Merges, reviews, stored queries and checks, releases, and imports that end in a review. */
public final class Reviews implements Feature {
    private final Checks checks;
    private final ReviewUseCases reviews;
    private final Promotions promotions;
    private final ReviewPart part;
    private final BranchExpiry expiry;
    private final AutomaticMerges automatic;
    private final List<Route> routes;

    /**
     * @param uploads for the files of imports; empty when the node starts
     */
    public Reviews(Core core, Events events, Path uploads) {
        Authorizer authorizer = core.authorizer();
        checks = new Checks(core.queries(), authorizer);
        reviews = new ReviewUseCases(core, authorizer, core.once(), checks, events);
        promotions = new Promotions(core, checks);
        var changes = new ReviewChanges(core, reviews);
        part = new ReviewPart(core, events, changes);
        expiry = core.branches().expiry();
        core.branches().include(part);
        core.actions().add("promote", promotions, promotions::request);
        var merges = new MergeUseCases(core, authorizer, reviews, core.branches(), checks);
        automatic = new AutomaticMerges(core, reviews, merges);
        var stored = new GraphQueryUseCases(core, authorizer, reviews);
        var releases = new ReleaseUseCases(core, authorizer, core.once(), promotions);
        var target =
                new ImportLoad.Target(
                        core.catalog(),
                        core.branches(),
                        core.schemas(),
                        core.rows(),
                        reviews,
                        core.operationUseCases());
        routes =
                Feature.join(
                        Stream.of(
                                new MergeRoutes(core.rows(), merges, new ReviewAudit(core))
                                        .routes(),
                                new ReviewRoutes(
                                                core,
                                                reviews,
                                                merges,
                                                changes,
                                                new LeaveOuts(core, events, reviews, changes),
                                                automatic)
                                        .routes(),
                                new RuleRoutes(core).routes(),
                                new GraphQueryRoutes(stored, core.cypher()).routes(),
                                new ReleaseRoutes(releases, core.operationUseCases()).routes(),
                                new LockRoutes(releases).routes(),
                                new ImportRoutes(target, uploads, core.engine()).routes()));
    }

    @Override
    public List<Route> routes() {
        return routes;
    }

    @Override
    public List<OperationType<?>> operationTypes() {
        return List.of(promotions, expiry);
    }

    @Override
    public List<GraphPart> parts() {
        return List.of(part, new GraphSettings());
    }

    public AutomaticMerges automatic() {
        return automatic;
    }

    public BranchExpiry expiry() {
        return expiry;
    }

    public Checks checks() {
        return checks;
    }

    public ReviewUseCases reviews() {
        return reviews;
    }

    public Promotions promotions() {
        return promotions;
    }
}
