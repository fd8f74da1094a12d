package dev.hedgerow.reviews;

import dev.hedgerow.api.Review;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphViews;
import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.database.host.KeyedLock;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.reviews.ChangeInterpreter.Interpretation;
import dev.hedgerow.reviews.ReviewNotes.Amount;
import dev.hedgerow.reviews.ReviewNotes.Rule;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Merges a review that stays within the rule of its target branch. The checks run on the head into
 * which it is merged, and the transaction of the merge reads the rule, the review and what the hour
 * has used. So no race lets through what the rule forbids.
 *
 * <p>The automatic merges of a branch queue among themselves before they take their {@linkplain
 * MergeTurns turn}, so that a person waits for at most one of them on each server.
 */
public final class AutomaticMerges {
    private final Core core;
    private final ReviewResource reviews;
    private final MergeResource merges;
    private final KeyedLock<List<Object>> locks = new KeyedLock<>();
    private final LongAdder merged = new LongAdder();
    private final LongAdder declined = new LongAdder();

    AutomaticMerges(Core core, ReviewResource reviews, MergeResource merges) {
        this.core = core;
        this.reviews = reviews;
        this.merges = merges;
    }

    /** The review needs a person. */
    static final class Declined extends RuntimeException {
        private static final long serialVersionUID = 1;

        Declined(String reason) {
            super(reason, null, false, false);
        }
    }

    @SuppressWarnings("AnnotateFormatMethod")
    static void require(boolean holds, String otherwise, Object... values) {
        if (!holds) {
            throw new Declined(String.format(Locale.ROOT, otherwise, values));
        }
    }

    /**
     * Opens a review like {@link ReviewResource#open}, lets the rule judge it, and returns its id.
     *
     * @param joined gets the transaction that opens the review, and that id
     */
    public String propose(
            Principal author,
            String graph,
            ReviewResource.OpenRequest request,
            Optional<String> key,
            BiConsumer<Transaction, String> joined) {
        String id = reviews.ask(author, graph, request, key, joined);
        attempt(
                author,
                core.authorizer().graph(author, Privilege.READ, ReviewResource.READ, graph),
                id);
        return id;
    }

    /**
     * Merges a review that was just opened, or records why not. Without a rule, it does neither.
     */
    void attempt(Principal author, Graph graph, String id) {
        StoredReview review = reviews.find(graph, id);
        Optional<Rule> rule = core.store().transact(tx -> rule(tx, graph, review.into()));
        if (!review.state().isOpen()) {
            return;
        }
        Optional<String> reason;
        try {
            reason = rule.flatMap(each -> mergeInTurn(author, graph, review, each));
        } catch (Declined e) {
            reason = Optional.ofNullable(e.getMessage());
        } catch (HedgerowException e) {
            // the message could quote rows
            reason =
                    Optional.of(
                            "The merge failed with %s: open the review again"
                                    .formatted(e.failure().code()));
        }
        if (rule.isPresent()) {
            (reason.isEmpty() ? merged : declined).increment();
        }
        Optional<String> why = reason;
        var _ =
                core.store()
                        .transact(tx -> {
                            if (!ReviewNotes.notAutomatic(tx, graph.id(), id).equals(why)) {
                                ReviewNotes.putNotAutomatic(tx, graph.id(), id, why);
                            }
                            return id;
                        });
    }

    /** Whether there is a rule that has not judged an open review yet. */
    boolean isDue(Graph graph, StoredReview review) {
        return review.state() == StoredReview.State.OPEN
                && reviews.read(now ->
                        rule(now, graph, review.into()).isPresent()
                                && ReviewNotes.notAutomatic(now, graph.id(), review.id())
                                        .isEmpty());
    }

    private static Optional<Rule> rule(Reader reader, Graph graph, String branch) {
        return ReviewNotes.rule(reader, graph.id(), branch)
                .filter(_ ->
                        graph.findBranch(reader, branch)
                                .filter(each -> each.rules().isProtected())
                                .isPresent());
    }

