package dev.hedgerow.columns.read;

import dev.hedgerow.columns.table.NodeTable;
import dev.hedgerow.cypher.GraphData.NodeCursor;
import dev.hedgerow.cypher.GraphData.NodeLookup;
import dev.hedgerow.cypher.GraphData.NodeSet;
import dev.hedgerow.schema.Property;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of some types.
 *
 * @param selected whether the type at each place of {@code tables} belongs to it
 */
record SelectedNodes(List<NodeTable> tables, boolean[] selected) implements NodeSet {
    @Override
    public boolean contains(long node) {
        return selected[TablesGraph.place(node)];
    }

    @Override
    public long size() {
        long size = 0;
        for (int i = 0; i < selected.length; i++) {
            size += selected[i] ? tables.get(i).rows().count() : 0;
        }
        return size;
    }

    @Override
    public NodeCursor scan() {
        return new NodeCursor() {
            private final int[] count = new int[1];
            private int type;
            private int row;

            @Override
            public int next(long[] nodes) {
                while (type < selected.length) {
                    if (selected[type]) {
                        row =
                                tables.get(type)
                                        .rows()
                                        .scan(row, nodes, TablesGraph.base(type), count);
                        if (row < 0) {
                            row = 0;
                            type++;
                        }
                        if (count[0] > 0) {
                            return count[0];
                        }
                    } else {
                        type++;
                    }
                }
                return 0;
            }
        };
    }

    /** Finds nodes by their keys, if all types have the same names in their keys. */
    @Override
    public @Nullable NodeLookup lookup(Set<String> properties) {
        Set<String> key = null;
        for (int i = 0; i < selected.length; i++) {
            if (selected[i]) {
                Set<String> names = key(tables.get(i));
                boolean covered = !names.isEmpty() && properties.containsAll(names);
                if (!covered || (key != null && !key.equals(names))) {
                    return null;
                }
                key = names;
            }
        }
        return key == null ? null : new KeySeek(key);
    }

    private static Set<String> key(NodeTable table) {
        return table.type().key().stream()
                .map(Property::name)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private final class KeySeek implements NodeLookup {
        private final Set<String> properties;

        KeySeek(Set<String> properties) {
            this.properties = properties;
        }

        @Override
        public Set<String> properties() {
            return properties;
        }

        @Override
        public double expected() {
            return 1;
        }

        @Override
        public long[] find(Map<String, Object> values) {
            var found = new long[selected.length];
            int count = 0;
            for (int i = 0; i < selected.length; i++) {
                if (selected[i]) {
                    List<Object> key = KeyValues.of(tables.get(i).type().key(), values);
                    int row = key.isEmpty() ? -1 : tables.get(i).find(key);
                    if (row >= 0) {
                        found[count++] = TablesGraph.base(i) | row;
                    }
                }
            }
            return java.util.Arrays.copyOf(found, count);
        }
    }
}
