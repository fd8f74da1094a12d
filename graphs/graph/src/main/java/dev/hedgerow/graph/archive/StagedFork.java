package dev.hedgerow.graph.archive;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.baseline.Datasets;
import dev.hedgerow.graph.branch.Branches;
import dev.hedgerow.graph.commit.ChangedKeyWriter;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.CommitWriter;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Transaction;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The rows of one state as the first commit of a new graph. Types keep their numbers, so keys are
 * copied. Values are encoded again, which leaves out those of dropped properties.
 */
public final class StagedFork extends StagedGraph {
    private static final int ROWS_PER_REPORT = 10_000;

    private final BranchKeys space;
    private final RowMapper rows;
    private final String message;
    private final Map<Integer, Long> counts = new LinkedHashMap<>();
    private final ChangedKeyWriter changed;
    private long copied;

    private StagedFork(GraphContext context, BranchKeys space, Schema schema, String message) {
        super(context, space.loaded());
        this.space = space;
        this.rows = new RowMapper(schema.asFirstVersion());
        this.message = message;
        changed = ChangedKeyWriter.into(load, space);
    }

    /** See {@code Graphs.stageFork}. */
    public static StagedFork of(
            GraphContext context,
            GraphContext source,
            String name,
            ViewAddress at,
            MergeRequest.Progress progress) {
        try (var open = BranchSnapshot.open(source, at)) {
            RowMapper stored = source.rows(open.branch().schemaVersion());
            var staged =
                    new StagedFork(
                            context,
                            new BranchKeys(context.id(), BranchRecord.MAIN),
                            stored.schema(),
                            "fork %s@%s".formatted(name, open.layers().head()));
            staged.fill(() -> {
                try (var now = source.store().snapshot()) {
                    staged.hide(source.schemas().hidden().of(now, source.id()).marks());
                }
                for (TypeRowCodec type : stored.stored()) {
                    if (type.type().number() >= 0 || type.type().equals(Schema.MIGRATION)) {
                        for (Entry entry : open.layers().scan(each -> each.rows(type.type()))) {
                            staged.copy(
                                    GraphKeys.ref(type.type(), entry.key()),
                                    type.decode(entry.value()),
                                    progress);
                        }
                    }
                }
                try (var datasets = new Datasets(source, open.layers(), stored)) {
                    datasets.copy(staged.rows, (ref, values) -> staged.copy(ref, values, progress));
                }
                staged.changed.flush();
            });
            return staged;
        }
    }

    private void copy(Ref ref, Map<Integer, Object> values, MergeRequest.Progress progress) {
        TypeRowCodec codec = rows.of(ref);
        EntityType type = codec.type();
        load.put(space.row(ref), codec.encode(values));
        if (ref instanceof EdgeRef edge) {
            load.put(space.incoming(edge), BranchOverlay.PRESENT);
        }
        for (Constraint.Unique unique : codec.uniques()) {
            codec.unique(unique, ref, values)
                    .ifPresent(taken -> load.put(space.unique(type.number(), taken), ref.tuple()));
        }
        for (Constraint.Index index : codec.indexes()) {
            codec.indexEntry(index, ref, values)
                    .ifPresent(place ->
                            load.put(space.index(type.number(), place), BranchOverlay.PRESENT));
        }
        changed.add(Change.Kind.INSERTED, type, ref.tuple().encode(), 0);
        if (++copied % ROWS_PER_REPORT == 0) {
            progress.at(copied);
        }
        counts.merge(type.number(), 1L, Long::sum);
    }

    @Override
    public Optional<CommitTimestamp> publish(Transaction tx, String actor, Branch.Rules rules) {
        Branches.createMain(tx, context, rows.schema(), actor, rules);
        tx.publish(load);
        var inserted = new TreeMap<String, Counts.OfType>();
        counts.forEach((type, count) -> {
            tx.add(space.count(type), count);
            inserted.put(
                    rows.schema().find(type).orElseThrow().name(), new Counts.OfType(count, 0, 0));
        });
        var head = new CommitCodec.Head(actor, message, Optional.empty(), rows.schema().version());
        new CommitWriter(context, tx, space).writeLoaded(head, new Counts(inserted), load.begun());
        return Optional.empty();
    }
}
