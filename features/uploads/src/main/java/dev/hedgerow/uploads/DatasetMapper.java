package dev.hedgerow.uploads;

import static dev.hedgerow.uploads.KnownTable.similarity;

import dev.hedgerow.api.Import;
import dev.hedgerow.api.Import.ImportChoices;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.ImportRequest;
import dev.hedgerow.graph.ImportRequest.Format;
import dev.hedgerow.graph.ImportRequest.Identity;
import dev.hedgerow.graph.ImportRequest.Kind;
import dev.hedgerow.imports.GraphRows;
import dev.hedgerow.imports.ImportOptions;
import dev.hedgerow.imports.ImportOptions.MissingNodes;
import dev.hedgerow.imports.ImportOptions.RepeatedKeys;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.imports.Proposal;
import dev.hedgerow.imports.ProposedTable;
import dev.hedgerow.imports.RowProblem;
import dev.hedgerow.imports.SchemaEdit;
import dev.hedgerow.imports.TargetGraph;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.uploads.ImportFolder.Converted;
import dev.hedgerow.uploads.StructureCheck.MappedFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the files of an import by the stored mapping of their dataset, and computes its next
 * version.
 *
 * <p>Tables always become the rows of a typed schema. A typed graph has that schema itself, and for
 * an open graph the mapping stores it.
 */
final class DatasetMapper implements TargetGraph {
    private static final String DEFAULT = "default";
    private static final String OTHER_DATASET =
            "Import the files into another dataset with --dataset, or remove this one with 'hedgerow graph dataset delete'";

    /**
     * With more names than an import has files, one is always absent, so further ones tell nothing.
     */
    private static final int FILES_MAX = ImportFolder.FILES_MAX + 1;

    /** With more labels, only the keys that differ from the format's own are stored. */
    private static final int LABELS_MAX = 2_000;

    private final ImportChoices choices;
    private final Optional<GraphView> graph;
    private final Optional<Schema> current;
    private final boolean isOpen;
    private final boolean syncs;
    private final Map<String, String> by;
    private final List<Dataset> datasets;
    private final Dataset before;
    private final ImportQuestions questions;
    private final List<Import.ImportQuestion> replacements = new ArrayList<>();
    private MappedFiles release = new MappedFiles(Map.of(), Map.of());
    private final Map<List<Object>, Dataset.Table> after = new LinkedHashMap<>();
    private final Map<String, ImportRequest.Table> rules = new HashMap<>();

    /**
     * Why the files cannot be loaded. A proposal still shows them, so that users can choose again.
     */
    private final List<Violation> refusals = new ArrayList<>();

    private List<InputFile> inputs = List.of();
    private Optional<Import.MissingNode> missing;

    /**
     * @param graph the branch that gets the rows; empty for a new graph
     */
    DatasetMapper(ImportChoices choices, Optional<GraphView> graph) {
        this.choices = choices;
        this.graph = graph;
        current = graph.map(GraphView::schema);
        isOpen = current.filter(Schema::isOpen).isPresent();
        syncs = choices.sync().orElse(false);
        by = choices.by().orElse(Map.of());
        missing = choices.missing();
        String name = checkedName(choices.dataset().orElse(DEFAULT));
        datasets = new ArrayList<>(graph.map(GraphView::datasets).orElse(List.of()));
        before =
                datasets.stream()
                        .filter(each -> each.name().equals(name))
                        .findFirst()
                        .orElse(new Dataset(name, List.of()));
        datasets.remove(before);
        datasets.addFirst(before);
        put(table(true, Dataset.GRAPH_FILES));
        before.tables().forEach(this::put);
        questions = new ImportQuestions(choices);
    }

    /** Fails with a question if the files belong to a dataset that the request does not name. */
    void checkDataset(List<String> files) {
        questions.requireDataset(datasets, files);
    }

    static String checkedName(String name) {
        if (!name.matches(Import.DATASET_NAME)) {
            throw Call.invalid(
                    "A dataset name must have 1 to 64 letters, digits, dots, hyphens or underscores, and begin with a letter or digit, got '%.100s'"
                            .formatted(name));
        }
        return name;
    }

