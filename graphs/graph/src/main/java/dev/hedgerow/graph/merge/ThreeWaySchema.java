package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.conversion.RowConverter;
import dev.hedgerow.graph.conversion.SchemaHistory;
import dev.hedgerow.graph.merge.BaseSchema.Kind;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.InterfaceType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Merges the schemas of two branches part by part. Types and properties are matched by number, and
 * rules by their definition. A part that one side has dropped or converted goes. A part that the
 * base lacks must be equal if both sides have it.
 */
final class ThreeWaySchema {
    private final BaseSchema base;
    private final Schema ours;
    private final Schema theirs;
    private final Map<Integer, NodeType> nodes = new LinkedHashMap<>();

    ThreeWaySchema(BaseSchema base, Schema ours, Schema theirs) {
        this.base = base;
        this.ours = ours;
        this.theirs = theirs;
    }

    /** Checks that neither side has dropped a property or type that the other one has converted. */
    void checkInputs(SchemaHistory history, Schema merged) {
        for (TypeRowCodec rows : new RowMapper(merged).all()) {
            EntityType type = rows.type();
            for (Schema side : List.of(ours, theirs)) {
                checkOriginal(history, side, type);
                side.find(type.number())
                        .map(own -> new RowConverter(history, side.version(), own, type))
                        .ifPresent(converter -> checkInputs(history, converter, type));
            }
        }
    }

    private void checkInputs(SchemaHistory history, RowConverter side, EntityType type) {
        for (Property input : side.missingInputs()) {
            if (base.all(type.number(), Kind.PROPERTY).containsKey(input.number())) {
                throw new BothChanged(type.name() + "." + input.name());
            }
        }
        Optional<Property> lost =
                base.find(state ->
                        state.find(type.number())
                                .flatMap(old -> side.droppedValue(history, state.version(), old)));
        if (lost.isPresent()) {
            throw new BothChanged(
                    "changed %s.%s".formatted(type.name(), lost.get().name()),
                    "one has dropped it and the other has converted it, so its values would be lost. Revert the conversion, or drop the property on both");
        }
    }

    /** A new key makes a type the copy of another one, which the side must not have dropped. */
    private void checkOriginal(SchemaHistory history, Schema side, EntityType type) {
        RowDefinition.Conversion copy = type.shape().conversions().get(RowDefinition.ROWS);
        if (copy == null
                || side.find(type.number()).or(() -> side.find(copy.replaces())).isPresent()) {
            return;
        }
        if (base.has(copy.replaces())) {
            throw new BothChanged(type.name());
        }
        checkOriginal(
                history, side, history.schema(copy.from()).find(copy.replaces()).orElseThrow());
    }

    /** Both sides changed the same part of the schema in different ways. */
    static final class BothChanged extends RuntimeException {
        private static final long serialVersionUID = 1;

        BothChanged(String part) {
            this("changed " + part, "apply the same schema to both");
        }

        BothChanged(String what, String remedy) {
            super(what + " in the schema: " + remedy, null, false, false);
        }
    }

    /**
     * @throws BothChanged if there is no merged schema
     */
    Schema merged(int version) {
        for (NodeType type : all(Schema::nodes, NodeType::number)) {
            nodes.put(type.number(), node(type.number()));
        }
        var edges = new ArrayList<EdgeType>();
        for (EdgeType type : all(Schema::edges, EdgeType::number)) {
            edges.add(edge(type.number()));
        }
        var names = new ArrayList<String>();
        nodes.values().forEach(type -> names.add(type.name()));
        edges.forEach(type -> names.add(type.qualifiedName()));
        refuseTwice(names, "");
        return new Schema(
                version,
                Math.max(ours.nextNumber(), theirs.nextNumber()),
                merged(
                        base.all(BaseSchema.GRAPH, Kind.INTERFACE),
                        ours.interfaces(),
                        theirs.interfaces(),
                        InterfaceType::name,
                        "interface "),
                List.copyOf(nodes.values()),
                edges);
    }

    /** The types of our side, then the types that only their side has. */
    private <T> List<T> all(Function<Schema, List<T>> types, Function<T, Integer> number) {
        var all = new LinkedHashMap<Integer, T>();
        types.apply(ours).forEach(type -> all.put(number.apply(type), type));
        types.apply(theirs).forEach(type -> all.putIfAbsent(number.apply(type), type));
        return all.values().stream().filter(type -> stays(number.apply(type))).toList();
    }

