package dev.hedgerow.uploads;

import dev.hedgerow.api.Import.ImportAnswer;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.imports.ColumnAliases;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.imports.ReferenceColumn;
import dev.hedgerow.imports.TargetGraph;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.uploads.StoredAnswer.Kind;
import dev.hedgerow.uploads.ValueComparison.Source;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the columns of one file with the mapping of its table. A <i>column</i> is a name in the
 * mapping, and a <i>name</i> is in the file's header.
 */
final class ColumnCheck {
    static final int RENAMES_MAX = 8;

    private final InputFile file;
    private final Dataset.Table table;
    private final EntityType type;
    private final ImportQuestions questions;
    private final List<StoredAnswer> answers;

    /** The columns that are imported, or left out on request. */
    private final Set<String> known = new LinkedHashSet<>();

    private final Set<String> leftOut = new HashSet<>();

    /** The columns of the key and the endpoints, which a file must have. */
    private final Set<String> identifying = new HashSet<>();

    private final Map<String, ReferenceColumn> references = new HashMap<>();
    private final Map<String, String> nameOf = new HashMap<>();
    private final List<String> dropped = new ArrayList<>();

    /**
     * The columns by which references find these rows. Without their values, they would find none.
     */
    private final Set<String> referenced = new HashSet<>();

    /** The missing columns that this request has answered for. */
    final Set<String> answered = new HashSet<>();

    /**
     * @param file with its dialect
     * @param answers those of the table, which this check updates
     */
    ColumnCheck(
            InputFile file,
            Dataset.Table table,
            Schema schema,
            ImportQuestions questions,
            List<StoredAnswer> answers) {
        this.file = file;
        this.table = table;
        this.questions = questions;
        this.answers = answers;
        type = DatasetMapper.type(schema, table.name()).orElseThrow();
        table.properties()
                .keySet()
                .forEach(column ->
                        property(column)
                                .ifPresent(property -> {
                                    known.add(column);
                                    if (type.key().contains(property)
                                            && (file.choice().key().isEmpty()
                                                    || file.choice().key().contains(column))) {
                                        identifying.add(column);
                                    }
                                }));
        table.references().values().stream()
                .flatMap(edge -> schema.edge(edge).stream())
                .flatMap(edge -> ReferenceColumn.ofReference(edge).stream())
                .forEach(each -> references.put(each.column(), each));
        if (type instanceof EdgeType edge) {
            ReferenceColumn.ofEnds(edge).forEach(each -> references.put(each.column(), each));
            identifying.addAll(references.keySet());
        }
        schema.edges().stream()
                .flatMap(edge ->
                        Stream.concat(
                                ReferenceColumn.ofReference(edge).stream(),
                                ReferenceColumn.ofEnds(edge).stream()))
                .filter(each -> each.target().name().equals(type.name()))
                .forEach(each ->
                        table.properties()
                                .forEach((column, property) -> {
                                    if (property.equals(each.property())) {
                                        referenced.add(column);
                                    }
                                }));
        leftOut.addAll(TableOptions.of(table).orElseThrow().leftOut());
        leftOut.addAll(file.leftOut());
        known.addAll(new TreeSet<>(references.keySet()));
        known.addAll(TableOptions.of(table).orElseThrow().leftOut());
    }

    private Optional<Property> property(String column) {
        return Optional.ofNullable(table.properties().get(column)).flatMap(type::property);
    }

    /** The columns that the file has, after {@link #run}. */
    Set<String> present() {
        return nameOf.keySet();
    }

