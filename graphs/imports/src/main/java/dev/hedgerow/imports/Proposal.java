package dev.hedgerow.imports;

import dev.hedgerow.files.Parts;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.imports.RowConversion.ConvertedRows;
import dev.hedgerow.imports.column.ColumnFormat;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.MappedTables;
import dev.hedgerow.imports.column.WordNames;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A schema for files of rows, and the rows as nodes and relationships of it. */
public final class Proposal {
    private final Schema schema;
    private final List<TableLayout> layouts;
    private final List<String> empty;
    private final ConvertedRows converted;
    private final Path folder;
    private final List<String> notes;

    private Proposal(
            Schema schema,
            List<TableLayout> layouts,
            List<String> empty,
            ConvertedRows converted,
            Path folder,
            List<String> notes) {
        this.notes = notes;
        this.folder = folder;
        this.schema = schema;
        this.layouts = layouts;
        this.empty = empty;
        this.converted = converted;
    }

    /**
     * Proposes a schema for the files and converts their rows.
     *
     * @param folder an existing directory, for the converted rows and for temporary files
     */
    public static Proposal of(List<InputFile> files, ImportOptions options, Path folder) {
        return of(
                files,
                options,
                folder,
                (tables, problems) -> {
                    if (tables.stream().allMatch(table -> table.rows() == 0)) {
                        throw HedgerowException.of(
                                Failure.ROWS_INVALID,
                                "Cannot infer a graph from %s: there are no rows"
                                        .formatted(names(files)));
                    }
                    Schema schema =
                            Schemas.parse(
                                    SchemaExtension.FILE,
                                    SchemaText.of(
                                            Drafts.of(tables, List.of(), Set.of(), problems),
                                            Set.of()));
                    tables.stream()
                            .filter(table ->
                                    schema.edges().isEmpty() && !table.choice().isDeclared())
                            .forEach(table -> ValueNodes.offer(table, problems));
                    return schema;
                });
    }

    /**
     * Converts the rows of the files for a schema that exists. If the options have the rows of a
     * graph, the schema gets what is new in the files. Otherwise, what it lacks is left out.
     */
    public static Proposal of(
            List<InputFile> files, Schema schema, ImportOptions options, Path folder) {
        if (schema.isOpen()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Cannot create a graph from tables with an open schema: omit the schema to get a typed graph, or create the open graph first");
        }
        return of(
                files,
                options,
                folder,
                (tables, problems) ->
                        options.current()
                                .map(graph -> extended(schema, tables, graph, problems))
                                .orElse(schema));
    }

    private static Schema extended(
            Schema schema, List<TableProfile> tables, TargetGraph graph, RowProblems problems) {
        tables.forEach(table ->
                TableLayout.of(schema, table, false)
                        .ifPresent(layout -> layout.recall(graph.parseRules(layout.type()))));
        Schema keyed = KeyChange.of(schema, tables);
        return new SchemaExtension(keyed, tables, problems, graph.takesOptions())
                .extended(new CurrentGraph(keyed, graph));
    }

    private static Proposal of(
            List<InputFile> files,
            ImportOptions options,
            Path folder,
            BiFunction<List<TableProfile>, RowProblems, Schema> schema) {
        try {
            return MappedTables.during(
                    folder,
                    ConvertedBytes::count,
                    () -> {
                        var problems = new RowProblems();
                        List<TableProfile> tables =
                                Drafts.tables(
                                        Inputs.tables(
                                                files,
                                                folder,
                                                problems,
                                                options.current().orElse(TargetGraph.NONE)));
                        tables.forEach(TableProfile::checkChoice);
                        return mapped(
                                tables,
                                inferred(files, () -> schema.apply(tables, problems)),
                                options,
                                folder,
                                problems);
                    });
        } finally {
            DurableFiles.delete(Inputs.spools(folder));
        }
    }

    private static String names(List<InputFile> files) {
        return Parts.tables(files.stream().map(InputFile::name).toList());
    }

    /** Nobody has seen the text of an inferred schema, so its errors name the files. */
    private static Schema inferred(List<InputFile> files, Supplier<Schema> schema) {
        try {
            return schema.get();
        } catch (HedgerowException e) {
            if (e.violations().stream()
                    .noneMatch(each -> each.place().startsWith(SchemaExtension.FILE + ":"))) {
                throw e;
            }
            throw HedgerowException.refused(
                    e.failure(),
                    "Cannot import %s: the columns and options make no valid type. Leave columns out with FILE:_=COLUMN, or change the options"
                            .formatted(names(files)),
                    e.violations().stream().map(each -> each.at(names(files))).toList());
        }
    }

