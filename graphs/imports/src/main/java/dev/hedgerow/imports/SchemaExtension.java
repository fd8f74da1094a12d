package dev.hedgerow.imports;

import dev.hedgerow.files.Row;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.ValueFormat;
import dev.hedgerow.imports.column.WordNames;
import dev.hedgerow.schema.Cardinality;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Property.MergePolicy;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.ValueType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Extends the schema of a graph for newer files: new tables become types, new columns become
 * properties, a reference column that gets lists loses its limit, and a type that earlier files
 * suggested gets wider if newer values need that. Rules that somebody has declared stay.
 */
final class SchemaExtension {
    static final String FILE = "proposal";

    private final Schema schema;

    /** The names of all types, also of those that a correction removes. */
    private final Set<String> taken = new HashSet<>();

    private final List<TableProfile> tables;

    /** By name, the relationship types that a correction removes. */
    private final Map<String, TableLayout> dropped = new TreeMap<>();

    private final RowProblems problems;
    private final boolean takesOptions;

    SchemaExtension(
            Schema schema, List<TableProfile> tables, RowProblems problems, boolean takesOptions) {
        this.problems = problems;
        this.takesOptions = takesOptions;
        this.schema = corrected(schema, tables, dropped);
        Stream.concat(schema.nodes().stream(), schema.edges().stream())
                .forEach(type -> taken.add(type.declaredName()));
        this.tables = tables;
    }

    /** The schema without the relationship types of references that are now chosen otherwise. */
    private static Schema corrected(
            Schema schema, List<TableProfile> tables, Map<String, TableLayout> dropped) {

        for (TableProfile table : tables) {
            TableLayout.of(schema, table, false)
                    .filter(layout -> !layout.isEdge())
                    .ifPresent(layout ->
                            table.choice()
                                    .references()
                                    .forEach((column, chosen) ->
                                            layout.endOf(column)
                                                    .filter(_ ->
                                                            !layout.agrees(schema, column, chosen))
                                                    .ifPresent(end ->
                                                            dropped.put(
                                                                    end.edge().name(), layout))));
        }
        List<EdgeType> edges =
                schema.edges().stream().filter(edge -> !dropped.containsKey(edge.name())).toList();
        return new Schema(
                schema.version(), schema.nextNumber(), schema.interfaces(), schema.nodes(), edges);
    }

    /** The schema with all that the tables need. */
    Schema extended(CurrentGraph current) {
        if (!dropped.isEmpty()) {
            current.read(
                    dropped.keySet(),
                    row -> {
                        if (row instanceof Row.EdgeRow edge && dropped.containsKey(edge.type())) {
                            problems.of(
                                            RowProblem.Kind.DROPPED_EDGE,
                                            dropped.get(edge.type()),
                                            "",
                                            edge.type())
                                    .add(() -> edge.from().getFirst());
                        }
                    });
        }
        List<TableLayout> layouts = new ArrayList<>();
        List<TableProfile> unknown = new ArrayList<>();
        for (TableProfile table : tables) {
            Optional<TableLayout> layout = TableLayout.of(schema, table, false);
            layout.ifPresentOrElse(layouts::add, () -> unknown.add(table));
        }
        Schema changed =
                SchemaEdit.of(schema, (type, properties) -> changed(layouts, type, properties));
        String text = Schemas.print(relaxed(changed, layouts));
        if (!unknown.isEmpty() || layouts.stream().anyMatch(each -> !newColumns(each).isEmpty())) {
            List<TableDraft> known = known(layouts, current);
            layouts.stream()
                    .filter(each -> !newColumns(each).isEmpty())
                    .forEach(each -> suggestReferences(each, known));
            text += "\n" + SchemaText.of(Drafts.of(unknown, known, taken, problems), taken);
        }
        Schema withTables = Schemas.parse(FILE, text);
        List<TableDraft> values =
                ValueNodes.chosen(
                        layouts.stream().map(TableLayout::table).toList(),
                        name -> !TableLayout.targets(withTables, name).isEmpty());
        text += "\n" + SchemaText.of(values, taken);
        return Schemas.parse(FILE, text + chosenEdges(Schemas.parse(FILE, text), layouts));
    }

    /** Withdraws the limit of a reference column's type, if a table can have several for a node. */
    private static Schema relaxed(Schema schema, List<TableLayout> layouts) {
        var several = new HashSet<String>();
        for (TableLayout layout : layouts) {
            for (TableLayout.End end : layout.ends()) {
                if ((layout.isEdge() || end.column().shapes().areLists())
                        && hasGuessedLimit(schema, end.edge())) {
                    several.add(end.edge().name());
                }
            }
        }
        return new Schema(
                schema.version(),
                schema.nextNumber(),
                schema.interfaces(),
                schema.nodes(),
                schema.edges().stream()
                        .map(edge ->
                                several.contains(edge.name())
                                        ? edge.with(EdgeType.Rules.NONE)
                                        : edge)
                        .toList());
    }

