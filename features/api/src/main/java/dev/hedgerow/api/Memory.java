package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A memory as one caller uses it: {@code (:Fact {text, scope?, when?, pinned?,
 * earlier?})-[:ABOUT]->(:Entity {name})}, and links between entities. The facts and links of a
 * scope use its own {@code (:ScopedEntity {name, scope})}.
 *
 * @param branch the branch that the caller writes to; absent if it may only read
 * @param reviewed whether that is a standing branch
 */
public record Memory(String graph, Optional<String> branch, boolean reviewed) {
    /**
     * A fact to remember. A text that its scope has, whatever its case, spaces and final full stop,
     * is known: it only gains the entities, the time and the pin. With another time, it is another
     * fact.
     *
     * @param about the names of entities, which are created if they are missing
     * @param replaces the ids of facts. The first gets this text and time, and keeps its id, scope
     *     and entities. The others are deleted.
     * @param when the year, month or day that it is about, or two of them with a slash between
     * @param pinned whether it leads a recall without arguments; a scope has at most 30 of these
     * @param everywhere whether it has no scope, although the request has one
     */
    @SchemaName("NewFact")
    public record NewFact(
            @Constraint(min = 1, max = 2000) String text,
            @Constraint(max = 20) Optional<List<String>> about,
            @Constraint(max = 20) Optional<List<String>> replaces,
            @Constraint(examples = "2026-03-01/2026-03-07") Optional<String> when,
            Optional<Boolean> pinned,
            Optional<Boolean> everywhere) {}

    /** A relationship between two entities, by their names. */
    @SchemaName("MemoryLink")
    public record Link(String from, String type, String to) {}

    /**
     * What to remember.
     *
     * @param same two names of one entity, which the link {@code SAME_AS} then joins
     * @param scope the project or end user to which the new facts, links and aliases belong
     * @param propose whether a review is opened afterwards. An open one is updated only if
     *     something was replaced.
     */
    public record Remember(
            @Constraint(max = 100) Optional<List<NewFact>> facts,
            @Constraint(max = 100) Optional<List<Link>> links,
            @Constraint(max = 2) Optional<List<String>> same,
            @Constraint(max = 200) Optional<String> scope,
            @Constraint(byDefault = "true") Optional<Boolean> propose) {}

    /**
     * What to forget. An unknown id, name or link fails the request.
     *
     * @param facts the ids of the facts to forget
     * @param entities the names of the entities to forget, with the facts about them. Other scopes
     *     keep their entities.
     * @param scope the project whose facts can be forgotten, besides those without a scope
     * @param propose whether a review is opened afterwards. An open one is updated only if
     *     something was deleted.
     */
    public record Forget(
            @Constraint(max = 100) Optional<List<String>> facts,
            @Constraint(max = 100) Optional<List<String>> entities,
            @Constraint(max = 100) Optional<List<Link>> links,
            @Constraint(max = 200) Optional<String> scope,
            @Constraint(byDefault = "true") Optional<Boolean> propose) {}

    /**
     * The result of remembering or forgetting. A request that is repeated with its idempotency key
     * gets the same ids, also those that are known or deleted, but no hints at similar facts or
     * entities.
     *
     * @param ids the ids of the given facts, in their order
     * @param known those of these ids whose text was there before
     * @param similar up to three other facts that may repeat or contradict a new text
     * @param entities the forgotten ones, with their other spellings and those joined to them
     * @param similarEntities those that stay although their names resemble a forgotten one
     * @param deleted the element ids of the deleted nodes, at most 100, the entities first; an
     *     erasure takes them
     * @param deletedFacts the number of all deleted facts
     * @param proposal the review, if the request has opened a review
     */
    @SchemaName("MemoryWrite")
    public record Written(
            List<String> ids,
            List<String> known,
            List<Fact> similar,
            List<String> entities,
            List<String> similarEntities,
            List<String> deleted,
            long deletedFacts,
            Optional<Proposal> proposal,
            List<Review.Event> notices,
            List<String> warnings) {}

    /**
     * A request for facts. Without {@code query}, the newest ones. Without {@code about} and {@code
     * when} too, all pinned facts come before them, and do not count for {@code limit}.
     *
     * @param about only facts about one of these entities. A name also matches without its accents,
     *     and by whole words.
     * @param when prefers the facts of this year, month, day or period, by their time or else by
     *     their commit
     * @param scope the project whose facts are read, besides those without a scope
     * @param at a time, on the caller's own branch
     * @param wordsOnly whether the embedding model is not used
     */
    public record Recall(
            @Constraint(max = 2000) Optional<String> query,
            @Constraint(max = 20) Optional<List<String>> about,
            Optional<String> when,
            @Constraint(max = 200) Optional<String> scope,
            @Constraint(min = 1, max = 100, byDefault = "10") Optional<Integer> limit,
            Optional<String> at,
            Optional<Boolean> wordsOnly) {}

    /**
     * A fact with the time and the actor of the commit that wrote its text.
     *
     * @param text its first 2,000 characters
     * @param author absent if that is the caller; {@code (unknown)} if blame finds none
     * @param earlier up to five texts that it has replaced, the latest first
     */
    public record Fact(
            String id,
            String text,
            Optional<Instant> at,
            Optional<String> author,
            Optional<String> scope,
            Optional<String> when,
            boolean pinned,
            List<String> earlier) {}

    /**
     * Facts, the best first.
     *
     * @param moreFacts how many others match. With a query, that is a lower bound.
     * @param about the entities that the names in the request have matched
     * @param entities those of the facts; without arguments, those with the most facts and links
     * @param links the links of these entities, and those that match the query, the best first
     * @param moreLinks a lower bound of the number of others
     */
    public record Recalled(
            List<Fact> facts,
            long moreFacts,
            List<String> about,
            List<String> entities,
            List<Link> links,
            long moreLinks,
            List<Review.Event> notices,
            List<String> warnings) {}

    /**
     * The pinned facts of a scope, and then its 20 newest.
     *
     * @param moreFacts the number of all others
     * @param waitingFacts the facts that the caller has added, changed or forgotten, and that no
     *     review has merged yet
     * @param openReviews the number of open reviews of all agents, counted up to 100; for a token
     *     that is bound to a scope, only its own
     * @param notices the unanswered feedback that concerns the scope
     */
    @SchemaName("MemoryBrief")
    public record Brief(
            List<Fact> facts,
            long moreFacts,
            long waitingFacts,
            int openReviews,
            List<Review.Event> notices) {}

    /**
     * A request for a review.
     *
     * @param message a message for the reviewer. It answers the scope's feedback, and resubmits a
     *     review with requested changes.
     * @param scope the scope whose feedback the message answers
     */
    public record Propose(
            @Constraint(max = 2000) Optional<String> message,
            @Constraint(max = 200) Optional<String> scope) {}

    /**
     * The review of a standing branch.
     *
     * @param review the id of the review; absent if there is nothing to merge
     * @param state {@code merged} if a rule has accepted it
     */
    @SchemaName("MemoryProposal")
    public record Proposal(
            Optional<String> review,
            @Constraint(oneOf = {"open", "changes_requested", "merged", "closed"})
                    Optional<String> state,
            List<Review.Event> notices) {}

    /** A page of facts. {@code next} is the position of the next page, empty on the last one. */
    @SchemaName("FactPage")
    public record Facts(List<Fact> facts, Optional<String> next, List<String> warnings)
            implements Paged {}

    /** The scope to erase. */
    public record EraseScope(@Constraint(min = 1, max = 200) String scope) {}
}