    private static Proposal mapped(
            List<TableProfile> tables,
            Schema schema,
            ImportOptions options,
            Path folder,
            RowProblems problems) {
        boolean guess = options.current().isEmpty();
        List<TableLayout> layouts =
                tables.stream()
                        .flatMap(table -> TableLayout.of(schema, table, guess).stream())
                        .toList();
        List<String> unused =
                tables.stream()
                        .filter(table -> layouts.stream().noneMatch(m -> m.table() == table))
                        .map(TableProfile::name)
                        .toList();
        layouts.forEach(layout -> layout.checkChoices(schema, options.current()));
        ConvertedRows rows = new RowConversion(schema, layouts, options, folder, problems).run();
        problems.noteDirectories(tables);
        return new Proposal(schema, layouts, unused, rows, folder, problems.notes());
    }

    public Schema schema() {
        return schema;
    }

    /**
     * The types whose rows are identified by their position in a file, with the relationship types
     * of their references. A change of such a row means that a file has other content than before.
     */
    public List<String> positionalTypes() {
        return layouts.stream()
                .filter(layout -> layout.isKeyedBy(ColumnNames.ROW_NUMBER))
                .flatMap(layout ->
                        Stream.concat(
                                Stream.of(layout.type()),
                                layout.ends().stream().map(TableLayout.End::edge)))
                .map(EntityType::name)
                .distinct()
                .toList();
    }

    /** The relationship types for columns of references, and whether such a column has lists. */
    public Map<String, Boolean> referenceTypes() {
        var types = new TreeMap<String, Boolean>();
        layouts.stream()
                .filter(layout -> !layout.isEdge())
                .flatMap(layout -> layout.ends().stream())
                .forEach(end -> types.put(end.edge().name(), end.column().shapes().areLists()));
        return types;
    }

    /**
     * Whether the dates of a type's table begin with the day; empty unless its values show one
     * order.
     */
    public Optional<Boolean> dayFirst(String type) {
        List<Boolean> orders =
                layouts.stream()
                        .filter(layout -> layout.type().name().equals(type))
                        .flatMap(layout -> layout.properties().values().stream())
                        .flatMap(column -> column.format().stream())
                        .<Boolean>flatMap(format ->
                                switch (format) {
                                    case DAY_FIRST, DAY_FIRST_TIME -> Stream.of(true);
                                    case MONTH_FIRST, MONTH_FIRST_TIME -> Stream.of(false);
                                    default -> Stream.empty();
                                })
                        .distinct()
                        .toList();
        return orders.stream().findFirst().filter(_ -> orders.size() == 1);
    }

    /**
     * By column, how the cells of a type's table are parsed, for {@link TargetGraph.ParseRules}.
     */
    public Map<String, String> formats(String type) {
        var formats = new TreeMap<String, String>();
        layouts.stream()
                .filter(layout ->
                        layout.type().name().equals(type) && !layout.table().choice().isDeclared())
                .forEach(layout ->
                        layout.forEachColumn((property, column) ->
                                ColumnFormat.of(property, column)
                                        .ifPresent(format ->
                                                formats.put(column.name(), format.toString()))));
        return formats;
    }

    /** The digests of the first keys of a type that several rows with different values have. */
    public Set<String> repeatedKeys(String type) {
        return converted.repeatedKeys().getOrDefault(type, Set.of());
    }

    /** If the column of a problem is a reference: what it refers to, and how to change that. */
    public Optional<String> referenceAdvice(RowProblem problem) {
        return layouts.stream()
                .filter(layout ->
                        layout.table().name().equals(problem.table())
                                && !layout.table().choice().isDeclared())
                .flatMap(layout ->
                        layout.ends().stream()
                                .filter(end ->
                                        layout.table()
                                                .inFile(end.column().name())
                                                .equals(problem.column()))
                                .map(layout::referenceAdvice))
                .findFirst();
    }

    /**
     * The columns with text where their property has numbers, booleans or dates, and those of a
     * sync whose references have all lost their nodes.
     */
    public List<Violation> badCells() {
        return converted.badCells();
    }

    /**
     * Whether the key of a type is its own id, such as {@code id} or {@code order_id} of orders.
     */
    public static boolean hasOwnId(EntityType type) {
        String own = String.join("", WordNames.words(type.declaredName()));
        return type.key().size() == 1
                && String.join("", WordNames.words(type.key().getFirst().name()))
                        .matches("(?i)id|uuid|" + Pattern.quote(own) + "s?(id|uuid|key|no|number)");
    }

    /** Whether an import has proposed a type, and no person has declared it. */
    public static boolean isInferred(EntityType type) {
        return ColumnNames.fileOf(type.description()).isPresent();
    }

