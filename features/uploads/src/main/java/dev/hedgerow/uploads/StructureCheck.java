package dev.hedgerow.uploads;

import static dev.hedgerow.uploads.ImportQuestions.answer;
import static dev.hedgerow.uploads.ImportQuestions.renamed;

import dev.hedgerow.api.Import.ImportAnswer;
import dev.hedgerow.api.Import.ImportChoices;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.ImportRequest;
import dev.hedgerow.imports.ColumnAliases;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.imports.SchemaEdit;
import dev.hedgerow.imports.TargetGraph;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.uploads.StoredAnswer.Kind;
import dev.hedgerow.uploads.ValueComparison.Source;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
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
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Compares the files of a release with the mapping of their dataset, and asks about what is missing
 * (decision 0178). It reads only headers, unless there is a new file or column to compare.
 *
 * <p>The questions come in rounds, because each depends on the answers before it: the dataset, the
 * table of each file, and then the {@linkplain ColumnCheck columns}.
 */
final class StructureCheck {
    final ImportQuestions questions;

    private final Dataset dataset;
    private final boolean syncs;
    private final boolean namesDataset;
    private final TargetGraph graph;

    /** By table, the answers to store. */
    private final Map<String, List<StoredAnswer>> answers = new HashMap<>();

    private final Map<Path, Dataset.Table> tables = new HashMap<>();

    /** The tables that are read from files of rows, with their types. */
    private final Map<Dataset.Table, EntityType> known = new LinkedHashMap<>();

    private final Set<String> droppedTables = new HashSet<>();

    /** By table, its dropped columns. */
    private final Map<String, Set<String>> droppedColumns = new HashMap<>();

    /** By table, the columns that any of its files has. */
    private final Map<String, Set<String>> presentColumns = new HashMap<>();

    /** Each table and property for whose missing column this request has an answer. */
    private final Set<List<String>> answered = new HashSet<>();

    /** Each table and header that was compared with the baseline. */
    private final Set<List<Object>> compared = new HashSet<>();

    StructureCheck(ImportChoices choices, Dataset dataset, TargetGraph graph) {
        questions = new ImportQuestions(choices);
        this.dataset = dataset;
        this.graph = graph;
        syncs = choices.sync().orElse(false);
        namesDataset = choices.dataset().isPresent();
        dataset.tables()
                .forEach(table ->
                        TableOptions.of(table)
                                .ifPresent(options ->
                                        answers.put(
                                                table.name(), new ArrayList<>(options.answers()))));
    }

    /** In a fixed order, so that an equal release leaves the mapping as it is. */
    List<StoredAnswer> answers(String table) {
        Set<String> present = presentColumns.getOrDefault(table, Set.of());
        // While one file has a column, the answer for another must not clear it in a partial
        // update.
        return answers.getOrDefault(table, List.of()).stream()
                .map(each ->
                        !each.isRename() && present.contains(each.column())
                                ? each.with(false)
                                : each)
                .sorted(Comparator.comparing(StoredAnswer::toString))
                .toList();
    }

    private List<String> formerFiles(Dataset.Table table) {
        return answers.getOrDefault(table.name(), List.of()).stream()
                .filter(each -> each.isRename() && each.column().isEmpty())
                .map(StoredAnswer::name)
                .toList();
    }

    /** The table without the files that were renamed. */
    Dataset.Table current(Dataset.Table table) {
        List<String> former = formerFiles(table);
        return table.withFiles(
                table.files().stream().filter(file -> !former.contains(file)).toList());
    }

