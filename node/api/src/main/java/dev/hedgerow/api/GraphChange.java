package dev.hedgerow.api;

import java.util.Optional;

/**
 * An event about a branch or a review. It only names what has changed; clients read it again.
 *
 * @param commit the head of the branch; absent if the branch was deleted
 */
public record GraphChange(
        String graph, Optional<String> branch, Optional<String> review, Optional<String> commit) {
    public static GraphChange ofBranch(String graph, String branch, Optional<String> commit) {
        return new GraphChange(graph, Optional.of(branch), Optional.empty(), commit);
    }

    /** Some branch was created or deleted. */
    public static GraphChange ofGraph(String graph) {
        return new GraphChange(graph, Optional.empty(), Optional.empty(), Optional.empty());
    }

    public static GraphChange ofReview(String graph, String review) {
        return new GraphChange(graph, Optional.empty(), Optional.of(review), Optional.empty());
    }
}
