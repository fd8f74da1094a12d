package dev.hedgerow.schema;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.SchemaAdvice;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Loosens one rule of a typed schema. A property of an interface changes in all types that
 * implement it.
 *
 * @param owner a node type or relationship type
 */
public record Relaxation(String owner, Rule rule, List<String> arguments)
        implements SchemaAmendment {
    /** What can be loosened. */
    public enum Rule {
        /** Makes a property optional. */
        REQUIRED("a property"),
        /** Removes the constraint on exactly these properties. */
        UNIQUE("properties"),
        RANGE("a property"),
        CHECK("a property"),
        /** Removes the bounds in one direction. */
        CARD("'out' or 'in'"),
        /** Gives an enum more words or makes it a string, or gives a decimal more digits. */
        TYPE("a property and its wider type");

        private final String arguments;

        Rule(String arguments) {
            this.arguments = arguments;
        }

        /**
         * @throws HedgerowException INVALID_REQUEST for an unknown word
         */
        public static Rule of(String word) {
            return Arrays.stream(values())
                    .filter(each -> each.toString().equals(word))
                    .findFirst()
                    .orElseThrow(() ->
                            HedgerowException.of(
                                    Failure.INVALID_REQUEST,
                                    "The rule must be one of %s, got '%.100s'"
                                            .formatted(Arrays.toString(values()), word)));
        }

        /** The command that loosens this rule of a type. */
        public SchemaAdvice advice(EntityType type, String... words) {
            return SchemaAdvice.relax(type.name(), toString(), List.of(words));
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Relaxation {
        arguments = List.copyOf(arguments);
        boolean fits =
                switch (rule) {
                    case REQUIRED, RANGE, CHECK -> arguments.size() == 1;
                    case UNIQUE -> true;
                    case CARD ->
                            arguments.equals(List.of("out")) || arguments.equals(List.of("in"));
                    case TYPE -> arguments.size() == 2;
                };
        if (!fits) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The rule '%s' must be followed by %s, got %.200s"
                            .formatted(rule, rule.arguments, arguments));
        }
    }

    /** Whether an advice loosens a schema. A merge can also break a rule that its target lacks. */
    public static boolean changes(SchemaAdvice advice, Schema schema) {
        List<String> words = advice.arguments();
        try {
            return !new Relaxation(
                            words.getFirst(), Rule.of(words.get(1)), words.subList(2, words.size()))
                    .applyTo(schema)
                    .equals(Schemas.print(schema));
        } catch (HedgerowException _) {
            return false;
        }
    }

    @Override
    public String applyTo(Schema schema) {
        List<? extends EntityType> owners = SchemaAmendment.owners(schema, owner);
        owners.forEach(this::requireArguments);
        List<String> interfaces =
                schema.interfaces().stream()
                        .filter(each ->
                                owners.getFirst() instanceof NodeType node
                                        && node.interfaces().contains(each.name()))
                        .filter(each -> each.properties().stream().anyMatch(this::isNamed))
                        .map(InterfaceType::name)
                        .toList();
        Set<Integer> declared = owners.stream().map(EntityType::number).collect(Collectors.toSet());
        UnaryOperator<InterfaceType> ofInterface =
                each ->
                        interfaces.contains(each.name())
                                ? new InterfaceType(
                                        each.name(), relaxed(each.properties()), each.annotations())
                                : each;
        UnaryOperator<NodeType> ofNode =
                each ->
                        declared.contains(each.number())
                                        || each.interfaces().stream().anyMatch(interfaces::contains)
                                ? new NodeType(
                                        each.number(),
                                        each.name(),
                                        each.interfaces(),
                                        relaxed(each.shape()),
                                        each.annotations())
                                : each;
        UnaryOperator<EdgeType> ofEdge =
                each ->
                        declared.contains(schema.pairs(each).getFirst().number())
                                ? relaxed(each)
                                : each;
        return Schemas.print(
                new Schema(
                        schema.version(),
                        schema.nextNumber(),
                        schema.interfaces().stream().map(ofInterface).toList(),
                        schema.nodes().stream().map(ofNode).toList(),
                        schema.edges().stream().map(ofEdge).toList()));
    }

    private void requireArguments(EntityType type) {
        if (rule == Rule.CARD && type instanceof NodeType) {
            throw HedgerowException.of(
                    Failure.SCHEMA_INVALID,
                    "The rule 'card' must belong to a relationship type, got the node type "
                            + owner);
        }
        for (String name : names()) {
            if (type.property(name).isEmpty()) {
                throw SchemaAmendment.unknown(
                        "property", name, type.properties().stream().map(Property::name));
            }
        }
    }

    private List<String> names() {
        return switch (rule) {
            case CARD -> List.of();
            case TYPE -> arguments.subList(0, 1);
            case REQUIRED, UNIQUE, RANGE, CHECK -> arguments;
        };
    }

    private boolean isNamed(Property property) {
        return names().equals(List.of(property.name()));
    }

    private EdgeType relaxed(EdgeType type) {
        var rules =
                new EdgeType.Rules(
                        type.isMulti(),
                        relaxed(type.outgoing(), "out"),
                        relaxed(type.incoming(), "in"));
        return new EdgeType(
                type.number(),
                type.name(),
                type.declaration(),
                type.from(),
                type.to(),
                rules,
                relaxed(type.shape()),
                type.annotations());
    }

    private Cardinality relaxed(Cardinality bounds, String direction) {
        return rule == Rule.CARD && arguments.contains(direction) ? Cardinality.ANY : bounds;
    }

    private RowDefinition relaxed(RowDefinition shape) {
        var constraints = new ArrayList<>(shape.constraints());
        constraints.removeIf(each ->
                isRule(each)
                        && new HashSet<>(names())
                                .equals(
                                        each.properties().stream()
                                                .map(number -> shape.property(number).name())
                                                .collect(Collectors.toSet())));
        return new RowDefinition(
                relaxed(shape.properties()),
                shape.key().stream().map(Property::number).toList(),
                constraints,
                shape.next());
    }

    private boolean isRule(Constraint constraint) {
        return switch (constraint) {
            case Constraint.Unique _ -> rule == Rule.UNIQUE;
            case Constraint.Range _ -> rule == Rule.RANGE;
            case Constraint.Check _ -> rule == Rule.CHECK;
            case Constraint.Index _, Constraint.OnLabel _ -> false;
        };
    }

    private List<Property> relaxed(List<Property> properties) {
        return properties.stream().map(each -> isNamed(each) ? relaxed(each) : each).toList();
    }

    private Property relaxed(Property old) {
        return new Property(
                old.number(),
                old.name(),
                rule == Rule.TYPE ? widened(old) : old.type(),
                old.nullable() || rule == Rule.REQUIRED,
                old.defaultValue(),
                old.filler(),
                // An interface has its rules as annotations.
                old.annotations().stream()
                        .filter(each -> !each.name().equals(rule.toString()))
                        .toList());
    }

    private ValueType widened(Property old) {
        ValueType wider = Schemas.property(old.name(), arguments.getLast()).type();
        if (!includes(wider, old.type())) {
            throw HedgerowException.of(
                    Failure.SCHEMA_INVALID,
                    "The type of %s.%s must get more words or digits than %s, got %s. For other changes, use 'hedgerow schema apply'"
                            .formatted(owner, old.name(), old.type(), wider));
        }
        return wider;
    }

    private static boolean includes(ValueType wider, ValueType old) {
        return switch (old) {
            case ValueType.Enumeration(List<String> words) ->
                    wider == ValueType.Scalar.STRING
                            || (wider instanceof ValueType.Enumeration(List<String> more)
                                    && more.containsAll(words));
            case ValueType.Decimal(int precision, int scale) ->
                    wider instanceof ValueType.Decimal other
                            && other.scale() >= scale
                            && other.precision() - other.scale() >= precision - scale;
            case ValueType.ListOf(ValueType element) ->
                    wider instanceof ValueType.ListOf(ValueType other) && includes(other, element);
            default -> wider.equals(old);
        };
    }
}
