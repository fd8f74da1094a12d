package dev.hedgerow.imports;

import dev.hedgerow.imports.column.ColumnFormat;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.WordNames;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How the rows of a table become nodes or relationships of a schema. */
final class TableLayout {
    /** A type with another name fits a table if it has this share of the columns. */
    private static final double OVERLAP_MIN = 0.5;

    private final TableProfile table;
    private final EntityType type;
    private final Map<Property, ColumnProfile> properties = new LinkedHashMap<>();
    private final List<End> ends = new ArrayList<>();

    private TableLayout(TableProfile table, EntityType type) {
        this.table = table;
        this.type = type;
    }

    /**
     * A column with keys of another type.
     *
     * @param edge the relationship from the row's node, or the type of the row itself
     * @param by the property of the target whose values the column has, if that is not its key
     */
    record End(EdgeType edge, NodeType target, ColumnProfile column, Optional<Property> by) {
        /** The property of the target whose values the column has. */
        Property property() {
            return by.orElse(target.key().getFirst());
        }

        /** Passes each column of the file with the property of the target that it matches. */
        void forEachPart(BiConsumer<Property, ColumnProfile> consumer) {
            for (int i = 0; i < column.parts().size(); i++) {
                consumer.accept(by.orElse(target.key().get(i)), column.parts().get(i));
            }
        }
    }

    /**
     * Finds the type for the table, if the schema has one.
     *
     * @param guess whether a type with another name and similar properties fits too. In a graph
     *     with rows it does not: suppliers have the same columns as stores.
     */
    static Optional<TableLayout> of(Schema schema, TableProfile table, boolean guess) {
        return type(schema, table, guess)
                .map(type -> {
                    var layout = new TableLayout(table, type);
                    layout.addProperties();
                    layout.addEnds(schema);
                    return layout;
                });
    }

    private static Optional<EntityType> type(Schema schema, TableProfile table, boolean guess) {
        List<EntityType> types =
                Stream.<EntityType>concat(schema.nodes().stream(), schema.edges().stream())
                        .toList();
        if (table.choice().isDeclared()) {
            return declared(schema, table, types);
        }
        Optional<String> chosen = table.choice().type();
        return types.stream()
                .filter(type -> chosen.filter(type.name()::equals).isPresent())
                .findFirst()
                .or(() ->
                        only(
                                table,
                                types,
                                type -> chosen.filter(type.declaredName()::equals).isPresent()))
                .or(() ->
                        only(
                                table,
                                types,
                                type ->
                                        type.name().equals(table.shortType())
                                                && !table.shortType().equals(table.type())))
                .or(() -> only(table, types, type -> isOf(type, table)))
                .or(() -> only(table, types, type -> type.name().equalsIgnoreCase(table.type())))
                .or(() -> only(table, types, type -> hasWords(type.name(), table)))
                .or(() -> only(table, types, type -> hasWords(type.declaredName(), table)))
                .or(() ->
                        only(
                                table,
                                types,
                                type ->
                                        type.renamedFrom()
                                                .filter(table.type()::equalsIgnoreCase)
                                                .isPresent()))
                .or(() ->
                        types.stream()
                                .filter(type ->
                                        guess
                                                && !hasPairs(schema, type)
                                                && overlap(type, table) >= OVERLAP_MIN)
                                .max(Comparator.comparingDouble(type -> overlap(type, table))));
    }

    /**
     * The type with the declared name, or the one that was proposed for the same file and then
     * renamed.
     */
    private static Optional<EntityType> declared(
            Schema schema, TableProfile table, List<EntityType> types) {
        String name = table.choice().qualifiedName();
        Optional<String> file = Optional.of(table.files().getFirst().name());
        return Optional.<EntityType>ofNullable(
                        table.choice().isNode()
                                ? schema.node(name).orElse(null)
                                : schema.edge(name).orElse(null))
                .or(() ->
                        types.stream()
                                .filter(type -> ColumnNames.fileOf(type.description()).equals(file))
                                .findFirst());
    }

