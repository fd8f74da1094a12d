package dev.hedgerow.uploads;

import dev.hedgerow.api.Import.ImportAnswer;
import dev.hedgerow.files.Parts;
import dev.hedgerow.imports.ColumnAliases;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.schema.Property;
import dev.hedgerow.uploads.StoredAnswer.Kind;
import dev.hedgerow.uploads.ValueComparison.Pair;
import dev.hedgerow.uploads.ValueComparison.Source;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Compares the header of one file with the columns of its table, and updates the table's answers.
 */
final class ColumnCheck {
    static final int RENAMES_MAX = 8;

    private final InputFile file;
    private final KnownTable table;
    private final ImportQuestions questions;
    private final ValueComparison comparison;
    private final Set<String> header;

    /** By column, its name in the header. */
    private final Map<String, String> nameOf;

    private final List<String> dropped = new ArrayList<>();

    /** The names that belong to no column. */
    private List<String> added = List.of();

    /** By column and added name, the share of equal values. */
    private Map<String, Map<String, Double>> shares = Map.of();

    /**
     * @param file with its dialect
     */
    ColumnCheck(
            InputFile file,
            KnownTable table,
            ImportQuestions questions,
            ValueComparison comparison) {
        this.file = file;
        this.table = table;
        this.questions = questions;
        this.comparison = comparison;
        header = new LinkedHashSet<>(file.names(names -> table.isCoveredBy(names, file.leftOut())));
        header.addAll(Parts.isPart(file.name()) ? table.namesOfParts : Set.of());
        nameOf = table.namesIn(header);
    }

    private boolean isLeftOut(String column) {
        return file.leftOut().contains(column) || table.options.leftOut().contains(column);
    }

    /** Whether a file must have the column, because it belongs to the key or an endpoint. */
    private boolean isIdentifying(String column) {
        List<String> chosen = file.choice().key();
        return table.isEnd(column)
                || (table.isKey(column) && (chosen.isEmpty() || chosen.contains(column)));
    }

    /** Applies the answers, and asks about the other missing columns. */
    ColumnAliases run(boolean syncs) {
        if (header.isEmpty()) {
            return ColumnAliases.UNCHANGED;
        }
        table.columns.forEach(this::findNewName);
        header.forEach(this::separate);
        table.present.addAll(nameOf.keySet());
        table.answers.replaceAll(each ->
                nameOf.containsKey(each.column())
                        ? each.with(each.name().equals(nameOf.get(each.column())))
                        : each);
        added =
                header.stream()
                        .filter(name -> !nameOf.containsValue(name) && !isLeftOut(name))
                        .filter(name -> !table.mapping.properties().containsKey(name))
                        .filter(name -> !table.mapping.references().containsKey(name))
                        .toList();
        Set<String> supplied = table.properties(nameOf.keySet());
        var missing = new ArrayList<String>();
        var former = new ArrayList<String>();
        for (String column : table.columns) {
            if (nameOf.containsKey(column)
                    || supplied.contains(table.mapping.properties().get(column))) {
                continue;
            }
            if (applyAbsence(column, syncs)) {
                if (!added.isEmpty() && !table.answered.contains(column) && !isLeftOut(column)) {
                    former.add(column);
                }
            } else if (!added.isEmpty()
                    || (syncs && !isLeftOut(column) && !isIdentifying(column))) {
                missing.add(column);
            }
        }
        // A new name that a missing column claims is no return of a former one.
        if (table.comparedHeaders.add(header) && !askAboutMissing(missing, syncs)) {
            askAboutFormer(former);
        }
        table.dropped.addAll(dropped);
        var renamed = new HashMap<String, String>();
        nameOf.forEach((column, name) -> renamed.put(name, column));
        renamed.entrySet().removeIf(each -> each.getKey().equals(each.getValue()));
        return new ColumnAliases(renamed, dropped);
    }

    /** An old name that is back beside the new one becomes another column, such as people_2. */
    private void separate(String name) {
        if (nameOf.containsKey(name) && !nameOf.containsValue(name) && !isLeftOut(name)) {
            int number = 2;
            while (table.columns.contains(name + "_" + number)
                    || header.contains(name + "_" + number)) {
                number++;
            }
            rename(name + "_" + number, name);
        }
    }

    private void findNewName(String column) {
        given(column)
                .map(StoredAnswer::name)
                .filter(name -> !name.isEmpty() && header.contains(name))
                .or(() -> nameOf.containsKey(column) ? Optional.empty() : impliedName(column))
                .filter(name -> !name.equals(nameOf.get(column)))
                .ifPresent(name -> rename(column, name));
    }

    /** A missing column is also renamed by an option for its property, or by another spelling. */
    private Optional<String> impliedName(String column) {
        String property = table.property(column).map(Property::name).orElse(column);
        return Optional.ofNullable(file.targets().get(property))
                .or(() ->
                        header.stream()
                                .filter(name -> letters(name).equals(letters(property)))
                                .filter(name -> !file.targets().containsValue(name))
                                .findFirst())
                .filter(name -> header.contains(name) && !nameOf.containsValue(name));
    }

    private static String letters(String name) {
        return name.replaceAll("[\\s_\\uFEFF-]", "").toLowerCase(Locale.ROOT);
    }

