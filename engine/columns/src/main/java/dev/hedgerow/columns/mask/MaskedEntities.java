package dev.hedgerow.columns.mask;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.EntitySet;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.GraphData.NodeSet;
import dev.hedgerow.cypher.GraphData.RelationshipSet;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.kernel.ResourceAccount;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Entities without the access paths of their hidden properties. An index or a zone map would reveal
 * values by the order and the number of the rows that it finds.
 */
abstract class MaskedEntities<S extends EntitySet> implements EntitySet {
    final S all;
    final Set<String> hidden;

    private MaskedEntities(S all, Set<String> hidden) {
        this.all = all;
        this.hidden = hidden;
    }

    @Override
    public Cursor seek(Map<String, ValueRange> ranges, ResourceAccount account) {
        if (Collections.disjoint(hidden, ranges.keySet())) {
            return all.seek(ranges, account);
        }
        var visible = new LinkedHashMap<>(ranges);
        visible.keySet().removeAll(hidden);
        return visible.isEmpty() ? all.scan() : all.seek(visible, account);
    }

    @Override
    public boolean isIndexed(String property) {
        return !hidden.contains(property) && all.isIndexed(property);
    }

    @Override
    public boolean isOrdered(String property) {
        return !hidden.contains(property) && all.isOrdered(property);
    }

    @Override
    public @Nullable Cursor ordered(
            String property, ValueRange range, boolean descending, ResourceAccount account) {
        return hidden.contains(property) ? null : all.ordered(property, range, descending, account);
    }

    @Override
    public boolean contains(long entity) {
        return all.contains(entity);
    }

    @Override
    public long size() {
        return all.size();
    }

    @Override
    public Cursor scan() {
        return all.scan();
    }

    @Override
    public Cursor identified(String elementId) {
        return all.identified(elementId);
    }

    @Override
    public Cursor numbered(long id) {
        return all.numbered(id);
    }

    @Override
    public long[] sample(int count) {
        return all.sample(count);
    }

    static final class Nodes extends MaskedEntities<NodeSet> implements NodeSet {
        Nodes(NodeSet all, Set<String> hidden) {
            super(all, hidden);
        }

        @Override
        public boolean isKey(Set<String> properties) {
            var visible = new HashSet<>(properties);
            visible.removeAll(hidden);
            return all.isKey(visible);
        }
    }

    static final class Relationships extends MaskedEntities<RelationshipSet>
            implements RelationshipSet {
        Relationships(RelationshipSet all, Set<String> hidden) {
            super(all, hidden);
        }

        /** Unwraps a masked set, because the tables have fast paths for their own node sets. */
        private static NodeSet whole(NodeSet nodes) {
            return nodes instanceof Nodes masked ? masked.all : nodes;
        }

        @Override
        public long size(NodeSet sources, NodeSet targets) {
            return all.size(whole(sources), whole(targets));
        }

        @Override
        public boolean leadsOnlyTo(NodeSet nodes, Direction direction) {
            return all.leadsOnlyTo(whole(nodes), direction);
        }

        @Override
        public NeighbourCursor neighbours(Direction direction, NodeSet others) {
            return all.neighbours(direction, whole(others));
        }

        @Override
        public NeighbourCursor neighbours(Direction direction) {
            return all.neighbours(direction);
        }

        @Override
        public long loops(long node) {
            return all.loops(node);
        }
    }
}
