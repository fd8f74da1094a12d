package dev.hedgerow.reviews;

import dev.hedgerow.api.Review;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.api.ReviewEndpoints.OfReview;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Permissions;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Reader;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Undoes the merge of a review with another review, from a branch that its caller may write. */
record Undos(Core core, ReviewResource reviews) {
    private static final String ACTION = "undo a merge";
    private static final String UNDO = "undo/";
    private static final int SUFFIX_BYTES = 4;
    private static final int NAME_MAX = 100;

    /** The newest reviews, among which an open undo is looked for. */
    private static final int PENDING_SEARCHED = 200;

    List<Route> routes() {
        return List.of(
                Route.of(ReviewEndpoints.UNDO_REVIEW, this::undo)
                        .needs(Privilege.WRITE, ACTION)
                        .auditedByItself());
    }

    /**
     * Opens a review that undoes the merge of another one. Its branch starts at the merge, and has
     * the state before it. So later commits on the target branch stay, and are conflicts where they
     * changed the same values.
     *
     * @throws HedgerowException WRONG_STATE if the review has no merge; HISTORY_GONE
     */
    private Review undo(Call call, OfReview request) {
        Principal principal = call.principal();
        String graph = request.graph();
        String id = request.review();
        Graph open = core.authorizer().graph(principal, Privilege.WRITE, ACTION, graph);
        StoredReview review = reviews.find(open, id);
        CommitTimestamp merge = mergeOf(review);
        review.requireSameTarget(open, merge);
        List<Commit> last = open.log(new ViewAddress.AtCommit(merge), Optional.empty(), 2);
        Commit merged = last.getFirst();
        Commit previous = last.getLast();
        Schema after = open.schema(merged.schemaVersion());
        List<SchemaStep> steps = Schemas.compare(open.schema(previous.schemaVersion()), after);
        Predicate<SchemaStep> isBuiltIn = builtInOf(after);
        boolean schemaStays =
                steps.stream()
                        .allMatch(
                                isBuiltIn.or(
                                        step -> step.category() == SchemaStep.Category.ADDITIVE));
        if (merged.counts().total() == 0 && schemaStays) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    ("Nothing to undo: the merge of review %s changed no rows, and an undo does not revert"
                                    + " its schema change. Use 'hedgerow schema apply'")
                            .formatted(id));
        }
        String branch = name(principal, open, id, call.key());
        createBranch(principal, graph, branch, merge);
        CommitTimestamp before = previous.id();
        String title = StoredReview.title("Undo: " + review.title(), branch);
        var revert =
                new MergeRequest.RevertTo(
                        branch,
                        new ViewAddress.AtCommit(before),
                        Optional.empty(),
                        title,
                        principal.actor(),
                        Optional.empty());
        var _ =
                core.commits()
                        .revertTo(
                                principal,
                                graph,
                                revert.revertingChecks(true)
                                        .keepingSchema(
                                                schemaStays && steps.stream().anyMatch(isBuiltIn)),
                                before.toString(),
                                "",
                                _ -> {});
        String message =
                "Restores the rows that the merge %s of %s changed. The schema %s."
                        .formatted(merge, review.from(), schemaStays ? "stays" : "returns too");
        var undo =
                new ReviewResource.OpenRequest(
                        branch, review.into(), Optional.of(title), message, Optional.of(id));
        return reviews.open(principal, graph, undo, call.key());
    }

    /** Later facts rely on the schema that the first review of a memory has brought. */
    private Predicate<SchemaStep> builtInOf(Schema schema) {
        ChangeInterpreter interpreter = reviews.interpreter();
        return step -> interpreter.appliesTo(schema) && interpreter.isBuiltIn(step);
    }

    private static CommitTimestamp mergeOf(StoredReview review) {
        return review.end()
                .flatMap(StoredReview.End::commit)
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.WRONG_STATE,
                                "Cannot undo the review %s: it has no merge commit. Only a review that was merged can be undone"
                                        .formatted(review.id())));
    }

    /** The newest review that undoes a merged one, and has not ended. */
    static Optional<String> pending(Reader now, Graph graph, StoredReview review) {
        if (review.end().flatMap(StoredReview.End::commit).isEmpty()) {
            return Optional.empty();
        }
        return ReviewStore.list(
                        now, graph.id(), Optional.empty(), Optional.empty(), PENDING_SEARCHED)
                .reviews()
                .stream()
                .filter(each -> each.state().isOpen() && each.from().contains(UNDO))
                .filter(each ->
                        Timeline.of(graph, each)
                                .find(now, 1)
                                .flatMap(ReviewEvent::related)
                                .equals(Optional.of(review.id())))
                .map(StoredReview::id)
                .findFirst();
    }

    /** A repeated request continues with the branch. */
    private void createBranch(
            Principal principal, String graph, String branch, CommitTimestamp from) {
        try {
            var at = new ViewAddress.AtCommit(from);
            core.branches().create(principal, graph, branch, at);
        } catch (HedgerowException e) {
            if (e.failure() != Failure.ALREADY_EXISTS) {
                throw e;
            }
        }
    }

    /** Nobody can have prepared a branch of this name, and a repeated request finds its own. */
    private String name(Principal principal, Graph graph, String review, Optional<String> key) {
        String secret = principal.own(key).orElseGet(new Ids(core.environment())::body);
        String suffix = HexFormat.of().formatHex(Digests.sha256(secret), 0, SUFFIX_BYTES);
        String own =
                Permissions.branchPrefix(
                        principal, grant -> grant.includes(graph.id(), graph.entry().name()));
        String prefix = own.endsWith(UNDO) ? own : own + UNDO;
        String name = prefix + review + "-" + suffix;
        return name.length() <= NAME_MAX ? name : prefix + suffix;
    }
}
