package dev.hedgerow.schema.language;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.value.TupleConverter;
import dev.hedgerow.search.IndexOptions;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Schemas as stored: their printed text, and the numbers in the order of the text. The text
 * declares each pair of ends separately, because pairs can list the same rules in different orders.
 *
 * <pre>
 * (1, version, next type number, text, node types ..., edge types ...)
 * type: (number, next property number, next constraint number,
 *        (numbers of properties), (numbers of constraints), (property, filler, ...),
 *        ((converted property, from version, replaced property, expression or null) ...))
 * edge type: the same, then (declaration id, (source interfaces), (target interfaces))
 *
 * open schema: (2, version, seed, rules of nodes, rules of relationships)
 * rules: (next number, (number, name, kind, label, (properties), argument) ...)
 * </pre>
 */
public final class SchemaCodec {
    /** The maximum size of a stored schema. */
    public static final int BYTES_MAX = 1_000_000;

    private static final long FORMAT = 1;
    private static final long OPEN = 2;
    private static final int HEAD = 4;

    private SchemaCodec() {}

    /** Encodes a schema. Fails with SCHEMA_INVALID if two of its parts share a number. */
    public static Tuple encode(Schema schema) {
        requireUniqueNumbers(schema, Failure.SCHEMA_INVALID);
        if (schema.isOpen()) {
            return Tuple.of(
                    OPEN,
                    schema.version(),
                    schema.seed(),
                    rules(schema.nodes().getFirst()),
                    rules(schema.edges().getFirst()));
        }
        List<@Nullable Object> elements = new ArrayList<>();
        elements.add(FORMAT);
        elements.add(schema.version());
        elements.add(schema.nextNumber());
        elements.add(Printer.printPairs(schema));
        schema.nodes().forEach(type -> elements.add(numbers(type)));
        for (EdgeType type : schema.edges()) {
            elements.add(numbers(type));
            elements.add(encode(type.declaration()));
        }
        return Tuple.ofAll(elements);
    }

    private static Tuple rules(EntityType type) {
        List<Object> elements = new ArrayList<>(List.of(type.shape().next().constraint()));
        for (Constraint each : type.constraints()) {
            LabelRule rule = each.labelRule().orElseThrow();
            elements.add(
                    Tuple.of(
                            each.number(),
                            rule.name(),
                            rule.kind().name(),
                            rule.label(),
                            Tuple.ofAll(rule.properties()),
                            rule.argument(),
                            Tuple.ofAll(
                                    rule.options().settings().entrySet().stream()
                                            .flatMap(setting ->
                                                    Stream.of(setting.getKey(), setting.getValue()))
                                            .toList()),
                            Tuple.ofAll(rule.options().otherLabels()),
                            Tuple.ofAll(rule.options().filters())));
        }
        return Tuple.ofAll(elements);
    }

    private static RowDefinition rules(Tuple stored, boolean isOfNodes) {
        var constraints = new ArrayList<Constraint>();
        for (int i = 1; i < stored.size(); i++) {
            Tuple rule = stored.tuple(i);
            constraints.add(
                    Constraint.of(
                            (int) rule.number(0),
                            new LabelRule(
                                    rule.string(1),
                                    LabelRule.Kind.valueOf(rule.string(2)),
                                    isOfNodes,
                                    rule.string(3),
                                    strings(rule.tuple(4)),
                                    rule.string(5),
                                    options(rule))));
        }
        return SystemTypes.shape(isOfNodes, constraints, (int) stored.number(0));
    }

    private static IndexOptions options(Tuple rule) {
        if (rule.tuple(6).size() + rule.tuple(7).size() + rule.tuple(8).size() == 0) {
            return IndexOptions.NONE;
        }
        List<String> pairs = strings(rule.tuple(6));
        var settings = new HashMap<String, String>();
        for (int i = 0; i < pairs.size(); i += 2) {
            settings.put(pairs.get(i), pairs.get(i + 1));
        }
        return new IndexOptions(settings, strings(rule.tuple(7)), strings(rule.tuple(8)));
    }

    private static Tuple encode(EdgeType.Declaration declaration) {
        return Tuple.of(
                declaration.id(),
                Tuple.ofAll(declaration.sourceInterfaces()),
                Tuple.ofAll(declaration.targetInterfaces()));
    }

    private static EdgeType.Declaration declaration(String name, Tuple stored) {
        return new EdgeType.Declaration(
                name, (int) stored.number(0), strings(stored.tuple(1)), strings(stored.tuple(2)));
    }

    private static List<String> strings(Tuple stored) {
        return IntStream.range(0, stored.size()).mapToObj(stored::string).toList();
    }

    private static Tuple numbers(EntityType type) {
        RowDefinition shape = type.shape();
        List<Object> fillers = new ArrayList<>();
        for (Property property : shape.properties()) {
            property.filler()
                    .ifPresent(value -> {
                        fillers.add(property.number());
                        fillers.add(TupleConverter.element(value));
                    });
        }
        return Tuple.of(
                type.number(),
                shape.next().property(),
                shape.next().constraint(),
                Tuple.ofAll(shape.properties().stream().map(Property::number).toList()),
                Tuple.ofAll(
                        RowDefinitionCompiler.inTextOrder(shape.constraints(), shape.properties())
                                .stream()
                                .map(Constraint::number)
                                .toList()),
                Tuple.ofAll(fillers),
                Tuple.ofAll(
                        shape.conversions().entrySet().stream()
                                .map(each -> encode(each.getKey(), each.getValue()))
                                .toList()));
    }

    private static Tuple encode(int property, RowDefinition.Conversion conversion) {
        return Tuple.of(
                property,
                conversion.from(),
                conversion.replaces(),
                conversion.expression().orElse(null));
    }

