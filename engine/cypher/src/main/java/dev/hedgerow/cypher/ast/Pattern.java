package dev.hedgerow.cypher.ast;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.Direction;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A path pattern: nodes with a relationship between each two of them.
 *
 * @param path the variable for the path
 * @param relationships one fewer than nodes
 * @param where a predicate that holds before the selector chooses among the paths
 */
public record Pattern(
        @Nullable String path,
        List<NodePattern> nodes,
        List<RelationshipPattern> relationships,
        Selector selector,
        Mode mode,
        @Nullable Expression where,
        Position position) {
    public Pattern {
        nodes = List.copyOf(nodes);
        relationships = List.copyOf(relationships);
    }

    /** What a path may repeat (path modes: ISO/IEC 39075, GQL, section 16.6). */
    public enum Mode {
        /** Anything, as in {@code MATCH REPEATABLE ELEMENTS}. */
        WALK,
        /** Nodes; no relationship occurs twice in the whole {@code MATCH}. */
        TRAIL,
        /** Nothing. */
        ACYCLIC,
        /**
         * Not a mode of GQL, but the hops of {@code .gq}: one match for each pair of nodes whose
         * shortest distance is within the bounds. Only a loop leads back to the start. The pattern
         * has one relationship with a length, and names neither it nor the path.
         */
        DISTANCE
    }

    public Pattern withPath(@Nullable String name) {
        return new Pattern(name, nodes, relationships, selector, mode, where, position);
    }

    public Pattern withSelector(Selector other) {
        return new Pattern(path, nodes, relationships, other, mode, where, position);
    }

    /** The pattern with one more predicate. */
    public Pattern and(Expression predicate) {
        Expression both =
                where == null
                        ? predicate
                        : new Expression.BinaryOperation(
                                BinaryOperator.AND, where, predicate, position);
        return new Pattern(path, nodes, relationships, selector, mode, both, position);
    }

    public boolean isSelected() {
        return selector.kind() != Selector.Kind.ALL;
    }

    /** Whether it has exactly one relationship pattern, which repeats no group. */
    public boolean isSimple() {
        return relationships.size() == 1 && relationships.getFirst().group() == null;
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
            Position position) {
        /** What a quantified path pattern repeats; null for other patterns. */
        public @Nullable Pattern group() {
            return length == null ? null : length.group();
        }

        /** Its own variable, and those of its group. */
        public Stream<String> variables() {
            Pattern group = group();
            return group == null
                    ? Stream.of(variable)
                    : Stream.concat(Stream.of(variable), group.variables());
        }
    }

    /**
     * How often a relationship or group is repeated; both bounds are included.
     *
     * @param group of a quantified path pattern like {@code ((a)-->(b))+}; the variable of the
     *     relationship pattern then has the relationships of all repetitions
     */
    public record Length(int min, int max, @Nullable Pattern group) {
        public Length(int min, int max) {
            this(min, max, null);
        }
    }

    /**
     * Which of the matching paths between two nodes are returned.
     *
     * @param count paths or groups of paths with equal length, from 1
     * @param isFunction whether it is {@code shortestPath(…)} or {@code allShortestPaths(…)}, which
     *     choose among the paths that satisfy the {@code WHERE} of their clause
     * @param parameter replaces the count when the query runs
     */
    public record Selector(
            Kind kind, int count, boolean isFunction, Expression.@Nullable Parameter parameter) {
        public static final Selector ALL = new Selector(Kind.ALL, 1, false, null);

        private static final int COUNT_MAX = 10_000;

        /** A selector with a count that the query or a parameter gives. */
        public static Selector of(Kind kind, @Nullable Object count, Position position) {
            if (!(count instanceof Long number) || number < 1 || number > COUNT_MAX) {
                throw CypherError.NUMBER_OUT_OF_RANGE.at(
                        position,
                        "The number of paths must be an integer from 1 to %,d."
                                .formatted(COUNT_MAX));
            }
            return new Selector(kind, number.intValue(), false, null);
        }

        /** The selector with the value of its parameter. */
        public Selector bind(Map<String, @Nullable Object> parameters) {
            return parameter == null
                    ? this
                    : of(kind, parameters.get(parameter.name()), parameter.position());
        }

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
                        relationships.stream().flatMap(RelationshipPattern::variables));
        return path == null ? elements : Stream.concat(Stream.of(path), elements);
    }
}
