package dev.hedgerow.columns.read;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.EntitySet.Cursor;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.GraphData.RelationshipSet;
import dev.hedgerow.graph.EntityKey.EdgeKey;
import dev.hedgerow.graph.EntityKey.NodeKey;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The values of {@code elementId()}: {@code Person[7]} and {@code Person:KNOWS:Person[7]->[8]}. A
 * backslash escapes itself, {@code ]}, and the commas in the values of a composite key, so that
 * different entities have different ids and an id can be sought.
 */
public final class ElementIds {
    private ElementIds() {}

    public static String of(NodeKey node) {
        return node.type() + text(node.key());
    }

    public static String of(EdgeType type, EdgeKey edge) {
        return type.qualifiedName()
                + text(edge.from())
                + "->"
                + text(edge.to())
                + (edge.key().isEmpty() ? "" : text(edge.key()));
    }

    private static String text(List<Object> key) {
        var text = new StringBuilder("[");
        for (int i = 0; i < key.size(); i++) {
            String value = key.get(i).toString().replace("\\", "\\\\").replace("]", "\\]");
            text.append(i == 0 ? "" : ", ")
                    .append(key.size() == 1 ? value : value.replace(",", "\\,"));
        }
        return text.append(']').toString();
    }

    /** The key of the node of a type that has an id, or null. */
    public static @Nullable NodeKey node(NodeType type, String id) {
        return id.startsWith(type.name())
                ? new Parser(id, type.name().length()).key(type, "[")
                : null;
    }

    /** The key of the relationship of a type that has an id, or null. */
    public static @Nullable EdgeKey edge(EdgeType type, String id) {
        var parser = new Parser(id, type.qualifiedName().length());
        NodeKey from = id.startsWith(type.qualifiedName()) ? parser.key(type.from(), "[") : null;
        NodeKey to = from == null ? null : parser.key(type.to(), "->[");
        if (from == null || to == null) {
            return null;
        }
        NodeKey own =
                type.key().isEmpty() && !type.isMulti() ? NodeKey.of("") : parser.key(type, "[");
        return own == null ? null : new EdgeKey(type.name(), from.key(), to.key(), own.key());
    }

    /**
     * The relationships between the two nodes that an id names, which include the one with the id.
     *
     * @param find gives the number of a node, or {@link GraphData#NONE}
     */
    public static Cursor relationships(
            Schema schema, String id, RelationshipSet among, ToLongFunction<NodeKey> find) {
        for (EdgeType type : schema.edges()) {
            String name = type.qualifiedName();
            var parser = new Parser(id, name.length());
            NodeKey from = id.startsWith(name) ? parser.key(type.from(), "[") : null;
            NodeKey to = from == null ? null : parser.key(type.to(), "->[");
            if (from != null && to != null) {
                return between(among, find.applyAsLong(from), find.applyAsLong(to));
            }
        }
        return Cursor.EMPTY;
    }

    private static Cursor between(RelationshipSet among, long source, long target) {
        if (source == GraphData.NONE || target == GraphData.NONE) {
            return Cursor.EMPTY;
        }
        NeighbourCursor leaving = among.neighbours(Direction.OUTGOING);
        NeighbourCursor entering = among.neighbours(Direction.INCOMING);
        boolean forwards = leaving.estimatedDegree(source) <= entering.estimatedDegree(target);
        NeighbourCursor neighbours = forwards ? leaving : entering;
        long other = forwards ? target : source;
        neighbours.open(forwards ? source : target);
        return relationships -> {
            var nodes = new long[relationships.length];
            int kept = 0;
            int count = 1;
            while (kept == 0 && count > 0) {
                count = neighbours.next(relationships, nodes, 0);
                for (int i = 0; i < count; i++) {
                    if (nodes[i] == other) {
                        relationships[kept++] = relationships[i];
                    }
                }
            }
            return kept;
        };
    }

    /** Reads the keys of an id from left to right. */
    private static final class Parser {
        private final String id;
        private int at;

        Parser(String id, int at) {
            this.id = id;
            this.at = at;
        }

        @Nullable NodeKey key(EntityType type, String opening) {
            int size = Math.max(1, type.key().size());
            var key = new ArrayList<Object>(size);
            for (int i = 0; i < size; i++) {
                String text =
                        skip(i == 0 ? opening : " ") ? until(i == size - 1 ? ']' : ',') : null;
                if (text != null && type.key().isEmpty()) {
                    key.add(text);
                } else if (text != null
                        && Values.typed(type.key().get(i), text, "")
                                instanceof Values.Typed(Object value)
                        && value != null) {
                    key.add(value);
                } else {
                    return null;
                }
            }
            return new NodeKey(type.name(), key);
        }

        private boolean skip(String expected) {
            at += expected.length();
            return id.startsWith(expected, at - expected.length());
        }

        private @Nullable String until(char end) {
            var text = new StringBuilder();
            while (at < id.length()) {
                char next = id.charAt(at++);
                if (next == end) {
                    return text.toString();
                }
                text.append(next == '\\' && at < id.length() ? id.charAt(at++) : next);
            }
            return null;
        }
    }
}