    /** Nobody waits for a review that is declined. */
    private Optional<String> mergeInTurn(
            Principal author, Graph graph, StoredReview review, Rule rule) {
        core.authorizer().checkStorage(author);
        var _ = core.store().transact(tx -> requireUntouched(tx, graph, review, rule));
        var _ =
                reviews.effects()
                        .of(author, graph, review.id(), review.merge(Map.of()))
                        .map(effect -> judged(author, graph, review, rule, effect));
        return locks.withLock(
                List.of(graph.id(), review.into()), () -> merge(author, graph, review, rule));
    }

    private Optional<String> merge(Principal author, Graph graph, StoredReview review, Rule rule) {
        var principal = author.named("rule of " + review.into());
        var amount = new AtomicReference<>(new Amount(0, 0));
        MergeRequest plain =
                MergeRequest.of(review.from(), review.into(), principal.actor())
                        .part(review.part());
        MergeRequest request =
                plain.message(
                        "%s\n\nMerged automatically by the rule that %s has set for %s: at most %d rows and %d deletions"
                                .formatted(
                                        MergeResource.message(review),
                                        rule.actor(),
                                        review.into(),
                                        rule.perReview().rows(),
                                        rule.perReview().deletions()));
        CommitPolicy policy =
                CommitPolicy.of(tx ->
                        charge(tx, graph, review, rule, Objects.requireNonNull(amount.get())));
        MergeOutcome outcome =
                merges.checked(
                        policy,
                        principal,
                        graph,
                        request,
                        new MergeResource.Gate(
                                review,
                                "",
                                effect -> amount.set(judged(author, graph, review, rule, effect))),
                        _ -> {});
        return outcome instanceof MergeOutcome.Merged || outcome instanceof MergeOutcome.UpToDate
                ? Optional.empty()
                : Optional.of("It cannot be merged as it is");
    }

    private void charge(Transaction tx, Graph graph, StoredReview review, Rule rule, Amount own) {
        var _ = requireUntouched(tx, graph, review, rule);

        Amount used =
                ReviewNotes.use(
                        tx, graph.id(), review.into(), own, core.environment().clock().instant());
        requireWithin(
                own.deletions() == 0 ? new Amount(used.rows(), 0) : used,
                rule.perHour(),
                "by it and the merges of the last hour");
    }

    private static StoredReview requireUntouched(
            Reader reader, Graph graph, StoredReview review, Rule rule) {
        require(
                rule(reader, graph, review.into()).equals(Optional.of(rule)),
                "The rule has changed meanwhile: open the review again");
        rule.unknownRestriction()
                .ifPresent(name -> {
                    throw new Declined(NamedFields.unsupported("The automatic merge rule", name));
                });
        Optional<String> holder =
                ReviewNotes.holdOf(reader, graph.id(), review.from(), review.into())
                        .map(ReviewNotes.Hold::actor);
        require(
                holder.isEmpty(),
                "%s has requested changes to this branch, left rows out of it or rejected it",
                holder.orElse(""));
        require(
                ReviewStore.find(reader, graph.id(), review.id())
                        .filter(now -> now.state() == StoredReview.State.OPEN)
                        .isPresent(),
                "It is no longer open");
        require(
                graph.findBranch(reader, review.into()).orElseThrow().rules().approvals() == 0,
                "Its target needs approvals");
        require(
                ReviewStore.decisions(reader, graph.id(), review.id()).isEmpty(),
                "It has conflict resolutions");
        return review;
    }

