package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit.ValueOrigin.Field;
import dev.hedgerow.graph.Commit.ValueOrigin.Kind;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.merge.value.OpenMerge;
import dev.hedgerow.kernel.SameValue;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Property;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Splits the rows of typed and open graphs into the fields that blame reports. */
public final class RowFields {
    private RowFields() {}

    /**
     * A part of a row, such as one property or all values.
     *
     * @param property its name, if it is one
     * @param reader gets null for a row that does not exist
     */
    public record Part(
            Optional<String> property,
            Function<@Nullable Map<Integer, Object>, @Nullable Object> reader) {
        public @Nullable Object apply(@Nullable Map<Integer, Object> row) {
            return reader.apply(row);
        }
    }

    static EntityType type(Change change) {
        return switch (change) {
            case Change.OfNode node -> node.after().or(node::before).orElseThrow().type();
            case Change.OfEdge edge -> edge.after().or(edge::before).orElseThrow().type();
        };
    }

    /**
     * A row in a form that equals its other versions, unless a value has changed. A converted value
     * is not computed again: it only gets the number that its property has in the other version of
     * the type. An open graph has no conversions, so its 1 and 1.0 differ.
     *
     * @param own the type that the values have
     */
    public static Map<Integer, Object> comparable(
            EntityType own, Map<Integer, Object> values, EntityType other) {
        if (OpenRow.isOpen(own)) {
            return values;
        }
        var row = new HashMap<Integer, Object>();
        values.forEach((number, value) -> row.put(number, SameValue.key(value)));
        for (Property each : other.properties()) {
            if (own.shape().find(each.number()).isEmpty()) {
                Optional.ofNullable(other.shape().conversions().get(each.number()))
                        .flatMap(conversion -> own.shape().find(conversion.replaces()))
                        .or(() -> own.property(each.name()))
                        .filter(replaced -> other.shape().find(replaced.number()).isEmpty())
                        .map(replaced -> row.remove(replaced.number()))
                        .ifPresent(value -> row.put(each.number(), value));
            }
        }
        return row;
    }

    /** The fields that a change gives other values. */
    static Map<Field, Part> differing(Change change) {
        EntityType type = type(change);
        EntityType old =
                switch (change) {
                    case Change.OfNode node ->
                            node.before().<EntityType>map(Node::type).orElse(type);
                    case Change.OfEdge edge ->
                            edge.before().<EntityType>map(Edge::type).orElse(type);
                };
        return differing(
                type,
                change.oldValues().map(row -> comparable(old, row, type)).orElse(null),
                change.newValues().map(row -> comparable(type, row, type)).orElse(null));
    }

    /** The fields in which two versions differ. A version is null if the row does not exist. */
    static Map<Field, Part> differing(
            EntityType type,
            @Nullable Map<Integer, Object> before,
            @Nullable Map<Integer, Object> after) {
        var fields = new LinkedHashMap<Field, Part>();
        fields.put(Field.ENTITY, new Part(Optional.empty(), row -> row != null));
        if (OpenRow.isOpen(type)) {
            Stream.concat(Stream.ofNullable(after), Stream.ofNullable(before))
                    .forEach(row -> addOpen(fields, OpenRow.of(row), type instanceof NodeType));
        } else {
            // Numbers outlast renames.
            for (Property each : type.properties()) {
                fields.put(
                        new Field(Kind.PROPERTY, each.name()),
                        new Part(
                                Optional.of(each.name()),
                                row -> row == null ? null : row.get(each.number())));
            }
        }
        fields.values().removeIf(part -> Objects.equals(part.apply(before), part.apply(after)));
        return fields;
    }

    private static void addOpen(Map<Field, Part> fields, OpenRow version, boolean isNode) {
        for (String label : isNode ? version.labels() : List.<String>of()) {
            fields.put(
                    new Field(Kind.LABEL, label),
                    new Part(
                            Optional.empty(),
                            row -> row != null && OpenRow.of(row).labels().contains(label)));
        }
        for (String name : version.properties().keySet()) {
            fields.put(
                    new Field(Kind.PROPERTY, name),
                    new Part(Optional.of(name), row -> OpenMerge.properties(row).get(name)));
        }
    }
}
