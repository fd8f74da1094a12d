package dev.hedgerow.columns.tck;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.EntitySet;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.GraphData.NodeSet;
import dev.hedgerow.cypher.GraphData.RelationshipSet;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.kernel.ResourceAccount;
import java.util.HashMap;
import java.util.Map;

/** Translates the properties that a scenario seeks to those of the stored graph. */
record NamedSet(EntitySet stored, ScenarioSchema schema) implements NodeSet, RelationshipSet {
    @Override
    public boolean contains(long entity) {
        return stored.contains(entity);
    }

    @Override
    public long size() {
        return stored.size();
    }

    @Override
    public Cursor scan() {
        return stored.scan();
    }

    @Override
    public Cursor seek(Map<String, ValueRange> ranges, ResourceAccount account) {
        var renamed = new HashMap<String, ValueRange>();
        ranges.forEach((name, range) -> renamed.put(schema.property(name), range));
        return stored.seek(renamed, account);
    }

    @Override
    public Cursor identified(String elementId) {
        return stored.identified(elementId);
    }

    @Override
    public boolean leadsOnlyTo(NodeSet nodes, Direction direction) {
        return ((RelationshipSet) stored).leadsOnlyTo(nodes, direction);
    }

    @Override
    public NeighbourCursor neighbours(Direction direction) {
        return ((RelationshipSet) stored).neighbours(direction);
    }
}
