package dev.hedgerow.graph.write;

import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.CommitCodec.ChangedKey;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeChange;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.write.ChangeSet.StagedEntity;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Writes the rows of a valid change set, with their index entries and counters. */
final class ChangeSetWriter {
    private final Transaction tx;
    private final BranchOverlay branchOverlay;
    private final RowMapper rowMapper;
    private final List<ChangedKey> changed = new ArrayList<>();
    private final TreeMap<Key, Long> deltas = new TreeMap<>();
    private final Counts.Tally tally = new Counts.Tally();

    ChangeSetWriter(Transaction tx, BranchOverlay branchOverlay, RowMapper rowMapper) {
        this.tx = tx;
        this.branchOverlay = branchOverlay;
        this.rowMapper = rowMapper;
    }

    /** Writes every changed row, nodes before relationships. */
    void write(ChangeSet changeSet) {
        for (StagedEntity entry : changeSet.all()) {
            if (entry.ref() instanceof NodeRef node && entry.isChanged()) {
                put(entry, branchOverlay.space().node(node));
            }
        }
        for (StagedEntity entry : changeSet.all()) {
            if (entry.ref() instanceof EdgeRef edge && entry.isChanged()) {
                put(entry, branchOverlay.space().edge(edge));
                if (entry.isNew()) {
                    tx.put(branchOverlay.space().incoming(edge), BranchOverlay.PRESENT);
                } else if (entry.isGone()) {
                    branchOverlay.remove(tx, branchOverlay.space().incoming(edge));
                }
            }
        }
        deltas.forEach(tx::add);
    }

    private void put(StagedEntity entry, Key key) {
        var after = entry.after();
        if (after == null) {
            branchOverlay.remove(tx, key);
        } else {
            tx.put(key, stored(entry, after));
        }
        index(entry);
        if (entry.isNew() || entry.isGone()) {
            long delta = entry.isNew() ? 1 : -1;
            deltas.merge(branchOverlay.space().count(entry.ref().type()), delta, Long::sum);
        }
        tally.add(rowMapper.typeName(entry.ref()), entry.kind());
        changed.add(new ChangedKey(entry.kind(), entry.ref()));
    }

    private byte[] stored(StagedEntity entry, Map<Integer, Object> after) {
        TypeChange change = rowMapper.pending().of(entry.ref().type());
        return change == null
                ? rowMapper.encode(entry.ref(), after)
                : change.prepare(after, entry.place(), _ -> {}).orElseThrow().stored();
    }

    /** Writes index entries without a read, so that a backfill never conflicts with a writer. */
    private void index(StagedEntity entry) {
        Ref ref = entry.ref();
        TypeRowCodec type = rowMapper.of(ref);
        for (Constraint.Index index : type.indexes()) {
            Optional<Tuple> before = type.indexEntry(index, ref, entry.before());
            Optional<Tuple> after = type.indexEntry(index, ref, entry.after());
            if (!before.equals(after)) {
                before.ifPresent(place ->
                        branchOverlay.remove(tx, branchOverlay.space().index(ref.type(), place)));
                after.ifPresent(place ->
                        tx.put(
                                branchOverlay.space().index(ref.type(), place),
                                BranchOverlay.PRESENT));
            }
        }
    }

    List<ChangedKey> changed() {
        return changed;
    }

    Counts counts() {
        return tally.counts();
    }
}
