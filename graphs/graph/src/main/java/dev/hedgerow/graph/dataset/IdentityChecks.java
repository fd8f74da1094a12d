package dev.hedgerow.graph.dataset;

import dev.hedgerow.graph.ImportRequest;
import dev.hedgerow.graph.ImportRequest.Identity;
import dev.hedgerow.graph.baseline.Baseline;
import dev.hedgerow.graph.baseline.Datasets;
import dev.hedgerow.graph.baseline.RowParts;
import dev.hedgerow.graph.storage.ErasedNodes;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Property;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Refuses the rows of an import whose keys would take one entity for another, or for a new one. */
final class IdentityChecks {
    private final ImportRequest request;
    private final Datasets datasets;
    private final Baseline baseline;
    private final ErasedNodes erased;
    private final Refusal refusal;
    private final Map<Integer, Optional<ConvertedKeys>> convertedKeys = new HashMap<>();

    /** Records why a row cannot be imported. */
    interface Refusal {
        void add(MergedRow row, String problem, String fix);
    }

    IdentityChecks(ImportRequest request, Datasets datasets, ErasedNodes erased, Refusal refusal) {
        this.erased = erased;
        this.request = request;
        this.datasets = datasets;
        this.refusal = refusal;
        baseline = datasets.baseline(request.files().after().name());
    }

    /** Checks a row that only the files have. */
    void checkNew(MergedRow row, Map<Integer, Object> theirs) {
        if (!erased.isEmpty() && erased.has(row.ref())) {
            refusal.add(row, "was erased", ErasedNodes.advice(datasets.rows.key(row.ref())));
        }
        EntityType type = row.type.type();
        convertedKeys
                .computeIfAbsent(
                        type.number(), _ -> ConvertedKeys.of(datasets.context.history(), type))
                .filter(_ -> !request.overwrites())
                .flatMap(keys -> keys.of(row.ref(), theirs))
                .filter(baseline::mayHave)
                .ifPresent(ref ->
                        refusal.add(
                                row,
                                "has the key from before a @convert, which made it "
                                        + datasets.rows.key(ref),
                                "convert the keys of the files in the same way"));
    }

    /** Checks that the files offer no erased value of a row. */
    void checkValues(MergedRow row, Map<Integer, Object> theirs) {
        if (erased.isEmpty()) {
            return;
        }
        TypeRowCodec codec = row.type.rows();
        Map<?, ?> values =
                codec.isOpen()
                        ? OpenRow.of(theirs).properties()
                        : TypeRowCodec.elements(codec.encode(theirs));
        for (Object part : RowParts.differing(row.parts(theirs), row.parts(row.ours()))) {
            Object value = values.get(part);
            if (value != null && erased.has(row.ref(), part, value)) {
                refusal.add(
                        row,
                        "has a value of '%s' that was erased".formatted(row.nameOf(part)),
                        "correct the files, or let an administrator repeat that erasure with --allow-return");
            }
        }
    }

    /**
     * Checks an imported row that the files lack. A typed row has taken a new key from its own
     * values, so after a correction of those the files would add it a second time.
     */
    void checkMissing(MergedRow row, String name, ImportRequest.Table table) {
        if (!row.type.rows().isOpen()
                && row.isInGraph()
                && !row.isAbsent()
                && !request.overwrites()
                && row.isEdited()
                && row.type.type().key().stream()
                        .map(Property::number)
                        .anyMatch(
                                RowParts.differing(row.parts(row.base()), row.parts(row.ours()))
                                        ::contains)
                && request.files().before().tables().stream()
                        .anyMatch(
                                old -> old.name().equals(name) && !old.key().equals(table.key()))) {
            refusal.add(
                    row,
                    "has a corrected value in its new key, so it matches no row of the files",
                    "make the same correction in the files, undo it in the graph, or choose another --key");
        }
    }

    /** Whether a changed row of the files is the known entity. Otherwise, it may be rejected. */
    boolean checkSameEntity(MergedRow row, ImportRequest.@Nullable Table table) {
        Identity identity = table == null ? Identity.RELIABLE : table.identity();
        if (identity == Identity.POSITION && !(request.files().syncs() && request.overwrites())) {
            refusal.add(
                    row,
                    "is identified only by its row number, and an earlier file of the same name had a different row there",
                    "name the columns that identify the rows with --key, which keeps manual edits. To add the rows, give the file a new name. To replace the whole table, import ALL its files with --sync --overwrite");
        } else if (identity == Identity.ENDS) {
            refusal.add(
                    row,
                    "would overwrite a relationship imported from another file, because only its endpoints identify it",
                    "if it is the same relationship, name its endpoints with --key, or use --sync. Otherwise, pass a --key that tells them apart");
        }
        return identity != Identity.POSITION;
    }
}
