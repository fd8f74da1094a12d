package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A memory as one caller uses it: {@code (:Fact {text})-[:ABOUT]->(:Entity {name})}, and links
 * between entities.
 *
 * @param branch which the caller writes; absent if it may only read
 * @param reviewed whether that is a standing branch
 */
public record Memory(String graph, Optional<String> branch, boolean reviewed) {
    /**
     * A fact to remember. A text that is known adds nothing.
     *
     * @param about the names of entities, which are created if they are missing
     * @param replaces the ids of facts, which are deleted
     */
    @SchemaName("NewFact")
    public record NewFact(
            @Constraint(min = 1, max = 2000) String text,
            @Constraint(max = 20) Optional<List<String>> about,
            @Constraint(max = 20) Optional<List<String>> replaces) {}

    /** A relationship between two entities, by their names. */
    @SchemaName("MemoryLink")
    public record Link(String from, String type, String to) {}

    /**
     * What to remember.
     *
     * @param propose whether a review is opened afterwards. An open one is updated only if
     *     something was deleted.
     */
    public record Remember(
            @Constraint(max = 100) Optional<List<NewFact>> facts,
            @Constraint(max = 100) Optional<List<Link>> links,
            @Constraint(byDefault = "true") Optional<Boolean> propose) {}

    /**
     * What to forget. An unknown id, name or link fails the request.
     *
     * @param facts ids
     * @param entities names; the facts about them go too
     * @param propose whether a review is opened afterwards. An open one is updated only if
     *     something was deleted.
     */
    public record Forget(
            @Constraint(max = 100) Optional<List<String>> facts,
            @Constraint(max = 100) Optional<List<String>> entities,
            @Constraint(max = 100) Optional<List<Link>> links,
            @Constraint(byDefault = "true") Optional<Boolean> propose) {}

    /**
     * The result of remembering or forgetting. A request that is repeated with its idempotency key
     * gets the same {@code ids}, but reports nothing as known or deleted.
     *
     * @param ids of the given facts, in their order
     * @param known those of these ids whose text was there before
     * @param deleted the element ids of the deleted nodes, at most 100, the entities first; an
     *     erasure takes them
     * @param deletedFacts the number of all deleted facts
     * @param proposal if the request has opened a review
     */
    @SchemaName("MemoryWrite")
    public record Written(
            List<String> ids,
            List<String> known,
            List<String> deleted,
            long deletedFacts,
            Optional<Proposal> proposal,
            List<Notice> notices,
            List<String> warnings) {}

    /**
     * A request for facts. Without {@code query}, the newest ones.
     *
     * @param about only facts about one of these entities, in any case
     * @param at a time, on the caller's own branch
     * @param wordsOnly whether the embedding model is not used
     */
    public record Recall(
            @Constraint(max = 2000) Optional<String> query,
            @Constraint(max = 20) Optional<List<String>> about,
            @Constraint(min = 1, max = 100, byDefault = "10") Optional<Integer> limit,
            Optional<String> at,
            Optional<Boolean> wordsOnly) {}

    /**
     * A fact with the time and the actor of the commit that wrote it.
     *
     * @param author absent if that is the caller
     */
    public record Fact(String id, String text, Optional<Instant> at, Optional<String> author) {}

    /**
     * Facts, the best first.
     *
     * @param entities those of the facts; without a query or {@code about}, those with the most
     *     facts
     * @param links of these entities
     */
    public record Recalled(
            List<Fact> facts,
            List<String> entities,
            List<Link> links,
            List<Notice> notices,
            List<String> warnings) {}

    /** A query of a memory. */
    @SchemaName("MemoryQuery")
    public record Read(@Constraint(max = 65_536) String cypher) {}

    /** The result of a query of a memory. */
    @SchemaName("MemoryRows")
    public record Rows(QueryResult result, List<Notice> notices, List<String> warnings) {}

    /**
     * A request for a review.
     *
     * @param message for the reviewer. With one, a returned review is opened again although nothing
     *     is new.
     */
    public record Propose(@Constraint(max = 2000) Optional<String> message) {}

    /**
     * The review of a standing branch.
     *
     * @param review absent if there is nothing to merge
     * @param state {@code merged} if a rule has accepted it
     */
    @SchemaName("MemoryProposal")
    public record Proposal(
            Optional<String> review,
            @Constraint(oneOf = {"open", "returned", "merged", "closed"}) Optional<String> state,
            List<Notice> notices) {}

    /**
     * A decision of a reviewer. Exactly one response has it, and a proposal without a message has
     * none.
     *
     * @param rows that have left the caller's branch or returned to it
     * @param changes the first of them as they were proposed, a line each
     */
    @SchemaName("MemoryNotice")
    public record Notice(
            @Constraint(oneOf = {"left-out", "rejected", "returned"}) String kind,
            String review,
            String actor,
            String reason,
            long rows,
            List<String> changes) {}
}