    private static boolean hasPairs(Schema schema, EntityType type) {
        return type instanceof EdgeType && schema.edges(type.declaredName()).size() > 1;
    }

    /**
     * Whether a name has the words of the file, as {@code Person:LIKES:Post} has those of
     * person_likes_post.csv.
     */
    private static boolean hasWords(String name, TableProfile table) {
        return WordNames.capitals(WordNames.words(name)).equalsIgnoreCase(table.type());
    }

    /**
     * The first type that matches. Keys do not tell the pairs of a relationship type apart, so it
     * must be the only pair.
     */
    private static Optional<EntityType> only(
            TableProfile table, List<EntityType> types, Predicate<EntityType> matches) {
        List<EntityType> found = types.stream().filter(matches).toList();
        if (found.size() > 1
                && found.getFirst() instanceof EdgeType edge
                && found.get(1).declaredName().equals(edge.declaredName())) {
            throw HedgerowException.of(
                    Failure.SCHEMA_INVALID,
                    "%s does not say which node types its %s relationships connect: name the file after the pair, such as %s.csv"
                            .formatted(
                                    table.name(),
                                    edge.declaredName(),
                                    String.join("_", WordNames.words(edge.name()))));
        }
        return found.stream().findFirst();
    }

    /** Whether the description of the type names the table's file, or one with another date. */
    private static boolean isOf(EntityType type, TableProfile table) {
        return ColumnNames.fileOf(type.description())
                .filter(file -> WordNames.type(file).equalsIgnoreCase(table.type()))
                .isPresent();
    }

    /** The share of columns that are properties of the type; 0 if the key has no column. */
    private static double overlap(EntityType type, TableProfile table) {
        List<String> names =
                ColumnNames.properties(table).values().stream()
                        .map(name -> name.toLowerCase(Locale.ROOT))
                        .toList();
        long common =
                type.properties().stream()
                        .filter(p -> names.contains(p.name().toLowerCase(Locale.ROOT)))
                        .count();
        boolean hasKey =
                !type.key().isEmpty()
                        && type.key().stream()
                                .allMatch(p -> names.contains(p.name().toLowerCase(Locale.ROOT)));
        return hasKey ? (double) common / Math.max(1, table.columns().size()) : 0;
    }

    private void addProperties() {
        Map<String, String> names = ColumnNames.properties(table);
        for (Property property : type.properties()) {
            String column = ColumnNames.columnOf(property.description()).orElse("");
            table.column(column)
                    .or(() -> namesake(names, property.name()))
                    .or(() -> column(names, property.name()))
                    .or(() ->
                            property.renamedFrom()
                                    .filter(old -> type.property(old).isEmpty())
                                    .flatMap(old -> column(names, old)))
                    .ifPresent(found -> properties.put(property, found));
        }
    }

    /**
     * The column with exactly the name of a property, unless it belongs to another one: by a
     * mapping, or because its name in a proposal is a property without a column of that name.
     */
    private Optional<ColumnProfile> namesake(Map<String, String> names, String property) {
        boolean mapped =
                table.files().stream()
                        .anyMatch(file ->
                                file.targets().containsValue(property)
                                        || file.targets().containsKey(property));
        boolean end = type instanceof EdgeType && endColumns().contains(property);
        String proposed = names.getOrDefault(property, property);
        boolean taken = type.property(proposed).isPresent() && table.column(proposed).isEmpty();
        return mapped || end || taken ? Optional.empty() : table.column(property);
    }

    /** The columns with the keys of the source and the target of a relationship. */
    private List<String> endColumns() {
        if (table.choice().isDeclared()) {
            return List.of(GraphFiles.FROM, GraphFiles.TO);
        }

        List<String> columns = ColumnNames.endsOf(type.description());
        return columns.isEmpty() ? List.of("from", "to") : columns;
    }

