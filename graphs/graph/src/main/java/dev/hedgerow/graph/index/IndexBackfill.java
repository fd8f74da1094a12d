package dev.hedgerow.graph.index;

import dev.hedgerow.graph.SchemaMigrationResult;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.RangeCleaner;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Adds existing rows to new indexes. Writers maintain an index from the commit that creates it.
 * Earlier rows are added here in pages, in the order of their keys. Each page stores its progress,
 * so that the backfill can be resumed at any time.
 *
 * <p>An entry {@code filled} is {@code (true)} if the index has every row of the branch, else
 * {@code (false, last added key or null)}. Without an entry nothing was added. A branch inherits
 * the progress of its parent at the fork point.
 */
public final class IndexBackfill {
    private final GraphContext graphContext;

    public IndexBackfill(GraphContext graphContext) {
        this.graphContext = graphContext;
    }

    /** An incomplete index of a type. */
    public record IncompleteIndex(EntityType type, Constraint.Index index) {}

    /** Whether the index has every row. */
    static boolean isFilled(BranchOverlay branchOverlay, EntityType type, Constraint.Index index) {
        return branchOverlay
                .get(space -> space.filled(type.number(), index.number()))
                .filter(entry -> entry.tuple().bool(0))
                .isPresent();
    }

    /** Marks the indexes of a type without rows as complete. */
    public static void begin(Transaction tx, BranchKeys space, TypeRowCodec type) {
        for (Constraint.Index index : type.indexes()) {
            tx.put(space.filled(type.type().number(), index.number()), Tuple.of(true));
        }
    }

    /** The incomplete indexes of the schema. */
    public static List<IncompleteIndex> unfilled(BranchOverlay branchOverlay, RowMapper rowMapper) {
        var unfilled = new ArrayList<IncompleteIndex>();
        for (TypeRowCodec type : rowMapper.all()) {
            for (Constraint.Index index : type.indexes()) {
                if (!isFilled(branchOverlay, type.type(), index)) {
                    unfilled.add(new IncompleteIndex(type.type(), index));
                }
            }
        }
        return unfilled;
    }

    /** Asks for a backfill if an index is incomplete, in the transaction that makes it so. */
    public static void request(
            Transaction tx,
            GraphContext context,
            String branch,
            BranchOverlay state,
            RowMapper rows) {
        if (!unfilled(state, rows).isEmpty()) {
            context.backfills().request(tx, context.id(), branch);
        }
    }

    /**
     * Completes every index of the branch.
     *
     * @return the number of added rows
     */
    public long fill(String branch, LongConsumer progress) {
        long entered = 0;
        while (true) {
            Page page = graphContext.store().transact(tx -> next(tx, branch));
            entered += page.rows();
            if (page.last()) {
                return entered;
            }
            progress.accept(entered);
        }
    }

    /** The number of added rows, and whether this was the last page. */
    private record Page(int rows, boolean last) {}

    private Page next(Transaction tx, String branch) {
        BranchRecord record = BranchRecord.read(tx, graphContext.id(), branch);
        BranchOverlay branchOverlay = BranchOverlay.of(graphContext, record, tx);
        RowMapper rowMapper = graphContext.rows(record.schemaVersion());
        List<IncompleteIndex> unfilled = unfilled(branchOverlay, rowMapper);
        if (unfilled.isEmpty()) {
            return new Page(0, true);
        }
        return new Page(fill(tx, branchOverlay, rowMapper, unfilled.getFirst()), false);
    }

    private int fill(
            Transaction tx,
            BranchOverlay branchOverlay,
            RowMapper rowMapper,
            IncompleteIndex incompleteIndex) {
        int type = incompleteIndex.type().number();
        int size = graphContext.loads().backfillRows();
        TypeRowCodec typeRowCodec = rowMapper.of(incompleteIndex.type());
        Optional<Ref> last =
                branchOverlay
                        .get(space -> space.filled(type, incompleteIndex.index().number()))
                        .filter(entry -> !entry.tuple().isNull(1))
                        .map(entry -> Ref.of(incompleteIndex.type(), entry.tuple().tuple(1)));
        Iterator<Entry> entries =
                branchOverlay
                        .scan(space -> after(space, incompleteIndex.type(), last), size + 1)
                        .iterator();
        Ref at = null;
        int count = 0;
        while (count < size && entries.hasNext()) {
            Entry entry = entries.next();
            at = GraphKeys.ref(incompleteIndex.type(), entry.key());
            var place =
                    typeRowCodec.indexEntry(
                            incompleteIndex.index(), at, typeRowCodec.decode(entry.value()));
            tx.put(branchOverlay.space().index(type, place.orElseThrow()), BranchOverlay.PRESENT);
            count++;
        }
        tx.put(
                branchOverlay.space().filled(type, incompleteIndex.index().number()),
                count < size || at == null ? Tuple.of(true) : Tuple.of(false, at.tuple()));
        return count;
    }

    private static KeyRange after(BranchKeys space, EntityType type, Optional<Ref> last) {
        KeyRange all = space.rows(type);
        return last.map(ref -> all.after(space.row(ref))).orElse(all);
    }

    /** Removes the branch's own index entries of deleted rules. Can be repeated. */
    public void clear(String branch, List<SchemaMigrationResult.Dropped> dropped) {
        BranchRecord record;
        try (var now = graphContext.store().snapshot()) {
            record = BranchRecord.read(now, graphContext.id(), branch);
        }
        var space = new BranchKeys(graphContext.id(), record.number());
        Schema schema = graphContext.rows(record.schemaVersion()).schema();
        for (SchemaMigrationResult.Dropped rule : dropped) {
            // the change that dropped it can have been abandoned, or undone by a merge
            if (schema.find(rule.type()).stream()
                    .flatMap(type -> type.constraints().stream())
                    .anyMatch(each -> each.number() == rule.constraint())) {
                continue;
            }
            RangeCleaner.all(
                    graphContext.store(),
                    rule.unique()
                            ? space.uniques(rule.type(), rule.constraint())
                            : space.indexed(rule.type(), Tuple.of(rule.constraint())));
        }
    }
}
