package dev.hedgerow.schema;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The properties and rules of a node or relationship type. It is created once with its schema. */
public final class RowDefinition {
    /**
     * Among the conversions, the copy of all rows from a type with another key, which it replaces.
     */
    public static final int ROWS = 0;

    private final List<Property> properties;
    private final List<Property> key;
    private final List<Constraint> constraints;
    private final NextNumbers next;
    private final List<ComputedVector> computedVectors;
    private final Map<Integer, Conversion> conversions;
    private final Map<String, Property> byName = new LinkedHashMap<>();
    private final Map<Integer, Property> byNumber = new LinkedHashMap<>();

    /** Ascending: the number of each property in the high half, and its ordinal in the low one. */
    private final long[] ordinals;

    /**
     * An optional vector with {@code @embed}. The node computes it for the rows that have none.
     *
     * @param model empty for the default model of the node
     */
    public record ComputedVector(Property vector, Property source, Optional<String> model) {
        public int dimensions() {
            return ((ValueType.VectorOf) vector.type()).dimensions();
        }

        /** Whether the text differs between two states of a row. */
        public boolean isOutdated(Map<Integer, Object> before, Map<Integer, Object> after) {
            return !Objects.equals(before.get(source.number()), after.get(source.number()));
        }
    }

    /** The next free numbers for a property and a constraint. */
    public record NextNumbers(int property, int constraint) {
        public static final NextNumbers FIRST = new NextNumbers(1, 1);

        /** The larger one of each number. */
        public NextNumbers max(NextNumbers other) {
            return new NextNumbers(
                    Math.max(property, other.property), Math.max(constraint, other.constraint));
        }
    }

    /**
     * How the first values of a property were computed. A converted property has a new number, so a
     * number always has one meaning, and rows of older branches can be converted later.
     *
     * @param from the version of the schema whose rows are the input
     * @param replaces the number of the property in that version; 0 for a new property
     * @param expression in Cypher, over the properties of that version; empty for a cast
     */
    public record Conversion(int from, int replaces, Optional<String> expression) {
        /**
         * The numbers of the properties that it reads or replaces.
         *
         * @param owner the type in the version {@code from}
         */
        public List<Integer> inputs(
                EntityType owner, Property result, Schemas.Expressions expressions) {
            return Stream.concat(
                            Stream.of(replaces).filter(number -> number != 0),
                            expression.stream()
                                    .flatMap(text ->
                                            expressions
                                                    .compile(text, owner, result)
                                                    .inputs()
                                                    .stream())
                                    .map(Property::number))
                    .toList();
        }
    }

    /** A definition without converted properties. */
    public RowDefinition(
            List<Property> properties,
            List<Integer> key,
            List<Constraint> constraints,
            NextNumbers next) {
        this(properties, key, constraints, next, Map.of());
    }

    /**
     * @param conversions by number of the property; those of other properties are left out
     * @param properties with those of interfaces, in the order of the schema
     * @param key numbers of properties, in the order of the key
     */
    public RowDefinition(
            List<Property> properties,
            List<Integer> key,
            List<Constraint> constraints,
            NextNumbers next,
            Map<Integer, Conversion> conversions) {
        this.properties = List.copyOf(properties);
        this.constraints = List.copyOf(constraints);
        this.next = next;
        this.computedVectors = computedVectors(properties);
        for (Property property : properties) {
            byName.put(property.name(), property);
            byNumber.put(property.number(), property);
        }
        ordinals =
                IntStream.range(0, properties.size())
                        .mapToLong(i -> (long) properties.get(i).number() << Integer.SIZE | i)
                        .sorted()
                        .toArray();
        this.key = key.stream().map(this::property).toList();
        var own = new TreeMap<>(conversions);
        own.keySet().removeIf(number -> number != ROWS && !byNumber.containsKey(number));
        this.conversions = Collections.unmodifiableMap(own);
    }

    public List<Property> properties() {
        return properties;
    }

    /** The properties of the key in order; empty if there is none. */
    public List<Property> key() {
        return key;
    }

    public List<Constraint> constraints() {
        return constraints;
    }

    public NextNumbers next() {
        return next;
    }

    /** The conversions by number of the property that they gave values. */
    public Map<Integer, Conversion> conversions() {
        return conversions;
    }

    /** The same definition for a copy of the rows of another type. */
    public RowDefinition copiedFrom(int version, int type) {
        var all = new HashMap<>(conversions);
        all.put(ROWS, new Conversion(version, type, Optional.empty()));
        return new RowDefinition(
                properties, key.stream().map(Property::number).toList(), constraints, next, all);
    }

    public Optional<Property> property(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    public Optional<Property> find(int number) {
        return Optional.ofNullable(byNumber.get(number));
    }

    /**
     * The index of a property in {@link #properties}, or -1. Other branches leave gaps in the
     * numbers.
     */
    public int ordinal(int number) {
        if (number > 0
                && number <= ordinals.length
                && ordinals[number - 1] >> Integer.SIZE == number) {
            return (int) ordinals[number - 1];
        }
        int found = Arrays.binarySearch(ordinals, (long) number << Integer.SIZE);
        int at = found < 0 ? ~found : found;
        return at < ordinals.length && ordinals[at] >> Integer.SIZE == number
                ? (int) ordinals[at]
                : -1;
    }

    /** The property with this number, which must exist. */
    public Property property(int number) {
        Property property = byNumber.get(number);
        if (property == null) {
            throw new IllegalArgumentException(
                    "Internal error, report it as a bug: no property has the number " + number);
        }
        return property;
    }

    public List<Constraint.Unique> uniques() {
        return of(Constraint.Unique.class);
    }

    public List<Constraint.Index> indexes() {
        return of(Constraint.Index.class);
    }

    private <C extends Constraint> List<C> of(Class<C> kind) {
        return constraints.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** The properties of a unique or index constraint, in order. */
    public List<Property> properties(Constraint.Columns columns) {
        return columns.properties().stream().map(this::property).toList();
    }

    private static List<ComputedVector> computedVectors(List<Property> properties) {
        var found = new ArrayList<ComputedVector>();
        for (Property vector : properties) {
            Property.Embed embedding = vector.embedding().orElse(null);
            if (embedding != null
                    && vector.nullable()
                    && vector.type() instanceof ValueType.VectorOf) {
                properties.stream()
                        .filter(each ->
                                each.name().equals(embedding.source())
                                        && each.type() == ValueType.Scalar.STRING)
                        .forEach(source ->
                                found.add(new ComputedVector(vector, source, embedding.model())));
            }
        }
        return List.copyOf(found);
    }

    public List<ComputedVector> computedVectors() {
        return computedVectors;
    }
}
