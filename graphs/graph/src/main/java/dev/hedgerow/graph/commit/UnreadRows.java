package dev.hedgerow.graph.commit;

import dev.hedgerow.schema.NodeType;
import java.util.HashSet;
import java.util.Set;

/**
 * The invalid rows of a load whose key is unknown, such as a record with too many fields. Such a
 * row can be the node or the relationship that another row needs, so the load does not report that
 * as missing.
 */
public final class UnreadRows {
    private final Set<Integer> nodeTypes = new HashSet<>();
    private boolean hasAnyNode;
    private boolean isEmpty = true;

    /** Adds a row, without making any node uncertain. */
    public void add() {
        isEmpty = false;
    }

    public void add(NodeType type) {
        add();
        nodeTypes.add(type.number());
    }

    /** Adds a row that can be a node of any type. */
    public void addAnyNode() {
        add();
        hasAnyNode = true;
    }

    public boolean isEmpty() {
        return isEmpty;
    }

    public boolean canHave(NodeType type) {
        return hasAnyNode || nodeTypes.contains(type.number());
    }
}