    private static Map<Integer, RowDefinition.Conversion> conversions(Tuple stored) {
        var conversions = new HashMap<Integer, RowDefinition.Conversion>();
        for (int i = 0; i < stored.size(); i++) {
            Tuple each = stored.tuple(i);
            conversions.put(
                    (int) each.number(0),
                    new RowDefinition.Conversion(
                            (int) each.number(1),
                            (int) each.number(2),
                            each.isNull(3) ? Optional.empty() : Optional.of(each.string(3))));
        }
        return conversions;
    }

    /**
     * Checks that no two types, and no two properties or rules of a type, share a number. Rows of
     * such a schema could be written, but not read.
     *
     * @throws HedgerowException with the given code
     */
    private static void requireUniqueNumbers(Schema schema, Failure failure) {
        List<EntityType> types =
                Stream.<EntityType>concat(schema.nodes().stream(), schema.edges().stream())
                        .toList();
        requireUnique(types, EntityType::number, EntityType::name, failure);
        for (EntityType type : types) {
            requireUnique(
                    type.properties(),
                    Property::number,
                    each -> type.name() + "." + each.name(),
                    failure);
            requireUnique(type.constraints(), Constraint::number, each -> each.of(type), failure);
        }
    }

    private static <T> void requireUnique(
            List<T> parts, ToIntFunction<T> number, Function<T, String> name, Failure failure) {
        var seen = new HashMap<Integer, T>();
        for (T part : parts) {
            T other = seen.put(number.applyAsInt(part), part);
            if (other != null) {
                throw HedgerowException.of(
                        failure,
                        "The parts of a schema must have different numbers, got %d for both %s and %s. Hedgerow assigns these numbers, so this is an internal error or damaged data: report it"
                                .formatted(
                                        number.applyAsInt(part),
                                        name.apply(other),
                                        name.apply(part)));
            }
        }
    }

    /** Decodes the result of {@link #encode}. Fails with CORRUPT if it is invalid. */
    public static Schema decode(Tuple stored) {
        Schema schema = parse(stored);
        requireUniqueNumbers(schema, Failure.CORRUPT);
        return schema;
    }

    private static Schema parse(Tuple stored) {
        try {
            if (stored.number(0) == OPEN) {
                return SystemTypes.open(
                        (int) stored.number(1),
                        stored.string(2),
                        rules(stored.tuple(3), true),
                        rules(stored.tuple(4), false));
            }
            if (stored.number(0) != FORMAT) {
                throw HedgerowException.of(
                        Failure.WRONG_STATE,
                        "A stored schema has format %d; this version reads format %d: use a newer version of Hedgerow"
                                .formatted(stored.number(0), FORMAT));
            }
            return numbered(
                    stored, SchemaCompiler.compile("stored schema", stored.string(3), _ -> {}));
        } catch (IllegalStateException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw HedgerowException.corrupt(e, "The graph's stored schema is damaged");
        } catch (HedgerowException e) {
            if (e.failure() == Failure.CORRUPT || e.failure() == Failure.WRONG_STATE) {
                throw e;
            }
            throw HedgerowException.corrupt(
                    e, "The graph's stored schema is damaged: " + e.getMessage());
        }
    }

    private static Schema numbered(Tuple stored, Schema text) {
        int at = HEAD;
        Map<String, NodeType> nodes = new LinkedHashMap<>();
        for (NodeType type : text.nodes()) {
            Tuple numbers = stored.tuple(at++);
            nodes.put(
                    type.name(),
                    PartNumbers.with(type, (int) numbers.number(0), shape(type.shape(), numbers)));
        }
        var edges = new ArrayList<EdgeType>();
        for (EdgeType type : text.edges()) {
            Tuple numbers = stored.tuple(at++);
            EdgeType declared =
                    type.with(type.name(), declaration(type.declaredName(), stored.tuple(at++)));
            edges.add(
                    PartNumbers.with(
                            declared,
                            (int) numbers.number(0),
                            shape(type.shape(), numbers),
                            nodes));
        }
        return new Schema(
                (int) stored.number(1),
                (int) stored.number(2),
                text.interfaces(),
                List.copyOf(nodes.values()),
                edges);
    }

    private static RowDefinition shape(RowDefinition text, Tuple numbers) {
        Tuple propertyNumbers = numbers.tuple(3);
        Tuple constraintNumbers = numbers.tuple(4);
        Map<Integer, Object> fillers = fillers(numbers.tuple(5));
        Map<Integer, Integer> moved = new HashMap<>();
        var properties = new ArrayList<Property>();
        for (Property property : text.properties()) {
            int number = (int) propertyNumbers.number(properties.size());
            moved.put(property.number(), number);
            Optional<Object> filler =
                    Optional.ofNullable(fillers.get(number))
                            .map(element -> TupleConverter.value(property.type(), element));
            properties.add(PartNumbers.with(property, number, filler));
        }
        var constraints = new ArrayList<Constraint>();
        for (Constraint constraint : text.constraints()) {
            int number = (int) constraintNumbers.number(constraints.size());
            constraints.add(PartNumbers.moved(constraint.numbered(number), moved));
        }
        return new RowDefinition(
                properties,
                text.key().stream().map(key -> moved.getOrDefault(key.number(), 0)).toList(),
                constraints,
                new RowDefinition.NextNumbers((int) numbers.number(1), (int) numbers.number(2)),
                conversions(numbers.tuple(6)));
    }

    private static Map<Integer, Object> fillers(Tuple pairs) {
        Map<Integer, Object> fillers = new HashMap<>();
        for (int i = 0; i < pairs.size(); i += 2) {
            Object element = pairs.get(i + 1);
            if (element != null) {
                fillers.put((int) pairs.number(i), element);
            }
        }
        return fillers;
    }
}
