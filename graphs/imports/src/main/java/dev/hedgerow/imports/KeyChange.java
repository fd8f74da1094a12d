package dev.hedgerow.imports;

import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.WordNames;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.schema.Annotation;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Gives an existing type the key that a later import has chosen. This edits only the schema. In a
 * typed graph, applying it copies the rows and their baseline. An open graph finds its ids by the
 * new key in the baseline.
 */
final class KeyChange {
    private final TableLayout layout;
    private final EntityType type;
    private final List<Property> key;

    private KeyChange(TableLayout layout) {
        this.layout = layout;
        type = layout.type();
        key =
                layout.table().choice().key().stream()
                        .filter(column -> !layout.endpointColumns().contains(column))
                        .map(this::property)
                        .toList();
    }

    /**
     * The schema with the chosen keys and referenced properties. Types that share their declaration
     * keep theirs.
     */
    static Schema of(Schema schema, List<TableProfile> tables) {
        Schema changed = schema;
        for (TableProfile table : tables) {
            TableLayout layout =
                    table.choice().isDeclared()
                            ? null
                            : TableLayout.of(changed, table, false).orElse(null);
            if (layout != null
                    && !layout.hasChosenKey()
                    && !SchemaExtension.isShared(changed, layout.type())) {
                changed = new KeyChange(layout).applyTo(changed);
            }
        }
        for (TableProfile table : tables) {
            for (var choice : table.choice().references().entrySet()) {
                changed = redirected(changed, table, choice.getKey(), choice.getValue());
            }
        }
        return changed;
    }

    /** Lets a column find the same type's nodes by another property. Its relationships stay. */
    private static Schema redirected(
            Schema schema, TableProfile table, String column, InputFile.TableColumn chosen) {
        TableLayout.End end =
                TableLayout.of(schema, table, false)
                        .filter(layout ->
                                !table.choice().isDeclared()
                                        && !layout.agrees(schema, column, chosen))
                        .flatMap(layout -> layout.endOf(column))
                        .orElse(null);
        if (end == null
                || end.target().key().size() != 1
                || chosen.equals(InputFile.TableColumn.NONE)
                || !TableLayout.targets(schema, chosen).contains(end.target())) {
            return schema;
        }
        String key = end.target().key().getFirst().name();
        String name = chosen.column().orElse(key);
        Property by =
                end.target().properties().stream()
                        .filter(each -> TableLayout.isNamed(each, name))
                        .findFirst()
                        .orElseThrow(() ->
                                ReferenceSearch.invalid(
                                        table,
                                        column,
                                        chosen,
                                        "%s has no such property. Import that column first"
                                                .formatted(end.target().name())));
        EdgeType old = end.edge();
        var edge =
                new EdgeType(
                        old.number(),
                        old.name(),
                        old.declaration(),
                        old.from(),
                        old.to(),
                        old.rules(),
                        old.shape(),
                        annotations(
                                old,
                                (_, text) ->
                                        ColumnNames.partsOf(text, table).getFirst().equals(column)
                                                ? ColumnNames.rekeyed(
                                                        ColumnNames.reference(
                                                                column,
                                                                Optional.empty(),
                                                                ColumnNames.separatorOf(text)),
                                                        by.name(),
                                                        key)
                                                : text));
        return new Schema(
                schema.version(),
                schema.nextNumber(),
                schema.interfaces(),
                schema.nodes(),
                schema.edges().stream().map(each -> each.equals(old) ? edge : each).toList());
    }

    private Property property(String name) {
        Map.Entry<Property, ColumnProfile> found =
                layout.properties().entrySet().stream()
                        .filter(each -> each.getValue().name().equals(name))
                        .findFirst()
                        .orElseThrow(() -> noProperty(name));
        if (layout.table().hasNulls(found.getValue())) {
            throw invalid(
                    "the column '%s' has empty cells. Choose columns that every row has, or remove these rows from the file for this import"
                            .formatted(layout.table().inFile(name)));
        }
        return found.getKey();
    }

    private HedgerowException noProperty(String name) {
        String column = layout.table().inFile(name);
        String mapping =
                "%s:%s=%s"
                        .formatted(
                                layout.table().files().getFirst().name(),
                                WordNames.property(column),
                                column);
        return invalid(
                layout.endOf(name).isPresent()
                        ? "the column '%s' is stored only as relationships. Make it a property too by importing %s without --key, and then pass --key"
                                .formatted(column, ShellWords.quoted(mapping))
                        : "its rows have no property for the column '%s' yet. Import that column first, without --key"
                                .formatted(column));
    }