    /**
     * The files of the {@link #tables} as they are read, with their headers found and graphs split
     * by type.
     */
    public List<InputFile> inputs() {
        return layouts.stream().flatMap(layout -> layout.table().files().stream()).toList();
    }

    /** A CSV file with the skipped rows, if there are any: file, line, problem and text. */
    public Optional<Path> rejected() {
        return Optional.of(Inputs.rejected(folder)).filter(Files::exists);
    }

    /** The files without rows, and those for which the schema has no type. */
    public List<String> unused() {
        return empty;
    }

    /**
     * Opens the rows for a load, as often as needed while the folder exists. A row has the line and
     * the name of its file. The caller closes the sources. The supplier holds no memory of the
     * proposal.
     */
    public Supplier<List<RowSource>> rows() {
        return converted.sources();
    }

    /** What the import assumes where the files are ambiguous. No note has a value of a row. */
    public List<String> notes() {
        return notes;
    }

    /** The rows that could not be converted as they are. */
    public List<RowProblem> problems() {
        return converted.problems();
    }

    /**
     * The problems by which a load of {@link #rows} would drop or guess values:
     *
     * <ul>
     *   <li>{@code REPEATED_KEY}: rows with the key of an earlier row, and other values;
     *   <li>{@code NO_KEY}: values of a key or a reference that the key's type cannot hold;
     *   <li>{@code UNCLEAR_NUMBER}: numbers whose separator only the property's type explains.
     * </ul>
     *
     * The type of the last two is that of the property.
     */
    public List<RowProblem> losses() {
        return converted.losses();
    }

    /**
     * The {@link #problems} that drop rows or values, although no option of their files accepts
     * that: {@code NO_KEY}, {@code NO_END}, {@code SHORT_ROW} and {@code NOT_FINITE}. NaN needs no
     * option, because it is how data frames write null.
     */
    public List<RowProblem> unaccepted() {
        return problems().stream()
                .filter(problem -> !filesOf(problem).allMatch(file -> accepts(file, problem)))
                .toList();
    }

    private Stream<InputFile> filesOf(RowProblem problem) {
        if (problem.kind() == RowProblem.Kind.SHORT_ROW) {
            return inputs().stream().filter(file -> file.name().equals(problem.table()));
        }
        return layouts.stream()
                .map(TableLayout::table)
                .filter(table -> table.name().equals(problem.table()))
                .flatMap(table -> table.files().stream());
    }

    private static boolean accepts(InputFile file, RowProblem problem) {
        return switch (problem.kind()) {
            case NO_KEY, NO_END -> file.dialect().skipBadRows();
            case SHORT_ROW -> file.dialect().padShortRows();
            case NOT_FINITE ->
                    problem.examples().stream()
                            .allMatch(word -> word.equals("NaN") || file.nulls().contains(word));
            default -> true;
        };
    }

    /** Cypher queries for the graph, the best ones first. */
    public List<String> queries() {
        Map<String, Long> rows = new TreeMap<>();
        layouts.forEach(layout -> rows.put(layout.type().name(), layout.table().rows()));
        converted.matches().values().forEach(r -> rows.merge(r.edge(), r.rows(), Math::max));
        Set<String> groups = new HashSet<>();
        for (TableLayout layout : layouts) {
            layout.properties()
                    .forEach((property, column) -> {
                        if (column.hasFewValues()) {
                            groups.add(layout.type().name() + "." + property.name());
                        }
                    });
        }
        return new SampleQueries(schema, rows, groups).all();
    }

    /** What becomes of each table. */
    public List<ProposedTable> tables() {
        return layouts.stream().map(this::table).toList();
    }

    private static ProposedTable.Column column(Property property, ColumnProfile column) {
        return new ProposedTable.Column(
                column.name(), property.name(), property.type().toString(), !property.isRequired());
    }

    private ProposedTable table(TableLayout layout) {
        Map<String, Set<String>> nulls = new LinkedHashMap<>();
        for (ColumnProfile column : layout.properties().values()) {
            if (!column.nullWords().isEmpty()) {
                nulls.put(column.name(), column.nullWords());
            }
        }
        return new ProposedTable(
                layout.table().files().stream().map(InputFile::name).toList(),
                layout.table().rows(),
                layout.type().name(),
                layout.isEdge()
                        ? layout.ends().stream().map(end -> end.target().name()).toList()
                        : List.of(),
                layout.type().key().stream().map(Property::name).toList(),
                layout.type().properties().size(),
                layout.properties().entrySet().stream()
                        .map(entry -> column(entry.getKey(), entry.getValue()))
                        .toList(),
                layout.ends().stream().map(end -> converted.matches().get(end)).toList(),
                nulls,
                layout.leftOut().stream().map(ColumnProfile::name).toList(),
                layout.table().choice().isDeclared());
    }
}