    /** The column that would become a property of this name. */
    private Optional<ColumnProfile> column(Map<String, String> names, String property) {
        return table.columns().stream()
                .filter(c -> property.equalsIgnoreCase(names.get(c.name())))
                .filter(c ->
                        type.property(c.name()).isEmpty() || namesake(names, c.name()).isEmpty())
                .findFirst();
    }

    private void addEnds(Schema schema) {
        switch (type) {
            case EdgeType edge -> {
                requireChosenEnds();
                ends.add(end(edge, edge.from(), endColumns().getFirst()));
                ends.add(end(edge, edge.to(), endColumns().getLast()));
            }
            case NodeType node ->
                    schema.edges().stream()
                            .filter(edge -> edge.from().equals(node))
                            .forEach(edge ->
                                    ColumnNames.columnOf(edge.description())
                                            .filter(text ->
                                                    table.referring(
                                                                    ColumnNames.partsOf(text, table)
                                                                            .getFirst())
                                                            .isPresent())
                                            .ifPresent(column ->
                                                    ends.add(reference(schema, edge, column))));
        }
    }

    /** Only its description can tell later imports which columns a declared type has. */
    private void requireChosenEnds() {
        List<String> chosen = table.choice().ends();
        if (!chosen.isEmpty()
                && !chosen.equals(endColumns())
                && !table.choice().isDeclared()
                && ColumnNames.endsOf(type.description()).isEmpty()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Cannot choose the endpoint columns of the declared type %s with from= and to=: an import reads them from the schema. Add @description(\"%s\") to the type, or use 'hedgerow load'"
                            .formatted(
                                    type.name(),
                                    ColumnNames.ends(
                                            table.files().getFirst().name(),
                                            chosen.getFirst(),
                                            chosen.getLast())));
        }
    }

    private End reference(Schema schema, EdgeType edge, String column) {
        if (schema.countedTogether(edge, true).size() > 1) {
            throw HedgerowException.of(
                    Failure.SCHEMA_INVALID,
                    "The column '%s' of %s can refer to several node types: declare %s separately for each, with its own column"
                            .formatted(column, table.name(), edge.declaredName()));
        }
        return end(edge, edge.to(), column);
    }

    private End end(EdgeType edge, NodeType target, String described) {
        List<String> parts = ColumnNames.partsOf(described, table);
        String column = parts.getFirst();
        Optional<Property> by =
                parts.stream()
                        .skip(1)
                        .findFirst()
                        .map(name ->
                                target.property(name)
                                        .orElseThrow(() ->
                                                HedgerowException.of(
                                                        Failure.SCHEMA_INVALID,
                                                        "The relationship type %s finds its nodes by '%s', which is not a property of %s"
                                                                .formatted(
                                                                        edge.name(),
                                                                        name,
                                                                        target.name()))));
        table.referring(column).ifPresent(found -> checkKey(found, target, by));
        ColumnNames.separatorOf(described)
                .ifPresent(separator ->
                        table.column(column)
                                .filter(_ ->
                                        table.choice()
                                                .references()
                                                .getOrDefault(column, InputFile.TableColumn.NONE)
                                                .separator()
                                                .orElse("")
                                                .isEmpty())
                                .ifPresent(each -> each.shapes().splitAt(separator)));
        return new End(
                edge,
                target,
                table.referring(column)
                        .orElseThrow(() ->
                                HedgerowException.of(
                                        Failure.SCHEMA_INVALID,
                                        "%s has no column '%s' for the endpoints of the relationship type %s: name both columns with @description(\"%s\")"
                                                .formatted(
                                                        table.name(),
                                                        column,
                                                        edge.name(),
                                                        ColumnNames.ends(
                                                                "FILE", "COLUMN", "COLUMN")))),
                by);
    }

