package dev.hedgerow.columns.mask;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.columns.read.ColumnDocuments;
import dev.hedgerow.columns.read.TablesGraph;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.SchemaAdvice;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.HiddenProperties;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.search.IndexDefinition;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The hidden properties of a graph, compiled for one version of its schema. Immutable. */
public final class Mask {
    private static final Cache<Schema, Mask> LAST =
            Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();

    /**
     * @param labels of a typed graph's type
     * @param tied the visible properties that are unique together with a hidden one
     * @param hasUniqueDefault whether a new row gets a hidden value that can collide with others
     */
    record OfType(
            String name,
            Set<String> labels,
            Set<String> hidden,
            Set<String> tied,
            boolean hasUniqueDefault) {}

    private final HiddenProperties properties;
    private final Schema masked;
    private final List<OfType> nodes;
    private final List<OfType> relationships;

    /** The labels of an open graph whose constraints test a hidden property. */
    private final Set<String> constrained = new HashSet<>();

    private Mask(HiddenProperties properties, Schema schema) {
        this.properties = properties;
        masked = properties.mask(schema);
        nodes = schema.nodes().stream().map(this::of).toList();
        relationships = schema.edges().stream().map(this::of).toList();
        for (LabelRule rule : schema.labelConstraints(true)) {
            if (!Collections.disjoint(rule.properties(), nodes.getFirst().hidden())) {
                constrained.add(rule.label());
            }
        }
    }

    /**
     * @throws HedgerowException FORBIDDEN if the schema has a hidden key
     */
    public static Mask of(HiddenProperties properties, Schema schema) {
        Mask mask = LAST.getIfPresent(schema);
        if (mask == null || !mask.properties.equals(properties)) {
            mask = new Mask(properties, schema);
            LAST.put(schema, mask);
        }
        return mask;
    }

    private OfType of(EntityType type) {
        Set<String> hidden = properties.namesIn(type);
        var labels = new HashSet<>(Set.of(type.declaredName()));
        if (type instanceof NodeType node) {
            labels.addAll(node.interfaces());
        }
        var tied = new HashSet<String>();
        for (Constraint.Unique rule : type.shape().uniques()) {
            List<String> names =
                    rule.labelRule()
                            .map(LabelRule::properties)
                            .orElseGet(() ->
                                    type.shape().properties(rule.columns()).stream()
                                            .map(Property::name)
                                            .toList());
            if (!Collections.disjoint(names, hidden)) {
                tied.addAll(names);
            }
        }
        boolean hasUniqueDefault =
                type.properties().stream()
                        .filter(each -> each.defaultValue().isPresent())
                        .map(Property::name)
                        .anyMatch(name -> hidden.contains(name) && tied.contains(name));
        return new OfType(type.declaredName(), labels, hidden, tied, hasUniqueDefault);
    }

    public HiddenProperties properties() {
        return properties;
    }

    /** The schema without the hidden properties. */
    public Schema schema() {
        return masked;
    }

    List<OfType> types(boolean ofNodes) {
        return ofNodes ? nodes : relationships;
    }

    /** The type of an entity. In an open graph, all nodes share one, as do all relationships. */
    OfType of(boolean isNode, long entity) {
        return types(isNode).get(TablesGraph.typeOrdinal(entity));
    }

    /** By the ordinal of each type, whether it hides a property. */
    boolean[] hiding(boolean ofNodes, String name) {
        List<OfType> types = types(ofNodes);
        var hides = new boolean[types.size()];
        for (int i = 0; i < hides.length; i++) {
            hides[i] = types.get(i).hidden().contains(name);
        }
        return hides;
    }

    /** The hidden properties of all types whose labels can meet the condition. */
    Set<String> hidden(boolean ofNodes, Predicate<Set<String>> labels) {
        if (masked.isOpen()) {
            return types(ofNodes).getFirst().hidden();
        }
        var names = new HashSet<String>();
        for (OfType type : types(ofNodes)) {
            if (!type.hidden().isEmpty() && labels.test(type.labels())) {
                names.addAll(type.hidden());
            }
        }
        return names;
    }

    /** See {@link IndexDefinition#hidden}. */
    List<String> marks(IndexDefinition index) {
        return types(index.isOfNodes()).stream()
                .limit(masked.isOpen() ? 1 : Long.MAX_VALUE)
                .filter(type -> masked.isOpen() || ColumnDocuments.covers(index, type.labels()))
                .flatMap(type ->
                        index.properties().stream()
                                .filter(type.hidden()::contains)
                                .map(name -> (masked.isOpen() ? "*" : type.name()) + "." + name))
                .toList();
    }

    boolean constrains(String label) {
        return constrained.contains(label);
    }

    /**
     * A rejected write without the values that its violations can quote. Those of an open graph
     * name a row by its properties, and any can be about a hidden one.
     */
    public HedgerowException masked(HedgerowException failure) {
        if (failure.failure() != Failure.ROWS_INVALID) {
            return explained(failure);
        }
        List<Violation> violations =
                failure.violations().stream().map(this::masked).distinct().toList();
        return violations.equals(failure.violations()) && !violations.isEmpty()
                ? failure
                : HedgerowException.refused(
                        Failure.ROWS_INVALID,
                        "The statement violates a rule of the schema. Nothing was written",
                        violations);
    }

    /** Replaces an error's advice to add a property, if that property exists but is hidden. */
    private HedgerowException explained(HedgerowException failure) {
        String message = String.valueOf(failure.getMessage());
        Optional<String> unknown =
                Stream.concat(nodes.stream(), relationships.stream())
                        .flatMap(type -> type.hidden().stream())
                        .filter(name -> message.contains("property '%s'".formatted(name)))
                        .findFirst();
        if (unknown.isEmpty() || failure.failure() != Failure.CYPHER_INVALID) {
            return failure;
        }
        String problem = "The property '%s' is hidden".formatted(unknown.get());
        String fix = "leave it out, or ask for the right 'unmask'";
        var context = new LinkedHashMap<>(failure.context());
        context.values().removeIf(SchemaAdvice.class::isInstance);
        List<Violation> places =
                failure.violations().stream()
                        .map(each -> new Violation(each.place(), problem, fix))
                        .toList();
        return HedgerowException.refused(
                failure.failure(),
                "%s%s: %s."
                        .formatted(
                                places.isEmpty() ? "" : places.getFirst().place() + ": ",
                                problem,
                                fix),
                context,
                places);
    }

    private Violation masked(Violation violation) {
        List<String> hidden =
                Stream.concat(nodes.stream(), relationships.stream())
                        .flatMap(type -> type.hidden().stream())
                        .filter(violation.problem()::contains)
                        .distinct()
                        .sorted()
                        .toList();
        if (!masked.isOpen()) {
            return hidden.isEmpty() ? violation : ofHidden();
        }
        return masked.labelRules().stream()
                .filter(rule -> violation.problem().contains(rule.toString()))
                .map(rule -> new Violation("a row", "it violates the " + rule))
                .findFirst()
                .orElseGet(Mask::ofHidden);
    }

    private static Violation ofHidden() {
        return new Violation(
                "a row",
                "it violates a rule that involves hidden properties, such as a required one",
                "ask someone with the right 'unmask' to write it");
    }
}
