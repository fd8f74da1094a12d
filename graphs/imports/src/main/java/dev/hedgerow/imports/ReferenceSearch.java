package dev.hedgerow.imports;

import dev.hedgerow.imports.TableDraft.Reference;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.LongSet;
import dev.hedgerow.imports.column.ValueFormat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the columns whose values are keys of other tables. Names count as much as values, because
 * every column of small numbers is contained in the keys 1, 2, 3.
 */
final class ReferenceSearch {
    /** The least share of known values if the column's name names the other table. */
    private static final double SHARE_WITH_NAME = 0.5;

    private static final double SHARE_WITHOUT_NAME = 0.9;

    private final List<TableDraft> drafts;
    private final List<TableDraft> targets;

    /**
     * @param known tables whose types exist, to which the drafts can refer
     */
    ReferenceSearch(List<TableDraft> drafts, List<TableDraft> known) {
        this.drafts = drafts;
        this.targets = Stream.concat(drafts.stream(), known.stream()).toList();
    }

    void run() {
        drafts.forEach(this::search);
        drafts.forEach(draft -> draft.references.removeIf(r -> isMutual(draft, r)));
        drafts.forEach(draft -> draft.references.forEach(r -> r.target().isReferenced = true));
    }

    /** Of two tables with the same keys, the later one refers to the earlier one. */
    private boolean isMutual(TableDraft draft, Reference reference) {
        TableDraft target = reference.target();
        return target != draft
                && draft.key.equals(List.of(reference.column().name()))
                && drafts.indexOf(draft) < drafts.indexOf(target)
                && target.references.stream()
                        .anyMatch(r ->
                                r.target() == draft
                                        && target.key.equals(List.of(r.column().name())));
    }

    private void search(TableDraft draft) {
        List<Candidate> candidates = new ArrayList<>();
        for (ColumnProfile column : draft.profile.columns()) {
            for (TableDraft target : targets) {
                candidate(draft, column, target).ifPresent(candidates::add);
            }
        }
        if (candidates.isEmpty()) {
            return;
        }
        draft.profile.read(
                row -> candidates.forEach(c -> c.add(row.values().get(c.column.name()))));
        for (ColumnProfile column : draft.profile.columns()) {
            List<Candidate> found =
                    candidates.stream().filter(c -> c.column == column && c.isReference()).toList();
            boolean isClear =
                    found.size() == 1
                            || found.stream().anyMatch(c -> c.named)
                            || column.apparentFormat().filter(ValueFormat.TEXT::equals).isPresent();
            found.stream()
                    .filter(_ -> isClear)
                    .max(Comparator.comparingDouble(Candidate::order))
                    .map(Candidate::reference)
                    .ifPresent(draft.references::add);
        }
    }

    private static Optional<Candidate> candidate(
            TableDraft draft, ColumnProfile column, TableDraft target) {
        if (target.key.size() != 1 || column.apparentFormat().isEmpty()) {
            return Optional.empty();
        }
        ColumnProfile key = target.profile.column(target.key.getFirst()).orElseThrow();
        ValueFormat format = column.apparentFormat().orElseThrow();
        boolean own = draft.key.equals(List.of(column.name()));
        boolean typed = format == ValueFormat.TEXT || format == ValueFormat.INTEGER;
        if (key == column
                || key.distinct().isEmpty()
                || !typed
                || (own && draft.profile.isOwn(column))) {
            return Optional.empty();
        }
        boolean sameName =
                key.name().equalsIgnoreCase(column.name()) && ReferenceNames.isSpecific(key.name());
        if (format == ValueFormat.INTEGER
                && !sameName
                && ReferenceNames.isQuantity(column.name(), target.profile.type())) {
            return Optional.empty();
        }
        boolean named =
                ReferenceNames.names(column.name(), target.profile.type())
                        || sameName
                        || (draft == target && ReferenceNames.isSelf(column.name()));
        boolean text =
                format == ValueFormat.TEXT
                        && key.apparentFormat().filter(ValueFormat.TEXT::equals).isPresent();
        boolean role = draft != target && ReferenceNames.isRole(column.name());
        return named || role || (text && !(own && draft.profile.isNamedAsKey(column)))
                ? Optional.of(new Candidate(column, target, key.distinct().orElseThrow(), named))
                : Optional.empty();
    }

    /** A column and a table whose keys its values may be. */
    private static final class Candidate {
        private final ColumnProfile column;
        private final TableDraft target;
        private final LongSet keys;
        private final boolean named;
        private final LongSet found = new LongSet();
        private long values;
        private long matches;

        Candidate(ColumnProfile column, TableDraft target, LongSet keys, boolean named) {
            this.column = column;
            this.target = target;
            this.keys = keys;
            this.named = named;
        }

        void add(@org.jspecify.annotations.Nullable Object value) {
            if (value != null) {
                long hash = ColumnProfile.hash(value);
                boolean known = keys.contains(hash);
                values += known || !ColumnProfile.isNullWord(value) ? 1 : 0;
                if (known) {
                    matches++;
                    if (found.size() < 2) {
                        found.add(hash);
                    }
                }
            }
        }

        boolean isReference() {
            double share = reference().share();
            return named
                    ? share >= SHARE_WITH_NAME
                    : share >= SHARE_WITHOUT_NAME && found.size() > 1;
        }

        Reference reference() {
            return new Reference(column, target, values, matches);
        }

        double order() {
            return reference().share() + (named ? 1 : 0);
        }
    }
}
