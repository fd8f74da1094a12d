package dev.hedgerow.imports;

import dev.hedgerow.files.RawVector;
import dev.hedgerow.imports.InputFile.TableChoice;
import dev.hedgerow.imports.InputFile.TableColumn;
import dev.hedgerow.imports.TableDraft.Reference;
import dev.hedgerow.imports.column.Cells;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.LongSet;
import dev.hedgerow.imports.column.ReferenceNames;
import dev.hedgerow.imports.column.ValueFormat;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the columns whose values are keys of other tables. Names count as much as values, because
 * every column of small numbers is contained in the keys 1, 2, 3.
 */
final class ReferenceSearch {
    /** The name of its passes in the progress. */
    static final String STEP = "references";

    /** The least share of known values if the column's name names the other table. */
    private static final double SHARE_WITH_NAME = 0.5;

    private static final double SHARE_WITHOUT_NAME = 0.9;

    private final List<TableDraft> drafts;
    private final List<TableDraft> targets;
    private final RowProblems problems;

    /** Guessed references of lists. Edges can neither have them nor be their targets. */
    private final Map<Reference, TableDraft> lists = new LinkedHashMap<>();

    /**
     * @param known tables whose types exist, to which the drafts can refer
     */
    ReferenceSearch(List<TableDraft> drafts, List<TableDraft> known, RowProblems problems) {
        this.problems = problems;
        this.drafts = drafts;
        this.targets = Stream.concat(drafts.stream(), known.stream()).toList();
    }

    void run() {
        drafts.forEach(this::search);
        drafts.forEach(draft -> draft.references.removeIf(r -> isMutual(draft, r)));
        drafts.forEach(draft -> draft.references.forEach(r -> r.target().isReferenced = true));
        lists.entrySet()
                .removeIf(list -> list.getValue().isEdge() || list.getKey().target().isEdge());
        lists.forEach((list, draft) -> {
            draft.references.add(list);
            list.target().isReferenced = true;
        });
    }

    /** Of two tables with the same keys, the later one refers to the earlier one. */
    private boolean isMutual(TableDraft draft, Reference reference) {
        TableDraft target = reference.target();
        return target != draft
                && !draft.profile.choice().references().containsKey(reference.column().name())
                && draft.key.equals(List.of(reference.column().name()))
                && drafts.indexOf(draft) < drafts.indexOf(target)
                && target.references.stream()
                        .anyMatch(r ->
                                r.target() == draft
                                        && target.key.equals(List.of(r.column().name())));
    }

    private void search(TableDraft draft) {
        TableChoice choice = draft.profile.choice();
        List<Candidate> candidates = new ArrayList<>();
        for (ColumnProfile column : draft.profile.columns()) {
            if (!choice.isDeclared() && !choice.references().containsKey(column.name())) {
                for (TableDraft target : targets) {
                    candidate(draft, column, target)
                            .or(() -> foreignKey(draft, column, target))
                            .ifPresent(candidates::add);
                    candidates.addAll(uniqueColumns(draft, column, target));
                }
            }
        }
        // a reference whose name says so beats all others, which then need no lookups
        count(draft, candidates.stream().filter(c -> c.named).toList());
        List<ColumnProfile> decided =
                candidates.stream()
                        .filter(c -> c.named && c.isReference(draft))
                        .map(c -> c.column)
                        .toList();
        count(
                draft,
                candidates.stream().filter(c -> !c.named && !decided.contains(c.column)).toList());
        for (ColumnProfile column : draft.profile.columns()) {
            TableColumn chosen = choice.references().get(column.name());
            if (chosen == null) {
                decide(
                        draft,
                        column,
                        candidates.stream()
                                .filter(c -> c.column == column && c.isReference(draft))
                                .toList());
            } else if (!chosen.equals(TableColumn.NONE)) {
                draft.references.add(chosen(draft, column, chosen));
            }
        }
    }

    /** Looks up the values of the candidates' columns among their keys. */
    private static void count(TableDraft draft, List<Candidate> candidates) {
        if (candidates.isEmpty()) {
            return;
        }
        List<String> key = draft.key.size() == 1 ? draft.key : List.of();
        List<String> columns =
                Stream.concat(candidates.stream().map(c -> c.column.name()), key.stream()).toList();
        draft.profile.read(
                STEP,
                columns,
                batch -> {
                    var hashes = new HashMap<String, long[]>();
                    batch.values()
                            .forEach((name, cells) ->
                                    hashes.put(
                                            name,
                                            Cells.looseHashes(
                                                    List.of(cells),
                                                    cells.size(),
                                                    draft.profile::hasStrings)));
                    for (Candidate candidate : candidates) {
                        String name = candidate.column.name();
                        long[] own = Objects.requireNonNull(hashes.get(name));
                        candidate.add(TableProfile.cells(batch, name), own);
                        for (String other : key) {
                            if (!other.equals(name)) {
                                candidate.addCopies(
                                        TableProfile.cells(batch, name),
                                        own,
                                        TableProfile.cells(batch, other),
                                        Objects.requireNonNull(hashes.get(other)));
                            }
                        }
                    }
                });
    }

