package dev.hedgerow.uploads;

import static dev.hedgerow.uploads.ImportQuestions.answer;
import static dev.hedgerow.uploads.ImportQuestions.renamed;
import static dev.hedgerow.uploads.KnownTable.similarity;

import dev.hedgerow.api.Import;
import dev.hedgerow.api.Import.ImportAnswer;
import dev.hedgerow.api.Import.ImportChoices;
import dev.hedgerow.files.Parts;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.imports.SchemaEdit;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.uploads.StoredAnswer.Kind;
import dev.hedgerow.uploads.ValueComparison.Pair;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the files of a release with the mapping of their dataset, and asks about what is missing
 * (decision 0142). It reads only headers, unless there is a new file or column to compare.
 *
 * <p>The questions come in rounds, because each depends on the answers before it: the dataset, the
 * table of each file, and then the {@linkplain ColumnCheck columns}.
 */
final class StructureCheck {
    final ImportQuestions questions;

    private final Dataset dataset;
    private final boolean syncs;
    private final boolean namesDataset;
    private final Optional<ValueComparison> comparison;

    /** By name. */
    private final Map<String, KnownTable> known = new LinkedHashMap<>();

    private final Map<Path, KnownTable> tableOfFile = new LinkedHashMap<>();

    /**
     * @param graph empty for a new graph
     */
    StructureCheck(ImportChoices choices, Dataset dataset, Optional<GraphView> graph) {
        questions = new ImportQuestions(choices);
        this.dataset = dataset;
        comparison = graph.map(view -> new ValueComparison(view, dataset.name()));
        syncs = choices.sync().orElse(false);
        namesDataset = choices.dataset().isPresent();
    }

    /** The tables that {@link #assign} has found in the mapping. */
    Collection<KnownTable> tables() {
        return known.values();
    }

    /** Asks unless the default dataset knows each file as well as the named ones do. */
    void checkDataset(List<Dataset> all, List<String> files) {
        if (namesDataset || all.size() == 1) {
            return;
        }
        Function<Dataset, Set<String>> names =
                each ->
                        each.tables().stream()
                                .flatMap(table -> table.files().stream())
                                .collect(Collectors.toSet());
        Set<String> own = names.apply(dataset);
        List<String> unknown = files.stream().filter(file -> !own.contains(file)).toList();
        var offered = new ArrayList<ImportAnswer>();
        for (Dataset other : all) {
            Set<String> others = names.apply(other);
            if (unknown.stream()
                    .anyMatch(file -> similarity(others, file) > similarity(own, file))) {
                offered.add(
                        ImportQuestions.dataset(
                                other.name(),
                                "To '%s': they are its next release".formatted(other.name())));
            }
        }
        if (!offered.isEmpty()) {
            offered.add(
                    ImportQuestions.dataset(
                            dataset.name(),
                            "To '%s': they have another source".formatted(dataset.name())));
            questions.ask(
                    "the dataset",
                    "A named dataset has imported files like these. To which dataset do they belong?",
                    offered);
            questions.requireAnswered();
        }
    }

    /**
     * Finds the table of each file, and asks about the tables that lack one.
     *
     * @param byName finds the table that had a file in the last release
     */
    void assign(
            List<InputFile> files,
            Schema schema,
            Function<String, Optional<Dataset.Table>> byName) {
        for (Dataset.Table table : dataset.tables()) {
            Optional<EntityType> type = DatasetMapper.type(schema, table.name());
            TableOptions.of(table)
                    .flatMap(options ->
                            type.map(each -> new KnownTable(table, each, options, schema)))
                    .ifPresent(each -> known.put(table.name(), each));
        }
        if (known.isEmpty()) {
            return;
        }
        for (InputFile file : files) {
            tableOf(file, byName.apply(file.name()))
                    .ifPresent(table -> tableOfFile.put(file.path(), table));
        }
        for (InputFile file : files) {
            KnownTable table = tableOfFile.get(file.path());
            if (table != null
                    && Parts.isPart(file.name())
                    && !table.isCoveredBy(table.namesOfParts, file.leftOut())) {
                table.namesOfParts.addAll(
                        table.options
                                .withDialect(file)
                                .names(names -> table.isCoveredBy(names, file.leftOut())));
            }
        }
        List<InputFile> unknown =
                files.stream().filter(file -> !tableOfFile.containsKey(file.path())).toList();
        Map<String, Map<String, Double>> shares =
                comparison.orElseThrow().shares(unknown, this::pairs);
        for (KnownTable table : known.values()) {
            var candidates = new TreeMap<>(shares.getOrDefault(table.mapping.name(), Map.of()));
            unknown.forEach(file -> candidates.putIfAbsent(file.name(), 0.0));
            List<String> own =
                    files.stream()
                            .filter(file -> table.equals(tableOfFile.get(file.path())))
                            .map(InputFile::name)
                            .toList();
            check(table, own, candidates);
        }
        questions.requireAnswered();
    }

