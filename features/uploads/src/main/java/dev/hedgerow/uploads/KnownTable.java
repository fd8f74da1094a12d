package dev.hedgerow.uploads;

import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.ImportRequest;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.imports.ReferenceColumn;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.uploads.StoredAnswer.Kind;
import dev.hedgerow.uploads.ValueComparison.Pair;
import dev.hedgerow.uploads.ValueComparison.Source;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A table that earlier imports have read from files of rows, and what this import learns about it.
 * A <i>column</i> is a name in the mapping, and a <i>name</i> is in a file's header.
 */
final class KnownTable {
    final Dataset.Table mapping;
    final EntityType type;
    final TableOptions options;

    /** The columns that are imported, or left out on request. */
    final Set<String> columns = new LinkedHashSet<>();

    /** By column, including those of the endpoints. */
    final Map<String, ReferenceColumn> references = new TreeMap<>();

    /** The stored answers, which the checks update. */
    final List<StoredAnswer> answers;

    /** The columns that any of the files has. */
    final Set<String> present = new HashSet<>();

    /** The column names of all its part files together: a part can lack a column of only nulls. */
    final Set<String> namesOfParts = new LinkedHashSet<>();

    final Set<String> dropped = new HashSet<>();

    /** The missing columns that this request has answered for. */
    final Set<String> answered = new HashSet<>();

    /** Files with an equal header would get the same questions. */
    final Set<Set<String>> comparedHeaders = new HashSet<>();

    boolean isDropped;

    private final List<StoredAnswer> earlierAnswers;
    private final Schema schema;
    private final List<ReferenceColumn> ends;

    KnownTable(Dataset.Table mapping, EntityType type, TableOptions options, Schema schema) {
        this.mapping = mapping;
        this.type = type;
        this.options = options;
        this.schema = schema;
        answers = options.answers();
        earlierAnswers = List.copyOf(answers);
        ends = type instanceof EdgeType edge ? ReferenceColumn.ofEnds(edge) : List.of();
        mapping.references().values().stream()
                .flatMap(edge -> schema.edge(edge).stream())
                .flatMap(edge -> ReferenceColumn.ofReference(edge).stream())
                .forEach(each -> references.put(each.column(), each));
        ends.forEach(each -> references.put(each.column(), each));
        columns.addAll(mapping.properties().keySet());
        columns.removeIf(column -> property(column).isEmpty());
        columns.addAll(references.keySet());
        columns.addAll(options.leftOut());
    }

    Optional<Property> property(String column) {
        return Optional.ofNullable(mapping.properties().get(column)).flatMap(type::property);
    }

    String propertyName(String column) {
        return mapping.properties().getOrDefault(column, column);
    }

    /** The properties that some columns have become. */
    Set<String> properties(Set<String> some) {
        return some.stream()
                .flatMap(column -> property(column).stream())
                .map(Property::name)
                .collect(Collectors.toSet());
    }

    /** Whether some names include one for each column that is imported. */
    boolean isCoveredBy(Set<String> names, Set<String> leftOut) {
        return columns.stream()
                .filter(column -> !leftOut.contains(column) && !options.leftOut().contains(column))
                .noneMatch(column -> Collections.disjoint(names, namesOf(column)));
    }

    boolean isKey(String column) {
        return property(column).filter(type.key()::contains).isPresent();
    }

    /** Whether references find these rows by a column. Without its values, they would find none. */
    boolean isReferenced(String column) {
        return schema.edges().stream()
                .flatMap(edge ->
                        Stream.concat(
                                ReferenceColumn.ofReference(edge).stream(),
                                ReferenceColumn.ofEnds(edge).stream()))
                .filter(each -> each.target().name().equals(type.name()))
                .anyMatch(each -> each.property().equals(mapping.properties().get(column)));
    }

