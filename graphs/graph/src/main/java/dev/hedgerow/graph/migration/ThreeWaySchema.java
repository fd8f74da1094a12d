package dev.hedgerow.graph.migration;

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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Merges the schemas of two branches part by part. Types, properties and constraints have the same
 * number on all branches of a graph, and a number has only one meaning. A part that one side has
 * dropped or converted goes.
 */
public final class ThreeWaySchema {
    private final Schema base;
    private final Schema ours;
    private final Schema theirs;
    private final IntFunction<EntityType> firstVersion;
    private final Map<Integer, NodeType> nodes = new LinkedHashMap<>();

    /**
     * @param firstVersion a type as it was first declared, by its number
     */
    public ThreeWaySchema(
            Schema base, Schema ours, Schema theirs, IntFunction<EntityType> firstVersion) {
        this.firstVersion = firstVersion;
        this.base = base;
        this.ours = ours;
        this.theirs = theirs;
    }

    /** Checks that neither side has dropped a property or type that the other one has converted. */
    public void checkInputs(SchemaHistory history, Schema merged) {
        for (TypeRowCodec rows : new RowMapper(merged).all()) {
            int number = rows.type().number();
            for (Schema side : List.of(ours, theirs)) {
                checkOriginal(history, side, rows.type());
                side.find(number).stream()
                        .flatMap(own ->
                                new RowConverter(history, side.version(), own, rows.type())
                                        .missingInputs().stream())
                        .filter(input ->
                                base.find(number)
                                        .flatMap(old -> old.shape().find(input.number()))
                                        .isPresent())
                        .findFirst()
                        .ifPresent(input -> {
                            throw new BothChanged(rows.type().name() + "." + input.name());
                        });
            }
        }
    }

    /** A new key makes a type the copy of another one, which the side must not have dropped. */
    private void checkOriginal(SchemaHistory history, Schema side, EntityType type) {
        RowDefinition.Conversion copy = type.shape().conversions().get(RowDefinition.ROWS);
        if (copy == null
                || side.find(type.number()).or(() -> side.find(copy.replaces())).isPresent()) {
            return;
        }
        if (base.find(copy.replaces()).isPresent()) {
            throw new BothChanged(type.name());
        }
        checkOriginal(
                history, side, history.schema(copy.from()).find(copy.replaces()).orElseThrow());
    }

    /** Both sides changed the same part of the schema in different ways. */
    public static final class BothChanged extends RuntimeException {
        private static final long serialVersionUID = 1;

        public BothChanged(String part) {
            this("changed " + part, "apply one schema to both");
        }

        public BothChanged(String what, String remedy) {
            super(what + " in the schema: " + remedy, null, false, false);
        }
    }

    /**
     * @throws BothChanged if there is no merged schema
     */
    public Schema merged(int version) {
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
                        base.interfaces(),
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
        Optional<EntityType> old = base.find(number);
        if (old.isEmpty() || (ours.find(number).isPresent() && theirs.find(number).isPresent())) {
            return true;
        }
        EntityType kept = ours.find(number).or(() -> theirs.find(number)).orElseThrow();
        if (!kept.properties().equals(old.get().properties())
                || !kept.declaredName().equals(old.get().declaredName())) {
            throw new BothChanged(kept.name());
        }
        return false;
    }

    private NodeType end(EdgeType type, boolean outgoing) {
        NodeType end = nodes.get(type.end(outgoing).number());
        if (end == null) {
            throw new BothChanged(
                    "%s or its edge type %s".formatted(type.end(outgoing).name(), type.name()));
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
        var old = (NodeType) base.find(number).orElseGet(() -> firstVersion.apply(number));
        return new NodeType(
                number,
                pick(old.name(), a.name(), b.name(), a.name()),
                pick(old.interfaces(), a.interfaces(), b.interfaces(), a.name()),
                shape(old, a, b),
                pick(old.annotations(), a.annotations(), b.annotations(), a.name()));
    }

    private EdgeType edge(int number) {
        Optional<EntityType> our = ours.find(number);
        Optional<EntityType> their = theirs.find(number);
        var a = (EdgeType) our.or(() -> their).orElseThrow();
        var b = (EdgeType) their.orElse(a);
        var old = (EdgeType) base.find(number).orElseGet(() -> firstVersion.apply(number));
        return new EdgeType(
                number,
                a.name(),
                pick(old.declaration(), a.declaration(), b.declaration(), a.name()),
                end(a, true),
                end(a, false),
                pick(old.rules(), a.rules(), b.rules(), a.name()),
                shape(old, a, b),
                pick(old.annotations(), a.annotations(), b.annotations(), a.name()));
    }

    private static RowDefinition shape(EntityType base, EntityType ours, EntityType theirs) {
        String type = ours.name() + ".";
        List<Property> properties =
                merged(
                        base.properties(),
                        ours.properties(),
                        theirs.properties(),
                        Property::number,
                        type);
        refuseTwice(properties.stream().map(Property::name).toList(), type);
        List<Constraint> constraints = constraints(base, ours, theirs);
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

    private static List<Constraint> constraints(
            EntityType base, EntityType ours, EntityType theirs) {
        // a relaxed range is a new constraint, so changes of both sides are only visible at the
        // property
        for (Property property : ours.properties()) {
            int number = property.number();
            var _ =
                    pick(
                            ranges(base, number),
                            ranges(ours, number),
                            ranges(theirs, number),
                            ours.name() + "." + property);
        }
        List<Constraint> all =
                merged(
                        base.constraints(),
                        ours.constraints(),
                        theirs.constraints(),
                        Constraint::number,
                        ours.name() + ".");
        // every merge keeps the same one of two rules that both sides added: the entries of the
        // other one are no longer maintained, so it must not be used again
        var once = new LinkedHashMap<Constraint, Constraint>();
        all.forEach(each ->
                once.merge(each.numbered(0), each, (a, b) -> a.number() < b.number() ? a : b));
        return List.copyOf(once.values());
    }

    private static List<Constraint> ranges(EntityType type, int property) {
        return type.constraints().stream()
                .filter(each ->
                        each instanceof Constraint.Range range && range.property() == property)
                .map(each -> each.numbered(0))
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
            List<T> base, List<T> ours, List<T> theirs, Function<T, K> key, String what) {
        Map<K, T> old = byKey(base, key);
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

    private static <T extends @Nullable Object> T pick(T base, T ours, T theirs, String what) {
        if (Objects.equals(theirs, base) || Objects.equals(theirs, ours)) {
            return ours;
        }
        if (Objects.equals(ours, base)) {
            return theirs;
        }
        throw new BothChanged(what);
    }
}