    /**
     * Applies the answers, and asks about the other missing columns.
     *
     * @param isFirst whether no other file of the table has had this header, and so the same
     *     questions
     */
    ColumnAliases run(boolean syncs, TargetGraph graph, Predicate<Set<String>> isFirst) {
        Set<String> header =
                file.names(names ->
                        known.stream()
                                .allMatch(column ->
                                        leftOut.contains(column)
                                                || !Collections.disjoint(names, namesOf(column))));
        if (header.isEmpty()) {
            return ColumnAliases.UNCHANGED;
        }
        known.forEach(column -> findStored(column, header));
        known.forEach(column -> findNew(column, header));
        header.forEach(name -> separate(name, header));
        answers.replaceAll(each ->
                nameOf.containsKey(each.column())
                        ? each.with(each.name().equals(nameOf.get(each.column())))
                        : each);
        List<String> added =
                header.stream()
                        .filter(name ->
                                !nameOf.containsValue(name)
                                        && !leftOut.contains(name)
                                        && !table.properties().containsKey(name)
                                        && !table.references().containsKey(name))
                        .toList();
        Set<Property> supplied =
                nameOf.keySet().stream()
                        .flatMap(column -> property(column).stream())
                        .collect(Collectors.toSet());
        List<String> missing =
                known.stream()
                        .filter(column ->
                                !nameOf.containsKey(column)
                                        && property(column).filter(supplied::contains).isEmpty())
                        .filter(column -> !applyAbsence(column, syncs && added.isEmpty()))
                        .filter(column ->
                                !added.isEmpty()
                                        || (syncs
                                                && !leftOut.contains(column)
                                                && !identifying.contains(column)))
                        .toList();
        var renamed = new HashMap<String, String>();
        nameOf.forEach((column, name) -> renamed.put(name, column));
        renamed.entrySet().removeIf(each -> each.getKey().equals(each.getValue()));
        List<String> kept = added.isEmpty() ? List.of() : kept();
        if (!(missing.isEmpty() && kept.isEmpty()) && isFirst.test(header)) {
            ask(missing, kept, added, syncs, graph);
        }
        return new ColumnAliases(renamed, dropped);
    }

    /** The columns that earlier answers have kept. They can return under another name. */
    private List<String> kept() {
        return answers.stream()
                .filter(each -> each.kind() == Kind.KEPT && each.active())
                .map(StoredAnswer::column)
                .filter(column ->
                        known.contains(column)
                                && !answered.contains(column)
                                && !leftOut.contains(column))
                .toList();
    }

    /** An old name that is back beside the new one becomes another column, such as people_2. */
    private void separate(String name, Set<String> header) {
        if (nameOf.containsKey(name) && !nameOf.containsValue(name) && !leftOut.contains(name)) {
            int number = 2;
            while (known.contains(name + "_" + number) || header.contains(name + "_" + number)) {
                number++;
            }
            rename(name + "_" + number, name);
        }
    }

    /** All names that a column has had, the latest first. */
    private List<String> namesOf(String column) {
        var names = new ArrayList<>(List.of(column));
        answers.stream()
                .filter(each -> each.isRename() && each.column().equals(column))
                .filter(each -> each.active() || !known.contains(each.name()))
                .forEach(each -> names.add(each.active() ? 0 : names.size(), each.name()));
        return names;
    }

    private void findStored(String column, Set<String> header) {
        namesOf(column).stream()
                .filter(header::contains)
                .filter(name ->
                        answers.stream()
                                .noneMatch(each ->
                                        each.active()
                                                && each.name().equals(name)
                                                && !each.column().isEmpty()
                                                && !each.column().equals(column)))
                .findFirst()
                .ifPresent(name -> nameOf.put(column, name));
    }

    /** A missing column is also renamed by an option for its property, or by another spelling. */
    private void findNew(String column, Set<String> header) {
        String property = property(column).map(Property::name).orElse(column);
        Optional<String> implied =
                nameOf.containsKey(column)
                        ? Optional.empty()
                        : Optional.ofNullable(file.targets().get(property))
                                .or(() ->
                                        header.stream()
                                                .filter(name ->
                                                        letters(name).equals(letters(property))
                                                                && !file.targets()
                                                                        .containsValue(name))
                                                .findFirst())
                                .filter(name -> !nameOf.containsValue(name));
        given(column)
                .filter(StoredAnswer::isRename)
                .map(StoredAnswer::name)
                .filter(header::contains)
                .or(() -> implied.filter(header::contains))
                .filter(name -> !name.equals(nameOf.get(column)))
                .ifPresent(name -> rename(column, name));
    }

    private static String letters(String name) {
        return name.replaceAll("[\\s_\\uFEFF-]", "").toLowerCase(Locale.ROOT);
    }

    private Optional<StoredAnswer> given(String column) {
        return questions.forColumn(file.name(), column, namesOf(column));
    }

    private void rename(String column, String name) {
        nameOf.values().remove(name);
        nameOf.put(column, name);
        answers.removeIf(each -> !each.column().isEmpty() && each.name().equals(name));
        if (!name.equals(column)) {
            answers.add(new StoredAnswer(Kind.RENAMED, column, name, true));
        }
    }

