package dev.hedgerow.graph.load;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.store.Tuple;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes changed rows with their index entries, and counts them. */
public final class IndexedRowWriter {
    private final BulkLoadSink target;
    private final BranchOverlay branchOverlay;
    private final BulkUniqueCheck uniques;

    public IndexedRowWriter(
            BulkLoadSink target, BranchOverlay branchOverlay, BulkUniqueCheck uniques) {
        this.target = target;
        this.branchOverlay = branchOverlay;
        this.uniques = uniques;
    }

    /** Writes a row that has no index entries. */
    public void plain(LoadedRow row, Change.Kind kind) {
        if (kind == Change.Kind.DELETED) {
            target.remove(row.stored());
        } else {
            target.put(row.stored(), row.row());
        }
        row.type().count(kind);
        target.changed(kind, row);
    }

    /** Writes a row with its index entries and unique values. */
    public void derived(
            LoadedRow row,
            Change.Kind kind,
            @Nullable Map<Integer, Object> before,
            @Nullable Map<Integer, Object> after) {
        plain(row, kind);
        Ref ref = row.ref();
        TypeRowCodec type = row.type().rows();
        for (Constraint.Index index : type.indexes()) {
            Optional<Tuple> old = type.place(index, ref, before);
            Optional<Tuple> now = type.place(index, ref, after);
            if (!old.equals(now)) {
                old.ifPresent(
                        place -> target.remove(branchOverlay.space().index(ref.type(), place)));
                now.ifPresent(place ->
                        target.put(
                                branchOverlay.space().index(ref.type(), place),
                                BranchOverlay.PRESENT));
            }
        }
        uniques.add(row, ref, before, after);
    }
}
