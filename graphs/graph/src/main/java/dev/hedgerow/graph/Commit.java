package dev.hedgerow.graph;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.store.Key;
import java.time.Instant;
import java.util.Base64;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * An entry of a branch's log. Its parent is the commit before it on the branch.
 *
 * @param id its timestamp, which also orders commits
 * @param mergeParent for a merge, the head of the merged branch
 * @param message at most 4,096 characters, may be empty
 * @param schemaVersion the schema of the changed rows
 */
public record Commit(
        CommitTimestamp id,
        String branch,
        Optional<CommitTimestamp> mergeParent,
        String actor,
        String message,
        Counts counts,
        int schemaVersion,
        Provenance provenance,
        Derivation derivation) {
    /** A commit without a {@link Derivation}: none of its values is computed from an old one. */
    public Commit(
            CommitTimestamp id,
            String branch,
            Optional<CommitTimestamp> mergeParent,
            String actor,
            String message,
            Counts counts,
            int schemaVersion,
            Provenance provenance) {
        this(
                id,
                branch,
                mergeParent,
                actor,
                message,
                counts,
                schemaVersion,
                provenance,
                Derivation.NONE);
    }

    /**
     * What merges need to know about a commit, so that they lose no update and apply none twice.
     *
     * @param computed the properties that it has computed from their old values, in any of its
     *     rows. A merge has those of all commits that it brings.
     * @param identity identifies the update that the commit repeats, as a cherry-pick or a
     *     migration does; negated if it takes that update back; 0 if it is an update of its own
     */
    public record Derivation(Set<String> computed, long identity) {
        public static final Derivation NONE = new Derivation(Set.of(), 0);

        /** Stands for all properties, and so for more than {@link #NAMES_MAX}. */
        public static final String ALL = "*";

        /**
         * Among the names, marks that some rows can have got a constant for a computed property.
         */
        private static final String MIXED = "=";

        private static final int NAMES_MAX = 100;
        private static final int CHARACTERS_MAX = 4_096;

        /** For commits that were not read: any equal change of their rows is a conflict. */
        public static final Derivation UNKNOWN = new Derivation(Set.of(ALL, MIXED), 0);

        public Derivation {
            computed =
                    computed.size() > NAMES_MAX
                                    || computed.stream().mapToLong(String::length).sum()
                                            > CHARACTERS_MAX
                            ? Set.of(ALL, MIXED)
                            : computed.isEmpty() ? Set.of() : ValueMap.setOf(computed);
        }

        /**
         * The {@link #computed} of a commit that has also written constants to these properties.
         */
        public static Set<String> mixed(Set<String> computed) {
            var names = new HashSet<>(computed);
            names.add(MIXED);
            return names;
        }

        /** The {@link #computed} of one commit that combines these commits. */
        public static Set<String> squashed(Collection<Derivation> commits) {
            var names = new HashSet<String>();
            commits.forEach(each -> names.addAll(each.computed));
            return commits.stream().allMatch(each -> each.computed.equals(names))
                    ? names
                    : mixed(names);
        }

        /** Whether the commit has computed the property in every row in which it has set it. */
        public boolean onlyComputes(String property) {
            return computes(property) && !computed.contains(MIXED);
        }

        public boolean computes(String property) {
            return computed.contains(property) || computed.contains(ALL);
        }

        /**
         * The derivation of a commit that repeats or undoes the commit with this derivation and id.
         */
        public Derivation repeated(CommitTimestamp id, boolean isUndone) {
            long original = identity == 0 ? id.value() : identity;
            return new Derivation(computed, isUndone ? -original : original);
        }
    }

    /**
     * What blame needs to know about a commit that writes other people's values
     * (docs/internals/graphs.md).
     *
     * @param review the id of the review that the commit merges
     * @param restored the commit from which a partial revert copies its rows
     * @param resolvers by conflict id, who chose a value that neither side had
     * @param origin in a clone, the commit of the origin that this one repeats
     * @param author of a merge or a repeated commit: who wrote all its values, if that is known
     */
    public record Provenance(
            Optional<String> review,
            Optional<CommitTimestamp> restored,
            Map<String, String> resolvers,
            Optional<CommitTimestamp> origin,
            Optional<String> author) {
        public static final Provenance NONE = ofRestored(Optional.empty());

        public static Provenance ofRestored(Optional<CommitTimestamp> restored) {
            return new Provenance(
                    Optional.empty(), restored, Map.of(), Optional.empty(), Optional.empty());
        }

        public static Provenance ofReview(String review) {
            return new Provenance(
                    Optional.of(review),
                    Optional.empty(),
                    Map.of(),
                    Optional.empty(),
                    Optional.empty());
        }

        public static Provenance ofOrigin(CommitTimestamp origin, Optional<String> author) {
            return new Provenance(
                    Optional.empty(), Optional.empty(), Map.of(), Optional.of(origin), author);
        }

        public Provenance withResolvers(Map<String, String> actors) {
            return new Provenance(review, restored, actors, origin, author);
        }

        public Provenance withAuthor(Optional<String> actor) {
            return new Provenance(review, restored, resolvers, origin, actor);
        }
    }

    public Commit with(Derivation other) {
        return new Commit(
                id, branch, mergeParent, actor, message, counts, schemaVersion, provenance, other);
    }

    /** Who wrote all values of the commit; empty if several did, or if that is unknown. */
    public Optional<String> author() {
        return mergeParent.or(provenance::restored).or(provenance::origin).isPresent()
                ? provenance.author()
                : Optional.of(actor);
    }

    /** The time of the commit, which in a clone is that in the origin. */
    public Instant time() {
        return provenance.origin().orElse(id).instant();
    }

    /**
     * A commit and the one change that it made to a node or relationship.
     *
     * @param complete false if the store no longer keeps its previous state
     * @param merged for a merge, the changes on other branches that it contains, newest first. The
     *     list is empty if the store no longer keeps them.
     * @param mergedTruncated whether the merge contains more than these, which are {@link
     *     #MERGED_MAX}
     * @param blame the origin of each field that the commit changed; empty within {@code merged}
     */
    public record Revision(
            Commit commit,
            Change change,
            boolean complete,
            List<Revision> merged,
            boolean mergedTruncated,
            Map<ValueOrigin.Field, ValueOrigin> blame) {
        /** The maximum number of changes that are listed for one merge. */
        public static final int MERGED_MAX = 20;

        public Revision {
            merged = List.copyOf(merged);
        }

        /** Who wrote all of the change; empty if several did, or if that is unknown. */
        public Optional<String> author() {
            List<Optional<String>> authors =
                    blame.values().stream().map(ValueOrigin::author).distinct().toList();
            return authors.size() == 1 ? authors.getFirst() : Optional.empty();
        }

        /** A change without what it has merged. */
        public Revision(Commit commit, Change change, boolean complete) {
            this(commit, change, complete, List.of(), false, Map.of());
        }
    }

    /**
     * Who wrote a value, as {@code git blame} reports it for a line.
     *
     * @param commit the commit that wrote it, on any branch; empty if that is unknown. For a value
     *     from a conflict resolution, this is the merge, with the resolver as its actor.
     * @param merge the last merge that brought the value, which is in the log of the view
     * @param review the last review that the value passed on its way
     * @param since the oldest timestamp at which the search has seen the value
     */
    public record ValueOrigin(
            Optional<Commit> commit,
            Optional<CommitTimestamp> merge,
            Optional<String> review,
            CommitTimestamp since) {
        public Optional<String> author() {
            return commit.flatMap(Commit::author);
        }

        /** Since when it exists, in a clone by the time of the origin. */
        public Instant time() {
            return commit.flatMap(each -> each.provenance().origin()).orElse(since).instant();
        }

        /** What has an author of its own. */
        public enum Kind {
            /** The existence of a node or relationship. */
            ENTITY,
            /** A label of an open graph's node. */
            LABEL,
            PROPERTY
        }

        /**
         * A part of a node or relationship.
         *
         * @param name empty for {@link Kind#ENTITY}
         */
        public record Field(Kind kind, String name) {
            public static final Field ENTITY = new Field(Kind.ENTITY, "");
        }
    }

    /**
     * The position of a commit in the tree of branches. A lineage identifies one state of the
     * graph, through whichever branch or address the state is read.
     *
     * @param epoch grows when an erasure changes the commits of the graph
     * @param tip the branch on which the commit was made, up to the commit
     */
    public record Lineage(int schemaVersion, long epoch, Segment tip) {
        public CommitTimestamp commit() {
            return tip.upTo();
        }

        /** Whether the branch is that of the commit, or an ancestor of it. */
        public boolean follows(long branch) {
            return !tip.upTo(branch).equals(CommitTimestamp.ZERO);
        }

        /** The newest timestamp up to which both lineages have the same commits. */
        public CommitTimestamp commonUntil(Lineage other) {
            return tip.commonUntil(other.tip);
        }
    }

    /**
     * The length of the path between two commits in the tree of branches.
     *
     * @param rows an upper bound of the nodes and relationships that differ
     */
    public record Distance(long commits, long rows) {
        /** An estimate that is proportional to the time needed to follow the path. */
        public long cost() {
            return commits + rows;
        }
    }

    /**
     * The difference between two views of a graph.
     *
     * @param from the newest commit of the first view
     * @param to the newest commit of the second view
     * @param counts the numbers of all different rows by type
     * @param counted whether the counts are complete; if not, they are lower bounds
     * @param changes a page of the changes from the first view to the second, each node and
     *     relationship once, with both rows
     * @param truncated whether there are more changes
     * @param next the position of the next page; empty on the last page
     */
    public record Difference(
            CommitTimestamp from,
            CommitTimestamp to,
            Counts counts,
            boolean counted,
            List<Change> changes,
            boolean truncated,
            Optional<String> next) {
        public Difference {
            changes = List.copyOf(changes);
        }

        /**
         * A page of changes: nodes before relationships, ordered by type and key.
         *
         * @param type the name of a node or relationship type; empty for all
         * @param kind empty for all
         * @param after the position that the previous page returned
         */
        public record Selection(
                Optional<String> type,
                Optional<Change.Kind> kind,
                Optional<String> after,
                int limit) {
            /**
             * Returns the key at which the previous page ended.
             *
             * @throws HedgerowException INVALID_REQUEST for a text that no page has returned
             */
            public Optional<Key> position() {
                return after.map(Selection::parse);
            }

            /** The inverse of {@link #position}. */
            public static String textOf(Key position) {
                return Base64.getUrlEncoder().withoutPadding().encodeToString(position.bytes());
            }

            private static Key parse(String position) {
                try {
                    return Key.wrap(Base64.getUrlDecoder().decode(position));
                } catch (IllegalArgumentException _) {
                    throw HedgerowException.of(
                            Failure.INVALID_REQUEST,
                            "Invalid page position '%s': pass the 'next' value of the previous page"
                                    .formatted(position));
                }
            }

            /**
             * Selects all changes, for applying them: only rows of system types have their old
             * state.
             */
            public static final Selection ALL = first(Integer.MAX_VALUE);

            /** The first changes of all types and kinds. */
            public static Selection first(int limit) {
                return new Selection(Optional.empty(), Optional.empty(), Optional.empty(), limit);
            }
        }
    }
}
