package dev.hedgerow.graph.write;

import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.branch.DeletedAnnotations;
import dev.hedgerow.graph.branch.Ownership;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.CommitWriter;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.store.Transaction;
import java.util.Map;

/** Validates a change set and commits it to the branch. */
public final class ChangeSetCommit {
    private final GraphContext context;
    private final Transaction tx;
    private final boolean hasSource;
    private final BranchOverlay branchOverlay;
    private final RowMapper rowMapper;
    private final ChangeSet changeSet;
    private final Uniqueness uniqueness;

    /**
     * @param changeSet complete; nothing is added afterwards
     */
    public ChangeSetCommit(
            GraphContext context,
            Transaction tx,
            BranchRecord branch,
            BranchOverlay branchOverlay,
            RowMapper rowMapper,
            ChangeSet changeSet) {
        this.context = context;
        this.tx = tx;
        this.hasSource = branch.hasSource();
        this.branchOverlay = branchOverlay;
        this.rowMapper = rowMapper;
        this.changeSet = changeSet;
        this.uniqueness = new Uniqueness(changeSet, branchOverlay, rowMapper);
    }

    /** Checks a merge, a revert or an erasure. */
    public void check(ChangeSetReader reader, Violations violations) {
        new Constraints(changeSet, reader, rowMapper, violations).check(uniqueness);
        if (hasSource) {
            check(
                    Ownership.of(
                            context.policy(), branchOverlay.top().reader(), branchOverlay.space()),
                    violations);
        }
    }

    /** Checks a direct write, which must leave the values of a source alone on every branch. */
    void checkWrite(ChangeSetReader reader, Violations violations) {
        check(reader, violations);
        if (branchOverlay.space().branch() != BranchRecord.MAIN) {
            check(Ownership.ofWrites(context, tx, branchOverlay.space()), violations);
        }
    }

    private void check(Ownership owned, Violations violations) {
        if (owned.isEmpty()) {
            return;
        }
        for (ChangeSet.StagedEntity entry : changeSet.all()) {
            owned.check(
                            rowMapper.of(entry.ref()).type(),
                            entry.ref(),
                            entry.place(),
                            entry.before(),
                            entry.after())
                    .ifPresent(violations::add);
        }
    }

    /**
     * Writes rows, indexes, counters, log entry and head.
     *
     * @param always also if nothing has changed
     */
    public Counts write(CommitCodec.Head head, boolean always) {
        var writer = new ChangeSetWriter(tx, branchOverlay, rowMapper);
        writer.write(changeSet);
        uniqueness.write(tx);
        if (rowMapper.schema().isOpen()) {
            rowMapper.all().stream()
                    .filter(TypeRowCodec::isOpen)
                    .forEach(type ->
                            LabelConflicts.write(tx, branchOverlay.space(), type, changeSet));
        }
        if (always || !writer.changed().isEmpty()) {
            new CommitWriter(context, tx, branchOverlay.space())
                    .write(
                            withAnnotations(head, writer.counts()),
                            writer.counts(),
                            writer.changed());
        }
        return writer.counts();
    }

    private CommitCodec.Head withAnnotations(CommitCodec.Head head, Counts counts) {
        if (!hasSource || counts.byType().values().stream().allMatch(each -> each.deleted() == 0)) {
            return head;
        }
        var annotations = new DeletedAnnotations(context.policy(), tx, branchOverlay.space());
        for (ChangeSet.StagedEntity entry : changeSet.all()) {
            Map<Integer, Object> before = entry.before();
            if (before != null && entry.after() == null) {
                annotations.add(rowMapper.of(entry.ref()).type(), before);
            }
        }
        return annotations.report(head, counts);
    }
}