    private HedgerowException invalid(String reason) {
        return HedgerowException.of(
                Failure.INVALID_REQUEST,
                "Cannot change the key of %s to %s: %s"
                        .formatted(
                                type.name(),
                                layout.table().choice().key().stream()
                                        .map(layout.table()::inFile)
                                        .toList(),
                                reason));
    }

    private Schema applyTo(Schema schema) {
        List<NodeType> nodes =
                schema.nodes().stream()
                        .map(node ->
                                node.equals(type)
                                        ? new NodeType(
                                                node.number(),
                                                node.name(),
                                                node.interfaces(),
                                                shape(),
                                                node.annotations())
                                        : node)
                        .toList();
        List<EdgeType> edges = schema.edges().stream().map(this::edge).toList();
        // This gives the relationship types their changed ends.
        return SchemaEdit.of(
                new Schema(
                        schema.version(), schema.nextNumber(), schema.interfaces(), nodes, edges),
                (_, all) -> all);
    }

    /** An inferred key becomes optional like other columns, and row numbers are dropped. */
    private RowDefinition shape() {
        var properties = new ArrayList<Property>();
        for (Property each : type.properties()) {
            if (key.contains(each)) {
                // A float cannot be part of a key.
                ValueType exact =
                        each.type() == ValueType.Scalar.F64 ? ValueType.Scalar.STRING : each.type();
                properties.add(
                        new Property(
                                each.number(),
                                each.name(),
                                exact,
                                false,
                                Optional.empty(),
                                Optional.empty(),
                                each.annotations()));
            } else if (!type.key().contains(each)) {
                properties.add(each);
            } else if (layout.properties().containsKey(each)
                    || !layout.isKeyedBy(ColumnNames.ROW_NUMBER)
                    || !type.constraints().isEmpty()) {
                properties.add(
                        Proposal.isInferred(type) || !layout.properties().containsKey(each)
                                ? SchemaEdit.nullable(each)
                                : each);
            }
        }
        return new RowDefinition(
                properties,
                key.stream().map(Property::number).toList(),
                type.constraints(),
                type.shape().next());
    }

    private EdgeType edge(EdgeType edge) {
        boolean isChanged = edge.equals(type);
        return new EdgeType(
                edge.number(),
                edge.name(),
                edge.declaration(),
                edge.from(),
                edge.to(),
                new EdgeType.Rules(edge.isMulti() && !isChanged, edge.outgoing(), edge.incoming()),
                isChanged ? shape() : edge.shape(),
                annotations(edge, (target, text) -> reference(edge, target, text)));
    }

    /** The annotations of a type, with a change to each reference in its description. */
    static List<Annotation> annotations(
            EdgeType edge, BiFunction<NodeType, String, String> change) {
        return edge.annotations().stream()
                .map(each ->
                        each.name().equals(Annotation.DESCRIPTION)
                                ? new Annotation(
                                        each.name(),
                                        Optional.of(description(edge, change)),
                                        each.options())
                                : each)
                .toList();
    }

    private static String description(EdgeType edge, BiFunction<NodeType, String, String> change) {
        Optional<String> text = edge.description();
        List<String> ends = ColumnNames.endsOf(text);
        if (ends.size() == 2 && ColumnNames.fileOf(text).isPresent()) {
            return ColumnNames.ends(
                    ColumnNames.fileOf(text).orElseThrow(),
                    change.apply(edge.from(), ends.getFirst()),
                    change.apply(edge.to(), ends.getLast()));
        }
        return ColumnNames.columnOf(text)
                .map(column -> ColumnNames.column(change.apply(edge.to(), column)))
                .orElse(text.orElse(""));
    }

    /** The columns that refer to the type still have the values of its old key. */
    private String reference(EdgeType edge, NodeType target, String reference) {
        if (!target.equals(type)) {
            return reference;
        }
        if (key.size() != 1 || type.key().size() != 1) {
            throw invalid(
                    "the relationships %s refer to it, which needs an old and a new key of one column each"
                            .formatted(edge.name()));
        }
        return ColumnNames.rekeyed(reference, type.key().getFirst().name(), key.getFirst().name());
    }
}