    /** Fails unless a reference has one column per key property, in the order of the key. */
    private void checkKey(ColumnProfile column, NodeType target, Optional<Property> by) {
        List<String> key = target.key().stream().map(Property::name).toList();
        List<String> parts =
                column.parts().stream().map(part -> WordNames.property(part.name())).toList();
        boolean isMisplaced =
                parts.stream()
                        .anyMatch(part ->
                                key.contains(part) && key.indexOf(part) != parts.indexOf(part));
        boolean isNumbered =
                key.contains(ColumnNames.ROW_NUMBER) && !parts.contains(ColumnNames.ROW_NUMBER);
        if (parts.size() != key.size()
                || isMisplaced
                || (column.isComposite() && (isNumbered || by.isPresent()))) {
            throw HedgerowException.of(
                    Failure.SCHEMA_INVALID,
                    "A reference from %s to %s must match its key %s in that order, got '%s': join the columns as in a+b, or choose another key with --key"
                            .formatted(table.name(), target.name(), key, column.name()));
        }
    }

    TableProfile table() {
        return table;
    }

    EntityType type() {
        return type;
    }

    boolean isEdge() {
        return type instanceof EdgeType;
    }

    /** Whether a key property without a column has this name, or begins with it. */
    boolean isKeyedBy(String name) {
        return type.key().stream()
                .anyMatch(property ->
                        !properties.containsKey(property) && property.name().startsWith(name));
    }

    /** The properties that have a column. */
    Map<Property, ColumnProfile> properties() {
        return properties;
    }

    /** The references of a node; exactly the two ends of a relationship. */
    List<End> ends() {
        return ends;
    }

    /** Columns that no property and no reference uses. */
    List<ColumnProfile> leftOut() {
        return table.columns().stream()
                .filter(column -> !properties.containsValue(column))
                .filter(column ->
                        ends.stream().noneMatch(end -> end.column().parts().contains(column)))
                .toList();
    }

    /** The node types that a choice can mean. */
    static List<NodeType> targets(Schema schema, InputFile.TableColumn chosen) {
        return chosen.among(
                schema.nodes(),
                type ->
                        Stream.concat(
                                        Stream.of(type.name()),
                                        ColumnNames.fileOf(type.description()).stream())
                                .toList());
    }

    Optional<End> endOf(String column) {
        return ends.stream().filter(end -> end.column().name().equals(column)).findFirst();
    }

    /** Whether an option means a property, by its own name or that of its column. */
    static boolean isNamed(Property property, String name) {
        return List.of(name, WordNames.property(name)).contains(property.name())
                || ColumnNames.columnOf(property.description()).equals(Optional.of(name));
    }

    /** What a column refers to, and the option that changes this. */
    String referenceAdvice(End end) {
        String target = end.target().name();
        String column = table.inFile(end.column().name());
        String other = end.by().map(_ -> end.target().key().getFirst().name()).orElse("COLUMN");
        String option =
                "%s.%s=%s.%s".formatted(table.files().getFirst().name(), column, target, other);
        return "%s refers to %s.%s; if it now has the values of another unique column, name that, as in %s"
                .formatted(column, target, end.property().name(), ShellWords.of("--ref", option));
    }

    /** Whether a column refers to what is chosen, which can be nothing. */
    boolean agrees(Schema schema, String column, InputFile.TableColumn chosen) {
        return chosen.equals(InputFile.TableColumn.NONE)
                ? endOf(column).isEmpty()
                : endOf(column)
                        .filter(end -> targets(schema, chosen).contains(end.target()))
                        .filter(end -> {
                            Optional<String> own =
                                    end.edge().description().flatMap(ColumnNames::separatorOf);
                            return own.equals(chosen.separator())
                                    || (own.isPresent()
                                            && chosen.separator().equals(Optional.of("")));
                        })
                        .filter(end ->
                                chosen.column()
                                        .map(name -> isNamed(end.property(), name))
                                        .orElse(end.by().isEmpty()))
                        .isPresent();
    }

