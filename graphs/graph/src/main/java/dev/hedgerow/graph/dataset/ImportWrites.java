package dev.hedgerow.graph.dataset;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.ImportRequest;
import dev.hedgerow.graph.baseline.Baseline;
import dev.hedgerow.graph.baseline.Datasets;
import dev.hedgerow.graph.baseline.PlannedRows;
import dev.hedgerow.graph.baseline.RowDecisions;
import dev.hedgerow.graph.baseline.RowParts;
import dev.hedgerow.graph.commit.SourceLocations;
import dev.hedgerow.graph.load.tables.JoinedRows;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.schema.OpenRow;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes the results of an {@link ImportMerge}: rows, and their baselines with ownership and
 * decisions.
 */
final class ImportWrites {
    final Counts.Tally counts = new Counts.Tally();
    long keptEdits;
    long overwrittenEdits;
    final OtherDatasets others;

    private final boolean overwrites;
    private final Baseline baseline;

    private final Violations violations;
    private final SourceLocations locations;
    private final PlannedRows out;
    private final String incarnation;

    ImportWrites(
            ImportRequest request,
            Datasets datasets,
            Violations violations,
            SourceLocations locations,
            PlannedRows out) {
        this.violations = violations;
        this.locations = locations;
        this.out = out;
        overwrites = request.overwrites();
        String name = request.files().after().name();
        baseline = datasets.baseline(name);
        others = new OtherDatasets(datasets, name);
        incarnation = OpenRow.newIncarnation(new Ids(datasets.context.environment()));
    }

    boolean mayDelete(MergedRow row) {
        return row.isOwned() && mayReplace(row);
    }

    /**
     * A reference is a value of its row, so it changes regardless of who created the relationship.
     */
    boolean mayReplace(MergedRow row) {
        return row.isInGraph() && !row.isAbsent() && !others.have(row);
    }

    /**
     * The values of dropped columns that stay, because a user has edited them or another dataset
     * has them.
     */
    Set<Object> keptParts(MergedRow row, ImportRequest.@Nullable Table table) {
        if (table == null || table.droppedProperties().isEmpty()) {
            return Set.of();
        }
        Map<?, Object> base = row.parts(row.base());
        Set<Object> kept = RowParts.differing(base, row.parts(row.ours()));
        base.keySet().stream()
                .filter(part -> !others.values(row, part).isEmpty())
                .forEach(kept::add);
        kept.removeIf(part -> !row.isDropped(part, table));
        return kept;
    }

    /**
     * The branch's row, in which the unedited ones of the {@link #keptParts} yield to another
     * dataset's values.
     */
    @Nullable Map<Integer, Object> yielded(MergedRow row, Set<Object> kept) {
        Map<Integer, Object> ours = row.ours();
        if (ours == null || kept.isEmpty()) {
            return ours;
        }
        var parts = new LinkedHashMap<Object, Object>(row.parts(ours));
        for (Object part : kept) {
            List<Object> values = others.values(row, part);
            Object own = row.parts(row.base()).get(part);
            if (own != null && !values.isEmpty() && !values.contains(own)) {
                parts.replace(part, own, values.getFirst());
            }
        }
        return RowParts.row(row.type.rows(), parts, ours);
    }

    /** Writes the result for a row of the files, and its new baseline. */
    void advance(
            MergedRow row, Map<Integer, Object> theirs, @Nullable Map<Integer, Object> result) {
        write(row, result);
        if (result == null || !(result.equals(theirs) || result.equals(row.onto(result)))) {
            keptEdits++;
        }
        boolean isOwned = row.isOwned() || overwrites || (!row.isInGraph() && result != null);
        RowDecisions decisions =
                overwrites ? RowDecisions.NONE : row.decisionsAfter(theirs, result);
        if (row.imported == null
                || isOwned != row.isOwned()
                || !decisions.equals(row.decisions())
                || !theirs.equals(row.base())
                || !row.table().equals(row.imported.table())) {
            byte[] values =
                    row.type
                            .rows()
                            .encode(
                                    row.withIdentity(
                                            theirs, identity -> OpenRow.incarnated(identity, "")));
            baseline.put(
                    new Baseline.Imported(row.key, values, isOwned, row.table(), decisions), out);
        }
    }

    /** Writes the result for a row that the files no longer have, and removes its baseline. */
    void forget(MergedRow row, @Nullable Map<Integer, Object> result) {
        write(row, result);
        if (row.imported != null) {
            baseline.remove(row.ref(), out);
            others.handOver(row, out);
        }
    }

    /**
     * Leaves a row that the files no longer have as it is, and keeps its baseline for its return.
     *
     * @param isDecided whether somebody has resolved its removal
     */
    void retain(MergedRow row, boolean isDecided) {
        Baseline.Imported old = Objects.requireNonNull(row.imported);
        baseline.put(old.with(old.decisions().removed(isDecided)), out);
        others.handOver(row, out);
    }

    void write(MergedRow row, @Nullable Map<Integer, Object> result) {
        if (Objects.equals(result, row.ours())) {
            return;
        }
        overwrittenEdits += row.losesEditTo(result) && others.isEdited(row) ? 1 : 0;
        TypeRowCodec type = row.type.rows();
        Map<Integer, Object> shown = Objects.requireNonNull(result == null ? row.ours() : result);
        counts.add(
                row.countedAs(shown),
                result == null
                        ? Change.Kind.DELETED
                        : row.isInGraph() ? Change.Kind.UPDATED : Change.Kind.INSERTED);
        if (result == null) {
            out.set(row.key, null, row.location());
            others.forget(row, out);
            return;
        }
        Map<Integer, Object> values =
                row.isInGraph()
                        ? result
                        : row.withIdentity(
                                row.completed(result),
                                identity -> OpenRow.incarnated(identity, incarnation));
        byte[] encoded =
                JoinedRows.encode(type, values, () -> locations.decode(row.location()), violations);
        out.set(row.key, encoded, row.location());
    }
}
