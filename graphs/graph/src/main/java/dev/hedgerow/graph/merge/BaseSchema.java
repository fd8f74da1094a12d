package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.conversion.SchemaHistory;
import dev.hedgerow.graph.load.tables.JoinedRow;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The schema of a merge base, as a map from its parts to their values. A virtual base merges the
 * maps of its states as it merges their rows. A part on which they disagree is {@link
 * JoinedRow#UNSETTLED}, so it conflicts unless ours and theirs agree on it.
 *
 * <p>For a type that both sides have added, the base is what their first definitions have in
 * common. So a side can change or drop such a part, as it could after a merge.
 */
final class BaseSchema {
    /** The owner of the parts that belong to no type. */
    static final int GRAPH = 0;

    /** What is merged as one value. */
    enum Kind {
        NAME,
        ANNOTATIONS,
        IMPLEMENTS,
        CARDINALITY,
        DECLARATION,
        /** See {@link BaseSchema#group}. */
        GROUP,
        /** The numbers of the properties, in the order of the text. */
        ORDER,
        /** By the number of the property. */
        PROPERTY,
        /** The ranges of a property, by its number. */
        RANGES,
        /** By the definition of the rule or index, because a number only names its entries. */
        RULE,
        /** By the name of the interface. */
        INTERFACE
    }

    private record Part(int type, Kind kind, Object id) {}

    private static final Object ONLY = "";

    private final MergeBase.State base;
    private final SchemaHistory history;

    /** The position in ours of each relationship type that both sides have. */
    private final Map<Integer, Integer> shared = new HashMap<>();

    private final Map<Integer, Map<Kind, Map<Object, Object>>> byType = new HashMap<>();

    BaseSchema(MergeBase.State base, SchemaHistory history, Schema ours, Schema theirs) {
        this.base = base;
        this.history = history;
        ours.edges().stream()
                .filter(type -> theirs.find(type.number()).isPresent())
                .forEach(type -> shared.put(type.number(), shared.size()));
        var known = new IdentityHashMap<Schema, Map<Part, Object>>();
        Map<Part, Object> merged =
                base.<Map<Part, Object>>merge(
                        state -> known.computeIfAbsent(schemaOf(state), this::parts),
                        JoinedRow::joined,
                        JoinedRow::agreed);
        merged.forEach(this::put);
        types(ours)
                .map(EntityType::number)
                .filter(type -> theirs.find(type).isPresent() && !has(type))
                .forEach(type -> {
                    Map<Part, Object> common = firstParts(ours, type);
                    common.entrySet().retainAll(firstParts(theirs, type).entrySet());
                    byType.remove(type);
                    common.forEach(this::put);
                });
    }

    private void put(Part part, Object value) {
        byType.computeIfAbsent(part.type(), _ -> new HashMap<>())
                .computeIfAbsent(part.kind(), _ -> new HashMap<>())
                .put(part.id(), value);
    }

    private Schema schemaOf(BranchOverlay state) {
        return history.schema(state.schemaVersion());
    }

    private Map<Part, Object> firstParts(Schema side, int type) {
        Schema first = history.firstWith(side.version(), type);
        var parts = new HashMap<Part, Object>();
        addParts(first, first.find(type).orElseThrow(), parts);
        return parts;
    }

    /** Searches the schema of each state, and merges the results like the values of a row. */
    <T> Optional<T> find(Function<Schema, Optional<T>> search) {
        BinaryOperator<Optional<T>> either = (one, other) -> one.or(() -> other);
        return base.<Optional<T>>merge(
                state -> search.apply(schemaOf(state)),
                (old, one, other) ->
                        one.equals(old)
                                ? other
                                : other.equals(old) ? one : either.apply(one, other),
                either);
    }

    /** Whether the base has a type, or one state has dropped it and another changed its rows. */
    boolean has(int type) {
        return get(type, Kind.NAME) != null || !all(type, Kind.PROPERTY).isEmpty();
    }

    /** The value of a kind that a type has once; null if the base lacks it. */
    @Nullable Object get(int type, Kind kind) {
        return all(type, kind).get(ONLY);
    }

    /** The values of a kind that a type has several times, by their ids. */
    Map<Object, Object> all(int type, Kind kind) {
        return byType.getOrDefault(type, Map.of()).getOrDefault(kind, Map.of());
    }

    /**
     * Identifies the declaration of a relationship type in any of the three schemas, by the first
     * of its pairs that both sides have. Its own id would not do: that changes when a side adds a
     * pair with a lower number.
     */
    int group(Schema schema, EdgeType type) {
        return schema.pairs(type).stream()
                .map(EdgeType::number)
                .filter(shared::containsKey)
                .min(Comparator.comparing(pair -> Objects.requireNonNull(shared.get(pair))))
                .orElse(type.declaration().id());
    }

    static List<Integer> order(EntityType type) {
        return type.properties().stream().map(Property::number).toList();
    }

    static List<Constraint> ranges(EntityType type, int property) {
        return type.constraints().stream()
                .filter(each ->
                        each instanceof Constraint.Range range && range.property() == property)
                .map(each -> each.numbered(0))
                .toList();
    }

    private Map<Part, Object> parts(Schema schema) {
        var parts = new HashMap<Part, Object>();
        schema.interfaces()
                .forEach(each -> parts.put(new Part(GRAPH, Kind.INTERFACE, each.name()), each));
        types(schema).forEach(type -> addParts(schema, type, parts));
        return parts;
    }

    private static Stream<EntityType> types(Schema schema) {
        return Stream.concat(schema.nodes().stream(), schema.edges().stream());
    }

    private void addParts(Schema schema, EntityType type, Map<Part, Object> parts) {
        int number = type.number();
        Function<Kind, Part> only = kind -> new Part(number, kind, ONLY);
        parts.put(only.apply(Kind.NAME), type.declaredName());
        parts.put(only.apply(Kind.ANNOTATIONS), type.annotations());
        parts.put(only.apply(Kind.ORDER), order(type));
        switch (type) {
            case NodeType node -> parts.put(only.apply(Kind.IMPLEMENTS), node.interfaces());
            case EdgeType edge -> {
                parts.put(only.apply(Kind.CARDINALITY), edge.rules());
                parts.put(only.apply(Kind.DECLARATION), edge.declaration().withId(0));
                parts.put(only.apply(Kind.GROUP), group(schema, edge));
            }
        }
        for (Property property : type.properties()) {
            parts.put(new Part(number, Kind.PROPERTY, property.number()), property);
            List<Constraint> ranges = ranges(type, property.number());
            if (!ranges.isEmpty()) {
                parts.put(new Part(number, Kind.RANGES, property.number()), ranges);
            }
        }
        for (Constraint rule : type.constraints()) {
            parts.put(new Part(number, Kind.RULE, rule.numbered(0)), rule.numbered(0));
        }
    }
}