    /**
     * Fails if the schema contradicts a choice.
     *
     * @param stored the graph that has the schema, if there is one
     */
    void checkChoices(Schema schema, Optional<TargetGraph> stored) {
        InputFile.TableChoice choice = table.choice();
        if (choice.isDeclared()) {
            return;
        }
        Optional<String> remedy = stored.map(graph -> graph.remedy(type.name()));
        choice.type().ifPresent(this::requireType);
        choice.references()
                .forEach((column, chosen) -> {
                    if (table.referring(column).isEmpty()) {
                        throw ReferenceSearch.invalid(
                                table,
                                column,
                                chosen,
                                "the columns are "
                                        + table.columns().stream()
                                                .map(ColumnProfile::name)
                                                .toList());
                    }
                    if (!agrees(schema, column, chosen)) {
                        throw contradiction(
                                "--ref",
                                "a different mapping for the column '%s'".formatted(column),
                                remedy);
                    }
                });
        List<String> own =
                isEdge() ? ends.stream().map(end -> end.column().name()).toList() : List.of();
        if (choice.isNode() ? isEdge() : !(choice.ends().isEmpty() || choice.ends().equals(own))) {
            throw contradiction(
                    choice.isNode() ? "--node" : "--relationship",
                    isEdge() ? "relationships between " + own : "nodes instead of relationships",
                    remedy);
        }
        if (!hasChosenKey()) {
            throw contradiction(
                    "--key",
                    "the key " + type.key().stream().map(Property::name).toList(),
                    stored.map(_ ->
                            "Edit its @key, and run 'hedgerow schema apply'. That keeps the rows and their edits"));
        }
    }

    /** The columns of a relationship's endpoints; empty for nodes. */
    List<String> endpointColumns() {
        return ends.stream()
                .filter(_ -> isEdge())
                .flatMap(end -> end.column().parts().stream())
                .map(ColumnProfile::name)
                .toList();
    }

    /** Whether the type has the chosen key, or none is chosen. */
    boolean hasChosenKey() {
        var key = new HashSet<>(endpointColumns());
        type.key()
                .forEach(each ->
                        key.add(
                                Optional.ofNullable(properties.get(each))
                                        .map(ColumnProfile::name)
                                        .orElse(each.name())));
        List<String> chosen = table.choice().key();
        return chosen.isEmpty()
                || key.equals(
                        Stream.concat(endpointColumns().stream(), chosen.stream())
                                .collect(Collectors.toSet()));
    }

    /**
     * Passes each column of a reference, and then of a property, with the property whose type it
     * has.
     */
    void forEachColumn(BiConsumer<Property, ColumnProfile> consumer) {
        ends.forEach(end -> end.forEachPart(consumer));
        properties.forEach(consumer);
    }

    /** Tells the columns how earlier releases were read. */
    void recall(TargetGraph.ParseRules parseRules) {
        forEachColumn((property, column) ->
                parseRules
                        .format(
                                column.name(),
                                column.equals(properties.get(property)) ? property.name() : "")
                        .map(ColumnFormat::parse)
                        .ifPresent(format -> {
                            column.setEarlier(format, table.files().getFirst().nulls());
                            format.mark()
                                    .filter(_ ->
                                            parseRules.keepsDecimalMarks()
                                                    && property.type().isNumber())
                                    .ifPresent(column::setEarlierMark);
                        }));
    }

    private void requireType(String chosen) {
        if (!chosen.equals(type.name()) && !chosen.equals(type.declaredName())) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Cannot import %s as %s: the schema maps it to %s. Use that type, add %2$s to the schema, or rename the file"
                            .formatted(table.name(), chosen, type.name()));
        }
    }

    private HedgerowException contradiction(
            String option, String decision, Optional<String> remedy) {
        return HedgerowException.of(
                Failure.INVALID_REQUEST,
                "The options for %s conflict with the schema, in which the type %s has %s. To keep the type as it is, omit %s for this file. To change it: "
                                .formatted(table.name(), type.name(), decision, option)
                        + remedy.orElse(
                                "Edit the schema file, or delete it to infer a new schema"));
    }
}