    private Amount judged(
            Principal author, Graph graph, StoredReview review, Rule rule, Effect effect) {
        Map<String, Counts.OfType> types = effect.counts().byType();
        require(
                effect.from().equals(review.commit()),
                "The branch has a new commit: open the review again");
        // the target would count them as merged, also if this branch has undone them
        MergeRequest merge = review.merge(Map.of());
        List<String> others = ForeignCommits.branches(graph, merge);
        require(
                others.isEmpty(),
                "It brings commits of another branch: %s",
                others.isEmpty() ? "" : others.getFirst());
        require(effect.conflicts() == 0, "It has conflicts");
        require(effect.violations().isEmpty(), "It breaks a constraint");
        require(effect.schema().isEmpty(), "It changes the schema");
        require(
                effect.datasets().stream()
                        .allMatch(each -> each.weight() == Dataset.Consequence.Weight.VISIBLE),
                "It changes what later imports, migrations or merges do");
        require(
                types.keySet().stream().noneMatch(Schema::isSystem),
                "It changes checks or stored queries");
        require(
                effect.checksNotRun().isEmpty(),
                "These checks could not run: %s",
                String.join(", ", effect.checksNotRun().keySet()));
        require(
                effect.failedChecks().isEmpty(),
                "It fails the checks: %s",
                String.join(", ", effect.failedChecks()));
        long rows =
                GraphViews.counts(effect.counts()).values().stream()
                        .mapToLong(each -> each.inserted() + each.updated() + each.deleted())
                        .sum();
        // a row can retire one id or record a join in two, which are not counted again
        long all = Math.max(rows, (effect.counts().total() - rows) / 2);
        // its merge would still move the merge base, and costs nothing of the rule's limits
        require(rows > 0, "It changes nothing");
        Amount amount = allowed(author, graph, merge, effect, rule, all);
        requireWithin(amount, rule.perReview(), "by it");
        require(
                effect.stale().isEmpty(),
                "%s",
                effect.stale().map(Review.StaleChanges::summary).orElse(""));
        return amount;
    }

    private Amount allowed(
            Principal author,
            Graph graph,
            MergeRequest merge,
            Effect effect,
            Rule rule,
            long rows) {
        try (GraphView target = graph.view(new ViewAddress.AtCommit(effect.into()))) {
            Optional<Function<List<ChangedRow>, Interpretation>> interpreter =
                    Optional.of(reviews.interpreter())
                            .filter(each -> each.appliesTo(target.schema()))
                            .map(each ->
                                    changed ->
                                            each.interpret(
                                                    changed,
                                                    List.of(),
                                                    target,
                                                    Timeline.refused(core.store(), graph.id())));
            // The rows are read only if they are few.
            if (interpreter.isEmpty()
                    || rows > ChangeInterpreter.ROWS_PER_ENTRY * rule.perReview().rows()) {
                requireWithin(new Amount(rows, 0), rule.perReview(), "by it");
            }
            Supplier<List<String>> others = () -> foreignBranches(author, graph, merge);
            return core.preview(
                    author,
                    graph,
                    () -> AllowedChanges.of(graph, merge, effect, rule, rows, others, interpreter));
        }
    }

    /** The branches whose pending nodes the author can have copied. A memory's token reads none. */
    private static List<String> foreignBranches(Principal author, Graph graph, MergeRequest merge) {
        if (author.credential().memoryOnly()) {
            return List.of();
        }
        String owner = graph.branch(merge.from()).actor();
        return Stream.iterate(
                        graph.branches(Optional.empty(), Page.Request.LIMIT_MAX),
                        page -> !page.isEmpty(),
                        page ->
                                graph.branches(
                                        Optional.of(page.getLast().name()), Page.Request.LIMIT_MAX))
                .flatMap(List::stream)
                .filter(branch -> !branch.actor().equals(owner))
                .map(Branch::name)
                .filter(name -> !name.equals(merge.into()))
                .toList();
    }

    private static void requireWithin(Amount amount, Amount limit, String subject) {
        require(
                amount.rows() <= limit.rows(),
                "Rows changed %s: %,d, but the rule allows %,d",
                subject,
                amount.rows(),
                limit.rows());
        require(
                amount.deletions() <= limit.deletions(),
                "Rows deleted %s: %,d, but the rule allows %,d",
                subject,
                amount.deletions(),
                limit.deletions());
    }

    /** The reviews that rules have merged on this server. */
    public long merged() {
        return merged.sum();
    }

    /** Those that they have left to a person. */
    public long declined() {
        return declined.sum();
    }
}