    /** Whether neither the schema of the graph nor any of its datasets knows a node type. */
    boolean isNew(String type) {
        return current.flatMap(schema -> schema.node(type)).isEmpty()
                && datasets.stream()
                        .flatMap(each -> each.tables().stream())
                        .noneMatch(table -> table.isOfNodes() && table.name().equals(type));
    }

    private void put(Dataset.Table table) {
        after.put(List.of(table.isOfNodes(), table.name()), table);
    }

    private Dataset.Table table(EntityType type) {
        return table(type instanceof NodeType, Dataset.nameOf(type));
    }

    private Dataset.Table table(boolean isOfNodes, String name) {
        return after.getOrDefault(
                List.of(isOfNodes, name),
                new Dataset.Table(isOfNodes, name, List.of(), List.of(), "", ""));
    }

    @Override
    public void read(Set<String> types, BiConsumer<Row, Boolean> action) {
        graph.orElseThrow()
                .eachImportTarget(
                        before.name(),
                        types,
                        (row, isOwned) -> {
                            if (!(isOwned
                                    && row instanceof Row.NodeRow node
                                    && release.isDropped(node.type()))) {
                                action.accept(row, isOwned);
                            }
                        });
    }

    @Override
    public boolean hasImported(EdgeType type) {
        var found = new AtomicBoolean();
        if (isOpen) {
            graph.orElseThrow()
                    .eachTableRow(
                            before.name(), Set.of(Dataset.nameOf(type)), (_, _) -> found.set(true));
        } else {
            read(Set.of(type.name()), (_, isOwned) -> found.compareAndSet(false, isOwned));
        }
        return found.get();
    }

    @Override
    public Map<String, String> relationshipKeys() {
        return by;
    }

    @Override
    public boolean takesOptions() {
        return true;
    }

    @Override
    public StoredParseRules parseRules(EntityType type) {
        return new StoredParseRules(table(type), choices);
    }

    @Override
    public String remedy(String type) {
        return isOpen ? OTHER_DATASET : TargetGraph.super.remedy(type);
    }

    /** The table that had a file of this name, or else of the same name with another date. */
    Optional<Dataset.Table> tableOf(String file) {
        return KnownTable.byName(before, file);
    }

    /** The separator of an earlier edge list of this name. */
    Optional<Character> separatorOf(String file) {
        return Optional.of(table(true, Dataset.GRAPH_FILES))
                .filter(table -> !table.options().isEmpty() && similarity(table.files(), file) > 0)
                .map(table -> table.options().charAt(0));
    }

    /**
     * Converts tables, with the options and types of their earlier files.
     *
     * @param isIncluded whether the caller has asked for a column of a file
     */
    Proposal propose(List<InputFile> files, BiPredicate<Path, String> isIncluded, Path folder) {
        if (isOpen ? choices.schema().isPresent() : !by.isEmpty()) {
            throw Call.invalid(
                    isOpen
                            ? "Cannot use a schema when importing into an open graph: leave the schema out"
                            : "Cannot use --by when importing tables into a typed graph: its schema defines the keys");
        }
        Optional<Schema> given = choices.schema().map(text -> Schemas.parse("schema", text));
        given.ifPresent(this::requireAdditive);
        Optional<Schema> schema = isOpen ? declared(files) : given.or(() -> current);
        if (schema.isPresent() && graph.isPresent()) {
            var evidence = new ValueComparison(graph.get(), before.name());
            release =
                    switch (StructureCheck.of(
                            before, schema.get(), files, questions, syncs, evidence)) {
                        case MappedFiles mapping -> mapping;
                        case StructureCheck.Questions(var open) -> throw questions.unanswered(open);
                    };
        }
        inputs =
                files.stream()
                        .map(file -> remembered(file, isIncluded))
                        .map(file -> isOpen ? keyed(file) : file)
                        .toList();
        missing =
                missing.or(() ->
                        release.files().values().stream()
                                .flatMap(each -> each.table().options.missing().stream())
                                .findFirst());
        var repeated = RepeatedKeys.valueOf(choices.repeated().map(Enum::name).orElse("LAST"));
        var missingNodes = MissingNodes.valueOf(missing.map(Enum::name).orElse("CREATE"));
        var options = new ImportOptions(repeated, missingNodes, syncs, graph.map(_ -> this));
        return schema.isPresent()
                ? Proposal.of(inputs, release.relaxed(schema.get()), options, folder)
                : Proposal.of(inputs, options, folder);
    }