    /** All names that a column has had, the latest first. */
    List<String> namesOf(String column) {
        var names = new ArrayList<>(List.of(column));
        answers.stream()
                .filter(each -> each.isRename() && each.column().equals(column))
                .filter(each -> each.active() || !columns.contains(each.name()))
                .forEach(each -> names.add(each.active() ? 0 : names.size(), each.name()));
        return names;
    }

    /** By column, the name under which a header has it according to the stored answers. */
    Map<String, String> namesIn(Set<String> header) {
        var taken = new HashMap<String, String>();
        answers.stream()
                .filter(each -> each.active() && !each.column().isEmpty())
                .forEach(each -> taken.put(each.name(), each.column()));
        var names = new HashMap<String, String>();
        for (String column : columns) {
            namesOf(column).stream()
                    .filter(name ->
                            header.contains(name)
                                    && taken.getOrDefault(name, column).equals(column))
                    .findFirst()
                    .ifPresent(name -> names.put(column, name));
        }
        return names;
    }

    /**
     * Stores and returns the answer that applies to a missing column, or with "" to missing files.
     *
     * @param repeats whether an answer from before their return applies again
     */
    Optional<Kind> absence(String column, Optional<Kind> given, boolean repeats) {
        Predicate<StoredAnswer> isOwn = each -> !each.isRename() && each.column().equals(column);
        given.ifPresent(kind -> {
            answers.removeIf(isOwn);
            answers.add(new StoredAnswer(kind, column, "", true));
        });
        answers.replaceAll(each -> repeats && isOwn.test(each) ? each.with(true) : each);
        return answers.stream()
                .filter(isOwn)
                .filter(StoredAnswer::active)
                .map(StoredAnswer::kind)
                .findFirst();
    }

    /** Whether an answer for a missing column applied before this import. */
    boolean was(Kind kind, String column) {
        return earlierAnswers.contains(new StoredAnswer(kind, column, "", true));
    }

    List<String> formerFiles() {
        return answers.stream().filter(StoredAnswer::isFileRename).map(StoredAnswer::name).toList();
    }

    /**
     * Where the graph has the values of a column.
     *
     * @param names by column, the names that can find a row
     */
    Source source(String column, Map<String, String> names) {
        ReferenceColumn reference = references.get(column);
        if (reference != null) {
            return new Source(reference.target().name(), Map.of(), reference.property());
        }
        var key = new TreeMap<String, String>();
        names.keySet().stream()
                .filter(this::isKey)
                .forEach(each -> key.put(propertyName(each), names.get(each)));
        for (int i = 0; type instanceof EdgeType edge && i < ends.size(); i++) {
            ReferenceColumn end = ends.get(i);
            boolean isFrom =
                    edge.from().equals(edge.to())
                            ? 2 * i < ends.size()
                            : end.target().equals(edge.from());
            key.compute(
                    (isFrom ? Dataset.FROM : Dataset.TO) + end.property(),
                    (_, _) -> names.get(end.column()));
        }
        return new Source(mapping.name(), key, propertyName(column));
    }

    /** The values to compare, if a new file has most columns of this table. */
    Stream<Pair> pairs(String file, Set<String> header) {
        Map<String, String> names = namesIn(header);
        long imported = columns.stream().filter(column -> property(column).isPresent()).count();
        names.keySet().removeIf(column -> property(column).isEmpty() && !isEnd(column));
        if (2L * names.size() <= imported + ends.size()) {
            return Stream.empty();
        }
        return names.keySet().stream()
                .filter(column -> !isKey(column) && !references.containsKey(column))
                .map(each ->
                        new Pair(
                                mapping.name(),
                                file,
                                names.getOrDefault(each, each),
                                source(each, names)));
    }

    boolean isEnd(String column) {
        return type instanceof EdgeType && references.containsKey(column);
    }