    private static boolean hasGuessedLimit(Schema schema, EdgeType edge) {
        return edge.rules()
                        .equals(new EdgeType.Rules(false, new Cardinality(0, 1), Cardinality.ANY))
                && schema.pairs(edge).size() == 1
                && ColumnNames.columnOf(edge.description()).isPresent()
                && Proposal.isInferred(edge.from());
    }

    /**
     * Relationship types for chosen references of node types that exist. The property of such a
     * column stays.
     */
    private String chosenEdges(Schema extended, List<TableLayout> layouts) {
        Set<String> used = new HashSet<>();
        taken.forEach(name -> used.add(name.toLowerCase(Locale.ROOT)));
        Stream.concat(extended.nodes().stream(), extended.edges().stream())
                .forEach(type -> used.add(type.declaredName().toLowerCase(Locale.ROOT)));
        var text = new StringBuilder();
        for (TableLayout layout : layouts) {
            for (var reference : new TreeMap<>(layout.table().choice().references()).entrySet()) {
                String column = reference.getKey();
                InputFile.TableColumn chosen = reference.getValue();
                if (layout.isEdge()
                        || layout.table().referring(column).isEmpty()
                        || chosen.equals(InputFile.TableColumn.NONE)
                        || layout.endOf(column).isPresent()) {
                    continue;
                }
                List<NodeType> found = TableLayout.targets(extended, chosen);
                if (found.size() != 1 || found.getFirst().key().isEmpty()) {
                    throw ReferenceSearch.invalid(
                            layout.table(),
                            column,
                            chosen,
                            "name one node type with a key, or a new type whose name begins with a capital letter");
                }
                NodeType target = found.getFirst();
                Optional<String> by =
                        chosen.column()
                                .map(name ->
                                        target.property(name).isPresent()
                                                ? name
                                                : WordNames.property(name))
                                .filter(name -> !name.equals(target.key().getFirst().name()));
                text.append(
                        SchemaText.reference(
                                layout.table(),
                                layout.type().name(),
                                target.name(),
                                ColumnNames.reference(
                                        layout.table().referring(column).orElseThrow(), by),
                                used));
            }
        }
        return text.toString();
    }

    /**
     * The columns of a node type that become properties, unless an option makes them references.
     */
    private static List<ColumnProfile> newColumns(TableLayout layout) {
        return layout.leftOut().stream()
                .filter(column ->
                        !layout.isEdge()
                                && column.format().isPresent()
                                && !layout.table().choice().references().containsKey(column.name()))
                .toList();
    }

    private void suggestReferences(TableLayout layout, List<TableDraft> known) {
        TableDraft draft =
                known.stream()
                        .filter(each -> each.profile.files().equals(layout.table().files()))
                        .findFirst()
                        .orElseGet(() -> new TableDraft(layout.table()));
        new ReferenceSearch(List.of(), known, problems).suggest(draft, newColumns(layout));
    }

    /** The node types that exist, with their keys in the graph and in the files. */
    private List<TableDraft> known(List<TableLayout> layouts, CurrentGraph current) {
        List<TableDraft> known = new ArrayList<>(current.tables());
        for (NodeType type : schema.nodes()) {
            if (type.key().size() > 1) {
                // Composite references are never guessed, so the values are not needed.
                var draft = new TableDraft(TableProfile.known(type.name(), new ColumnProfile("")));
                draft.key = type.key().stream().map(Property::name).toList();
                known.add(draft);
            }
        }
        for (TableLayout layout : layouts) {
            if (!layout.isEdge() && layout.type().key().size() == 1) {
                Optional.ofNullable(layout.properties().get(layout.type().key().getFirst()))
                        .filter(column -> column.distinct().isPresent())
                        .ifPresent(column ->
                                known.add(
                                        TableDraft.known(
                                                layout.table().withType(layout.type().name()),
                                                column.name())));
            }
        }
        return known;
    }

