package dev.hedgerow.graph;

import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.DescribedStep;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.store.Key;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The effect that a merge would have now.
 *
 * @param from the head of the merged branch
 * @param into the head of the target branch
 * @param schema the schema after the merge; a new version if both branches changed it
 * @param describedSteps how that differs from the target's current schema, by the numbers of types
 *     and properties
 * @param datasets with visible changes, how the merge changes what later imports or migrations do,
 *     in sentences
 * @param counts the changes without a conflict
 * @param recreated those of the {@linkplain Page#isVisible visible} changes that are {@linkplain
 *     Change#isRecreated recreated} entities
 * @param changes a page of the other changes, or {@linkplain Page#recreated of these}
 * @param next the position of the next page of changes; empty on the last page
 * @param conflicts a page of the conflicts without a resolution, ordered by id
 * @param inConflict the number of these conflicts
 * @param violations why the merge would be refused even without a conflict
 * @param digest a hash of all {@linkplain Page#isVisible visible} changes, the schema steps and the
 *     {@linkplain Page#naming names} of nodes, in hexadecimal; empty for a preview of the stored
 *     changes
 */
public record MergePreview(
        CommitTimestamp from,
        CommitTimestamp into,
        Schema schema,
        List<DescribedStep> describedSteps,
        List<Dataset.Consequence> datasets,
        Counts counts,
        Counts recreated,
        List<Change> changes,
        Optional<String> next,
        List<MergeConflict> conflicts,
        long inConflict,
        List<Violation> violations,
        String digest) {
    public static final int CHANGES_MAX = 1_000;

    /** Returns this preview with only the changes that the predicate accepts. */
    public MergePreview with(Predicate<Change> isListed) {
        return withLists(changes.stream().filter(isListed).toList(), next, conflicts);
    }

    /** Returns this preview with other pages of its changes and conflicts. */
    public MergePreview withLists(
            List<Change> changePage,
            Optional<String> nextChanges,
            List<MergeConflict> conflictPage) {
        return new MergePreview(
                from,
                into,
                schema,
                describedSteps,
                datasets,
                counts,
                recreated,
                changePage,
                nextChanges,
                conflictPage,
                inConflict,
                violations,
                digest);
    }

    /** The counts without the recreated entities. */
    public Counts changed() {
        return counts.minus(recreated);
    }

    public List<SchemaStep> schemaSteps() {
        return describedSteps.stream().map(DescribedStep::step).toList();
    }

    /** The approximate heap size of the listed changes. */
    public long bytes() {
        return changes.stream().mapToLong(Change::heapBytes).sum();
    }

    /** The approximate heap size of the schema, its steps and the violations. */
    public long metadataBytes() {
        return schema.heapBytes()
                + HeapSize.of(violations)
                + HeapSize.of(datasets)
                + describedSteps.stream().mapToLong(step -> 100 + HeapSize.of(step.text())).sum();
    }

    /**
     * Commits of a merged branch between which it has not merged its target.
     *
     * @param basis the state of the target that their authors knew
     * @param last the newest of them
     */
    public record Round(CommitTimestamp basis, CommitTimestamp last) {}

    /** Receives all changes of a preview, in any order. */
    @FunctionalInterface
    public interface Visitor {
        /**
         * @param position orders the changes, as in pages
         * @param bytes the size of the values before and after the change
         */
        void visit(Key position, Change change, long bytes);
    }

    /**
     * What a preview lists.
     *
     * @param conflicts the maximum number of conflicts
     * @param after the id of a conflict; only later conflicts are listed
     * @param visitor also gets the changes that are not listed
     * @param isVisible whether the changes are the difference between what queries read before and
     *     after the merge, each state under its own schema. Otherwise they are the rows that the
     *     merge writes, under the schema after it.
     * @param naming what identifies a node for a reader. The digest covers it for the updated
     *     nodes, and for the ends of changed relationships in the target branch.
     * @param listsRecreated whether it lists the recreated entities instead of the other changes
     * @param listsResolved whether resolved conflicts are listed and counted too. A resolution can
     *     make another conflict appear or disappear, so these differ from the conflicts without
     *     resolutions.
     */
    public record Page(
            Difference.Selection changes,
            int conflicts,
            Optional<String> after,
            Optional<Visitor> visitor,
            boolean isVisible,
            Optional<Function<Node, String>> naming,
            boolean listsRecreated,
            boolean listsResolved) {
        /** A page of the stored changes. */
        public Page(Difference.Selection changes, int conflicts, Optional<String> after) {
            this(
                    changes,
                    conflicts,
                    after,
                    Optional.empty(),
                    false,
                    Optional.empty(),
                    false,
                    false);
        }

        /**
         * Lists nothing, but passes all visible changes to a visitor, which can get a change twice.
         */
        public static Page visiting(Visitor visitor) {
            return new Page(
                    Difference.Selection.first(0),
                    0,
                    Optional.empty(),
                    Optional.of(visitor),
                    true,
                    Optional.empty(),
                    false,
                    false);
        }

        /** The same page with a visitor, which can get a change twice. */
        public Page visitedBy(Visitor other) {
            return new Page(
                    changes,
                    conflicts,
                    after,
                    Optional.of(other),
                    isVisible,
                    naming,
                    listsRecreated,
                    listsResolved);
        }

        /** The same page of the visible changes. */
        public Page visible() {
            return new Page(
                    changes,
                    conflicts,
                    after,
                    visitor,
                    true,
                    naming,
                    listsRecreated,
                    listsResolved);
        }

        /** The same page of the {@linkplain Change#isRecreated recreated} entities. */
        public Page recreated() {
            return new Page(changes, conflicts, after, visitor, true, naming, true, listsResolved);
        }

        /** The same page with a digest that also covers the names of nodes. */
        public Page naming(Function<Node, String> name) {
            return new Page(
                    changes,
                    conflicts,
                    after,
                    visitor,
                    isVisible,
                    Optional.of(name),
                    listsRecreated,
                    listsResolved);
        }

        /** The same page with the resolved conflicts. */
        public Page withResolved() {
            return new Page(
                    changes, conflicts, after, visitor, isVisible, naming, listsRecreated, true);
        }

        /** The first changes and conflicts. */
        public static final Page FIRST =
                new Page(
                        Difference.Selection.first(CHANGES_MAX),
                        MergeConflict.LISTED_MAX,
                        Optional.empty());
    }

    public MergePreview {
        describedSteps = List.copyOf(describedSteps);
        changes = List.copyOf(changes);
        conflicts = List.copyOf(conflicts);
        violations = List.copyOf(violations);
    }

    /** Whether there are more changes or conflicts than listed. */
    public boolean isTruncated() {
        return changed().total() > changes.size() || inConflict > conflicts.size();
    }
}
