package dev.hedgerow.columns.read;

import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.columns.table.NodeTable;
import dev.hedgerow.cypher.GraphData.NodeSet;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.schema.Property;
import java.util.List;
import java.util.Set;

/** The nodes of some types. */
final class SelectedNodes extends SelectedEntities implements NodeSet {
    private final GraphTables tables;

    SelectedNodes(GraphTables tables, boolean[] selected) {
        super(tables.nodes(), selected);
        this.tables = tables;
    }

    @Override
    public Cursor numbered(long id) {
        return Cursor.of(NumericIds.nodes(tables, id).filter(this::contains).toArray());
    }

    /** Nodes of different types can have the same key. */
    @Override
    public boolean isKey(Set<String> properties) {
        List<Property> key =
                members.size() == 1 ? members.getFirst().table().type().key() : List.of();
        return !key.isEmpty() && key.stream().allMatch(each -> properties.contains(each.name()));
    }

    @Override
    public Cursor identified(String elementId) {
        for (TableAccess member : members) {
            var table = (NodeTable) member.table();
            EntityKey.NodeKey key = ElementIds.node(table.type(), elementId);
            int row = key == null ? -1 : table.find(key.key());
            if (row >= 0) {
                return Cursor.of(member.base() | row);
            }
        }
        return Cursor.EMPTY;
    }
}
