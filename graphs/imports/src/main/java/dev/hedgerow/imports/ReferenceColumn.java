package dev.hedgerow.imports;

import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A column whose values name nodes, according to the description of a relationship type.
 *
 * @param property the property of {@code target} whose values the column has
 */
public record ReferenceColumn(String column, NodeType target, String property) {
    /** The columns of a node's table that this type stands for; several for a composite key. */
    public static List<ReferenceColumn> ofReference(EdgeType edge) {
        return ColumnNames.columnOf(edge.description())
                .map(text -> of(text, edge.to()))
                .orElse(List.of());
    }

    /** The columns of both endpoints in a table of relationships. */
    public static List<ReferenceColumn> ofEnds(EdgeType edge) {
        List<String> described = ColumnNames.endsOf(edge.description());
        List<String> ends = described.isEmpty() ? List.of("from", "to") : described;
        return Stream.concat(
                        of(ends.getFirst(), edge.from()).stream(),
                        of(ends.getLast(), edge.to()).stream())
                .toList();
    }

    private static List<ReferenceColumn> of(String described, NodeType target) {
        List<String> parts = ColumnNames.partsOf(described);
        if (parts.size() > 1) {
            return List.of(new ReferenceColumn(parts.getFirst(), target, parts.getLast()));
        }
        List<Property> key = target.key();
        String[] columns = parts.getFirst().split("\\+", key.size());
        return IntStream.range(0, Math.min(columns.length, key.size()))
                .mapToObj(i -> new ReferenceColumn(columns[i], target, key.get(i).name()))
                .toList();
    }
}
