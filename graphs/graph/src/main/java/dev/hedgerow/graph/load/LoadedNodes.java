package dev.hedgerow.graph.load;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.Change;
import dev.hedgerow.schema.EntityType;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;

/**
 * The nodes of a bulk load or large merge, sorted by type and key, to be read together with its
 * relationships.
 */
final class LoadedNodes implements AutoCloseable {
    private static final byte THERE = 0;
    private static final byte NEW = 1;
    private static final byte GONE = 2;

    private final SortedRecords records;

    public LoadedNodes(Path folder) {
        records = new SortedRecords(folder);
    }

    /**
     * A node that is new, stays or is deleted.
     *
     * @param key within its type, encoded
     * @param value its state and its source location
     */
    record NodeState(byte[] key, byte[] value) {
        /** Follows the last node. */
        static final NodeState END = new NodeState(new byte[] {(byte) 0xff}, new byte[1]);

        /** Whether the load inserts the node. */
        boolean isNew() {
            return value[0] == NEW;
        }

        /** Whether the load deletes the node. */
        boolean isGone() {
            return value[0] == GONE;
        }

        byte[] location() {
            return Arrays.copyOfRange(value, 1, value.length);
        }

        boolean isBefore(byte[] other) {
            return Arrays.compareUnsigned(key, other) < 0;
        }

        boolean is(byte[] other) {
            return Arrays.equals(key, other);
        }
    }

    /** Adds a node. Types, and keys within a type, must ascend. */
    public void add(LoadedRow node, Change.Kind kind) {
        byte[] text = node.encodedLocation();
        var value = new byte[1 + text.length];
        value[0] =
                switch (kind) {
                    case INSERTED -> NEW;
                    case UPDATED -> THERE;
                    case DELETED -> GONE;
                };
        System.arraycopy(text, 0, value, 1, text.length);
        records.add(node.type().type(), node.ownKey(), value);
    }

    Iterator<NodeState> of(EntityType type) {
        Iterator<KeyedBytes> nodes = records.of(type);
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return nodes.hasNext();
            }

            @Override
            public NodeState next() {
                KeyedBytes next = nodes.next();
                return new NodeState(next.key(), next.value());
            }
        };
    }

    @Override
    public void close() {
        records.close();
    }
}