    /** Takes the best candidate, or reports them if none is clearly meant. */
    private void decide(TableDraft draft, ColumnProfile column, List<Candidate> all) {
        List<Candidate> keys = all.stream().filter(c -> !c.isHint && c.by.isEmpty()).toList();
        List<Candidate> found =
                keys.isEmpty() ? all.stream().filter(c -> !c.isHint).toList() : keys;
        boolean isClear =
                found.size() == 1
                        || found.stream().anyMatch(c -> c.named)
                        || (!keys.isEmpty() && isText(column));
        if (isClear) {
            Reference best =
                    Collections.max(
                                    found,
                                    Comparator.comparingDouble(Candidate::order)
                                            .thenComparing(Candidate::namesTarget))
                            .reference();
            if (column.shapes().areLists()) {
                lists.put(best, draft);
            } else {
                draft.references.add(best);
            }
        } else if (!all.isEmpty()) {
            draft.unclear.add(column.name());
            // the values cover most of the smallest table
            List<String> names =
                    all.stream()
                            .sorted(Comparator.comparingLong(c -> c.target.profile.rows()))
                            .map(c -> c.target.type + c.by.map("."::concat).orElse(""))
                            .distinct()
                            .toList();
            problems.addColumn(
                    RowProblem.Kind.POSSIBLE_REFERENCE,
                    draft.profile,
                    column,
                    names.getFirst(),
                    names);
        }
    }

    private Reference chosen(TableDraft draft, ColumnProfile column, TableColumn chosen) {
        List<TableDraft> nodes = targets.stream().filter(ReferenceSearch::canBeTarget).toList();
        List<TableDraft> found = chosen.among(nodes, TableDraft::names);
        if (found.stream().map(each -> each.type).distinct().count() != 1) {
            throw invalid(
                    draft.profile,
                    column.name(),
                    chosen,
                    "name one of the types with a key of one column: "
                            + nodes.stream().map(each -> each.type).distinct().toList());
        }
        TableDraft target = found.getLast();
        Optional<String> by = chosen.column().filter(name -> !target.key.contains(name));
        if (by.isPresent() && by.flatMap(target.profile::column).isEmpty()) {
            throw invalid(
                    draft.profile,
                    column.name(),
                    chosen,
                    "no file of %s has the column '%s'".formatted(target.type, by.get()));
        }
        return new Reference(column, target, column.values(), column.values(), by);
    }

    static HedgerowException invalid(
            TableProfile table, String column, TableColumn target, String reason) {
        return HedgerowException.of(
                Failure.INVALID_REQUEST,
                "The column '%s' of %s cannot refer to '%s': %s"
                        .formatted(column, table.name(), target.table(), reason));
    }

    private static boolean canBeTarget(TableDraft target) {
        return target.key.size() == 1;
    }

    private static boolean isText(ColumnProfile column) {
        return column.apparentFormat().filter(ValueFormat.TEXT::equals).isPresent();
    }

    /** A list such as entity_ids, or a hint for a column such as support_rep_id. */
    private static Optional<Candidate> foreignKey(
            TableDraft draft, ColumnProfile column, TableDraft target) {
        if (!canBeTarget(target)
                || !ReferenceNames.isForeignKey(column.name())
                || draft.key.contains(column.name())) {
            return Optional.empty();
        }
        boolean named =
                column.shapes().areLists()
                        && ReferenceNames.names(column.name(), target.profile.shortType());
        return target.profile
                .column(target.key.getFirst())
                .flatMap(ColumnProfile::distinct)
                .map(keys -> new Candidate(column, target, keys, named, !named, Optional.empty()));
    }

