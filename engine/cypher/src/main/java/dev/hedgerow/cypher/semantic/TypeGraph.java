package dev.hedgerow.cypher.semantic;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.GraphVocabulary.DeclaredType;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.ast.Pattern.Length;
import dev.hedgerow.cypher.semantic.Shape.Entity;
import dev.hedgerow.cypher.value.Budget;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A schema as a graph of its node and relationship types. It reads only the types that a query
 * needs.
 */
final class TypeGraph {
    /** A larger lower bound of a length counts as this one. */
    private static final int LENGTH_MAX = 16;

    private final GraphVocabulary vocabulary;
    private final Budget budget;
    private final Map<String, Set<String>> labels;
    private final Map<String, List<DeclaredType>> nodes = new HashMap<>();
    private final Map<String, List<DeclaredType>> edges = new HashMap<>();

    TypeGraph(GraphVocabulary vocabulary, Budget budget) {
        this.vocabulary = vocabulary;
        this.budget = budget;
        this.labels = vocabulary.labelsByNodeType();
    }

    GraphVocabulary vocabulary() {
        return vocabulary;
    }

    /** Whether no type is declared, as in an open graph. */
    boolean isEmpty() {
        return labels.isEmpty();
    }

    Entity all(boolean isNode) {
        return new Entity(isNode, isNode ? labels.keySet() : vocabulary.relationshipTypes());
    }

    Entity where(Entity entity, Predicate<String> condition) {
        budget.step(entity.types().size());
        return new Entity(
                entity.isNode(),
                entity.types().stream()
                        .filter(condition)
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    Entity labelled(Entity entity, @Nullable LabelExpression condition) {
        return condition == null
                ? entity
                : where(
                        entity,
                        type ->
                                condition.matches(
                                        entity.isNode()
                                                ? labels.getOrDefault(type, Set.of())
                                                : Set.of(type)));
    }

    Set<String> properties(boolean isNode, String type) {
        return isNode ? vocabulary.nodeProperties(type) : vocabulary.relationshipProperties(type);
    }

    /** The shape of a property, in those types of an entity that have it. */
    Shape property(Entity entity, String name) {
        return entity.types().stream()
                .flatMap(type -> declared(entity.isNode(), type).stream())
                .flatMap(type -> type.property(name).stream())
                .map(property -> Shape.declared(property.type()))
                .reduce(Shape::or)
                .orElse(Shape.UNKNOWN);
    }

    /** A relationship type is there once for each pair of ends. */
    List<DeclaredType> declared(boolean isNode, String type) {
        List<DeclaredType> found =
                isNode
                        ? nodes.computeIfAbsent(
                                type, _ -> vocabulary.nodeType(type).stream().toList())
                        : edges.computeIfAbsent(type, vocabulary::edgeTypes);
        budget.step(16L * found.size());
        return found;
    }

    /**
     * The node types at which a path can end.
     *
     * @param length null for one relationship
     */
    Set<String> reached(
            Set<String> from, Set<String> over, Direction direction, @Nullable Length length) {
        int min = length == null ? 1 : Math.min(length.min(), LENGTH_MAX);
        int max = length == null ? 1 : length.max();
        Set<String> frontier = from;
        for (int hop = 0; hop < min; hop++) {
            frontier = adjacent(frontier, over, direction);
        }
        var reached = new TreeSet<>(frontier);
        boolean grows = true;
        for (int hop = min; hop < max && grows; hop++) {
            grows = reached.addAll(adjacent(reached, over, direction));
        }
        return reached;
    }

    private Set<String> adjacent(Set<String> from, Set<String> over, Direction direction) {
        var adjacent = new TreeSet<String>();
        for (String type : over) {
            for (DeclaredType pair : declared(false, type)) {
                if (direction != Direction.INCOMING && from.contains(pair.ends().getFirst())) {
                    adjacent.add(pair.ends().getLast());
                }
                if (direction != Direction.OUTGOING && from.contains(pair.ends().getLast())) {
                    adjacent.add(pair.ends().getFirst());
                }
            }
        }
        return adjacent;
    }
}
