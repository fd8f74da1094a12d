package dev.hedgerow.graph.dataset;

import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.baseline.Baseline;
import dev.hedgerow.graph.baseline.Datasets;
import dev.hedgerow.graph.baseline.PlannedRows;
import dev.hedgerow.graph.baseline.RowParts;
import dev.hedgerow.graph.storage.Ref;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the other datasets have supplied for the rows of an import. A dataset that gives up a shared
 * row keeps its baseline until the row is deleted, so that the last one can tell values from edits.
 */
final class OtherDatasets {
    private final Datasets datasets;
    private final List<Dataset> all;
    private final List<Dataset> others;

    /** The baseline of a row in another dataset. */
    private record Share(
            Dataset dataset, Baseline baseline, Baseline.Imported imported, MergedRow row) {
        Map<?, Object> parts() {
            return row.parts(row.type.rows().decode(imported.values()));
        }

        String table() {
            return row.type.rows().isOpen() ? imported.table() : Dataset.nameOf(row.type.type());
        }

        /** Whether it has the value of the graph. A missing value needs an empty cell. */
        boolean explains(Object part) {
            Object value = row.parts(row.ours()).get(part);
            return Objects.equals(value, parts().get(part))
                    && (value != null
                            || dataset.tables().stream()
                                    .filter(each -> each.name().equals(table()))
                                    .anyMatch(each ->
                                            each.properties().containsValue(row.nameOf(part))));
        }
    }

    OtherDatasets(Datasets datasets, String own) {
        this.datasets = datasets;
        all = datasets.list();
        others = all.stream().filter(each -> !each.name().equals(own)).toList();
    }

    private Optional<Share> share(Dataset dataset, MergedRow row) {
        Baseline baseline = datasets.baseline(dataset.name());
        return baseline.find(row.ref()).map(each -> new Share(dataset, baseline, each, row));
    }

    private Stream<Share> shares(MergedRow row) {
        return others.stream().flatMap(each -> share(each, row).stream());
    }

    /** The references of an absent node are not marked themselves. */
    private boolean isGivenUp(Share share) {
        return share.imported().decisions().isAbsent()
                || (share.row().ref() instanceof Ref.EdgeRef edge
                        && share.dataset().tables().stream()
                                .anyMatch(each -> each.references().containsValue(share.table()))
                        && share.baseline()
                                .find(datasets.rows.endOf(edge.type(), edge.from(), true))
                                .filter(source -> source.decisions().isAbsent())
                                .isPresent());
    }

    /** Whether the files of one of them have the row, or may have it. */
    boolean have(MergedRow row) {
        return others.stream()
                .filter(each -> datasets.baseline(each.name()).mayHave(row.ref()))
                .anyMatch(each -> share(each, row).filter(this::isGivenUp).isEmpty());
    }

    /** Whether a relationship is only left over from a shared node that they have given up. */
    boolean haveLeft(MergedRow row) {
        return !have(row)
                && shares(row)
                        .anyMatch(each ->
                                !each.imported().decisions().isAbsent()
                                        && each.parts().equals(row.parts(row.ours())));
    }

    /**
     * Whether an imported row was deleted, or has a value or a gap that no dataset has supplied.
     */
    boolean isEdited(MergedRow row) {
        if (others.isEmpty() || row.imported == null || !row.isInGraph()) {
            return row.isEdited();
        }
        List<Share> shares = all.stream().flatMap(each -> share(each, row).stream()).toList();
        return shares.stream()
                .flatMap(each -> RowParts.differing(each.parts(), row.parts(row.ours())).stream())
                .anyMatch(part -> shares.stream().noneMatch(each -> each.explains(part)));
    }

    /** The values that their files have for a part of the row. */
    List<Object> values(MergedRow row, Object part) {
        return shares(row)
                .filter(each -> !isGivenUp(each))
                .flatMap(each -> Stream.ofNullable(each.parts().get(part)))
                .toList();
    }

    /** The last dataset that has a row deletes it, whichever has created it. */
    void handOver(MergedRow row, PlannedRows out) {
        if (row.isOwned() && row.isInGraph() && !row.isAbsent()) {
            shares(row)
                    .filter(each -> !each.imported().isOwned() && !isGivenUp(each))
                    .forEach(each -> each.baseline().put(each.imported().owned(), out));
        }
    }

    /** They must not take an import's deletion for a user's when the row returns to them. */
    void forget(MergedRow row, PlannedRows out) {
        shares(row).filter(this::isGivenUp).forEach(each -> each.baseline().remove(row.ref(), out));
    }
}
