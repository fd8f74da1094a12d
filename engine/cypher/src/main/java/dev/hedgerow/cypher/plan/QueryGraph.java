package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.ast.ComparisonOperator;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.Comparison;
import dev.hedgerow.cypher.ast.Expression.MapLiteral;
import dev.hedgerow.cypher.ast.Expression.PropertyAccess;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Pattern.NodePattern;
import dev.hedgerow.cypher.ast.Pattern.RelationshipPattern;
import dev.hedgerow.cypher.ast.Position;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Query graph of a {@code MATCH}: the nodes and relationships of all its patterns, with their
 * conditions.
 */
final class QueryGraph {
    private final Map<String, @Nullable LabelExpression> nodes = new LinkedHashMap<>();
    private final List<Link> links = new ArrayList<>();
    private final Map<String, Integer> degrees = new HashMap<>();
    private final List<Expression> conditions = new ArrayList<>();

    /** A relationship between two nodes of the pattern. */
    record Link(RelationshipPattern relationship, String left, String right, Pattern pattern) {
        boolean isSelected() {
            return pattern.isSelected();
        }

        /**
         * The other variables that the conditions of a path read, so that it must wait for them.
         */
        Set<String> needs(Set<String> introduced) {
            var names = new HashSet<String>();
            if (relationship.where() != null) {
                names.addAll(PendingPredicates.variables(relationship.where(), introduced));
            }
            if (isSelected() && pattern.where() != null) {
                names.addAll(PendingPredicates.variables(pattern.where(), introduced));
                names.remove(pattern.path());
            }
            Pattern group = relationship.group();
            if (group != null) {
                names.addAll(ReferencedVariables.of(group));
            }
            relationship.variables().forEach(names::remove);
            if (relationship.properties() != null) {
                names.addAll(PendingPredicates.variables(relationship.properties(), introduced));
            }
            return names;
        }

        /** The conditions of a selected pattern with a single relationship, as filters. */
        List<Expression> predicates() {
            var all =
                    new ArrayList<>(
                            QueryGraph.conditions(
                                    relationship.variable(),
                                    relationship.properties(),
                                    relationship.where()));
            all.addAll(PathPredicates.conjuncts(pattern.where()));
            return all;
        }
    }

    QueryGraph(List<Pattern> patterns) {
        for (Pattern pattern : patterns) {
            pattern.nodes().forEach(this::add);
            if (pattern.where() != null && !pattern.isSelected()) {
                conditions.add(pattern.where());
            }
            for (int i = 0; i < pattern.relationships().size(); i++) {
                RelationshipPattern relationship = pattern.relationships().get(i);
                String left = pattern.nodes().get(i).variable();
                String right = pattern.nodes().get(i + 1).variable();
                links.add(new Link(relationship, left, right, pattern));
                degrees.merge(left, 1, Integer::sum);
                degrees.merge(right, 1, Integer::sum);
                if (relationship.length() == null && !pattern.isSelected()) {
                    conditions.addAll(
                            conditions(
                                    relationship.variable(),
                                    relationship.properties(),
                                    relationship.where()));
                }
            }
        }
    }

    private void add(NodePattern node) {
        LabelExpression labels = nodes.get(node.variable());
        if (labels == null) {
            labels = node.labels();
        } else if (node.labels() != null) {
            labels = new LabelExpression.And(List.of(labels, node.labels()));
        }
        nodes.put(node.variable(), labels);
        conditions.addAll(conditions(node.variable(), node.properties(), node.where()));
    }

    /** The conditions that a map of properties and an inner WHERE stand for. */
    static List<Expression> conditions(
            String variable, @Nullable Expression properties, @Nullable Expression where) {
        var conditions = new ArrayList<Expression>();
        if (properties instanceof MapLiteral map) {
            var entity = new Variable(variable, Position.START);
            map.entries()
                    .forEach((name, value) ->
                            conditions.add(
                                    new Comparison(
                                            List.of(
                                                    new PropertyAccess(
                                                            entity, name, Position.START),
                                                    value),
                                            List.of(ComparisonOperator.EQUAL),
                                            Position.START)));
        }
        if (where != null) {
            conditions.add(where);
        }
        return conditions;
    }

    /** The nodes by their variables, with the condition on their labels. */
    Map<String, @Nullable LabelExpression> nodes() {
        return nodes;
    }

    /** How many relationships of the pattern a node has. */
    int degree(String node) {
        return degrees.getOrDefault(node, 0);
    }

    List<Link> links() {
        return links;
    }

    List<Expression> conditions() {
        return conditions;
    }
}
