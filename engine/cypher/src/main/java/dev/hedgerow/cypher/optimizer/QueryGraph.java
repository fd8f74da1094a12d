package dev.hedgerow.cypher.optimizer;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.ast.Clause.Match;
import dev.hedgerow.cypher.ast.ComparisonOperator;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.Comparison;
import dev.hedgerow.cypher.ast.Expression.LabelPredicate;
import dev.hedgerow.cypher.ast.Expression.MapLiteral;
import dev.hedgerow.cypher.ast.Expression.PropertyAccess;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Pattern.NodePattern;
import dev.hedgerow.cypher.ast.Pattern.RelationshipPattern;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.value.Budget;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The query graph of consecutive {@code MATCH} clauses: the nodes and relationships of all their
 * patterns, with the conjuncts of all their predicates.
 */
public final class QueryGraph {
    private final Map<String, @Nullable LabelExpression> nodes = new LinkedHashMap<>();
    private final List<Link> links = new ArrayList<>();
    private final Map<String, Link> relationships = new HashMap<>();
    private final List<Pattern> patterns = new ArrayList<>();
    private final Set<String> introduced = new HashSet<>();
    private final List<Conjunct> conjuncts = new ArrayList<>();
    private final Predicate<String> isOuter;

    /**
     * A condition that every match satisfies.
     *
     * @param mentions the introduced variables that it names
     * @param isSelfContained whether its value depends on nothing but introduced variables
     */
    public record Conjunct(Expression expression, Set<String> mentions, boolean isSelfContained) {}

