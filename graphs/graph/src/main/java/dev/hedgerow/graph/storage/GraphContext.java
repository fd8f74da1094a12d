package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.DerivedValues;
import dev.hedgerow.graph.EntityIndex;
import dev.hedgerow.graph.FirstLoad;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.graph.ImportRequest;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.Segment;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.conversion.SchemaHistory;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaLineage;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The shared dependencies of all components of one graph.
 *
 * @param policy of the commits that are made with this context
 * @param writes is told the branch and the changed rows after each write
 * @param backfills is told a branch in the transaction that leaves one of its indexes incomplete
 * @param indexes spare loads and imports a scan of an open graph
 * @param firstLoads lends them memory, and gets their rows
 */
public record GraphContext(
        GraphId id,
        Store store,
        Environment environment,
        SchemaVersions schemas,
        Ancestry ancestry,
        KeySummaries summaries,
        DerivedValues derived,
        LoadRequest.Limits loads,
        CommitPolicy policy,
        BiConsumer<String, Counts> writes,
        Branch.Backfills backfills,
        EntityIndex.Source indexes,
        FirstLoad.Host firstLoads)
        implements BranchOverlay.Lineages {
    /** Reports a write that has ended, and returns its outcome. */
    public <T> T written(String branch, T outcome) {
        writes.accept(
                branch,
                switch (outcome) {
                    case WriteOutcome.Committed done when !done.replayed() -> done.counts();
                    case MergeOutcome.Merged done when !done.replayed() -> done.counts();
                    case ImportRequest.Imported done -> done.effect().counts();
                    default -> Counts.NONE;
                });
        return outcome;
    }

    public GraphContext with(CommitPolicy other) {
        return new GraphContext(
                id,
                store,
                environment,
                schemas,
                ancestry,
                summaries,
                derived,
                loads,
                other,
                writes,
                backfills,
                indexes,
                firstLoads);
    }

    /** The same without the listeners that could not open an unlisted graph. */
    public GraphContext quiet() {
        return new GraphContext(
                id,
                store,
                environment,
                schemas,
                ancestry,
                summaries,
                derived,
                loads,
                policy,
                (_, _) -> {},
                (_, _, _) -> {},
                EntityIndex.Source.NONE,
                firstLoads);
    }

    public TransactionOptions options(Optional<IdempotencyKey> key) {
        return key.map(k ->
                        TransactionOptions.DEFAULT.withToken(
                                new TransactionOptions.Token(
                                        GraphKeys.tokens(id), k.text(), k.born())))
                .orElse(TransactionOptions.DEFAULT);
    }

    /** The row mapper for one version of the graph's schema. */
    public RowMapper rows(int version) {
        return schemas.rows(store, id, version);
    }

    /** The row mapper for writers of a branch, who also obey its pending schema. */
    public RowMapper rows(BranchRecord branch) {
        return branch.pendingVersion() == 0
                ? rows(branch.schemaVersion())
                : schemas.pending(id, branch.pendingVersion(), () -> withPending(branch));
    }

    private RowMapper withPending(BranchRecord branch) {
        Schema current = rows(branch.schemaVersion()).schema();
        Schema target = rows(branch.pendingVersion()).schema();
        return new RowMapper(
                current,
                PendingChange.of(history(), current, target, Schemas.compare(current, target)));
    }

    public SchemaHistory history() {
        IntFunction<Set<Integer>> lineage =
                version -> {
                    try (var now = store.snapshot()) {
                        return SchemaVersions.ancestors(now, id, version);
                    }
                };
        IntFunction<BitSet> dropped =
                type -> {
                    try (var now = store.snapshot()) {
                        return index(now).dropped(type);
                    }
                };
        return new SchemaHistory(
                version -> rows(version).schema(), lineage, dropped, schemas.expressions());
    }

    /** What a new version must respect, for a branch that has this one. */
    public SchemaLineage schemaLineage(Reader reader, int version) {
        return index(reader).seenFrom(version, history());
    }

    /** Writes and indexes a version that was made from one or two others. */
    public void writeSchema(Transaction tx, Schema schema, List<Integer> parents) {
        index(tx).write(tx, schema, parents);
    }

    private SchemaIndex index(Reader reader) {
        return new SchemaIndex(id, version -> rows(version).schema(), reader);
    }

    /**
     * The schemas of all branches, oldest first. Of an open graph, which can have thousands, only
     * the newest: its types and properties are fixed.
     */
    public List<Schema> versions(Reader reader) {
        int newest = SchemaVersions.newest(reader, id);
        return IntStream.rangeClosed(rows(newest).schema().isOpen() ? newest : 1, newest)
                .mapToObj(each -> rows(each).schema())
                .toList();
    }

    @Override
    public Segment lineage(BranchRecord branch, CommitTimestamp at) {
        return ancestry.lineage(id, branch, at);
    }

    /** The keys of the graph, which are one scope of the store. */
    public KeyRange keys() {
        return GraphKeys.all(id);
    }

    /** Opens the graph at an earlier timestamp; fails with HISTORY_GONE. */
    public Store.Snapshot snapshot(CommitTimestamp at) {
        return store.snapshot(keys(), at);
    }
}
