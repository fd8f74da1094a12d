package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.branch.ChangePage;
import dev.hedgerow.graph.branch.ValueOrigins;
import dev.hedgerow.graph.merge.Conflicts.ConflictRow;
import dev.hedgerow.graph.merge.MergeCommit.MergeAborted;
import dev.hedgerow.graph.migration.MergeSchemas;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.store.Key;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One computation of a merge: its states, conflicts and violations. {@link StagedMerge} and {@link
 * BulkMerge} add where the result goes.
 */
final class MergeAttempt {
    private static final int COUNTED_MAX = 100;

    final MergeTarget target;
    final MergeSource source;
    final MergeSides sides;

    private final GraphContext context;
    private final ThreeWayMerge threeWay;
    private final Violations violations = new Violations(WriteOutcome.VIOLATIONS_MAX);
    private BiConsumer<Key, Supplier<Change>> onSelectedChange = (_, _) -> {};
    private boolean hasRows;

    /**
     * What is merged.
     *
     * @param source opens base and theirs for one attempt
     */
    record Task(MergeRequest request, Function<MergeTarget, MergeSource> source) {}

    /**
     * @param listing the conflicts to list
     */
    MergeAttempt(GraphContext context, Task task, MergeTarget target, MergePreview.Page listing) {
        this.context = context;
        this.target = target;
        source = task.source().apply(target);
        BranchOverlay ours = target.ours();
        var schemas =
                new MergeSchemas(
                        context, target.into(), ours, source.theirs(), source.schema().rows());
        var skipped = new SkippedRows(source.skipped(), ours, source.theirs(), schemas.rows());
        sides =
                new MergeSides(
                        source.base(),
                        ours,
                        source.theirs(),
                        schemas,
                        source.inherited(),
                        skipped,
                        source.updates());
        threeWay =
                new ThreeWayMerge(
                        sides,
                        new Choices(sides, sides::returning),
                        task.request(),
                        violations,
                        listing);
    }

    /** See {@link Conflicts#onConflict}. */
    void onConflict(BiConsumer<String, Supplier<ConflictRow>> listener) {
        threeWay.conflicts().onConflict(listener);
    }

    /** See {@link ChangePage#onSelected}. Call it before {@link #previewed}. */
    void onSelectedChange(BiConsumer<Key, Supplier<Change>> listener) {
        onSelectedChange = listener;
    }

    /** Lists the joined nodes too, which no write shows. */
    PreviewedChanges previewed(MergePreview.Page listing) {
        var page = new ChangePage(listing);
        page.onSelected(onSelectedChange);
        var changes = new PreviewedChanges(context, sides, listing, page);
        threeWay.onAbsorbed(changes::addAbsorbed);
        return changes;
    }

    /** See {@link MergeResolver#resolve}. */
    void resolve(Consumer<Consumer<Ref>> changed, MergeResolver.Rows rows) {
        sides.findDroppedWrites(source::forEachReturning, threeWay.conflicts(), context.loads());
        try (var resolver = new MergeResolver(sides, threeWay, rows, context.loads())) {
            hasRows = resolver.resolve(changed);
        }
    }

    /** See {@link Conflicts#discardsWrites}. */
    boolean discardsWrites() {
        return threeWay.conflicts().discardsWrites();
    }

    /** Whether the result has our values for open conflicts. */
    boolean hasConflicts() {
        return threeWay.conflicts().total() > 0;
    }

    /**
     * Receives the violations of the result. Rows with conflicts are not final, so they are only
     * searched for duplicates.
     */
    Violations ofResult() {
        Violations all = hasConflicts() ? new Violations(0) : violations;
        return source instanceof MergeSource.OfBranch
                ? all.diverting(threeWay.conflicts().duplicates(sides::versions))
                : all;
    }

    /**
     * Lets only a merge that must be committed go on.
     *
     * @throws MergeAborted with any other outcome
     */
    void requireCommit(boolean changesRows) {
        if (hasConflicts()) {
            throw new MergeAborted(conflicts());
        }
        if (!violations.isEmpty()) {
            throw new MergeAborted(
                    new MergeOutcome.Rejected(violations.first(), violations.total()));
        }
        if (!changesRows
                && !source.schema().isNewTo(target.into())
                && !source.needsCommit(hasRows || discardsWrites())) {
            throw new MergeAborted(new MergeOutcome.UpToDate(target.snapshot(context).head()));
        }
    }

    MergePreview preview(PreviewedChanges changes) {
        return changes.preview(source.commit(), conflicts(), violations.first());
    }

    private MergeOutcome.Conflicts conflicts() {
        return new MergeOutcome.Conflicts(
                describe(threeWay.conflicts().listed()), threeWay.conflicts().total());
    }

    /**
     * Completes conflicts for a reader: with their consequences, and the commits of their sides.
     */
    List<MergeConflict> describe(List<ConflictRow> conflicts) {
        var ours = new ValueOrigins.State(target.into(), target.ours().top().reader().stamp());
        return source.conflictSources(ours).of(conflicts.stream().map(this::explained).toList());
    }

    /**
     * Adds to the conflict of a deleted node how many relationships depend on the choice, and to
     * the conflict of a relationship which nodes do.
     */
    private ConflictRow explained(ConflictRow each) {
        RowVersions row = each.row();
        if (!(row.ref() instanceof NodeRef node && sides.isDeletedOnOneSide(row))) {
            return threeWay.choices()
                    .withMissingEnd(
                            each,
                            threeWay.conflicts(),
                            end -> sides.base(end) != null || !sides.theirs().has(end));
        }
        BranchOverlay survivor = row.ours() == null ? sides.theirs() : sides.ours();
        long count = sides.edges(survivor, node).limit(COUNTED_MAX + 1).count();
        if (count == 0) {
            return each;
        }
        String edges =
                count > COUNTED_MAX
                        ? "more than %d relationships".formatted(COUNTED_MAX)
                        : count == 1 ? "relationship" : count + " relationships";
        MergeConflict conflict = each.conflict();
        return new ConflictRow(
                conflict.withProblem(conflict.problem() + "; the choice includes its " + edges),
                row,
                each.property());
    }
}