    private List<Property> changed(
            List<TableLayout> layouts, EntityType type, List<Property> properties) {
        Optional<TableLayout> layout =
                layouts.stream().filter(each -> each.type().equals(type)).findFirst();
        if (layout.isEmpty()) {
            return ColumnNames.hasOnlyValues(type)
                    ? properties.stream().map(each -> widened(each, type, layouts)).toList()
                    : properties;
        }
        List<Property> changed = new ArrayList<>();
        for (Property property : properties) {
            ColumnProfile column = layout.get().properties().get(property);
            Property wide =
                    column == null
                            ? property
                            : becomesString(layout.get(), property, column)
                                    ? SchemaEdit.typed(property, ValueType.Scalar.STRING)
                                    : wider(property.type(), column, type.key().contains(property))
                                            .filter(_ -> isGuessed(type, property))
                                            .map(each -> SchemaEdit.typed(property, each))
                                            .orElse(property);
            changed.add(wide);
        }
        Map<String, String> names = ColumnNames.properties(layout.get().table());
        List<ColumnProfile> leftOut = layout.get().leftOut();
        int number = type.shape().next().property();
        for (ColumnProfile column : layout.get().table().columns()) {
            boolean isMapped =
                    !layout.get().isEdge()
                            && layout.get().table().isMapped(column.name())
                            && !layout.get().properties().containsValue(column);
            boolean refers =
                    !layout.get()
                            .table()
                            .choice()
                            .references()
                            .getOrDefault(column.name(), InputFile.TableColumn.NONE)
                            .equals(InputFile.TableColumn.NONE);
            if (column.format().isPresent()
                    && (isMapped || (!refers && leftOut.contains(column)))) {
                String name = names.getOrDefault(column.name(), column.name());
                changed.add(property(name, column, number++));
            }
        }
        return changed;
    }

    /** The key of a type without a file must hold the values of all columns that refer to it. */
    private static Property widened(Property property, EntityType type, List<TableLayout> layouts) {
        return layouts.stream()
                .flatMap(layout -> layout.ends().stream())
                .filter(end ->
                        end.target().equals(type)
                                && end.property().equals(property)
                                && !end.column().shapes().areLists())
                .flatMap(end -> wider(property.type(), end.column(), true).stream())
                .filter(wide -> !wide.equals(property.type()))
                .findFirst()
                .map(wide -> SchemaEdit.typed(property, wide))
                .orElse(property);
    }

    /** Only a user makes a property a string, unless the files or their caller take no options. */
    private boolean becomesString(TableLayout layout, Property property, ColumnProfile column) {
        InputFile.TableChoice choice = layout.table().choice();
        if (takesOptions && !choice.isDeclared()) {
            return "String".equals(choice.types().get(column.name()));
        }
        return isGuessed(layout.type(), property)
                && (property.type() == ValueType.Scalar.I64
                        || property.type() == ValueType.Scalar.BOOL)
                && column.doubt().isEmpty()
                && column.apparentFormat().equals(Optional.of(ValueFormat.TEXT));
    }

    /** Whether other types have the same declaration of properties. */
    static boolean isShared(Schema schema, EntityType type) {
        return switch (type) {
            case NodeType node -> !node.interfaces().isEmpty();
            case EdgeType edge -> schema.pairs(edge).size() > 1;
        };
    }

    /** Whether the property is as an import proposes one. What somebody has declared stays. */
    private boolean isGuessed(EntityType type, Property property) {
        return !isShared(schema, type)
                && ColumnNames.fileOf(type.description()).isPresent()
                && property.defaultValue().isEmpty()
                && property.convertedBy().isEmpty()
                && property.merge() == MergePolicy.MANUAL
                && type.constraints().stream()
                        .noneMatch(each ->
                                each instanceof Constraint.Range range
                                        && range.property() == property.number());
    }

    /**
     * The type that a first import would have chosen for the old and the new values. Integer keys
     * become strings because they can be codes. Other text is one of the {@link BadCells}.
     */
    private static Optional<ValueType> wider(ValueType type, ColumnProfile column, boolean isKey) {
        if (column.doubt().isPresent()) {
            return Optional.empty();
        }
        return column.apparentFormat()
                .map(format ->
                        switch (type) {
                            case ValueType.Scalar.I64 ->
                                    isKey && format != ValueFormat.INTEGER
                                            ? ValueType.Scalar.STRING
                                            : format == ValueFormat.REAL
                                                            || (format != ValueFormat.INTEGER
                                                                    && column.type()
                                                                            .startsWith("F"))
                                                    ? ValueType.Scalar.F64
                                                    : column.type().startsWith("Decimal")
                                                            ? property("p", column, 0).type()
                                                            : type;
                            case ValueType.Scalar.UUID ->
                                    column.shapes().areUuids() ? type : ValueType.Scalar.STRING;

                            case ValueType.Scalar.DATE ->
                                    format.type().equals("DateTime")
                                            ? ValueType.Scalar.DATE_TIME
                                            : type;
                            case ValueType.Decimal decimal ->
                                    column.widened(decimal).orElse(decimal);
                            default -> type;
                        });
    }

    /** A nullable property for the values of a column. */
    private static Property property(String name, ColumnProfile column, int number) {
        String text = "node T { %s }".formatted(SchemaText.property(name, column, true));
        Property parsed = Schemas.parse(FILE, text).node("T").orElseThrow().properties().getFirst();
        return new Property(
                number,
                name,
                parsed.type(),
                true,
                parsed.defaultValue(),
                parsed.filler(),
                parsed.annotations());
    }
}
