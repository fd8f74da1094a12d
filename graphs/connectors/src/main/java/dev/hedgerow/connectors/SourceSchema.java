package dev.hedgerow.connectors;

import dev.hedgerow.imports.SchemaEdit;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of a graph's schema that its source declares. Users add their own types, properties and
 * rules around it.
 *
 * @param declared only the types and properties of the source
 */
public record SourceSchema(Schema declared) {
    /** Before the first load. */
    public static final SourceSchema NONE = parse(Schemas.TYPED);

    public static SourceSchema parse(String text) {
        return new SourceSchema(Schemas.parse("source", text));
    }

    /** The names of its types, each with those of its properties. */
    public Map<String, Set<String>> names() {
        var names = new TreeMap<String, Set<String>>();
        Stream.<EntityType>concat(declared.nodes().stream(), declared.edges().stream())
                .forEach(type ->
                        names.put(
                                type.name(),
                                type.properties().stream()
                                        .map(Property::name)
                                        .collect(Collectors.toCollection(TreeSet::new))));
        return names;
    }

    /** The union of two {@link #names}. */
    public Map<String, Set<String>> namesWith(SourceSchema other) {
        Map<String, Set<String>> names = names();
        other.names()
                .forEach((type, properties) ->
                        names.computeIfAbsent(type, _ -> new TreeSet<>()).addAll(properties));
        return names;
    }

    /** The types and properties that only the previous declaration has. */
    public List<String> dropped(SourceSchema previous) {
        return previous.takenOver(this, previous.declared);
    }

    public static Optional<EntityType> find(Schema schema, String name) {
        return schema.node(name).<EntityType>map(each -> each).or(() -> schema.edge(name));
    }

    /**
     * What this declares for the first time, and the graph has already: types, and properties as
     * {@code Type.property}.
     */
    public List<String> takenOver(SourceSchema previous, Schema graph) {
        var taken = new ArrayList<String>();
        Map<String, Set<String>> before = previous.names();
        names().forEach((name, properties) ->
                find(graph, name)
                        .ifPresent(type -> {
                            Set<String> own = before.get(name);
                            if (own == null) {
                                taken.add(name);
                            } else {
                                properties.stream()
                                        .filter(each ->
                                                !own.contains(each)
                                                        && type.property(each).isPresent())
                                        .forEach(each -> taken.add(name + "." + each));
                            }
                        }));
        return taken;
    }

    /**
     * The schema of a graph with the changes from a previous declaration to this one.
     *
     * @throws HedgerowException SCHEMA_INVALID if what users have added needs something that is
     *     dropped
     */
    public Schema applyTo(Schema graph, SourceSchema previous) {
        Schema kept =
                only(
                        graph,
                        type ->
                                find(previous.declared, type.name()).isEmpty()
                                        || find(declared, type.name()).isPresent());
        Schema edited =
                SchemaEdit.of(
                        kept,
                        (type, properties) ->
                                find(declared, type.name())
                                        .map(now ->
                                                properties(
                                                        type,
                                                        now,
                                                        find(previous.declared, type.name())))
                                        .orElse(properties));
        Schema added = only(declared, type -> find(kept, type.name()).isEmpty());
        return Schemas.parse(
                "schema with the types of the source",
                Schemas.print(edited)
                        + (added.nodes().isEmpty() && added.edges().isEmpty()
                                ? ""
                                : "\n" + Schemas.print(added)));
    }

    static Schema only(Schema schema, Predicate<EntityType> stays) {
        return new Schema(
                schema.version(),
                schema.nextNumber(),
                schema.interfaces(),
                schema.nodes().stream().filter(stays).toList(),
                schema.edges().stream().filter(stays).toList());
    }

    private static List<Property> properties(
            EntityType type, EntityType now, Optional<EntityType> before) {
        if (!identity(type).equals(identity(now))) {
            throw HedgerowException.of(
                    Failure.SCHEMA_INVALID,
                    "%s is identified by %s in the graph, and by %s in its source: give the type another name in the mapping"
                            .formatted(type.name(), identity(type), identity(now)));
        }
        var properties = new ArrayList<Property>();
        for (Property property : type.properties()) {
            Optional<Property> old = before.flatMap(each -> each.property(property.name()));
            Optional<Property> next = now.property(property.name());
            if (old.isEmpty()) {
                properties.add(property);
            } else if (next.isPresent()) {
                properties.add(changed(property, old.get(), next.get()));
            } else {
                requireNoRule(type, property);
            }
        }
        int number = type.shape().next().property();
        for (Property each : now.properties()) {
            if (type.property(each.name()).isEmpty()) {
                properties.add(
                        new Property(
                                number++,
                                each.name(),
                                each.type(),
                                true,
                                Optional.empty(),
                                Optional.empty(),
                                each.annotations()));
            }
        }
        return properties;
    }

    private static Property changed(Property property, Property old, Property next) {
        Property typed =
                old.type().equals(next.type()) ? property : SchemaEdit.typed(property, next.type());
        return next.nullable() && !old.nullable() ? SchemaEdit.nullable(typed) : typed;
    }

    private static List<String> identity(EntityType type) {
        Stream<String> ends =
                type instanceof EdgeType edge
                        ? Stream.of(edge.from().name(), edge.to().name())
                        : Stream.empty();
        return Stream.concat(ends, type.key().stream().map(Property::name)).toList();
    }

    private static void requireNoRule(EntityType type, Property dropped) {
        for (Constraint rule : type.constraints()) {
            if (rule.properties().contains(dropped.number())) {
                throw HedgerowException.of(
                        Failure.SCHEMA_INVALID,
                        "The source no longer has %s.%s: remove its rules and indexes with 'hedgerow schema apply' first"
                                .formatted(type.name(), dropped.name()));
            }
        }
    }
}
