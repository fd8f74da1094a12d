package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import java.util.Optional;

/**
 * An open graph as the memory of agents. A caller who may write an unprotected {@code main} does
 * so. Every other writer has a standing branch, which follows {@code main} and is merged by
 * reviews.
 */
public interface MemoryEndpoints {
    /** Shows the branch that stores the caller's facts. */
    Endpoint<OfGraph, Memory> SHOW_MEMORY =
            Endpoint.get("/v1/graphs/{graph}/memory", OfGraph.class, Memory.class);

    /**
     * Declares the indexes of a memory on {@code main}, and makes its text the caption of a fact.
     * Requires the right to administer. Without it, each agent declares the indexes on its branch,
     * and its first review has them.
     */
    Endpoint<OfGraph, Memory> PREPARE_MEMORY =
            Endpoint.put("/v1/graphs/{graph}/memory", OfGraph.class, Memory.class).withoutKey();

    /** Adds facts, entities and links as one commit. */
    Endpoint<RememberRequest, Memory.Written> REMEMBER =
            Endpoint.post(
                    "/v1/graphs/{graph}/memory/remember",
                    RememberRequest.class,
                    Memory.Written.class);

    /**
     * A write that can be cancelled.
     *
     * @param id lists it among the running queries, where it can be cancelled until its commit
     *     begins
     */
    record RememberRequest(
            String graph,
            @Constraint(min = 1, max = 64) Optional<String> id,
            Memory.Remember body) {
        public RememberRequest(String graph, Memory.Remember body) {
            this(graph, Optional.empty(), body);
        }
    }

    /** Deletes facts, entities and links as one commit. The history keeps them. */
    Endpoint<ForgetRequest, Memory.Written> FORGET =
            Endpoint.post(
                    "/v1/graphs/{graph}/memory/forget", ForgetRequest.class, Memory.Written.class);

    /**
     * A write that can be cancelled.
     *
     * @param id lists it among the running queries, where it can be cancelled until its commit
     *     begins
     */
    record ForgetRequest(
            String graph, @Constraint(min = 1, max = 64) Optional<String> id, Memory.Forget body) {
        public ForgetRequest(String graph, Memory.Forget body) {
            this(graph, Optional.empty(), body);
        }
    }

    /** Finds facts among the caller's own and those of {@code main}. */
    Endpoint<RecallRequest, Memory.Recalled> RECALL =
            Endpoint.post(
                            "/v1/graphs/{graph}/memory/recall",
                            RecallRequest.class,
                            Memory.Recalled.class)
                    .withoutKey();

    record RecallRequest(String graph, Memory.Recall body) {}

    /** What an agent should know when a conversation starts. */
    Endpoint<BriefRequest, Memory.Brief> BRIEF =
            Endpoint.get("/v1/graphs/{graph}/memory/brief", BriefRequest.class, Memory.Brief.class);

    /**
     * A request for a brief.
     *
     * @param scope the project whose facts it has, besides those without a scope
     */
    record BriefRequest(String graph, Optional<String> scope) {}

    /**
     * Opens or updates the review of the caller's standing branch, if the branch has anything new.
     */
    Endpoint<ProposeRequest, Memory.Proposal> PROPOSE =
            Endpoint.post(
                            "/v1/graphs/{graph}/memory/propose",
                            ProposeRequest.class,
                            Memory.Proposal.class)
                    .withoutKey();

    record ProposeRequest(String graph, Memory.Propose body) {}

    /**
     * Lists the facts of one scope that the caller can recall, in the order of their creation. Each
     * page reads the newest commit.
     */
    Endpoint<ListFactsRequest, Memory.Facts> LIST_FACTS =
            Endpoint.get(
                    "/v1/graphs/{graph}/memory/facts", ListFactsRequest.class, Memory.Facts.class);

    /**
     * A request for a page of facts.
     *
     * @param scope the scope to list; default: that of a bound token, or else the global facts
     */
    record ListFactsRequest(String graph, Optional<String> scope, PageRequest page) {}

    /**
     * Erases the facts, entities and links of a scope from every commit of every branch, and from
     * the files of all members. Requires the right to administer. The operation cannot be
     * cancelled. Its output is the report.
     */
    Endpoint<EraseScopeRequest, Operation> ERASE_SCOPE =
            Endpoint.post(
                            "/v1/graphs/{graph}/memory/erase",
                            EraseScopeRequest.class,
                            Operation.class)
                    .withStatus(202);

    record EraseScopeRequest(String graph, Memory.EraseScope body) {}
}