    /**
     * 2 if one of the names is that of the file, 1 if it differs only in a date, and otherwise 0.
     */
    private static int similarity(Collection<String> names, String file) {
        String type = InputFile.typeName(file);
        return names.contains(file)
                ? 2
                : names.stream().map(InputFile::typeName).anyMatch(type::equals) ? 1 : 0;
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
            if (answers.containsKey(table.name())) {
                DatasetMapper.type(schema, table.name()).ifPresent(type -> known.put(table, type));
            }
        }
        var unknown = new TreeMap<String, Map<Dataset.Table, Double>>();
        for (InputFile file : known.isEmpty() ? List.<InputFile>of() : files) {
            tableOf(file, byName.apply(file.name()))
                    .ifPresentOrElse(
                            table -> tables.put(file.path(), table),
                            () -> unknown.put(file.name(), compare(file)));
        }
        for (Dataset.Table table : known.keySet()) {
            var candidates = new TreeMap<String, Double>();
            unknown.forEach(
                    (file, shares) -> candidates.put(file, shares.getOrDefault(table, 0.0)));
            check(
                    table,
                    files.stream().filter(file -> table.equals(tables.get(file.path()))).toList(),
                    candidates);
        }
        questions.requireAnswered();
    }

    private Optional<Dataset.Table> tableOf(InputFile file, Optional<Dataset.Table> byName) {
        Optional<String> chosen = file.choice().type();
        List<BiPredicate<Dataset.Table, EntityType>> rules =
                List.of(
                        (table, _) -> isRenamedTo(table, file),
                        (table, type) ->
                                byName.equals(Optional.of(table))
                                        && chosen.orElse(type.declaredName())
                                                .equals(type.declaredName()),
                        (_, type) -> chosen.equals(Optional.of(type.name())),
                        (table, _) ->
                                chosen.isEmpty() && similarity(formerFiles(table), file.name()) > 0,
                        (_, type) ->
                                chosen.isEmpty() && type.name().equalsIgnoreCase(file.typeName()));
        return rules.stream()
                .flatMap(rule ->
                        known.entrySet().stream()
                                .filter(each -> rule.test(each.getKey(), each.getValue())))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** A file that cannot be read has no columns. The conversion reports why. */
    private static Set<String> headerOf(InputFile file) {
        try {
            return file.columns();
        } catch (HedgerowException _) {
            return Set.of();
        }
    }

    private boolean isRenamedTo(Dataset.Table table, InputFile file) {
        return questions
                .forFile(table.files())
                .filter(each -> ("," + each.name() + ",").contains("," + file.name() + ","))
                .isPresent();
    }

    /** For each table of which a new file has most columns, the share of equal values. */
    private Map<Dataset.Table, Double> compare(InputFile file) {
        Set<String> header = headerOf(file);
        var pairs = new LinkedHashMap<Dataset.Table, Map<String, Source>>();
        known.forEach((table, type) -> pairs.put(table, sources(table, type, header)));
        pairs.values().removeIf(Map::isEmpty);
        if (pairs.isEmpty()) {
            return Map.of();
        }
        var comparison = new ValueComparison(file);
        for (Map<String, Source> sources : pairs.values()) {
            sources.forEach((column, source) -> comparison.add(source, column));
        }
        comparison.run(graph);
        var shares = new HashMap<Dataset.Table, Double>();
        pairs.forEach((table, sources) ->
                sources.forEach((column, source) ->
                        shares.merge(
                                table,
                                comparison.share(source, column) / sources.size(),
                                Double::sum)));
        return shares;
    }

    private Map<String, Source> sources(Dataset.Table table, EntityType type, Set<String> header) {
        var common = new TreeMap<>(table.properties());
        for (StoredAnswer each : answers(table.name())) {
            if (each.isRename()
                    && common.containsKey(each.column())
                    && header.contains(each.name())) {
                common.put(each.name(), common.remove(each.column()));
            }
        }
        common.keySet().retainAll(header);
        if (2 * common.size() <= table.properties().size()) {
            return Map.of();
        }
        var key = new TreeMap<String, String>();
        common.forEach((column, property) -> key.put(property, column));
        key.keySet().retainAll(type.key().stream().map(Property::name).toList());
        common.values().removeIf(key::containsKey);
        var sources = new HashMap<String, Source>();
        common.forEach((column, name) -> sources.put(column, new Source(type.name(), key, name)));
        return sources;
    }

    /**
     * @param candidates by new file, the share of its values that the table has
     */
    private void check(Dataset.Table table, List<InputFile> own, Map<String, Double> candidates) {
        List<StoredAnswer> stored = Objects.requireNonNull(answers.get(table.name()));
        List<String> names = own.stream().map(InputFile::name).toList();
        List<String> absent = table.files().stream().filter(file -> !names.contains(file)).toList();
        List<String> former = formerFiles(table);
        if (own.stream()
                .anyMatch(
                        file -> isRenamedTo(table, file) || similarity(former, file.name()) > 0)) {
            stored.removeIf(each ->
                    each.isRename()
                            && each.column().isEmpty()
                            && similarity(names, each.name()) > 0);
            absent.stream()
                    .filter(file -> similarity(names, file) == 0)
                    .forEach(file -> stored.add(new StoredAnswer(Kind.RENAMED, "", file, true)));
        }
        Optional<StoredAnswer> old = StoredAnswer.takeAbsence(stored, "");
        Optional<StoredAnswer> given =
                questions.forFile(table.files()).filter(each -> !each.isRename());
        Optional<StoredAnswer> answer = old;
        if (!own.isEmpty()) {
            // After a file's return, an old answer must not delete its rows.
            answer = old.filter(each -> each.kind() == Kind.KEPT).map(each -> each.with(false));
        } else if (syncs) {
            answer =
                    given.or(() ->
                            old.map(each -> each.with(each.active() || candidates.isEmpty())));
        }
        answer.ifPresent(stored::add);
        boolean isMissing = syncs && own.isEmpty() && !table.files().isEmpty();
        if (isMissing && answer.filter(each -> each.kind() == Kind.DROPPED).isPresent()) {
            droppedTables.add(table.name());
        }
        boolean isOpen = isMissing && answer.filter(StoredAnswer::active).isEmpty();
        List<String> likely =
                candidates.keySet().stream()
                        .filter(name ->
                                candidates.getOrDefault(name, 0.0) >= ValueComparison.LIKELY)
                        .toList();
        if (given.isEmpty() && !table.files().isEmpty() && (isOpen || !likely.isEmpty())) {
            String file = (absent.isEmpty() ? table.files() : absent).getFirst();
            String text =
                    isMissing
                            ? "The sync lacks %s, the file of %s. What has become of it?"
                            : "New files have rows of %s, the file of %s. Was it renamed or split?";
            questions.ask(
                    file,
                    text.formatted(file, table.label()),
                    offers(file, isMissing, likely, candidates));
        }
    }

    private static List<ImportAnswer> offers(
            String file, boolean isMissing, List<String> likely, Map<String, Double> candidates) {
        var offered = new ArrayList<ImportAnswer>();
        if (likely.size() > 1) {
            offered.add(
                    renamed(
                            file,
                            String.join(",", likely),
                            "Split into " + String.join(", ", likely),
                            0));
        }
        for (String name : likely) {
            String text = isMissing ? "Renamed to " + name : name + " has rows of this table";
            offered.add(renamed(file, name, text, candidates.getOrDefault(name, 0.0)));
        }
        if (!isMissing) {
            offered.add(answer(file, "kept", "No: import the new files as other tables"));
            return offered;
        }
        offered.add(answer(file, "kept", "Kept: leave its rows as they are"));
        offered.add(
                answer(file, "dropped", "Dropped: delete its imported rows, and keep edited ones"));
        candidates.keySet().stream()
                .filter(name -> !likely.contains(name))
                .limit(ColumnCheck.RENAMES_MAX)
                .forEach(name -> offered.add(renamed(file, name, "Renamed to " + name, 0)));
        return offered;
    }

    /**
     * A sync deletes the rows of a table's files that it lacks. A named dataset expects new names.
     */
    void confirmReplacement(Dataset.Table old, List<String> names) {
        List<String> absent =
                old.files().stream()
                        .filter(Predicate.not(ValueMap.setOf(names)::contains))
                        .toList();
        boolean hasNewName =
                !ValueMap.setOf(old.files()).containsAll(names) || !answers.containsKey(old.name());
        if (syncs
                && !absent.isEmpty()
                && !(namesDataset && hasNewName)
                && questions
                        .forFile(absent)
                        .filter(each -> each.kind() == Kind.DROPPED)
                        .isEmpty()) {
            String file = absent.getFirst();
            questions.ask(
                    file,
                    "The sync lacks %s%s, and would delete the rows that were imported from there. Add the missing files, or confirm this."
                            .formatted(
                                    file,
                                    absent.size() > 1
                                            ? " and %d more".formatted(absent.size() - 1)
                                            : ""),
                    List.of(
                            hasNewName
                                    ? ImportQuestions.dataset(
                                            dataset.name(),
                                            "Replaced: these are all current files of the table")
                                    : answer(
                                            file,
                                            "dropped",
                                            "Dropped: these are all current files of the table")));
        }
    }

    /** A file of a known table with its stored options, and the columns of the mapping. */
    InputFile remembered(
            InputFile file, Schema schema, boolean statesNulls, Predicate<String> isIncluded) {
        Dataset.Table table = tables.get(file.path());
        if (table == null) {
            return file;
        }
        TableOptions options = TableOptions.of(table).orElseThrow();
        EntityType type = DatasetMapper.type(schema, table.name()).orElseThrow();
        InputFile read = options.withDialect(file);
        if (similarity(table.files(), file.name()) == 0 && file.choice().type().isEmpty()) {
            read = read.with(read.choice().withType(type.name()), read.dialect());
        }
        var check =
                new ColumnCheck(
                        read,
                        table,
                        schema,
                        questions,
                        Objects.requireNonNull(answers.get(table.name())));
        ColumnAliases header =
                check.run(syncs, graph, names -> compared.add(List.of(table.name(), names)));
        presentColumns.computeIfAbsent(table.name(), _ -> new HashSet<>()).addAll(check.present());
        check.answered.forEach(column ->
                answered.add(List.of(table.name(), table.properties().getOrDefault(column, ""))));
        droppedColumns.computeIfAbsent(table.name(), _ -> new HashSet<>()).addAll(header.empty());
        return options.applyTo(header.on(read), table, schema, type, statesNulls, isIncluded);
    }

    Optional<TableOptions> optionsOf(InputFile file) {
        return Optional.ofNullable(tables.get(file.path())).flatMap(TableOptions::of);
    }

    /**
     * The schema in which the properties of missing columns are optional, as new rows lack them.
     * Only a given answer does that: a stored one must not undo a later declaration.
     */
    Schema relaxed(Schema schema) {
        return answered.isEmpty()
                ? schema
                : SchemaEdit.of(
                        schema,
                        (type, properties) ->
                                properties.stream()
                                        .map(each ->
                                                each.isRequired()
                                                                && !type.key().contains(each)
                                                                && answered.contains(
                                                                        List.of(
                                                                                Dataset.nameOf(
                                                                                        type),
                                                                                each.name()))
                                                        ? SchemaEdit.nullable(each)
                                                        : each)
                                        .toList());
    }

    boolean isDropped(String table) {
        return droppedTables.contains(table);
    }

    /** Tells the merge what was dropped, so that it keeps manual edits without a conflict. */
    void markDropped(Map<String, ImportRequest.Table> rules) {
        for (Dataset.Table table : dataset.tables()) {
            Set<String> columns = droppedColumns.getOrDefault(table.name(), Set.of());
            rules.computeIfPresent(
                    table.name(),
                    (_, rule) ->
                            columns.isEmpty()
                                    ? rule
                                    : new ImportRequest.Table(
                                            rule.kind(),
                                            rule.key(),
                                            rule.identity(),
                                            false,
                                            columns.stream()
                                                    .map(table.properties()::get)
                                                    .filter(Objects::nonNull)
                                                    .collect(Collectors.toSet())));
            if (isDropped(table.name())) {
                rules.put(
                        table.name(),
                        ImportRequest.Table.dropped(ImportRequest.Kind.ROWS, table.key()));
            }
            table.references()
                    .forEach((column, edge) -> {
                        if (isDropped(table.name())
                                || columns.contains(column)
                                || !Collections.disjoint(
                                        columns, List.of(column.split("\\+", -1)))) {
                            rules.put(
                                    edge,
                                    ImportRequest.Table.dropped(
                                            ImportRequest.Kind.REFERENCE, List.of()));
                        }
                    });
        }
    }
}