    private Optional<KnownTable> tableOf(InputFile file, Optional<Dataset.Table> byName) {
        Optional<String> chosen = file.choice().type();
        return Stream.<Predicate<KnownTable>>of(
                        table -> isRenamedTo(table, file.name()),
                        table ->
                                byName.equals(Optional.of(table.mapping))
                                        && chosen.stream()
                                                .allMatch(table.type.declaredName()::equals),
                        table -> chosen.equals(Optional.of(table.type.name())),
                        table ->
                                chosen.isEmpty()
                                        && similarity(table.formerFiles(), file.name()) > 0,
                        table ->
                                chosen.isEmpty()
                                        && table.type.name().equalsIgnoreCase(file.typeName()))
                .flatMap(rule -> known.values().stream().filter(rule))
                .findFirst();
    }

    private Stream<Pair> pairs(InputFile file) {
        try {
            Set<String> header = file.columns();
            return known.values().stream().flatMap(table -> table.pairs(file.name(), header));
        } catch (HedgerowException _) {
            // The conversion reports why the file cannot be read.
            return Stream.empty();
        }
    }

    private boolean isRenamedTo(KnownTable table, String file) {
        return questions
                .forFile(table.mapping.files())
                .filter(each -> ("," + each.name() + ",").contains("," + file + ","))
                .isPresent();
    }

    /**
     * @param own the names of the table's files in this release
     * @param candidates by new file, the share of its values that the table has
     */
    private void check(KnownTable table, List<String> own, Map<String, Double> candidates) {
        List<String> earlier = table.mapping.files();
        List<String> absent = earlier.stream().filter(file -> !own.contains(file)).toList();
        if (own.stream()
                .anyMatch(file ->
                        isRenamedTo(table, file) || similarity(table.formerFiles(), file) > 0)) {
            table.answers.removeIf(each -> each.isFileRename() && similarity(own, each.name()) > 0);
            absent.stream()
                    .filter(file -> similarity(own, file) == 0)
                    .forEach(file ->
                            table.answers.add(new StoredAnswer(Kind.RENAMED, "", file, true)));
        }
        if (!own.isEmpty()) {
            // After a file's return, an old answer must not delete its rows.
            table.answers.removeIf(each -> each.column().isEmpty() && each.kind() == Kind.DROPPED);
            table.answers.replaceAll(
                    each -> each.column().isEmpty() && !each.isRename() ? each.with(false) : each);
        }
        Optional<Kind> given =
                questions
                        .forFile(earlier)
                        .map(StoredAnswer::kind)
                        .filter(kind -> kind != Kind.RENAMED);
        boolean isMissing = syncs && own.isEmpty() && !earlier.isEmpty();
        Optional<Kind> answer =
                isMissing ? table.absence("", given, candidates.isEmpty()) : Optional.empty();
        table.isDropped = answer.equals(Optional.of(Kind.DROPPED));
        boolean isOpen = isMissing && answer.isEmpty();
        var likely = new TreeMap<>(candidates);
        likely.values().removeIf(share -> share < ValueComparison.LIKELY);
        if (given.isEmpty() && !earlier.isEmpty() && (isOpen || !likely.isEmpty())) {
            String file = (absent.isEmpty() ? earlier : absent).getFirst();
            String text =
                    isMissing
                            ? "The sync lacks %s, the file of %s. What has become of it?"
                            : "New files have rows of %s, the file of %s. Was it renamed or split?";
            questions.ask(
                    file,
                    text.formatted(file, table.mapping.label()),
                    offers(file, isMissing, likely, candidates.keySet()));
        }
    }

