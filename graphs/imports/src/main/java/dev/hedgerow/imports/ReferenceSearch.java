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
import dev.hedgerow.imports.column.WordNames;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the columns whose values are keys of other tables. Integers need a name that says so,
 * because every column of small numbers is contained in the keys 1, 2, 3. What is uncertain stays a
 * property, and is offered.
 */
final class ReferenceSearch {
    /** The name of its passes in the progress. */
    static final String STEP = "references";

    /** The least share of known values if the column's name names the other table. */
    private static final double SHARE_WITH_NAME = 0.5;

    private static final double SHARE_WITHOUT_NAME = 0.9;

    /** A column with fewer different values is a flag, unless its name says otherwise. */
    private static final int VALUES_MIN = 3;

    /** Integers up to this, or up to twice the rows of a table, match its keys by chance. */
    private static final int SMALL_MAX = 100;

    /** Why a column may refer to a table, the weakest reason first. */
    private enum Evidence {
        /** No name points to the table. It is offered only if most values are large integers. */
        NUMBERS,
        /** The reference is only offered. */
        HINT,
        /** The values are strings, and keys of the same table. */
        OWN_VALUES,
        /** The values are strings. */
        VALUES,
        /** The column is an end in a list of relationships. */
        END,
        /** As in parent_id. */
        SELF,
        /** As in billing_customer_id. */
        TYPE_NAME,
        /** The column has the name of the table's key. */
        KEY_NAME;

        boolean isName() {
            return compareTo(SELF) >= 0;
        }
    }

    private final List<TableDraft> drafts;
    private final List<TableDraft> targets;
    private final RowProblems problems;

    /** Guessed references of lists. Relationships can neither have them nor be their targets. */
    private final Map<Reference, TableDraft> lists = new LinkedHashMap<>();

    /**
     * @param known tables whose types exist, to which the drafts can refer
     */
    ReferenceSearch(List<TableDraft> drafts, List<TableDraft> known, RowProblems problems) {
        this.problems = problems;
        this.drafts = drafts;
        this.targets =
                Stream.concat(drafts.stream(), known.stream())
                        .filter(each -> each.profile.choice().ends().isEmpty())
                        .toList();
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
        addComposites(draft);
        List<Candidate> candidates = new ArrayList<>();
        for (ColumnProfile column : draft.profile.columns()) {
            if (!choice.isDeclared()
                    && !draft.isReference(column.name())
                    && !choice.references().containsKey(column.name())
                    && (choice.ends().isEmpty() || draft.isEnd(column.name()))) {
                for (TableDraft target : targets) {
                    candidates.addAll(candidates(draft, column, target));
                }
            }
        }
        // a reference whose name says so beats all others, which then need no lookups
        count(draft, candidates.stream().filter(c -> c.evidence.isName()).toList());
        List<Candidate> decided =
                candidates.stream()
                        .filter(c -> c.evidence.isName() && c.isReference(draft))
                        .toList();
        count(
                draft,
                candidates.stream()
                        .filter(c ->
                                !c.evidence.isName()
                                        && decided.stream()
                                                .noneMatch(other -> other.column == c.column))
                        .toList());
        for (ColumnProfile column : draft.profile.columns()) {
            TableColumn chosen = choice.references().get(column.name());
            if (chosen == null) {
                decide(
                        draft,
                        column,
                        candidates.stream()
                                .filter(c -> c.column == column && c.isReference(draft))
                                // Beside team_id, team_name is a copy.
                                .filter(c ->
                                        c.evidence != Evidence.HINT
                                                || c.by.isEmpty()
                                                || decided.stream()
                                                        .noneMatch(
                                                                other -> other.target == c.target))
                                .toList());
            } else if (!chosen.equals(TableColumn.NONE)) {
                draft.references.add(chosen(draft, column, chosen));
            }
        }
        List<ColumnProfile> order = draft.profile.columns();
        draft.references.sort(
                Comparator.comparingInt(r -> order.indexOf(r.column().parts().getLast())));
    }

