package dev.hedgerow.graph;

import dev.hedgerow.kernel.Actors;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Transaction;
import java.util.Optional;

/**
 * A branch: a line of commits that starts at a commit of its parent.
 *
 * @param name unique in the graph while the branch exists
 * @param parent the branch from which it was created or, once that is deleted, the parent of that
 *     one; empty for main
 * @param isReparented whether the branch from which it was created is deleted. Its creator has then
 *     not chosen its parent, so no right may follow from that.
 * @param fork the timestamp up to which it inherits the commits of its parent
 * @param created the commit that created it, whose time is the time of creation
 * @param actor who created it, and owns it (docs/internals/access.md)
 * @param schemaVersion the version of the schema that its rows follow
 * @param rules who may change it; the callers of this module enforce them
 */
public record Branch(
        String name,
        Optional<String> parent,
        boolean isReparented,
        CommitTimestamp fork,
        CommitTimestamp created,
        String actor,
        int schemaVersion,
        Rules rules) {
    /** The default branch, which every graph has. */
    public static final String MAIN = "main";

    /**
     * Whose quotas the branch uses: the user behind its actor, or else the actor itself
     * (docs/internals/access.md).
     */
    public String payer() {
        return Actors.person(actor);
    }

    /** Explains why this release cannot enforce the branch's protection; empty if it can. */
    public Optional<String> unsupportedProtection() {
        return rules.unknownRestriction()
                .map(each ->
                        NamedFields.unsupported("The protected branch '%s'".formatted(name), each));
    }

    /** Throws FORBIDDEN if the protection has an unknown restriction. */
    public void requireSupportedProtection() {
        unsupportedProtection()
                .ifPresent(reason -> {
                    throw HedgerowException.of(Failure.FORBIDDEN, reason);
                });
    }

    /**
     * A branch, live or deleted, whose commits the merge of another one brings.
     *
     * @param holder a live branch that contains some of these commits; itself if it can be
     * @param isCovered whether it is live, and a deleted branch of interest among the others
     *     contains its commits, and so can have undone them
     */
    public record Third(Branch branch, Optional<String> holder, boolean isCovered) {}

    /** An ancestor, live or deleted, and the timestamp up to which a fork has its commits. */
    public record Inherited(Branch branch, CommitTimestamp upTo) {}

    /**
     * A permanent name for a commit. A tag can be read wherever a branch can, and keeps its commit
     * readable.
     *
     * @param name unique among the tags and branches of the graph
     * @param created the commit of the store that created the tag
     * @param message at most 4,096 characters, may be empty
     */
    public record Tag(
            String name,
            CommitTimestamp commit,
            CommitTimestamp created,
            String actor,
            String message) {}

    /**
     * The maximum number of branches of a graph, without main, or of its tags.
     *
     * @param graph the limit for all actors together
     * @param actor the limit for each actor; a user's tokens and agents count as that user
     */
    public record Quota(int graph, int actor) {
        public static final Quota NONE = new Quota(Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    /**
     * Who may change a branch.
     *
     * @param isProtected whether only merges of reviews change it
     * @param allowsSelfMerge whether authors may merge their own reviews although it is protected
     * @param isPrivate whether it belongs to its creator among the tokens that share a branch
     *     prefix
     * @param approvals how many other people must approve a review of it
     * @param admitsCreator whether its creator may commit despite the protection, until it has had
     *     rows
     * @param unknownRestriction set by a newer release; the branch is then protected from all
     *     callers
     */
    public record Rules(
            boolean isProtected,
            boolean allowsSelfMerge,
            boolean isPrivate,
            int approvals,
            boolean admitsCreator,
            Optional<String> unknownRestriction) {
        /** Every writer may change the branch. */
        public static final Rules NONE = open(false);

        public Rules(
                boolean isProtected,
                boolean allowsSelfMerge,
                boolean isPrivate,
                int approvals,
                boolean admitsCreator) {
            this(
                    isProtected,
                    allowsSelfMerge,
                    isPrivate,
                    approvals,
                    admitsCreator,
                    Optional.empty());
        }

        /** The rules of an unprotected branch. */
        public static Rules open(boolean isPrivate) {
            return new Rules(false, false, isPrivate, 0, false);
        }

        /** Returns the stricter of each setting, given the minimum rules of a protected branch. */
        public Rules atLeast(Rules least) {
            return new Rules(
                    true,
                    least.allowsSelfMerge && (allowsSelfMerge || !isProtected),
                    isPrivate,
                    Math.max(approvals, least.approvals),
                    false,
                    unknownRestriction);
        }
    }

    /** Durably schedules {@link Graph#fillIndexes} for a branch. */
    public interface Backfills {
        /**
         * Joins the transaction of a merge, revert or new branch that leaves an index incomplete.
         */
        void request(Transaction tx, GraphId graph, String branch);
    }
}