    private InputFile remembered(InputFile file, BiPredicate<Path, String> isIncluded) {
        StructureCheck.KnownFile known = release.files().get(file.path());
        return known == null
                ? file
                : known.table().withOptions(known.file(), choices.nulls().isPresent(), isIncluded);
    }

    /** A schema file from before a schema change would undo that change. */
    private void requireAdditive(Schema given) {
        List<Violation> steps =
                current.stream()
                        .flatMap(own -> Schemas.evolve(own, given).steps().stream())
                        .filter(step -> step.category() != SchemaStep.Category.ADDITIVE)
                        .map(step ->
                                new Violation(
                                        "schema",
                                        "it would " + step,
                                        "if that is intended, use 'hedgerow schema apply'"))
                        .toList();
        if (!steps.isEmpty()) {
            throw HedgerowException.refused(
                    Failure.SCHEMA_INVALID,
                    ("Cannot apply this schema to the graph %s: correct the schema file, or delete it to use"
                                    + " the graph's own schema")
                            .formatted(choices.graph().orElseThrow()),
                    steps);
        }
    }

    /**
     * The types of an open graph's dataset, and the node types of other datasets that its files can
     * refer to.
     */
    private Optional<Schema> declared(List<InputFile> files) {
        Set<String> sent = files.stream().map(DatasetMapper::typeOf).collect(Collectors.toSet());
        var declarations = new TreeMap<String, String>();
        datasets.stream()
                .skip(1)
                .flatMap(dataset -> dataset.tables().stream())
                .filter(table ->
                        table.isOfNodes()
                                && !table.declaration().isEmpty()
                                && !sent.contains(table.name()))
                .collect(Collectors.groupingBy(Dataset.Table::name))
                .forEach((label, tables) -> {
                    // With several keys, nothing says which one a reference has.
                    if (tables.stream().map(Dataset.Table::key).distinct().count() == 1) {
                        declarations.put(label, tables.getFirst().declaration());
                    }
                });
        before.tables().stream()
                .filter(table -> !table.declaration().isEmpty())
                .forEach(table -> declarations.put(table.name(), table.declaration()));
        return declarations.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Schemas.parse(
                                "dataset " + before.name(),
                                String.join("\n", declarations.values())));
    }

    private static String typeOf(InputFile file) {
        return file.choice().type().orElseGet(file::typeName);
    }

    static Optional<EntityType> type(Schema schema, String name) {
        return Optional.<EntityType>empty().or(() -> schema.node(name)).or(() -> schema.edge(name));
    }

    /** The key that a label has in an open graph, before this dataset has had a table for it. */
    private Optional<String> knownKey(String label) {
        return Optional.ofNullable(by.get(label))
                .or(() ->
                        Optional.ofNullable(Dataset.simpleKeys(datasets, true).get(label))
                                .or(() -> uniqueKey(current.orElseThrow(), label))
                                .filter(_ -> table(true, label).declaration().isEmpty()));
    }

    private static Optional<String> uniqueKey(Schema of, String label) {
        List<String> all =
                of.labelConstraints(true).stream()
                        .filter(rule -> rule.kind().isUnique() && rule.label().equals(label))
                        .filter(rule -> rule.properties().size() == 1)
                        .map(rule -> rule.properties().getFirst())
                        .toList();
        return all.size() == 1
                ? Optional.of(all.getFirst())
                : all.stream().filter("id"::equals).findFirst();
    }

    private InputFile keyed(InputFile file) {
        return knownKey(typeOf(file))
                .map(key -> file.targets().getOrDefault(key, key))
                .filter(column -> file.choice().key().isEmpty() && file.columns().contains(column))
                .map(column -> file.with(file.choice().withKey(List.of(column)), file.dialect()))
                .orElse(file);
    }

    /** What a load needs of the result of {@link #propose}. */
    Converted converted(Proposal proposal) {
        Schema schema = proposal.schema();
        requireUsed(
                proposal.tables().stream()
                        .map(table -> type(schema, table.type()).orElseThrow().declaredName())
                        .collect(Collectors.toSet()));
        release.tables().values().forEach(table -> put(table.updated()));
        proposal.tables().forEach(table -> add(table, proposal));
        for (var each : proposal.referenceTypes().entrySet()) {
            Kind kind = each.getValue() ? Kind.REFERENCE_LIST : Kind.REFERENCE;
            boolean isPositional = proposal.positionalTypes().contains(each.getKey());
            Identity identity = isPositional ? Identity.POSITION : Identity.RELIABLE;
            rules.put(
                    Dataset.nameOf(schema.edge(each.getKey()).orElseThrow()),
                    new ImportRequest.Table(kind, List.of(), identity));
        }
        if (syncs && !before.tables().isEmpty()) {
            prepareSync(proposal);
        }
        release.tables().values().forEach(table -> table.markDropped(rules));
        if (graph.isPresent()) {
            refusals.addAll(proposal.badCells());
        }
        // For a graph that exists, earlier files have decided the keys and types, and nobody reads
        // the notes of a daily job.
        proposal.losses().stream()
                .filter(loss ->
                        loss.kind() == RowProblem.Kind.REPEATED_KEY
                                ? choices.repeated().isEmpty()
                                : graph.isPresent())
                .map(loss -> violation(loss, proposal.referenceAdvice(loss)))
                .forEach(refusals::add);
        proposal.unaccepted().stream().map(DroppedInput::refusal).forEach(refusals::add);
        if (!isOpen) {
            return converted(schema, proposal.rows(), new Format.Stored());
        }
        declare(schema);
        return converted(current.orElseThrow(), proposal.rows(), new Format.Tables(schema));
    }

    private Converted converted(Schema schema, Supplier<List<RowSource>> rows, Format format) {
        if (!replacements.isEmpty()) {
            throw questions.unanswered(replacements);
        }
        return new Converted(
                schema,
                current,
                new ImportRequest.Files(
                        rows,
                        format,
                        rules,
                        syncs,
                        before,
                        new Dataset(before.name(), List.copyOf(after.values()))),
                refusals,
                ImportCaptions.NONE);
    }

    private void add(ProposedTable table, Proposal proposal) {
        EntityType type = type(proposal.schema(), table.type()).orElseThrow();
        Dataset.Table old = table(type);
        // A file such as GraphML is split into tables of other names.
        List<InputFile> files =
                inputs.stream().filter(file -> table.files().contains(file.name())).toList();
        List<String> names =
                (files.isEmpty() ? inputs : files).stream().map(InputFile::name).toList();
        Optional<TableOptions> options =
                table.declared() || files.isEmpty()
                        ? Optional.empty()
                        : Optional.of(
                                TableOptions.of(
                                        table,
                                        files,
                                        missing,
                                        proposal.dayFirst(type.name()),
                                        TableOptions.of(old)));
        boolean statesKey = options.filter(TableOptions::statesKey).isPresent();
        boolean isPositional = proposal.positionalTypes().contains(type.name());
        boolean lacksFiles = !syncs && !ValueMap.setOf(names).containsAll(old.files());
        requireKey(table, type, isPositional, statesKey);
        requireKeyInOthers(table, old.name());
        rules.put(old.name(), rule(table, type, isPositional, statesKey, lacksFiles));
        var properties = new HashMap<>(old.properties());
        table.columns().forEach(column -> properties.put(column.name(), column.property()));
        put(
                new Dataset.Table(
                        old.isOfNodes(),
                        old.name(),
                        table.key(),
                        files(old, names),
                        old.declaration(),
                        options.map(TableOptions::json).orElse(""),
                        properties,
                        references(table, old, proposal.schema()),
                        parseRules(type).next(proposal, type)));
        if (old.files().isEmpty() && !table.declared()) {
            files.forEach(file -> requireNewName(file, table.type()));
        }
    }

    private void requireNewName(InputFile file, String newType) {
        Optional<Dataset.Table> known = tableOf(file.name());
        if (known.isPresent() && file.choice().type().isEmpty()) {
            refuse(
                    file.name(),
                    "its columns differ from those of the other files of %s, so it would become the type %s"
                            .formatted(known.get().name(), newType),
                    "give the files the same columns, or import them one after the other");
        }
    }

    private void refuse(String table, String problem, String fix) {
        refusals.add(new Violation(table, problem, fix));
    }

    /**
     * @param lacksFiles whether rows of files that are not sent stay in the table
     */
    private static ImportRequest.Table rule(
            ProposedTable table,
            EntityType type,
            boolean isPositional,
            boolean statesKey,
            boolean lacksFiles) {
        boolean isEdge = type instanceof EdgeType;
        boolean isMovable =
                isEdge && (isPositional || (!table.declared() && Proposal.hasOwnId(type)));
        Identity identity = Identity.RELIABLE;
        if (isPositional) {
            identity = Identity.POSITION;
        } else if (lacksFiles && isMovable) {
            identity = Identity.FILE;
        } else if (lacksFiles
                && isEdge
                && table.key().isEmpty()
                && !statesKey
                && !table.declared()
                && Proposal.isInferred(type)) {
            identity = Identity.ENDS;
        }
        return new ImportRequest.Table(isMovable ? Kind.MOVABLE : Kind.ROWS, table.key(), identity);
    }

    private Map<String, String> references(ProposedTable table, Dataset.Table old, Schema schema) {
        var references = new HashMap<>(old.references());
        for (ProposedTable.Column column : table.columns()) {
            String edge = references.remove(column.name());
            if (edge != null
                    && schema.edge(edge).isPresent()
                    && table.references().stream()
                            .noneMatch(each -> each.column().equals(column.name()))) {
                refuse(
                        table.name(),
                        "an earlier import used the column '%s' for the relationship type %s, whose description no longer names that column"
                                .formatted(column.name(), edge),
                        "restore its @description(\"column %s\"), or drop the relationship type"
                                .formatted(column.name()));
            }
        }
        if (old.isOfNodes()) {
            table.references()
                    .forEach(each ->
                            references.put(
                                    each.column(),
                                    Dataset.nameOf(schema.edge(each.edge()).orElseThrow())));
        }
        return references;
    }

    /** A sync must tell the rows that were removed from those that were not read. */
    private void prepareSync(Proposal proposal) {
        for (RowProblem problem : proposal.problems()) {
            if (problem.kind() == RowProblem.Kind.BAD_ROW) {
                refuse(
                        problem.table(),
                        "a sync would delete the rows that cannot be read",
                        "correct them, or leave --sync out");
            }
        }
        List<String> sent = inputs.stream().map(InputFile::name).toList();
        for (Dataset.Table table : before.tables()) {
            // A file such as GraphML has no table for a type whose last row is gone.
            if (table.options().isEmpty()
                    && !table.name().equals(Dataset.GRAPH_FILES)
                    && !table.files().isEmpty()
                    && sent.containsAll(table.files())
                    && proposal.tables().stream().anyMatch(ProposedTable::declared)) {
                rules.putIfAbsent(
                        table.name(),
                        new ImportRequest.Table(Kind.ROWS, table.key(), Identity.RELIABLE));
            }
        }
    }

    private void requireKey(
            ProposedTable table, EntityType type, boolean isPositional, boolean isStated) {
        String label = type.declaredName();
        List<String> key =
                isOpen && (by.containsKey(label) || (!isStated && type instanceof NodeType))
                        ? knownKey(label).map(List::of).orElse(table.key())
                        : table.key();
        List<String> supplied =
                table.columns().stream().map(ProposedTable.Column::property).toList();
        String known =
                "the graph identifies %s by `%s`, but ".formatted(label, String.join(", ", key));
        if (!key.equals(table.key())) {
            refuse(
                    table.name(),
                    known + "this file would be imported with a different key",
                    "choose the identifying column with --key FILE=COLUMN; if it has another name, also map it with "
                            + ShellWords.quoted("FILE:%s=COLUMN".formatted(key.getFirst())));
        } else if (!isPositional && !supplied.containsAll(key)) {
            refuse(
                    table.name(),
                    known + "this file lacks a column for that key",
                    "add the column, or map an existing one with "
                            + ShellWords.quoted("FILE:%s=COLUMN".formatted(key.getFirst())));
        }
    }

    /** A typed graph has one key for all datasets, so a new one must not lock any of them out. */
    private void requireKeyInOthers(ProposedTable table, String name) {
        if (isOpen
                || current.flatMap(schema -> type(schema, table.type())).stream()
                        .allMatch(old ->
                                old.key().stream()
                                        .map(Property::name)
                                        .toList()
                                        .equals(table.key()))) {
            return;
        }
        String key = String.join(", ", table.key());
        for (Dataset other : datasets.subList(1, datasets.size())) {
            if (other.tables().stream()
                    .anyMatch(each ->
                            each.name().equals(name)
                                    && !each.properties().isEmpty()
                                    && !each.properties().values().containsAll(table.key()))) {
                refusals.add(
                        new Violation(
                                table.name(),
                                "the new key `%s` of %s must be in all its datasets, but the files of dataset '%s' lack it"
                                        .formatted(key, table.type(), other.name()),
                                "first import them with that key's columns added, or remove that dataset with 'hedgerow graph dataset delete', which keeps its rows"));
            }
        }
    }

    /** The file names of a table after this import. */
    private List<String> files(Dataset.Table old, List<String> names) {
        if (syncs) {
            questions.aboutReplacement(before, old, names).ifPresent(replacements::add);
            return names;
        }
        return Stream.concat(old.files().stream(), names.stream())
                .distinct()
                .limit(FILES_MAX)
                .toList();
    }

    /**
     * Stores the types of an open graph's tables. A file's nulls must not make branches disagree.
     */
    private void declare(Schema proposed) {
        Schema schema = SchemaEdit.optional(proposed, (_, _) -> true);
        var types = new LinkedHashSet<EntityType>(schema.edges());
        schema.edges().forEach(edge -> types.addAll(List.of(edge.from(), edge.to())));
        schema.nodes().stream().filter(node -> rules.containsKey(node.name())).forEach(types::add);
        for (EntityType type : types) {
            Dataset.Table old = table(type);
            var alone =
                    new Schema(
                            1,
                            schema.nextNumber(),
                            List.of(),
                            type instanceof NodeType node ? List.of(node) : List.of(),
                            type instanceof EdgeType edge ? List.of(edge) : List.of());
            put(
                    new Dataset.Table(
                            old.isOfNodes(),
                            old.name(),
                            type.key().stream().map(Property::name).toList(),
                            old.files(),
                            Schemas.print(alone),
                            old.options(),
                            old.properties(),
                            old.references(),
                            old.parseRules()));
        }
        for (Dataset.Table old : before.tables()) {
            if (!old.declaration().isEmpty() && type(schema, old.name()).isEmpty()) {
                // The column refers to something else now, so each row loses these relationships.
                after.remove(List.of(false, old.name()));
                rules.put(
                        old.name(),
                        new ImportRequest.Table(Kind.REFERENCE_LIST, List.of(), Identity.RELIABLE));
            }
        }
    }

    private Violation violation(RowProblem loss, Optional<String> reference) {
        String rows = loss.rows() == 1 ? "1 row" : "%,d rows".formatted(loss.rows());
        String examples = String.join(", ", loss.examples());
        return switch (loss.kind()) {
            case REPEATED_KEY ->
                    new Violation(
                            loss.table(),
                            "%s with the %s of another row but other values, such as %s"
                                    .formatted(rows, loss.column(), examples),
                            "to keep one row of each key, add --repeated first or --repeated last. To keep all rows, choose a --key that tells them apart");
            case UNCLEAR_NUMBER ->
                    new Violation(
                            loss.table(),
                            "%s has values such as %s, whose decimal mark is unclear"
                                    .formatted(loss.column(), examples),
                            "add --decimal-mark point or --decimal-mark comma, or widen the column to String with "
                                    + ShellWords.of(
                                            "--string",
                                            loss.table().split(", ", 2)[0] + "." + loss.column()));
            case NO_KEY ->
                    new Violation(
                            loss.table(),
                            "%s whose %s does not fit the %s type %s, such as %s"
                                    .formatted(
                                            rows,
                                            loss.column(),
                                            reference.isPresent() ? "referenced" : "key's",
                                            loss.type(),
                                            examples),
                            reference.map(advice -> advice + ". Otherwise ").orElse("")
                                    + "correct these values"
                                    + (isOpen
                                            ? ""
                                            : ", or make %s a String with 'hedgerow schema apply'"
                                                    .formatted(
                                                            reference.isPresent()
                                                                    ? "that property"
                                                                    : "the key")));
            default -> throw new IllegalStateException("Not a loss: " + loss.kind());
        };
    }

    private void requireUsed(Set<String> names) {
        for (String name : by.keySet()) {
            if (!names.contains(name)) {
                throw Call.invalid(
                        "A key was given for %s, but the files have no such label or relationship type: leave it out"
                                .formatted(name));
            }
        }
    }

    /**
     * What a load needs of graph files. A new graph gets their rows as they are, also those without
     * a key.
     */
    Converted converted(GraphRows read, List<String> names, Optional<Character> separator) {
        requireUsed(
                Stream.concat(read.labels().keySet().stream(), read.types().keySet().stream())
                        .collect(Collectors.toSet()));
        Map<String, String> known = Dataset.simpleKeys(datasets, true);
        var nodeKeys = new HashMap<String, String>();
        for (String label : read.labels().keySet()) {
            Optional.ofNullable(by.getOrDefault(label, known.get(label)))
                    .or(() -> uniqueKey(read.schema(), label))
                    .or(read::key)
                    .or(() -> current.flatMap(own -> uniqueKey(own, label)))
                    .ifPresent(key -> nodeKeys.put(label, key));
        }
        if (isOpen && nodeKeys.isEmpty()) {
            throw Call.invalid(
                    ("The files are %s, whose nodes have no stable ids, so they cannot be matched to nodes in"
                                    + " the graph: name the property that identifies the nodes of each label, with --by"
                                    + " LABEL=PROPERTY, or import into a new graph")
                            .formatted(read.format()));
        }
        Map<String, String> typeKeys = Dataset.simpleKeys(datasets, false);
        // If a label and a type share a name, the key is that of the label.
        by.keySet().stream()
                .filter(name -> !read.labels().containsKey(name))
                .forEach(type -> typeKeys.put(type, by.getOrDefault(type, "")));
        typeKeys.keySet().retainAll(read.types().keySet());
        typeKeys.forEach((type, key) -> storeKey(false, type, key));
        nodeKeys.forEach((label, key) -> {
            if (nodeKeys.size() <= LABELS_MAX || !read.key().equals(Optional.of(key))) {
                storeKey(true, label, key);
            }
        });
        Dataset.Table old = table(true, Dataset.GRAPH_FILES);
        put(
                old.withFiles(files(old, names))
                        .withOptions(separator.map(String::valueOf).orElse("")));
        rules.put(
                Dataset.GRAPH_FILES,
                new ImportRequest.Table(Kind.ROWS, List.of(), Identity.RELIABLE));
        return converted(
                current.orElse(read.schema()),
                read.sources(),
                isOpen ? new Format.GraphFiles(nodeKeys, typeKeys) : new Format.Stored());
    }

    private void storeKey(boolean isOfNodes, String name, String key) {
        List<String> old = table(isOfNodes, name).key();
        if (old.isEmpty()) {
            put(new Dataset.Table(isOfNodes, name, List.of(key), List.of(), "", ""));
        } else if (!old.equals(List.of(key))) {
            throw Call.invalid(
                    "The key of %s in dataset '%s' must be %s, got %s. %s"
                            .formatted(
                                    name,
                                    before.name(),
                                    String.join(", ", old),
                                    key,
                                    OTHER_DATASET));
        }
    }

    /** What an existing graph does not take from graph files. */
    Stream<String> leftOut(GraphRows read) {
        Set<List<Object>> known =
                current.orElse(read.schema()).labelRules().stream()
                        .map(LabelRule::subject)
                        .collect(Collectors.toSet());
        return read.schema().labelRules().stream()
                .filter(rule -> !known.contains(rule.subject()))
                .map("An update changes only rows, so the graph does not get the %s."::formatted);
    }

    boolean isForTypedGraph() {
        return graph.isPresent() && !isOpen;
    }
}
