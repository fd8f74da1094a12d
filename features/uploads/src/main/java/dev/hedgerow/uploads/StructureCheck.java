package dev.hedgerow.uploads;

import static dev.hedgerow.uploads.ImportQuestions.answer;
import static dev.hedgerow.uploads.ImportQuestions.renamed;
import static dev.hedgerow.uploads.KnownTable.similarity;

import dev.hedgerow.api.Import.ImportAnswer;
import dev.hedgerow.api.Import.ImportQuestion;
import dev.hedgerow.files.Parts;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.imports.ColumnAliases;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.imports.SchemaEdit;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.uploads.StoredAnswer.Kind;
import dev.hedgerow.uploads.ValueComparison.Pair;
import dev.hedgerow.uploads.ValueComparison.Source;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares the files of a release with the mapping of their dataset (docs/internals/loads.md), as a
 * pure function: {@link #of} returns the next mapping, or questions about what is missing. It sees
 * the files and the graph only through its {@link Evidence}.
 *
 * <p>The questions come in rounds, because those about columns depend on the table of each file.
 */
final class StructureCheck {
    private static final int RENAMES_MAX = 8;

    /** What the check reads: headers, and values if there is a new file or column to compare. */
    interface Evidence {
        /** The file with the stored options that apply to its format. */
        InputFile read(InputFile file, TableOptions stored);

        /** The column names of a file. Reading can stop once the names so far {@code suffice}. */
        Set<String> header(InputFile file, Predicate<Set<String>> suffice);

        /** By subject and candidate, the share of values that equal the baseline. */
        Map<String, Map<String, Double>> shares(
                List<InputFile> files, Function<InputFile, Stream<Pair>> pairsOf);

        /** The properties for which any row of a table has a value or a decision. */
        Set<String> usedProperties(String table);
    }

    sealed interface Outcome {}

    record Questions(List<ImportQuestion> open) implements Outcome {}

    /**
     * @param tables by name, with the answers of this release
     * @param files those that belong to one of them
     */
    record MappedFiles(Map<String, KnownTable> tables, Map<Path, KnownFile> files)
            implements Outcome {
        /**
         * The schema in which the properties of missing columns are optional, as new rows lack
         * them. Only a given answer does that: a stored one must not undo a later declaration.
         */
        Schema relaxed(Schema schema) {
            var missing = new HashMap<String, Set<String>>();
            tables.forEach((name, table) -> missing.put(name, table.properties(table.answered)));
            return missing.values().stream().allMatch(Set::isEmpty)
                    ? schema
                    : SchemaEdit.optional(
                            schema,
                            (type, each) ->
                                    each.isRequired()
                                            && missing.getOrDefault(Dataset.nameOf(type), Set.of())
                                                    .contains(each.name()));
        }

        boolean isDropped(String table) {
            return tables.containsKey(table) && tables.get(table).isDropped;
        }
    }

    /** A file with the dialect and the column names of its table. */
    record KnownFile(KnownTable table, InputFile file) {}

    private final ImportQuestions answers;
    private final boolean syncs;
    private final Evidence evidence;
    private final Map<String, KnownTable> known = new LinkedHashMap<>();
    private final Map<Path, KnownTable> tableOfFile = new LinkedHashMap<>();
    private final List<ImportQuestion> open = new ArrayList<>();

    private StructureCheck(ImportQuestions answers, boolean syncs, Evidence evidence) {
        this.answers = answers;
        this.syncs = syncs;
        this.evidence = evidence;
    }

    static Outcome of(
            Dataset dataset,
            Schema schema,
            List<InputFile> files,
            ImportQuestions answers,
            boolean syncs,
            Evidence evidence) {
        return new StructureCheck(answers, syncs, evidence).run(dataset, schema, files);
    }

    private Outcome run(Dataset dataset, Schema schema, List<InputFile> files) {
        for (Dataset.Table table : dataset.tables()) {
            Optional<EntityType> type = DatasetMapper.type(schema, table.name());
            TableOptions.of(table)
                    .flatMap(options ->
                            type.map(each -> new KnownTable(table, each, options, schema)))
                    .ifPresent(each -> known.put(table.name(), each));
        }
        for (InputFile file : files) {
            tableOf(file, KnownTable.byName(dataset, file.name()))
                    .ifPresent(table -> tableOfFile.put(file.path(), table));
        }
        if (!known.isEmpty()) {
            checkFiles(files);
        }
        return open.isEmpty() ? checkColumns(files) : new Questions(open);
    }

    private Outcome checkColumns(List<InputFile> files) {
        var mapped = new LinkedHashMap<Path, KnownFile>();
        for (InputFile file : files) {
            KnownTable table = tableOfFile.get(file.path());
            if (table != null) {
                InputFile read = evidence.read(file, table.options);
                mapped.put(file.path(), new KnownFile(table, read));
                table.namesOfParts.addAll(
                        Parts.isPart(file.name()) ? header(read, table) : Set.of());
            }
        }
        mapped.replaceAll((_, each) -> new Columns(each.file(), each.table()).mapped());
        return open.isEmpty() ? new MappedFiles(known, mapped) : new Questions(open);
    }

    private Set<String> header(InputFile file, KnownTable table) {
        return evidence.header(file, names -> table.isCoveredBy(names, file.leftOut()));
    }

    /** Asks about the tables that lack a file. */
    private void checkFiles(List<InputFile> files) {
        List<InputFile> unknown =
                files.stream().filter(file -> !tableOfFile.containsKey(file.path())).toList();
        Map<String, Map<String, Double>> shares = evidence.shares(unknown, this::pairs);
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
            Set<String> header = evidence.header(file, _ -> true);
            return known.values().stream().flatMap(table -> table.pairs(file.name(), header));
        } catch (HedgerowException _) {
            // The conversion reports why the file cannot be read.
            return Stream.empty();
        }
    }

    private boolean isRenamedTo(KnownTable table, String file) {
        return answers.forFile(table.mapping.files())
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
                answers.forFile(earlier)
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
            open.add(
                    new ImportQuestion(
                            file,
                            text.formatted(file, table.mapping.label()),
                            offers(file, isMissing, likely, candidates.keySet())));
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
                .limit(RENAMES_MAX)
                .forEach(name -> offered.add(renamed(file, name, "Renamed to " + name, 0)));
        return offered;
    }

    /** Compares the header of one file with the columns of its table, and updates its answers. */
    private final class Columns {
        private final InputFile file;
        private final KnownTable table;
        private final Set<String> header;

        /** By column, its name in the header. */
        private final Map<String, String> nameOf;

        private final List<String> dropped = new ArrayList<>();

        /** The names that belong to no column. */
        private List<String> added = List.of();

        /** By column and added name, the share of equal values. */
        private Map<String, Map<String, Double>> shares = Map.of();

        Columns(InputFile file, KnownTable table) {
            this.file = file;
            this.table = table;
            header = Parts.isPart(file.name()) ? table.namesOfParts : header(file, table);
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
        KnownFile mapped() {
            if (header.isEmpty()) {
                return new KnownFile(table, file);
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
                if (applyAbsence(column)) {
                    if (!added.isEmpty()
                            && !table.answered.contains(column)
                            && !isLeftOut(column)) {
                        former.add(column);
                    }
                } else if (!added.isEmpty()
                        || (syncs && !isLeftOut(column) && !isIdentifying(column))) {
                    missing.add(column);
                }
            }
            // A new name that a missing column claims is no return of a former one.
            if (table.comparedHeaders.add(header) && !askAboutMissing(missing)) {
                askAboutFormer(former);
            }
            table.dropped.addAll(dropped);
            var renamed = new HashMap<String, String>();
            nameOf.forEach((column, name) -> renamed.put(name, column));
            renamed.entrySet().removeIf(each -> each.getKey().equals(each.getValue()));
            return new KnownFile(table, new ColumnAliases(renamed, dropped).on(file));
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

        /**
         * A missing column is also renamed by an option for its property, or by another spelling.
         */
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
            return name.replaceAll("[\\s_\\p{Cf}-]", "").toLowerCase(Locale.ROOT);
        }

        private Optional<StoredAnswer> given(String column) {
            return answers.forColumn(file.name(), column, table.namesOf(column));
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
        private boolean applyAbsence(String column) {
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
            // An answer stored before the column reappeared must neither clear the values in a
            // partial update, nor hide a rename.
            Optional<Kind> answer = table.absence(column, given, syncs && added.isEmpty());
            answer.filter(kind -> kind != Kind.KEPT).ifPresent(_ -> dropped.add(column));
            return answer.isPresent();
        }

        /** Returns whether it has asked. */
        private boolean askAboutMissing(List<String> missing) {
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
                            .filter(column ->
                                    !isPartial || bestShare(column) >= ValueComparison.LIKELY)
                            .toList();
            asked.forEach(this::ask);
            return !asked.isEmpty();
        }

        /**
         * Asks whether a kept or dropped column has returned under a new name. Only edits are left
         * of a dropped column's values, so a single equal one or a similar name suffices. Until the
         * user has confirmed the drop, so does any edit.
         */
        private void askAboutFormer(List<String> former) {
            compare(former, nameOf);
            boolean isUnconfirmed =
                    former.stream().anyMatch(column -> table.was(Kind.DROPPED, column));
            Set<String> edited =
                    isUnconfirmed ? evidence.usedProperties(table.mapping.name()) : Set.of();
            for (String column : former) {
                String last = letters(table.namesOf(column).getFirst());
                boolean isSimilar =
                        last.length() > 3
                                && added.stream().anyMatch(name -> letters(name).contains(last));
                boolean isCleared =
                        dropped.contains(column) && !table.references.containsKey(column);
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
                                return added.stream()
                                        .map(name -> new Pair(column, name, name, source));
                            });
            shares = evidence.shares(List.of(file), _ -> pairs);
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
                    offered.add(answer(subject, "dropped", text));
                }
                offered.add(answer(subject, "kept", "Kept: leave its values as they are"));
            }
            int likely = 0;
            Comparator<String> bestFirst = Comparator.comparingDouble(name -> -share(column, name));
            for (String name : added.stream().sorted(bestFirst).limit(RENAMES_MAX).toList()) {
                double share = share(column, name);
                offered.add(
                        share >= ValueComparison.LIKELY ? likely++ : offered.size(),
                        renamed(subject, name, "Renamed to '%s'".formatted(name), share));
            }
            open.add(
                    new ImportQuestion(
                            subject,
                            "%s lacks the %scolumn '%s'. What has become of it?"
                                    .formatted(
                                            file.name(), isIdentifying(column) ? "key " : "", last),
                            offered));
        }
    }
}