    /**
     * Returns whether a missing column is dropped or kept.
     *
     * @param repeats whether an answer from before its return applies. It must neither clear the
     *     values in a partial update, nor hide a rename
     */
    private boolean applyAbsence(String column, boolean repeats) {
        Optional<StoredAnswer> stored = StoredAnswer.takeAbsence(answers, column);
        Optional<StoredAnswer> given =
                given(column)
                        .filter(each ->
                                !each.isRename()
                                        && !identifying.contains(column)
                                        && (each.kind() == Kind.KEPT
                                                || !referenced.contains(column)));
        given.ifPresent(_ -> answered.add(column));
        Optional<StoredAnswer> answer =
                given.or(() -> stored.map(each -> each.with(each.active() || repeats)));
        answer.ifPresent(answers::add);
        answer.filter(each -> each.active() && each.kind() == Kind.DROPPED)
                .ifPresent(_ -> dropped.add(column));
        return answer.filter(StoredAnswer::active).isPresent();
    }

    private void ask(
            List<String> missing,
            List<String> kept,
            List<String> added,
            boolean syncs,
            TargetGraph graph) {
        // The values of the other columns are compared by key.
        boolean lacksKey = missing.stream().anyMatch(identifying::contains);
        List<String> asked =
                Stream.concat(missing.stream(), kept.stream())
                        .filter(column -> !lacksKey || identifying.contains(column))
                        .toList();
        var comparison = new ValueComparison(file);
        asked.forEach(
                column -> added.forEach(name -> comparison.add(source(column, lacksKey), name)));
        comparison.run(graph);
        // A file that lacks most columns is a partial update, unless the values show a rename.
        boolean isPartial =
                !syncs
                        && !lacksKey
                        && missing.size() > added.size() + nameOf.size() - identifying.size();
        for (String column : asked) {
            Source source = source(column, lacksKey);
            Map<String, Double> shares =
                    added.stream()
                            .collect(
                                    Collectors.toMap(
                                            name -> name, name -> comparison.share(source, name)));
            if (!(isPartial || kept.contains(column))
                    || Collections.max(shares.values()) >= ValueComparison.LIKELY) {
                ask(
                        column,
                        added.stream()
                                .sorted(
                                        Comparator.comparingDouble(
                                                name -> -shares.getOrDefault(name, 0.0)))
                                .limit(RENAMES_MAX)
                                .toList(),
                        shares);
            }
        }
    }

    private Source source(String column, boolean lacksKey) {
        ReferenceColumn reference = references.get(column);
        if (reference != null) {
            return new Source(reference.target().name(), Map.of(), reference.property());
        }
        var key = new TreeMap<String, String>();
        identifying.stream()
                .filter(each -> !lacksKey && nameOf.containsKey(each))
                .forEach(each ->
                        key.put(
                                table.properties().getOrDefault(each, each),
                                nameOf.getOrDefault(each, each)));
        return new Source(type.name(), key, table.properties().getOrDefault(column, column));
    }

    /** The likely renames come first, and the unlikely ones last. */
    private void ask(String column, List<String> candidates, Map<String, Double> shares) {
        String last = namesOf(column).getFirst();
        String subject = file.name() + "." + last;
        var offered = new ArrayList<ImportAnswer>();
        if (!identifying.contains(column) && !referenced.contains(column)) {
            offered.add(
                    ImportQuestions.answer(
                            subject,
                            "dropped",
                            "Dropped: clear its imported values, and keep manual edits"));
        }
        if (!identifying.contains(column)) {
            offered.add(
                    ImportQuestions.answer(subject, "kept", "Kept: leave its values as they are"));
        }
        int likely = 0;
        for (String name : candidates) {
            double share = shares.getOrDefault(name, 0.0);
            offered.add(
                    share >= ValueComparison.LIKELY ? likely++ : offered.size(),
                    ImportQuestions.renamed(
                            subject, name, "Renamed to '%s'".formatted(name), share));
        }
        questions.ask(
                subject,
                "%s lacks the %scolumn '%s'. What has become of it?"
                        .formatted(file.name(), identifying.contains(column) ? "key " : "", last),
                offered);
    }
}