    /** Columns such as source and target can have the titles of rows instead of their keys. */
    private static List<Candidate> uniqueColumns(
            TableDraft draft, ColumnProfile column, TableDraft target) {
        boolean isRole = ReferenceNames.isRole(column.name());
        if (draft == target
                || !canBeTarget(target)
                || !isText(column)
                || !(isRole || ReferenceNames.names(column.name(), target.profile.shortType()))) {
            return List.of();
        }
        return target.profile.columns().stream()
                .filter(other ->
                        isText(other) && other.distinct().isPresent() && other.repeated() == 0)
                .filter(other ->
                        !target.key.contains(other.name())
                                && !ReferenceNames.isRole(other.name())
                                && !ReferenceNames.isForeignKey(other.name()))
                .map(other ->
                        new Candidate(
                                column,
                                target,
                                other.distinct().orElseThrow(),
                                false,
                                !isRole,
                                Optional.of(other.name())))
                .toList();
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
                && ReferenceNames.isQuantity(column.name(), target.profile.shortType())) {
            return Optional.empty();
        }
        boolean named =
                ReferenceNames.names(column.name(), target.profile.shortType())
                        || sameName
                        || (draft == target && ReferenceNames.isSelf(column.name()));
        boolean text =
                format == ValueFormat.TEXT
                        && key.apparentFormat().filter(ValueFormat.TEXT::equals).isPresent();
        boolean role =
                draft != target
                        && (ReferenceNames.isRole(column.name()) || draft.isEnd(column.name()));
        return named || role || (text && !(own && draft.profile.isNamedAsKey(column)))
                ? Optional.of(
                        new Candidate(
                                column,
                                target,
                                key.distinct().orElseThrow(),
                                named,
                                false,
                                Optional.empty()))
                : Optional.empty();
    }

    /** A column and a table whose keys its values may be. */
    private static final class Candidate {
        private final ColumnProfile column;
        private final TableDraft target;
        private final LongSet keys;
        private final boolean named;

        /** Whether it is only reported. */
        private final boolean isHint;

        private final Optional<String> by;

        /** The hash of the first match, and whether a later one differs. */
        private long firstMatch;

        private boolean hasSeveralMatches;
        private long values;
        private long matches;

        /** The values that repeat the key of their own row. */
        private long copies;

        Candidate(
                ColumnProfile column,
                TableDraft target,
                LongSet keys,
                boolean named,
                boolean isHint,
                Optional<String> by) {
            this.isHint = isHint;
            this.by = by;
            this.column = column;
            this.target = target;
            this.keys = keys;
            this.named = named;
        }

        void add(RawVector cells, long[] hashes) {
            keys.prefetch(hashes);
            for (int row = 0; row < hashes.length; row++) {
                if (CellValue.isOneReference(column, cells, row)) {
                    values += matches(hashes[row]) || !Cells.isNullWord(cells, row) ? 1 : 0;
                } else {
                    for (Object value : CellValue.references(column, cells.raw(row))) {
                        values +=
                                matches(Cells.looseHash(value, column.hasStrings()))
                                                || !ColumnProfile.isNullWord(value)
                                        ? 1
                                        : 0;
                    }
                }
            }
        }

        void addCopies(RawVector cells, long[] hashes, RawVector own, long[] ownHashes) {
            for (int row = 0; row < hashes.length; row++) {
                copies +=
                        hashes[row] == ownHashes[row] && !cells.isNull(row) && !own.isNull(row)
                                ? 1
                                : 0;
            }
        }

        /**
         * Whether the column is another name of its row, as Label is in Gephi's tables. In a
         * hierarchy, many roots can be their own parents. Ids of different tables can be equal.
         */
        private boolean isCopy(TableDraft draft) {
            if (draft.isEnd(column.name()) || (named && draft != target)) {
                return false;
            }
            boolean isLink =
                    ReferenceNames.isSelf(column.name()) || ReferenceNames.isRole(column.name());
            return isLink
                    ? draft == target && copies == matches
                    : (draft == target || isText(column)) && 2 * copies > matches;
        }

        /** Whether a value is one of the keys, which is counted. */
        private boolean matches(long hash) {
            if (!keys.contains(hash)) {
                return false;
            }
            firstMatch = matches++ == 0 ? hash : firstMatch;
            hasSeveralMatches |= hash != firstMatch;
            return true;
        }

        boolean isReference(TableDraft draft) {
            double min = named || draft.isEnd(column.name()) ? SHARE_WITH_NAME : SHARE_WITHOUT_NAME;
            return reference().share() >= min && (named || hasSeveralMatches) && !isCopy(draft);
        }

        Reference reference() {
            return new Reference(column, target, values, matches, by);
        }

        /**
         * Whether member_id means Member here, and not just another table whose key is member_id.
         */
        boolean namesTarget() {
            return ReferenceNames.names(column.name(), target.profile.shortType());
        }

        double order() {
            return reference().share() + (named ? 1 : 0);
        }
    }
}
