package dev.hedgerow.reviews;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.Feature;
import dev.hedgerow.core.branch.BranchExpiry;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.event.Events;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.GraphPart;
import dev.hedgerow.operations.OperationType;
import java.util.List;
import java.util.stream.Stream;

/** Merges, reviews and checks. */
public final class Reviews implements Feature {
    private final Checks checks;
    private final ReviewResource reviews;

    private final ReviewPart part;
    private final BranchExpiry expiry;
    private final AutomaticMerges automatic;
    private final StandingBranches standing;
    private final List<Route> routes;

    public Reviews(Core core, Events events, ChangeInterpreter interpreter) {
        checks = new Checks(core);
        reviews = new ReviewResource(core, checks, events, interpreter);

        var changes = new ReviewChanges(core, reviews);
        part = new ReviewPart(core, events, changes);
        expiry = core.branches().expiry();
        core.branches().include(part);

        var merges = new MergeResource(core, reviews, checks);
        automatic = new AutomaticMerges(core, reviews, merges);
        standing = new StandingBranches(core, events, reviews, automatic);
        core.authorizer().onStandingCommit(standing::proposeCommit);
        core.databases()
                .include((principal, graph) ->
                        new TokenVersions(core, reviews, merges, automatic, principal, graph));
        routes =
                Feature.join(
                        Stream.of(
                                merges.routes(),
                                reviews.routes(
                                        automatic, new Rejections(core, events, interpreter)),
                                changes.routes(),
                                standing.routes(),
                                new CommentResource(core, events, reviews, changes).routes(),
                                new LeaveOuts(core, events, reviews, changes).routes(),
                                new ReviewConflicts(core, reviews).routes(),
                                new Undos(core, reviews).routes(),
                                new RuleResource(core).routes(),
                                new ComparisonResource(core, reviews).routes()));
    }

    @Override
    public List<Route> routes() {
        return routes;
    }

    @Override
    public List<OperationType<?>> operationTypes() {
        return List.of(expiry);
    }

    @Override
    public List<GraphPart> parts() {
        return List.of(part, new GraphSettings());
    }

    public AutomaticMerges automatic() {
        return automatic;
    }

    public StandingBranches standing() {
        return standing;
    }

    public BranchExpiry expiry() {
        return expiry;
    }

    public Checks checks() {
        return checks;
    }

    public ReviewResource reviews() {
        return reviews;
    }
}
