package dev.hedgerow.columns.open;

import dev.hedgerow.graph.ChangeColumns.States;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import java.util.Map;

/**
 * Compares rows in two versions of the node table, or of the relationship table. Confined to one
 * thread.
 */
final class TableComparison {
    private final boolean ofNodes;
    private final OpenTable old;
    private final OpenTable now;
    private final OpenTable.Identities oldIdentities;
    private final OpenTable.Identities newIdentities;
    private final ChangedProperties properties;

    TableComparison(OpenTables before, OpenTables after, boolean ofNodes) {
        this.ofNodes = ofNodes;
        old = before.table(ofNodes);
        now = after.table(ofNodes);
        oldIdentities = new OpenTable.Identities(old);
        newIdentities = new OpenTable.Identities(now);
        properties = new ChangedProperties(old.properties(), now.properties());
    }

    /** The values of an entity, given its row in each version. A row need not exist. */
    States states(int oldRow, int newRow) {
        return new States(
                old.exists(oldRow)
                        ? values(old, oldRow, oldIdentities, properties.before(oldRow))
                        : null,
                now.exists(newRow)
                        ? values(now, newRow, newIdentities, properties.after(newRow))
                        : null);
    }

    private Map<Integer, Object> values(
            OpenTable table, int row, OpenTable.Identities identities, OpenValues.ByName view) {
        return new OpenRow(table.id(row), table.labelList(row), identities.of(row), view)
                .values(ofNodes);
    }
}
