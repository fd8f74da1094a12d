package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.storage.CommitCodec.ChangedKey;
import dev.hedgerow.graph.storage.CommitCodec.Head;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes the log entry and the head of a transaction's commit. Every commit ends here, so this is
 * where the {@link CommitPolicy} of the context takes effect. Only the policy reads anything.
 */
public record CommitWriter(GraphContext context, Transaction tx, BranchKeys space) {
    /** Follows all chunks of a bulk load, and fits into a position of the change feed. */
    private static final int MIGRATION_CHUNK = 999_999_999;

    private static final Counts ONE_MIGRATION =
            new Counts(Map.of(Schema.MIGRATION.name(), new Counts.OfType(1, 0, 0)));

    /** Writes a commit with few changed keys. */
    public void write(Head head, Counts counts, List<ChangedKey> changed) {
        writeChunks(head, counts, List.of(CommitCodec.encode(changed)));
    }

    /** Writes a commit whose changed keys are encoded. */
    public void writeChunks(Head head, Counts counts, List<byte[]> changed) {
        var chunks = new ArrayList<>(changed.isEmpty() ? List.of(new byte[0]) : changed);
        recordMigration(counts)
                .map(key -> CommitCodec.encode(List.of(key)))
                .ifPresent(own ->
                        chunks.set(
                                0,
                                ByteBuffer.allocate(own.length + chunks.getFirst().length)
                                        .put(own)
                                        .put(chunks.getFirst())
                                        .array()));
        boolean inline = chunks.size() == 1 && chunks.getFirst().length <= CommitCodec.INLINE_MAX;
        append(head, counts, inline ? chunks.getFirst() : null);
        for (int i = 0; !inline && i < chunks.size(); i++) {
            tx.putVersionstamped(
                    GraphKeys.GRAPH, space.chunkTuple(i), Tuple.of((Object) chunks.get(i)));
        }
    }

    /** Writes the commit that publishes a bulk load. The load contains the changed keys. */
    public void writeLoaded(Head head, Counts counts, CommitTimestamp load) {
        recordMigration(counts)
                .map(key -> Tuple.of((Object) CommitCodec.encode(List.of(key))))
                .ifPresent(chunk -> tx.put(space.chunk(load, MIGRATION_CHUNK), chunk));
        append(head, counts, load);
    }

    private Optional<ChangedKey> recordMigration(Counts counts) {
        return context.policy()
                .migration()
                .map(each -> MigrationRecords.put(tx, context, space, each, counts))
                .map(ref -> new ChangedKey(Change.Kind.INSERTED, ref));
    }

    /** A merge brings its own derivation in its head. */
    private static Head withDerivation(Head head, CommitPolicy policy) {
        return policy.derivation().equals(Commit.Derivation.NONE)
                ? head
                : head.with(policy.derivation());
    }

    private void append(Head head, Counts counts, @Nullable Object changes) {
        CommitPolicy policy = context.policy();
        policy.condition().accept(tx);
        tx.putVersionstamped(
                GraphKeys.GRAPH,
                space.commitTuple(),
                CommitCodec.entry(
                        withDerivation(policy.origin().map(head::with).orElse(head), policy),
                        policy.migration().isEmpty() ? counts : counts.plus(ONE_MIGRATION),
                        changes));
        tx.putVersionstamped(GraphKeys.GRAPH, space.headTuple(), Tuple.of(Tuple.COMMIT_STAMP));
        if (space.branch() != BranchRecord.MAIN) {
            tx.putVersionstamped(
                    GraphKeys.GRAPH, space.commitBranchTuple(), Tuple.of(space.branch()));
        }
    }
}
