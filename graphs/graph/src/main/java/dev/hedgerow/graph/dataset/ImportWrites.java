package dev.hedgerow.graph.dataset;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.ImportRequest;
import dev.hedgerow.graph.baseline.Baseline;
import dev.hedgerow.graph.baseline.Datasets;
import dev.hedgerow.graph.baseline.PlannedRows;
import dev.hedgerow.graph.baseline.RowDecisions;
import dev.hedgerow.graph.baseline.RowParts;
import dev.hedgerow.graph.load.JoinedRows;
import dev.hedgerow.graph.load.SourceLocations;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.schema.OpenRow;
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

    private final boolean overwrites;
    private final Baseline baseline;
    private final List<Baseline> others;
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
        others =
                datasets.list().stream()
                        .map(Dataset::name)
                        .filter(each -> !each.equals(name))
                        .map(datasets::baseline)
                        .toList();
        incarnation = OpenRow.newIncarnation(new Ids(datasets.context.environment()));
    }

    boolean mayDelete(MergedRow row) {
        return row.isOwned() && mayReplace(row);
    }

    /**
     * A reference is a value of its row, so it changes regardless of who created the relationship.
     */
    boolean mayReplace(MergedRow row) {
        return row.isInGraph()
                && !row.isAbsent()
                && others.stream().noneMatch(each -> each.mayHave(row.ref()));
    }

    /**
     * The values of dropped columns that stay, because a user has edited them or another dataset
     * has them.
     */
    Set<Object> keptParts(MergedRow row, ImportRequest.@Nullable Table table) {
        if (table == null || table.droppedProperties().isEmpty()) {
            return Set.of();
        }
        TypeRowCodec type = row.type.rows();
        Set<Object> kept = RowParts.differing(row.parts(row.base()), row.parts(row.ours()));
        others.stream()
                .flatMap(other -> other.find(row.ref()).stream())
                .filter(each -> !each.decisions().isAbsent())
                .forEach(each -> kept.addAll(row.parts(type.decode(each.values())).keySet()));
        kept.removeIf(part -> !row.isDropped(part, table));
        return kept;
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
            handOver(row);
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
        handOver(row);
    }

    /** The last dataset that has a row deletes it, whichever has created it. */
    private void handOver(MergedRow row) {
        for (Baseline other :
                row.isOwned() && row.isInGraph() && !row.isAbsent()
                        ? others
                        : List.<Baseline>of()) {
            other.find(row.ref())
                    .filter(each -> !each.isOwned() && !each.decisions().isAbsent())
                    .ifPresent(each -> other.put(each.owned(), out));
        }
    }

    void write(MergedRow row, @Nullable Map<Integer, Object> result) {
        if (Objects.equals(result, row.ours())) {
            return;
        }
        overwrittenEdits += row.losesEditTo(result) ? 1 : 0;
        TypeRowCodec type = row.type.rows();
        Map<Integer, Object> shown = Objects.requireNonNull(result == null ? row.ours() : result);
        counts.add(
                row.countedAs(shown),
                result == null
                        ? Change.Kind.DELETED
                        : row.isInGraph() ? Change.Kind.UPDATED : Change.Kind.INSERTED);
        if (result == null) {
            out.set(row.key, null, row.location());
            // Another dataset must not take this for a user's deletion when the row returns to it.
            others.stream()
                    .filter(other ->
                            other.find(row.ref())
                                    .filter(each -> each.decisions().isAbsent())
                                    .isPresent())
                    .forEach(other -> other.remove(row.ref(), out));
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
