package dev.hedgerow.imports;

import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.WordNames;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** How the rows of a table become nodes or edges of a schema. */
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
     * @param edge the edge from the row's node, or the type of the row itself
     */
    record End(EdgeType edge, NodeType target, ColumnProfile column) {}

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
        Optional<String> chosen = table.choice().type();
        return types.stream()
                .filter(type -> chosen.filter(type.name()::equals).isPresent())
                .findFirst()
                .or(() -> types.stream().filter(type -> isOf(type, table)).findFirst())
                .or(() ->
                        types.stream()
                                .filter(type -> type.name().equalsIgnoreCase(table.type()))
                                .findFirst())
                .or(() ->
                        types.stream()
                                .filter(type ->
                                        type.renamedFrom()
                                                .filter(table.type()::equalsIgnoreCase)
                                                .isPresent())
                                .findFirst())
                .or(() ->
                        types.stream()
                                .filter(type -> guess && overlap(type, table) >= OVERLAP_MIN)
                                .max(Comparator.comparingDouble(type -> overlap(type, table))));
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
                    .or(() -> column(names, property.name()))
                    .or(() ->
                            property.renamedFrom()
                                    .filter(old -> type.property(old).isEmpty())
                                    .flatMap(old -> column(names, old)))
                    .ifPresent(found -> properties.put(property, found));
        }
    }

    /** The column that would become a property of this name. */
    private Optional<ColumnProfile> column(Map<String, String> names, String property) {
        return table.columns().stream()
                .filter(c -> property.equalsIgnoreCase(names.get(c.name())))
                .findFirst();
    }

    private void addEnds(Schema schema) {
        switch (type) {
            case EdgeType edge -> {
                List<String> columns = ColumnNames.endsOf(edge.description());
                ends.add(end(edge, edge.from(), columns.isEmpty() ? "from" : columns.getFirst()));
                ends.add(end(edge, edge.to(), columns.isEmpty() ? "to" : columns.getLast()));
            }
            case NodeType node ->
                    schema.edges().stream()
                            .filter(edge -> edge.from().equals(node) && edge.to().key().size() == 1)
                            .forEach(edge ->
                                    ColumnNames.columnOf(edge.description())
                                            .flatMap(table::column)
                                            .ifPresent(column ->
                                                    ends.add(new End(edge, edge.to(), column))));
        }
    }

    private End end(EdgeType edge, NodeType target, String column) {
        if (target.key().size() != 1) {
            throw HedgerowException.of(
                    Failure.SCHEMA_INVALID,
                    "An import cannot refer to %s, whose key is not one property: use 'hedgerow load'"
                            .formatted(target.name()));
        }
        return new End(
                edge,
                target,
                table.column(column)
                        .orElseThrow(() ->
                                HedgerowException.of(
                                        Failure.SCHEMA_INVALID,
                                        ("%s has no column '%s' for the ends of the edge type %s: name both"
                                                        + " columns with @description(\"%s\")")
                                                .formatted(
                                                        table.name(),
                                                        column,
                                                        edge.name(),
                                                        ColumnNames.ends(
                                                                "FILE", "COLUMN", "COLUMN")))));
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

    /** The references of a node; exactly the two ends of an edge. */
    List<End> ends() {
        return ends;
    }

    /** Columns that no property and no reference uses. */
    List<ColumnProfile> leftOut() {
        return table.columns().stream()
                .filter(column -> !properties.containsValue(column))
                .filter(column -> ends.stream().noneMatch(end -> end.column() == column))
                .toList();
    }
}