    /** A type that one side has dropped goes, unless the other one has changed it. */
    private boolean stays(int number) {
        if (!base.has(number)
                || (ours.find(number).isPresent() && theirs.find(number).isPresent())) {
            return true;
        }
        EntityType kept = ours.find(number).or(() -> theirs.find(number)).orElseThrow();
        if (!byKey(kept.properties(), Property::number).equals(base.all(number, Kind.PROPERTY))
                || !kept.declaredName().equals(base.get(number, Kind.NAME))) {
            throw new BothChanged(kept.name());
        }
        return false;
    }

    private NodeType end(EdgeType type, boolean outgoing) {
        NodeType end = nodes.get(type.end(outgoing).number());
        if (end == null) {
            throw new BothChanged(
                    "%s or its relationship type %s"
                            .formatted(type.end(outgoing).name(), type.name()));
        }
        return end;
    }

    private NodeType node(int number) {
        Optional<EntityType> our = ours.find(number);
        Optional<EntityType> their = theirs.find(number);
        if (our.isEmpty() || their.isEmpty()) {
            return (NodeType) our.or(() -> their).orElseThrow();
        }
        var a = (NodeType) our.get();
        var b = (NodeType) their.get();
        if (base.get(number, Kind.NAME) instanceof String old) {
            checkRename("", old, a.name(), b.name());
        }
        return new NodeType(
                number,
                pick(Kind.NAME, a, b, NodeType::name),
                pick(Kind.IMPLEMENTS, a, b, NodeType::interfaces),
                shape(a, b),
                pick(Kind.ANNOTATIONS, a, b, NodeType::annotations));
    }

    private EdgeType edge(int number) {
        Optional<EntityType> our = ours.find(number);
        Optional<EntityType> their = theirs.find(number);
        var a = (EdgeType) our.or(() -> their).orElseThrow();
        var b = (EdgeType) their.orElse(a);
        int group =
                pick(
                        base.get(number, Kind.GROUP),
                        our.isPresent() ? base.group(ours, a) : base.group(theirs, b),
                        their.isPresent() ? base.group(theirs, b) : base.group(ours, a),
                        a.name());
        return new EdgeType(
                number,
                a.name(),
                pick(Kind.DECLARATION, a, b, type -> type.declaration().withId(0)).withId(group),
                end(a, true),
                end(a, false),
                pick(Kind.CARDINALITY, a, b, EdgeType::rules),
                our.isPresent() && their.isPresent() ? shape(a, b) : a.shape(),
                pick(Kind.ANNOTATIONS, a, b, EdgeType::annotations));
    }

    private RowDefinition shape(EntityType ours, EntityType theirs) {
        String type = ours.name() + ".";
        for (Property our : ours.properties()) {
            if (base.all(ours.number(), Kind.PROPERTY).get(our.number()) instanceof Property old) {
                theirs.shape()
                        .find(our.number())
                        .ifPresent(
                                their -> checkRename(type, old.name(), our.name(), their.name()));
            }
        }
        boolean isTheirOrder = isTheirOrder(ours, theirs);
        List<Property> properties =
                merged(
                        base.all(ours.number(), Kind.PROPERTY),
                        (isTheirOrder ? theirs : ours).properties(),
                        (isTheirOrder ? ours : theirs).properties(),
                        Property::number,
                        type);
        refuseTwice(properties.stream().map(Property::name).toList(), type);
        List<Constraint> constraints = constraints(ours, theirs);
        List<Integer> numbers = properties.stream().map(Property::number).toList();
        if (!constraints.stream().allMatch(each -> numbers.containsAll(each.properties()))) {
            throw new BothChanged("a property of %s or its rules".formatted(ours.name()));
        }
        var conversions = new HashMap<>(theirs.shape().conversions());
        conversions.putAll(ours.shape().conversions());
        return new RowDefinition(
                properties,
                ours.key().stream().map(Property::number).toList(),
                constraints,
                ours.shape().next().max(theirs.shape().next()),
                conversions);
    }