    private void addComposites(TableDraft draft) {
        new TreeMap<>(draft.profile.choice().references())
                .forEach((name, target) ->
                        draft.profile
                                .referring(name)
                                .filter(each ->
                                        each.isComposite() && !target.equals(TableColumn.NONE))
                                .ifPresent(
                                        each -> draft.references.add(chosen(draft, each, target))));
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

    /** Takes the best candidate, or offers them if none is clearly meant. */
    private void decide(TableDraft draft, ColumnProfile column, List<Candidate> all) {
        List<Candidate> ranked = all.stream().sorted(Candidate.BEST_FIRST).toList();
        if (!ranked.isEmpty() && isClear(ranked)) {
            Reference best = ranked.getFirst().reference();
            if (column.shapes().areLists()) {
                lists.put(best, draft);
            } else {
                draft.references.add(best);
            }
        } else if (!all.isEmpty()) {
            draft.unclear.add(column.name());
            offer(draft, column, ranked);
        }
    }

    /** Offers references for new columns of a table whose type exists. */
    void suggest(TableDraft draft, List<ColumnProfile> columns) {
        List<Candidate> all =
                columns.stream()
                        .flatMap(column ->
                                targets.stream()
                                        .flatMap(target ->
                                                candidates(draft, column, target).stream()))
                        .toList();
        count(draft, all);
        for (ColumnProfile column : columns) {
            List<Candidate> ranked =
                    all.stream()
                            .filter(c -> c.column == column && c.isReference(draft))
                            .sorted(Candidate.BEST_FIRST)
                            .toList();
            if (!ranked.isEmpty()) {
                offer(draft, column, ranked);
            }
        }
    }

    private void offer(TableDraft draft, ColumnProfile column, List<Candidate> ranked) {
        List<String> names =
                ranked.stream()
                        .filter(c ->
                                c.similarity() == ranked.getFirst().similarity()
                                        || c.evidence.compareTo(Evidence.HINT) > 0)
                        .map(c -> c.target.type + c.by.map("."::concat).orElse(""))
                        .distinct()
                        .toList();
        problems.addColumn(
                RowProblem.Kind.POSSIBLE_REFERENCE, draft.profile, column, names.getFirst(), names);
    }

    /** Values alone cannot tell two tables apart. */
    private static boolean isClear(List<Candidate> ranked) {
        Candidate best = ranked.getFirst();
        return switch (best.evidence) {
            case NUMBERS, HINT -> false;
            case OWN_VALUES, VALUES, END ->
                    (best.evidence == Evidence.END || best.seen.size() >= VALUES_MIN)
                            && ranked.stream()
                                    .skip(1)
                                    .noneMatch(other ->
                                            other.evidence == best.evidence
                                                    && other.by.isPresent() == best.by.isPresent()
                                                    && other.matches == best.matches
                                                    && !other.target.type.equals(best.target.type));
            // So many unknown values are more likely the keys of a second table than missing rows.
            case SELF, TYPE_NAME, KEY_NAME ->
                    best.values - best.matches <= Math.max(Drafts.ROWS_FOR_A_KEY, best.values / 5);
        };
    }

    private Reference chosen(TableDraft draft, ColumnProfile column, TableColumn chosen) {
        // Composite keys are inferred later, so TableLayout checks that the columns fit them.
        List<TableDraft> nodes =
                targets.stream().filter(each -> column.isComposite() || canBeTarget(each)).toList();
        List<TableDraft> found = chosen.among(nodes, TableDraft::names);
        if (found.stream().map(each -> each.type).distinct().count() != 1) {
            throw invalid(
                    draft.profile,
                    column.name(),
                    chosen,
                    (column.isComposite()
                                    ? "name one of the types %s"
                                    : "name one of the types with a key of one column, %s, or a new type whose name begins with a capital letter. For a composite key, join the columns as in a+b")
                            .formatted(nodes.stream().map(each -> each.type).distinct().toList()));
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

    private List<Candidate> candidates(TableDraft draft, ColumnProfile column, TableDraft target) {
        boolean isKeyable =
                isText(column)
                        || column.shapes().areLists()
                        || column.apparentFormat().equals(Optional.of(ValueFormat.INTEGER));
        if (!canBeTarget(target)
                || target.hasOnlyValues
                || !isKeyable
                || (isKey(draft, column) && draft.profile.isOwn(column))) {
            return List.of();
        }
        var found = new ArrayList<Candidate>();
        for (ColumnProfile other : target.profile.columns()) {
            if (other != column && other.distinct().isPresent()) {
                (isKey(target, other)
                                ? evidence(draft, column, target, other)
                                : evidenceForUnique(draft, column, target, other))
                        .ifPresent(evidence ->
                                found.add(new Candidate(column, target, other, evidence)));
            }
        }
        return found;
    }

    private static boolean isKey(TableDraft draft, ColumnProfile column) {
        return draft.key.equals(List.of(column.name()));
    }

    private static boolean haveOneName(ColumnProfile column, ColumnProfile other) {
        return String.join("", WordNames.words(column.name()))
                        .equals(String.join("", WordNames.words(other.name())))
                && ReferenceNames.isSpecific(other.name());
    }

    private Optional<Evidence> evidence(
            TableDraft draft, ColumnProfile column, TableDraft target, ColumnProfile key) {
        String name = column.name();
        String type = target.profile.shortType();
        // In pokemon_species, color_id means pokemon_colors.
        String family = WordNames.words(draft.profile.shortType()).getFirst();
        boolean isNamed = draft != target && ReferenceNames.endsWith(family + "_" + name, type);
        boolean isId = ReferenceNames.isForeignKey(name);
        // A table of homes can have member_id as its key, which still means the members.
        boolean isBorrowed =
                targets.stream()
                        .anyMatch(each ->
                                !each.type.equals(target.type)
                                        && canBeTarget(each)
                                        && ReferenceNames.isKeyOf(
                                                key.name(), each.profile.shortType()));
        if (haveOneName(column, key) && !isBorrowed) {
            // Many tables number their rows in a column of one name, such as row_id.
            boolean countsRows =
                    column.distinct().isPresent()
                            && column.repeated() == 0
                            && !isText(column)
                            && !isNamed;
            return Optional.of(countsRows ? Evidence.HINT : Evidence.KEY_NAME)
                    .filter(_ ->
                            !countsRows
                                    || isKey(draft, column)
                                    || draft.profile.rows() < Drafts.ROWS_FOR_A_KEY);
        }
        if (isNamed && (isId || isText(column) || draft.isEnd(name))) {
            return Optional.of(Evidence.TYPE_NAME);
        }
        if (draft == target && ReferenceNames.isSelf(name, type)) {
            return Optional.of(Evidence.SELF);
        }
        if (draft != target && draft.isEnd(name)) {
            return Optional.of(
                    isText(column) || hasTheNodes(draft, target) ? Evidence.END : Evidence.HINT);
        }
        if (isKey(draft, column) && (!isText(column) || draft.profile.isNamedAsKey(column))) {
            return Optional.empty();
        }
        if (isText(column) && isText(key)) {
            return Optional.of(draft == target ? Evidence.OWN_VALUES : Evidence.VALUES);
        }
        boolean isSuggested = isNamed || ReferenceNames.suggests(name, type, key.name());
        return Optional.of(isSuggested ? Evidence.HINT : Evidence.NUMBERS)
                .filter(_ ->
                        (isId && (draft != target || ReferenceNames.similarity(name, type) > 0))
                                || (isNamed && !name.endsWith("s"))
                                || ReferenceNames.isRole(name));
    }

    /**
     * Whether a table is the only one with a key that no other column of a list of relationships
     * names.
     */
    private boolean hasTheNodes(TableDraft edges, TableDraft target) {
        return target.type.matches("Node|Vertex")
                || targets.stream()
                        .filter(each -> each != edges && canBeTarget(each) && each.ends.isEmpty())
                        .map(each -> each.type)
                        .filter(type ->
                                edges.profile.columns().stream()
                                        .noneMatch(column ->
                                                ReferenceNames.endsWith(column.name(), type)))
                        .distinct()
                        .toList()
                        .equals(List.of(target.type));
    }

    /** Columns such as source and target can have the titles of rows instead of their keys. */
    private static Optional<Evidence> evidenceForUnique(
            TableDraft draft, ColumnProfile column, TableDraft target, ColumnProfile other) {
        if (draft == target || other.repeated() > 0 || target.isEnd(other.name())) {
            return Optional.empty();
        }
        boolean areTexts = isText(column) && isText(other);
        if (areTexts && draft.isEnd(column.name())) {
            return Optional.of(Evidence.END);
        }
        return Optional.of(Evidence.HINT)
                .filter(_ ->
                        areTexts
                                ? ReferenceNames.names(column.name(), target.profile.shortType())
                                        || other.name().matches("(?i).*(name|title)")
                                : haveOneName(column, other)
                                        && ReferenceNames.isForeignKey(column.name()))
                .filter(_ -> column.distinct().isEmpty() || column.repeated() > 0);
    }

    /** A column and a table whose keys its values may be. */
    private static final class Candidate {
        /** The values cover most of the smallest table. */
        static final Comparator<Candidate> BEST_FIRST =
                Comparator.<Candidate, Evidence>comparing(each -> each.evidence)
                        .thenComparing(each -> each.by.isEmpty())
                        .thenComparingLong(Candidate::similarity)
                        .thenComparing(each ->
                                ReferenceNames.endsWith(
                                        each.column.name(), each.target.profile.shortType()))
                        .thenComparingLong(each -> each.matches)
                        .reversed()
                        .thenComparingLong(each -> each.target.profile.rows());

        private final ColumnProfile column;
        private final TableDraft target;
        private final LongSet keys;
        private final Evidence evidence;
        private final Optional<String> by;

        /** The hashes of the first few different matches. */
        private final Set<Long> seen = new HashSet<>();

        private long values;
        private long matches;

        /** The values that repeat the key of their own row. */
        private long copies;

        /** The values that are too large to match by chance. */
        private long large;

        Candidate(ColumnProfile column, TableDraft target, ColumnProfile key, Evidence evidence) {
            this.column = column;
            this.target = target;
            this.evidence = evidence;
            keys = key.distinct().orElseThrow();
            by = Optional.of(key.name()).filter(_ -> !isKey(target, key));
        }

        void add(RawVector cells, long[] hashes) {
            long small = Math.max(SMALL_MAX, 2 * target.profile.rows());
            keys.prefetch(hashes);
            for (int row = 0; row < hashes.length; row++) {
                large += evidence == Evidence.NUMBERS && Cells.integer(cells, row) > small ? 1 : 0;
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
            if (draft.isEnd(column.name()) || (evidence.isName() && draft != target)) {
                return false;
            }
            return evidence == Evidence.SELF
                    ? copies == matches
                    : (draft == target || isText(column)) && 2 * copies > matches;
        }

        /** Whether a value is one of the keys, which is counted. */
        private boolean matches(long hash) {
            if (!keys.contains(hash)) {
                return false;
            }
            matches++;
            if (seen.size() < VALUES_MIN) {
                seen.add(hash);
            }
            return true;
        }

        boolean isReference(TableDraft draft) {
            double min =
                    evidence.isName() || evidence == Evidence.END
                            ? SHARE_WITH_NAME
                            : SHARE_WITHOUT_NAME;
            return reference().share() >= min
                    && (evidence.isName() || seen.size() > 1)
                    && (evidence != Evidence.NUMBERS || 2 * large > values)
                    && !isCopy(draft);
        }

        long similarity() {
            return ReferenceNames.similarity(column.name(), target.profile.shortType());
        }

        Reference reference() {
            return new Reference(column, target, values, matches, by);
        }
    }
}