    /**
     * A relationship between two nodes of the pattern.
     *
     * @param clause relationships are unique only among those of one clause
     */
    public record Link(
            RelationshipPattern relationship,
            String left,
            String right,
            Pattern pattern,
            int clause) {
        public boolean isSelected() {
            return pattern.isSelected();
        }

        public String variable() {
            return relationship.variable();
        }

        /** Whether it is one relationship, without a selector. */
        public boolean isSingle() {
            return relationship.length() == null && !isSelected();
        }

        /** The direction in which it leaves one of its nodes. */
        public Direction leaving(String node) {
            return node.equals(left)
                    ? relationship.direction()
                    : relationship.direction().reversed();
        }

        /** The node at the other end. */
        public String opposite(String node) {
            return node.equals(left) ? right : left;
        }

        /** Whether both links could match the same relationship, and must not. */
        public boolean excludes(Link other) {
            boolean disjoint =
                    relationship.group() == null
                            && other.relationship.group() == null
                            && relationship.types() instanceof LabelExpression.Name(String name, _)
                            && other.relationship.types()
                                    instanceof LabelExpression.Name(String second, _)
                            && !name.equals(second);
            return clause == other.clause && !disjoint && pattern.mode() != Pattern.Mode.WALK;
        }

        /**
         * The other variables that the conditions of a path read, so that it must wait for them.
         */
        Set<String> needs(Set<String> introduced) {
            var names = new HashSet<String>();
            if (relationship.where() != null) {
                names.addAll(ReferencedVariables.among(relationship.where(), introduced));
            }
            if (isSelected() && pattern.where() != null) {
                names.addAll(ReferencedVariables.among(pattern.where(), introduced));
                names.remove(pattern.path());
            }
            Pattern group = relationship.group();
            if (group != null) {
                names.addAll(ReferencedVariables.of(group));
            }
            relationship.variables().forEach(names::remove);
            if (relationship.properties() != null) {
                names.addAll(ReferencedVariables.among(relationship.properties(), introduced));
            }
            return names;
        }

        /** The conditions of a selected pattern with a single relationship, as filters. */
        public List<Expression> predicates() {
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

    /**
     * @param isOuter whether a variable has a value before the first clause
     */
    public QueryGraph(List<Match> clauses, Predicate<String> isOuter, Budget budget) {
        this.isOuter = isOuter;
        for (Match clause : clauses) {
            clause.patterns().stream()
                    .flatMap(Pattern::variables)
                    .filter(isOuter.negate())
                    .forEach(introduced::add);
        }
        var seen = new HashSet<Expression>();
        for (int number = 0; number < clauses.size(); number++) {
            Match clause = clauses.get(number);
            var where = new ArrayList<>(PathPredicates.conjuncts(clause.where()));
            var conditions = new ArrayList<Expression>();
            for (Pattern pattern : clause.patterns()) {
                budget.batch(pattern.nodes().size());
                add(
                        PathPredicates.absorb(pattern, clause.patterns(), where, introduced),
                        number,
                        conditions);
            }
            conditions.addAll(where);
            conditions.stream()
                    .flatMap(each -> PathPredicates.conjuncts(each).stream())
                    .filter(each -> !absorbsLabels(each))
                    .filter(each ->
                            seen.add(each)
                                    || ReferencedVariables.of(each)
                                            .contains(ReferencedVariables.RANDOM))
                    .forEach(each -> conjuncts.add(conjunct(each)));
        }
    }

    /** A condition with the variables that it names. */
    public Conjunct conjunct(Expression condition) {
        return new Conjunct(
                condition,
                ReferencedVariables.among(condition, introduced),
                introduced.containsAll(ReferencedVariables.of(condition)));
    }

    /** Whether a condition has a value for every row. */
    public boolean cannotFail(Expression condition) {
        return TotalPredicates.test(
                condition, name -> nodes.containsKey(name) || relationships.containsKey(name));
    }

    private void add(Pattern pattern, int clause, List<Expression> conditions) {
        patterns.add(pattern);
        for (NodePattern node : pattern.nodes()) {
            LabelExpression labels = nodes.get(node.variable());
            if (labels == null) {
                labels = node.labels();
            } else if (node.labels() != null && !labels.equals(node.labels())) {
                labels = new LabelExpression.And(List.of(labels, node.labels()));
            }
            nodes.put(node.variable(), labels);
            conditions.addAll(conditions(node.variable(), node.properties(), node.where()));
        }
        if (pattern.where() != null && !pattern.isSelected()) {
            conditions.add(pattern.where());
        }
        for (int i = 0; i < pattern.relationships().size(); i++) {
            RelationshipPattern relationship = pattern.relationships().get(i);
            String left = pattern.nodes().get(i).variable();
            String right = pattern.nodes().get(i + 1).variable();
            var link = new Link(relationship, left, right, pattern, clause);
            links.add(link);
            if (link.isSingle()) {
                relationships.put(link.variable(), link);
                conditions.addAll(
                        conditions(
                                link.variable(), relationship.properties(), relationship.where()));
            }
        }
    }

    /** Moves a predicate like {@code n:Person} into the pattern, where it narrows scans. */
    private boolean absorbsLabels(Expression condition) {
        if (condition instanceof LabelPredicate(Variable(String name, _), LabelExpression more, _)
                && nodes.containsKey(name)
                && introduced.contains(name)) {
            LabelExpression labels = nodes.get(name);
            nodes.put(name, labels == null ? more : new LabelExpression.And(List.of(labels, more)));
            return true;
        }
        return false;
    }

    /** The conditions that a map of properties and an inner WHERE stand for. */
    public static List<Expression> conditions(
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
    public Map<String, @Nullable LabelExpression> nodes() {
        return nodes;
    }

    public List<Link> links() {
        return links;
    }

    /** The {@linkplain Link#isSingle single} link with a variable, or null. */
    public @Nullable Link relationship(String variable) {
        return relationships.get(variable);
    }

    public List<Pattern> patterns() {
        return patterns;
    }

    /** The variables that have no value before the first clause. */
    public Set<String> introduced() {
        return introduced;
    }

    boolean isOuter(String variable) {
        return isOuter.test(variable);
    }

    /** In the order of the query's text. */
    public List<Conjunct> conjuncts() {
        return conjuncts;
    }
}