    private static List<ImportAnswer> offers(
            String file, boolean isMissing, Map<String, Double> likely, Set<String> candidates) {
        var offered = new ArrayList<ImportAnswer>();
        if (likely.size() > 1) {
            String text = "Split into " + String.join(", ", likely.keySet());
            offered.add(renamed(file, String.join(",", likely.keySet()), text, 0));
        }
        likely.forEach((name, share) -> {
            String text = isMissing ? "Renamed to " + name : name + " has rows of this table";
            offered.add(renamed(file, name, text, share));
        });
        if (!isMissing) {
            offered.add(answer(file, "kept", "No: import the new files as other tables"));
            return offered;
        }
        offered.add(answer(file, "kept", "Kept: leave its rows as they are"));
        offered.add(
                answer(file, "dropped", "Dropped: delete its imported rows, and keep edited ones"));
        candidates.stream()
                .filter(name -> !likely.containsKey(name))
                .limit(ColumnCheck.RENAMES_MAX)
                .forEach(name -> offered.add(renamed(file, name, "Renamed to " + name, 0)));
        return offered;
    }

    /**
     * A sync deletes the rows of a table's files that it lacks. A named dataset expects new names.
     */
    void confirmReplacement(Dataset.Table old, List<String> names) {
        var absent = new ArrayList<>(old.files());
        absent.removeAll(ValueMap.setOf(names));
        boolean hasNewName =
                !ValueMap.setOf(old.files()).containsAll(names) || TableOptions.of(old).isEmpty();
        boolean isConfirmed =
                questions.forFile(absent).filter(each -> each.kind() == Kind.DROPPED).isPresent();
        if (!syncs || absent.isEmpty() || (namesDataset && hasNewName) || isConfirmed) {
            return;
        }
        String file = absent.getFirst();
        String more = absent.size() > 1 ? " and %d more".formatted(absent.size() - 1) : "";
        String text = ": these are all current files of the table";
        questions.ask(
                file,
                "The sync lacks %s%s, and would delete the rows that were imported from there. Add the missing files, or confirm this."
                        .formatted(file, more),
                List.of(
                        hasNewName
                                ? ImportQuestions.dataset(dataset.name(), "Replaced" + text)
                                : answer(file, "dropped", "Dropped" + text)));
    }

    /** A file of a known table with its stored options, and the columns of the mapping. */
    InputFile remembered(
            InputFile file, boolean statesNulls, BiPredicate<Path, String> isIncluded) {
        KnownTable table = tableOfFile.get(file.path());
        if (table == null) {
            return file;
        }
        InputFile read = table.options.withDialect(file);
        var check = new ColumnCheck(read, table, questions, comparison.orElseThrow());
        return table.withOptions(check.run(syncs).on(read), statesNulls, isIncluded);
    }

    /** What the tables of the files do about missing nodes. */
    Optional<Import.MissingNode> missingNodes() {
        return tableOfFile.values().stream()
                .flatMap(table -> table.options.missing().stream())
                .findFirst();
    }

    /**
     * The schema in which the properties of missing columns are optional, as new rows lack them.
     * Only a given answer does that: a stored one must not undo a later declaration.
     */
    Schema relaxed(Schema schema) {
        var missing = new HashMap<String, Set<String>>();
        known.forEach((name, table) -> missing.put(name, table.properties(table.answered)));
        if (missing.values().stream().allMatch(Set::isEmpty)) {
            return schema;
        }
        return SchemaEdit.optional(
                schema,
                (type, each) ->
                        each.isRequired()
                                && missing.getOrDefault(Dataset.nameOf(type), Set.of())
                                        .contains(each.name()));
    }

    boolean isDropped(String table) {
        return known.containsKey(table) && known.get(table).isDropped;
    }
}
