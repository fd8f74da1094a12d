package dev.hedgerow.graph.load;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.branch.Ownership;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.PendingChange;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.TypeChange;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.store.Tuple;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes changed rows with their index entries, and counts them. */
final class IndexedRowWriter {
    private final BulkLoadSink target;
    private final BranchOverlay branchOverlay;
    private final BulkUniqueCheck uniques;
    private final BulkCardinalityCheck degrees;
    private final PendingChange pending;
    private final Ownership owned;
    private final Consumer<Violation> violations;

    public IndexedRowWriter(
            Ownership owned,
            BulkLoadSink target,
            BranchOverlay branchOverlay,
            BulkUniqueCheck uniques,
            BulkCardinalityCheck degrees,
            PendingChange pending,
            Consumer<Violation> violations) {
        this.pending = pending;
        this.owned = owned;
        this.violations = violations;
        this.target = target;
        this.branchOverlay = branchOverlay;
        this.uniques = uniques;
        this.degrees = degrees;
    }

    /** Whether the rows of the type need nothing but {@link #plain}. */
    public boolean isPlain(TypeRowCodec type) {
        return !type.isDerived() && !type.isOpen() && hasOnlySchemaRules(type);
    }

    /** Whether neither a source nor a pending schema restricts the type. */
    boolean hasOnlySchemaRules(TypeRowCodec type) {
        return !owned.covers(type.type()) && pending.of(type.type().number()) == null;
    }

    /** Writes a row that has no index entries. */
    public void plain(LoadedRow row, Change.Kind kind) {
        if (kind == Change.Kind.DELETED) {
            target.remove(row.stored());
        } else {
            target.put(row.stored(), row.row());
        }
        row.type().count(kind);
        degrees.addOpen(row, kind);
        target.changed(kind, row);
    }

    /** Writes a row with its index entries and unique values. */
    public void derived(
            LoadedRow row,
            Change.Kind kind,
            @Nullable Map<Integer, Object> before,
            @Nullable Map<Integer, Object> after) {
        TypeRowCodec type = row.type().rows();
        TypeChange change = pending.of(type.type().number());
        if (change == null) {
            plain(row, kind);
        } else {
            var prepared =
                    Optional.ofNullable(after)
                            .flatMap(values -> change.prepare(values, row.location(), violations));
            plain(prepared.map(each -> row.whole(each.stored())).orElse(row), kind);
            uniques.add(row, change, before, prepared);
        }
        if (before != null && after != null) {
            degrees.addUpdate(row, before, after);
        }
        if (owned.covers(type.type())) {
            owned.check(type.type(), row.ref(), row.location(), before, after)
                    .ifPresent(violations);
        }
        // Few rows are invalid, and only these need the text of their location.
        if (!type.violations(after, "").isEmpty()) {
            type.violations(after, row.location()).forEach(violations);
        }
        if (!type.isDerived()) {
            return;
        }
        Ref ref = row.ref();
        for (Constraint.Index index : type.indexes()) {
            Optional<Tuple> old = type.indexEntry(index, ref, before);
            Optional<Tuple> now = type.indexEntry(index, ref, after);
            if (!old.equals(now)) {
                old.ifPresent(
                        entry -> target.remove(branchOverlay.space().index(ref.type(), entry)));
                now.ifPresent(entry ->
                        target.put(
                                branchOverlay.space().index(ref.type(), entry),
                                BranchOverlay.PRESENT));
            }
        }
        uniques.add(row, ref, before, after);
    }
}
