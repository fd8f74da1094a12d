package dev.hedgerow.imports;

import dev.hedgerow.files.Parts;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.ReferenceNames;
import dev.hedgerow.imports.column.WordNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the tables in files, and then their keys and references. */
final class Drafts {
    /** With fewer rows, most columns are unique by accident. */
    static final int ROWS_FOR_A_KEY = 50;

    private Drafts() {}

    /** Profiles the columns of the files. */
    static List<TableProfile> tables(List<Spool> spools) {
        Map<Set<String>, Map<String, List<Spool>>> groups = new LinkedHashMap<>();
        // The parts of a split file have other names, and one chosen type.
        var chosen = new HashMap<List<Object>, String>();
        for (Spool spool : spools) {
            InputFile file = spool.file();
            boolean isDeclared = file.choice().isDeclared();
            List<?> ends =
                    file.choice().ends().stream().map(file.choice().references()::get).toList();
            String name =
                    file.choice()
                            .type()
                            .map(type ->
                                    chosen.computeIfAbsent(
                                            List.of(type, ends, shape(file)), _ -> file.typeName()))
                            .orElseGet(file::typeName);
            groups.computeIfAbsent(
                            isDeclared ? Set.of(file.choice().qualifiedName()) : shape(file),
                            _ -> new LinkedHashMap<>())
                    .computeIfAbsent(
                            isDeclared ? WordNames.type(file.choice().qualifiedName()) : name,
                            _ -> new ArrayList<>())
                    .add(spool);
        }
        List<TableProfile> tables = new ArrayList<>();
        Set<String> taken = new HashSet<>();
        for (Map<String, List<Spool>> byType : groups.values()) {
            for (var group : byType.entrySet()) {
                String type = group.getKey();
                for (int i = 2; !taken.add(type.toLowerCase(Locale.ROOT)); i++) {
                    type = group.getKey() + i;
                }
                tables.add(TableProfile.of(type, group.getValue()));
            }
        }
        return tables;
    }

    /**
     * What the files of one table must share: their columns, or a constant for parts, because a
     * part can be empty or lack columns.
     */
    private static Set<String> shape(InputFile file) {
        return Parts.isPart(file.name()) && file.name().contains("/")
                ? Set.of("/")
                : file.columns();
    }

    /**
     * Finds the keys and references of the tables.
     *
     * @param known tables whose types exist, to which the others can refer
     * @param taken the names of all types that exist
     */
    static List<TableDraft> of(
            List<TableProfile> tables,
            List<TableDraft> known,
            Set<String> taken,
            RowProblems problems) {
        shorten(tables, taken);
        List<TableDraft> drafts =
                tables.stream().filter(table -> table.rows() > 0).map(TableDraft::new).toList();
        List<TableDraft> all = Stream.concat(drafts.stream(), known.stream()).toList();
        List<TableDraft> values =
                ValueNodes.chosen(tables, name -> !name.among(all, TableDraft::names).isEmpty());
        values.forEach(each -> each.hasOnlyValues = true);
        List<TableDraft> others = Stream.concat(known.stream(), values.stream()).toList();
        new ReferenceSearch(drafts, others, problems).run();
        List<TableDraft> ends = EdgeEnds.complete(drafts, others, taken);
        drafts.forEach(Drafts::findKey);
        return Stream.of(values, ends, drafts).flatMap(List::stream).toList();
    }

    /** With a column order_id, order_items and order_payments keep their first word. */
    private static void shorten(List<TableProfile> all, Set<String> taken) {
        List<TableProfile> tables =
                all.stream().filter(table -> !table.choice().isDeclared()).toList();
        Set<String> meaningful =
                tables.stream()
                        .flatMap(table -> table.columns().stream())
                        .map(ColumnProfile::name)
                        .filter(ReferenceNames::isForeignKey)
                        .map(name -> WordNames.singular(WordNames.words(name).getFirst()))
                        .collect(Collectors.toSet());
        var used = new HashSet<>(taken);
        all.forEach(table -> table.choice().type().ifPresent(used::add));
        List<String> names =
                WordNames.shortened(tables.stream().map(TableProfile::type).toList(), meaningful);
        for (int i = 0; i < names.size(); i++) {
            if (used.stream().noneMatch(names.get(i)::equalsIgnoreCase)) {
                tables.get(i).setShortType(names.get(i));
            }
        }
    }

    private static void findKey(TableDraft draft) {
        if (draft.isEdge()) {
            draft.key = draft.key.stream().filter(column -> !draft.isReference(column)).toList();
            if (draft.key.isEmpty() && !draft.hasChosenKey() && !draft.isKeyless()) {
                var key = new KeySearch(draft).ofEdge();
                draft.isNumbered = key.isEmpty();
                draft.key = key.orElse(List.of());
            }
        } else if (!draft.hasChosenKey() && (draft.key.isEmpty() || isKeyByAccident(draft))) {
            draft.key = new KeySearch(draft).ofNode();
            draft.isNumbered = draft.key.isEmpty();
        }
    }

    /**
     * Whether a reference is unique only because there are few rows. A table such as CustomerDetail
     * has one row for each Customer on purpose.
     */
    private static boolean isKeyByAccident(TableDraft draft) {
        return draft.key.size() == 1
                && draft.profile.rows() < ROWS_FOR_A_KEY
                && !draft.isReferenced
                && draft.references.stream()
                        .filter(r -> draft.key.contains(r.column().name()))
                        .anyMatch(r ->
                                !ReferenceNames.names(
                                        draft.profile.type(), r.target().profile.shortType()));
    }
}
