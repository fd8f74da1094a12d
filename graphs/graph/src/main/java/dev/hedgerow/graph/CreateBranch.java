package dev.hedgerow.graph;

import java.util.Optional;

/**
 * A request to create a branch.
 *
 * @param from the view at which the branch starts
 */
public record CreateBranch(
        String name,
        ViewAddress from,
        String actor,
        Branch.Rules rules,
        Optional<IdempotencyKey> idempotencyKey) {
    /** A branch that starts at the head of main. */
    public static CreateBranch of(String name, String actor) {
        return new CreateBranch(name, ViewAddress.MAIN, actor, Branch.Rules.NONE, Optional.empty());
    }

    public CreateBranch from(ViewAddress moment) {
        return new CreateBranch(name, moment, actor, rules, idempotencyKey);
    }
}