    /** Applying one side's schema to the other would drop the part, so it needs its own advice. */
    private static void checkRename(String owner, String old, String our, String their) {
        if (!our.equals(old) && !their.equals(old) && !our.equals(their)) {
            throw new BothChanged(
                    "renamed " + owner + old,
                    "on the first branch, rename %s to %s with @rename_from(\"%s\"). Next, apply the schema of the second branch to the first"
                            .formatted(their, our, their));
        }
    }

    /** Whether only their side has reordered the properties, or has added any. */
    private boolean isTheirOrder(EntityType ours, EntityType theirs) {
        if (!(base.get(ours.number(), Kind.ORDER) instanceof List<?> old)) {
            return false;
        }
        List<Integer> our = BaseSchema.order(ours);
        List<Integer> their = BaseSchema.order(theirs);
        var everywhere = new HashSet<Object>(old);
        everywhere.retainAll(new HashSet<>(our));
        everywhere.retainAll(new HashSet<>(their));
        Function<List<?>, List<?>> kept =
                order -> order.stream().filter(everywhere::contains).toList();
        return our.equals(old)
                || (kept.apply(our).equals(kept.apply(old))
                        && !kept.apply(their).equals(kept.apply(old)));
    }

    private List<Constraint> constraints(EntityType ours, EntityType theirs) {
        // a relaxed range is a new constraint, so changes of both sides are only visible at the
        // property
        for (Property property : ours.properties()) {
            int number = property.number();
            var _ =
                    pick(
                            base.all(ours.number(), Kind.RANGES).getOrDefault(number, List.of()),
                            BaseSchema.ranges(ours, number),
                            BaseSchema.ranges(theirs, number),
                            ours.name() + "." + property);
        }
        // Of two numbers for one rule, merges in both directions keep the same, so branches
        // converge.
        var newest = new HashMap<Constraint, Integer>();
        Stream.concat(ours.constraints().stream(), theirs.constraints().stream())
                .forEach(each -> newest.merge(each.numbered(0), each.number(), Math::max));
        Function<EntityType, List<Constraint>> definitions =
                type -> type.constraints().stream().map(each -> each.numbered(0)).toList();
        return merged(
                        base.all(ours.number(), Kind.RULE),
                        definitions.apply(ours),
                        definitions.apply(theirs),
                        Function.identity(),
                        ours.name() + ".")
                .stream()
                .map(each -> each.numbered(Objects.requireNonNull(newest.get(each))))
                .toList();
    }

    private static void refuseTwice(List<String> names, String type) {
        for (int i = 0; i < names.size(); i++) {
            if (names.subList(0, i).contains(names.get(i))) {
                throw new BothChanged(
                        "have their own " + type + names.get(i),
                        "give it another name on one of them with @rename_from");
            }
        }
    }

    private static <T, K> List<T> merged(
            Map<Object, Object> old,
            List<T> ours,
            List<T> theirs,
            Function<T, K> key,
            String what) {
        Map<K, T> our = byKey(ours, key);
        Map<K, T> their = byKey(theirs, key);
        var all = new LinkedHashMap<>(our);
        their.forEach(all::putIfAbsent);
        var merged = new ArrayList<T>();
        all.forEach((id, part) -> {
            @Nullable T picked = pick(old.get(id), our.get(id), their.get(id), what + part);
            if (picked != null) {
                merged.add(picked);
            }
        });
        return merged;
    }

    private static <T, K> Map<K, T> byKey(List<T> parts, Function<T, K> key) {
        var byKey = new LinkedHashMap<K, T>();
        parts.forEach(part -> byKey.put(key.apply(part), part));
        return byKey;
    }

    private <E extends EntityType, T> T pick(Kind kind, E ours, E theirs, Function<E, T> part) {
        return pick(
                base.get(ours.number(), kind), part.apply(ours), part.apply(theirs), ours.name());
    }

    private static <T extends @Nullable Object> T pick(
            @Nullable Object base, T ours, T theirs, String what) {
        if (Objects.equals(theirs, base) || Objects.equals(theirs, ours)) {
            return ours;
        }
        if (Objects.equals(ours, base)) {
            return theirs;
        }
        throw new BothChanged(what);
    }
}