    private Optional<StoredAnswer> given(String column) {
        return questions.forColumn(file.name(), column, table.namesOf(column));
    }

    private void rename(String column, String name) {
        nameOf.values().remove(name);
        nameOf.put(column, name);
        table.answers.removeIf(each -> !each.column().isEmpty() && each.name().equals(name));
        if (!name.equals(column)) {
            table.answers.add(new StoredAnswer(Kind.RENAMED, column, name, true));
        }
    }

    /** Returns whether a missing column is dropped or kept. */
    private boolean applyAbsence(String column, boolean syncs) {
        boolean isGone =
                table.was(Kind.GONE, column)
                        || (table.was(Kind.DROPPED, column) && !added.isEmpty());
        Optional<Kind> given =
                given(column)
                        .map(StoredAnswer::kind)
                        .filter(kind -> kind != Kind.RENAMED && !isIdentifying(column))
                        .filter(kind -> kind == Kind.KEPT || !table.isReferenced(column))
                        .map(kind -> kind == Kind.DROPPED && isGone ? Kind.GONE : kind);
        given.ifPresent(_ -> table.answered.add(column));
        // An answer from before its return must neither clear the values in a partial update, nor
        // hide a rename.
        Optional<Kind> answer = table.absence(column, given, syncs && added.isEmpty());
        answer.filter(kind -> kind != Kind.KEPT).ifPresent(_ -> dropped.add(column));
        return answer.isPresent();
    }

    /** Returns whether it has asked. */
    private boolean askAboutMissing(List<String> missing, boolean syncs) {
        // The values of the other columns are compared by key, so the key comes first.
        boolean lacksKey = missing.stream().anyMatch(this::isIdentifying);
        long values = nameOf.keySet().stream().filter(column -> !isIdentifying(column)).count();
        // A file that lacks most columns is a partial update, unless the values show a rename.
        boolean isPartial = !syncs && !lacksKey && missing.size() > added.size() + values;
        List<String> asked =
                missing.stream().filter(column -> !lacksKey || isIdentifying(column)).toList();
        compare(asked, lacksKey ? Map.of() : nameOf);
        asked =
                asked.stream()
                        .filter(column -> !isPartial || bestShare(column) >= ValueComparison.LIKELY)
                        .toList();
        asked.forEach(this::ask);
        return !asked.isEmpty();
    }

    /**
     * Asks whether a kept or dropped column has returned under a new name. Only edits are left of a
     * dropped column's values, so a single equal one or a similar name suffices. Until the user has
     * confirmed the drop, so does any edit.
     */
    private void askAboutFormer(List<String> former) {
        compare(former, nameOf);
        boolean isUnconfirmed = former.stream().anyMatch(column -> table.was(Kind.DROPPED, column));
        Set<String> edited =
                isUnconfirmed ? comparison.usedProperties(table.mapping.name()) : Set.of();
        for (String column : former) {
            String last = letters(table.namesOf(column).getFirst());
            boolean isSimilar =
                    last.length() > 3
                            && added.stream().anyMatch(name -> letters(name).contains(last));
            boolean isCleared = dropped.contains(column) && !table.references.containsKey(column);
            if (bestShare(column) >= ValueComparison.LIKELY
                    || (isCleared && (isSimilar || bestShare(column) > 0))
                    || (table.was(Kind.DROPPED, column)
                            && edited.contains(table.propertyName(column)))) {
                ask(column);
            }
        }
    }

    private void compare(List<String> columns, Map<String, String> keyNames) {
        Stream<Pair> pairs =
                columns.stream()
                        .flatMap(column -> {
                            Source source = table.source(column, keyNames);
                            return added.stream().map(name -> new Pair(column, name, name, source));
                        });
        shares = comparison.shares(List.of(file), _ -> pairs);
    }

    private double share(String column, String name) {
        return shares.getOrDefault(column, Map.of()).getOrDefault(name, 0.0);
    }

    private double bestShare(String column) {
        return added.stream().mapToDouble(name -> share(column, name)).max().orElse(0);
    }

    /** The likely renames come first, and the unlikely ones last. */
    private void ask(String column) {
        String last = table.namesOf(column).getFirst();
        String subject = file.name() + "." + last;
        var offered = new ArrayList<ImportAnswer>();
        if (!isIdentifying(column)) {
            if (!table.isReferenced(column)) {
                String text =
                        dropped.contains(column)
                                ? "Dropped for good: keep manual edits, and ask again only about a likely match"
                                : "Dropped: clear its imported values, and keep manual edits";
                offered.add(ImportQuestions.answer(subject, "dropped", text));
            }
            offered.add(
                    ImportQuestions.answer(subject, "kept", "Kept: leave its values as they are"));
        }
        int likely = 0;
        Comparator<String> bestFirst = Comparator.comparingDouble(name -> -share(column, name));
        for (String name : added.stream().sorted(bestFirst).limit(RENAMES_MAX).toList()) {
            double share = share(column, name);
            offered.add(
                    share >= ValueComparison.LIKELY ? likely++ : offered.size(),
                    ImportQuestions.renamed(
                            subject, name, "Renamed to '%s'".formatted(name), share));
        }
        questions.ask(
                subject,
                "%s lacks the %scolumn '%s'. What has become of it?"
                        .formatted(file.name(), isIdentifying(column) ? "key " : "", last),
                offered);
    }
}
