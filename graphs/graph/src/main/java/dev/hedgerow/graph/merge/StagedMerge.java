package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.commit.CheckOptions;
import dev.hedgerow.graph.commit.CheckedChanges;
import dev.hedgerow.graph.commit.SourceLocations;
import dev.hedgerow.graph.commit.TargetBranch;
import dev.hedgerow.graph.commit.TransactionSink.TooLarge;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Sizes;
import dev.hedgerow.graph.write.ChangeSet;
import dev.hedgerow.graph.write.ChangeSet.StagedEntity;
import dev.hedgerow.graph.write.ChangeSetReader;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HeapBudget;
import dev.hedgerow.kernel.MemoryReservation;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Transaction;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A small merge, whose result is staged in the change set of one transaction. It reads only the
 * changed keys and the relationships of deleted nodes, whatever the size of the graph.
 */
final class StagedMerge implements MergeResolver.Rows, AutoCloseable {
    /** The maximum number of changed keys. */
    private static final int KEYS_MAX = 100_000;

    /** The same in bytes, because keys can be long and the heap small. */
    private static final long KEY_BYTES_MAX = HeapBudget.buffer(8);

    /** The objects around the values of a key. */
    private static final int KEY_BYTES = 250;

    /** The maximum number of other examined rows: the target's log can be much longer. */
    private static final int EXAMINED_MAX = 100_000;

    private final GraphContext context;
    private final Transaction tx;
    private final MergeAttempt attempt;
    private final MergeSides sides;
    private final ChangeSet changeSet;
    private final ChangeSetReader ours;
    private final MemoryReservation memory = new MemoryReservation();
    private final CommitTimestamp head;

    /** Whether the target is the base, so that its rows need not be read twice. */
    private final boolean isUnmoved;

    /** The rows that the two branches have in different versions, as theirs has them. */
    private final Map<StagedEntity, @Nullable Map<Integer, Object>> differing = new HashMap<>();

    private long bytesLeft;
    private long stepsLeft = EXAMINED_MAX;

    StagedMerge(GraphContext context, Transaction tx, MergeAttempt attempt) {
        this.context = context;
        this.tx = tx;
        this.attempt = attempt;
        sides = attempt.sides;
        changeSet = new ChangeSet(sides.rows().schema());
        ours = new ChangeSetReader(sides.ours(), changeSet, sides.rows());
        bytesLeft = context.loads().transactionBytes();
        // A read of the head through the transaction would conflict with every writer.
        head = attempt.target.snapshot(context).head();
        isUnmoved =
                attempt.source.isWholeBranch()
                        && sides.ours().top().reader().stamp().equals(tx.stamp())
                        && sides.rows().schema().version() == attempt.target.into().schemaVersion()
                        && sides.base().isAt(head);
    }

    /**
     * The different keys that a source can have changed.
     *
     * @param memory receives their size
     * @throws TooLarge if they are too many for one transaction
     */
    static Set<Ref> changedKeys(MergeSource source, LongConsumer memory) {
        var keys = new LinkedHashSet<Ref>();
        long[] bytes = {0};
        source.forEachChanged(ref -> {
            long more = keys.add(ref) ? KEY_BYTES + Sizes.of(ref.tuple()) : 0;
            memory.accept(more);
            bytes[0] += more;
            if (keys.size() > KEYS_MAX || bytes[0] > KEY_BYTES_MAX) {
                throw new TooLarge();
            }
        });
        return keys;
    }

    /**
     * @throws TooLarge before much was read
     */
    MergePreview preview(MergePreview.Page listing) {
        try (var changes = attempt.previewed(listing)) {
            if (changes.readsWholeTypes()) {
                throw new TooLarge();
            }
            var _ = stage();
            RowMapper rows = sides.rows();
            for (StagedEntity entry : changeSet.all()) {
                if (entry.isChanged()) {
                    changes.add(
                            entry.ref(),
                            entry.kind(),
                            rows.schema(),
                            () ->
                                    rows.change(
                                            entry.kind(),
                                            entry.ref(),
                                            entry.before(),
                                            entry.after()));
                }
            }
            return attempt.preview(changes);
        }
    }

    /**
     * @throws TooLarge before anything was written
     * @throws MergeAborted if there is nothing to commit
     */
    MergeCommit.Result write() {
        Optional<CheckedChanges> checked = stage();
        attempt.requireCommit(changeSet.all().stream().anyMatch(StagedEntity::isChanged));
        CheckedChanges changes = checked.orElseThrow();
        boolean keepsRows =
                attempt.discardsWrites()
                        || differing.keySet().stream().anyMatch(entry -> !entry.isChanged());
        changes.publish(tx, attempt.source.record(tx, attempt.target.into(), keepsRows));
        return new MergeCommit.Result(
                changes.counts(),
                Optional.of(new MergeOutcome.FastForward(head, attempt.source.commit()))
                        .filter(_ -> isUnmoved && takesAll()));
    }

    /** Whether the target gets exactly the rows of the other branch. */
    private boolean takesAll() {
        return changeSet.all().stream()
                .allMatch(entry ->
                        Objects.equals(
                                entry.after(), differing.getOrDefault(entry, entry.before())));
    }

    /** Stages and checks the result; empty if conflicts make the check useless. */
    private Optional<CheckedChanges> stage() {
        if (sides.schemas().readsWholeTypes()) {
            throw new TooLarge();
        }
        Set<Ref> changed = changedKeys(attempt.source, memory);
        stepsLeft += changed.size();

        for (Ref ref : changed) {
            if (sides.rows().schema().find(ref.type()).isPresent()) {
                charge(Sizes.of(ref.tuple()) + Sizes.of(take(ref).before()));
            }
        }
        attempt.resolve(changed::forEach, this);
        if (attempt.hasConflicts() && !sides.rows().schema().isOpen()) {
            return Optional.empty();
        }
        return Optional.of(
                changeSet.check(
                        context,
                        TargetBranch.byKey(tx, attempt.target.into(), sides.ours(), sides.rows()),
                        attempt.ofResult(),
                        CheckOptions.derived(CheckOptions.NewRules.NONE)));
    }

    private StagedEntity take(Ref ref) {
        return ours.take(ref, SourceLocations.MERGE);
    }

    @Override
    public @Nullable Map<Integer, Object> read(BranchOverlay state, Ref ref) {
        StagedEntity entry = take(ref);
        boolean isTheirs = state == sides.theirs();
        if (state == sides.ours() || (isUnmoved && !isTheirs)) {
            return entry.before();
        }
        Optional<Entry> stored = state.get(space -> space.row(ref));
        stored.ifPresent(row -> charge(row.value().length));
        Map<Integer, Object> values = sides.decode(state, ref, stored);
        if (isTheirs && !Objects.equals(entry.before(), values)) {
            differing.put(entry, values);
        }
        return values;
    }

    @Override
    public boolean has(NodeRef node) {
        return ours.exists(node);
    }

    @Override
    public void set(
            Ref ref, @Nullable Map<Integer, Object> old, @Nullable Map<Integer, Object> result) {
        StagedEntity entry = take(ref);
        if (!differing.containsKey(entry)) {
            charge(Sizes.of(ref.tuple()) + Sizes.of(old) + Sizes.of(result));
        }
        changeSet.set(entry, result);
    }

    @Override
    public void step() {
        if (--stepsLeft < 0) {
            throw new TooLarge();
        }
    }

    private void charge(long bytes) {
        bytesLeft -= bytes;
        if (bytesLeft < 0) {
            throw new TooLarge();
        }
        memory.accept(bytes);
    }

    @Override
    public void close() {
        memory.close();
    }
}
