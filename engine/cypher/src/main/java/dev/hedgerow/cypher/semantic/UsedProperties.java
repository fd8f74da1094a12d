package dev.hedgerow.cypher.semantic;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.GraphVocabulary.DeclaredType;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.ast.Pattern;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The properties that a query uses, by type. A query is valid while any type has a property, so
 * only this shows that a schema change takes one away from it. The analysis is flow-insensitive: a
 * variable has the labels of all patterns with its name, and no alias is followed.
 */
public final class UsedProperties {
    private final List<Pattern> patterns = new ArrayList<>();
    private final Map<String, Set<String>> accessed = new HashMap<>();

    UsedProperties() {}

    void add(Pattern pattern) {
        patterns.add(pattern);
        pattern.nodes().forEach(each -> add(each.variable(), each.properties()));
        pattern.relationships().forEach(each -> add(each.variable(), each.properties()));
    }

    /** Adds the keys of a map that a variable matches or is assigned. */
    void add(String variable, @Nullable Expression properties) {
        if (properties instanceof Expression.MapLiteral map) {
            map.entries().keySet().forEach(name -> add(variable, name));
        }
    }

    void add(String variable, String property) {
        accessed.computeIfAbsent(variable, _ -> new HashSet<>()).add(property);
    }

    /** The declared type of each used property, by a name such as {@code Person.age}. */
    public Map<String, String> types(GraphVocabulary vocabulary) {
        Map<String, Set<String>> labels = new HashMap<>();
        Map<String, List<DeclaredType>> edges = new HashMap<>();
        var types = new TreeMap<String, String>();
        for (Pattern pattern : patterns) {
            pattern.nodes()
                    .forEach(node ->
                            names(node.labels()).forEach(name -> addLabel(labels, node, name)));
            for (int i = 0; i < pattern.relationships().size(); i++) {
                Pattern.RelationshipPattern link = pattern.relationships().get(i);
                for (DeclaredType pair :
                        names(link.types())
                                .flatMap(name ->
                                        edges.computeIfAbsent(name, vocabulary::edgeTypes).stream())
                                .toList()) {
                    addTypes(types, link.variable(), pair);
                    addEnds(
                            labels,
                            pattern.nodes().subList(i, i + 2),
                            link.direction(),
                            pair.ends());
                }
            }
        }
        Map<String, Optional<DeclaredType>> nodes = new HashMap<>();
        labels.forEach((variable, names) ->
                names.forEach(name ->
                        nodes.computeIfAbsent(name, vocabulary::nodeType)
                                .ifPresent(type -> addTypes(types, variable, type))));
        return types;
    }

    /** A node without a label has the types that its relationship allows. */
    private static void addEnds(
            Map<String, Set<String>> labels,
            List<Pattern.NodePattern> nodes,
            Direction direction,
            List<String> ends) {
        for (int i = 0; i < 2; i++) {
            if (nodes.get(i).labels() == null && direction != Direction.INCOMING) {
                addLabel(labels, nodes.get(i), ends.get(i));
            }
            if (nodes.get(i).labels() == null && direction != Direction.OUTGOING) {
                addLabel(labels, nodes.get(i), ends.get(1 - i));
            }
        }
    }

    private static void addLabel(
            Map<String, Set<String>> labels, Pattern.NodePattern node, String label) {
        labels.computeIfAbsent(node.variable(), _ -> new HashSet<>()).add(label);
    }

    private void addTypes(Map<String, String> types, String variable, DeclaredType type) {
        Set<String> used = accessed.getOrDefault(variable, Set.of());
        type.properties().stream()
                .filter(each -> used.contains(each.name()))
                .forEach(each -> types.put(type.name() + "." + each.name(), each.type()));
    }

    private static Stream<String> names(@Nullable LabelExpression labels) {
        return labels == null || labels instanceof LabelExpression.Not
                ? Stream.empty()
                : labels.names().map(LabelExpression.Name::name);
    }
}