    /**
     * Fills in the options that the caller has not chosen. A column whose property or relationship
     * type was dropped is left out.
     *
     * @param statesNulls whether the caller has named the null words, perhaps none
     * @param isIncluded whether the caller has asked for a column
     */
    InputFile withOptions(
            InputFile file, boolean statesNulls, BiPredicate<Path, String> isIncluded) {
        Predicate<String> isChosen =
                column ->
                        file.targets().containsValue(column)
                                || file.choice().references().containsKey(column);
        var ignored = new HashSet<>(options.leftOut());
        mapping.references()
                .forEach((column, edge) -> {
                    if (schema.edge(edge).isEmpty() && !mapping.properties().containsKey(column)) {
                        ignored.add(column);
                    }
                });
        var targets = new HashMap<>(file.targets());
        Set<String> header = file.columns();
        mapping.properties()
                .forEach((column, name) -> {
                    Optional<String> property = type.property(name).map(Property::name);
                    if (property.isEmpty() && !mapping.references().containsKey(column)) {
                        ignored.add(column);
                    } else if (header.contains(column)
                            && !isChosen.test(column)
                            && !ignored.contains(column)
                            && !file.leftOut().contains(column)) {
                        property.filter(each -> !header.contains(each))
                                .ifPresent(each -> targets.putIfAbsent(each, column));
                    }
                });
        ignored.removeIf(isChosen);
        ignored.addAll(file.leftOut());
        ignored.removeIf(column -> isIncluded.test(file.path(), column));
        boolean statesType =
                options.chosen().contains("type") || similarity(mapping.files(), file.name()) == 0;
        return new InputFile(
                file.path(),
                file.name(),
                targets,
                ignored,
                statesNulls ? file.nulls() : ValueMap.setOf(options.nulls()),
                file.decimalMark().or(options::decimalMark),
                statesType && file.choice().type().isEmpty()
                        ? file.choice().withType(type.name())
                        : file.choice(),
                file.dialect(),
                file.header(),
                file.progress());
    }

    /**
     * 2 if one of the names is that of the file, 1 if it differs only in a date, and otherwise 0.
     */
    static int similarity(Collection<String> names, String file) {
        String type = InputFile.typeName(file);
        return names.contains(file)
                ? 2
                : names.stream().map(InputFile::typeName).anyMatch(type::equals) ? 1 : 0;
    }

    /** The table that had a file of this name, or else of the same name with another date. */
    static Optional<Dataset.Table> byName(Dataset dataset, String file) {
        return dataset.tables().stream()
                .filter(table ->
                        !table.name().equals(Dataset.GRAPH_FILES)
                                && similarity(table.files(), file) > 0)
                .max(Comparator.comparingInt(table -> similarity(table.files(), file)));
    }

    /** The mapping with the answers of this import, and without the files that were renamed. */
    Dataset.Table updated() {
        // While one file has a column, the answer for another must not clear it in a partial
        // update.
        answers.replaceAll(each ->
                each.with(each.active() && (each.isRename() || !present.contains(each.column()))));
        // An equal release must leave the mapping as it is.
        answers.sort(Comparator.comparing(StoredAnswer::toString));
        var files = new ArrayList<>(mapping.files());
        files.removeAll(formerFiles());
        return mapping.withFiles(files).withOptions(options.json());
    }

    /** Tells the merge what was dropped, so that it keeps manual edits without a conflict. */
    void markDropped(Map<String, ImportRequest.Table> rules) {
        if (isDropped) {
            rules.put(
                    mapping.name(),
                    ImportRequest.Table.dropped(ImportRequest.Kind.ROWS, mapping.key()));
        } else if (!dropped.isEmpty()) {
            rules.computeIfPresent(
                    mapping.name(),
                    (_, rule) ->
                            new ImportRequest.Table(
                                    rule.kind(),
                                    rule.key(),
                                    rule.identity(),
                                    false,
                                    properties(dropped)));
        }
        mapping.references()
                .forEach((column, edge) -> {
                    if (isDropped
                            || dropped.contains(column)
                            || Stream.of(column.split("\\+", -1)).anyMatch(dropped::contains)) {
                        rules.put(
                                edge,
                                ImportRequest.Table.dropped(
                                        ImportRequest.Kind.REFERENCE, List.of()));
                    }
                });
    }
}
