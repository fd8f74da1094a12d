package dev.hedgerow.cypher.ast;

import dev.hedgerow.cypher.Direction;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A path pattern: nodes with a relationship between each two of them.
 *
 * @param path the variable for the path
 * @param relationships one fewer than nodes
 */
public record Pattern(
        @Nullable String path,
        List<NodePattern> nodes,
        List<RelationshipPattern> relationships,
        Selector selector,
        Position position) {
    public Pattern {
        nodes = List.copyOf(nodes);
        relationships = List.copyOf(relationships);
    }

    /**
     * A node.
     *
     * @param variable begins with a space when the query does not name the node
     * @param properties a map or parameter
     */
    public record NodePattern(
            String variable,
            @Nullable LabelExpression labels,
            @Nullable Expression properties,
            @Nullable Expression where,
            Position position) {}

    /**
     * A relationship, or a path of relationships when it has a length.
     *
     * @param variable begins with a space when the query does not name the relationship
     * @param properties a map or parameter
     */
    public record RelationshipPattern(
            String variable,
            @Nullable LabelExpression types,
            @Nullable Expression properties,
            @Nullable Expression where,
            Direction direction,
            @Nullable Length length,
            Position position) {}

    /** How many relationships a path has; both bounds are included. */
    public record Length(int min, int max) {}

    /**
     * Which of the matching paths between two nodes are returned.
     *
     * @param count paths or groups of paths with equal length, from 1
     */
    public record Selector(Kind kind, int count) {
        public static final Selector ALL = new Selector(Kind.ALL, 1);

        /** What is counted. */
        public enum Kind {
            ALL,
            SHORTEST,
            SHORTEST_GROUPS
        }
    }

    /** All variables that the pattern binds or uses, in their order. */
    public Stream<String> variables() {
        Stream<String> elements =
                Stream.concat(
                        nodes.stream().map(NodePattern::variable),
                        relationships.stream().map(RelationshipPattern::variable));
        return path == null ? elements : Stream.concat(Stream.of(path), elements);
    }
}
