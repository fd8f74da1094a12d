package dev.hedgerow.cypher.semantic;

import dev.hedgerow.cypher.ValueTypes;
import dev.hedgerow.cypher.value.Lists;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The values that an expression can have in a typed graph, besides null. A shape may include values
 * that never occur, but excludes none that do, so what it rules out is impossible.
 */
sealed interface Shape {
    // Only this field creates one, so no thread initializes the subclass first.
    @SuppressWarnings("ClassInitializationDeadlock")
    Shape UNKNOWN = new Unknown();

    /** No more elements of a list are compared. */
    int VALUES_MAX = 100;

    record Unknown() implements Shape {}

    /** A node or relationship of one of some declared types. */
    record Entity(boolean isNode, Set<String> types) implements Shape {}

    /** A value of one of some types. */
    record Simple(List<Type> types) implements Shape {}

    record ListOf(Shape element) implements Shape {}

    /** A {@code Json} property, or a part of it. */
    record Json() implements Shape {}

    /**
     * A map with values of properties.
     *
     * @param rest the entity whose other properties it has, or unknown
     */
    record MapOf(Map<String, Shape> fields, Shape rest) implements Shape {}

    /**
     * A parameter, or a part of it, whose type only an execution knows.
     *
     * @param path keys of maps, and {@link #EACH} for the elements of a list
     */
    record Given(String parameter, List<String> path) implements Shape {
        static final String EACH = "";
        private static final int PATH_MAX = 8;

        Shape then(String step) {
            return path.size() == PATH_MAX
                    ? UNKNOWN
                    : new Given(parameter, Stream.concat(path.stream(), Stream.of(step)).toList());
        }

        /** An empty string has no type here, because it usually turns an optional filter off. */
        List<Type> resolve(Map<String, ? extends @Nullable Object> parameters) {
            Stream<?> values = Stream.ofNullable(parameters.get(parameter));
            for (String step : path) {
                values = values.flatMap(each -> parts(each, step)).limit(VALUES_MAX);
            }
            return values.filter(each -> each != null && !each.equals("")).map(Type::of).toList();
        }

        private static Stream<?> parts(@Nullable Object value, String step) {
            return switch (value) {
                case List<?> list when step.equals(EACH) -> list.stream().limit(VALUES_MAX);
                case Map<?, ?> map -> Stream.ofNullable(map.get(step));
                case null, default -> Stream.empty();
            };
        }
    }

    /**
     * @param name in Cypher, such as {@code INTEGER}
     * @param declared the type in the schema, if it is that of a property; else empty
     * @param value if it is a constant
     */
    record Type(String name, String declared, @Nullable Object value) {
        private static final Set<String> NUMBERS = Set.of("INTEGER", "FLOAT", "DECIMAL", "NUMBER");

        static Type of(Object value) {
            return new Type(ValueTypes.name(Lists.view(value)), "", value);
        }

        boolean isNumber() {
            return NUMBERS.contains(name);
        }
    }

    static Shape named(String name) {
        return new Simple(List.of(new Type(name, "", null)));
    }

    /** The shape of a property with a type of the schema language. */
    static Shape declared(String type) {
        if (type.startsWith("[")) {
            return new ListOf(declared(type.substring(1, type.length() - 1)));
        }
        if (type.equals("Json")) {
            return new Json();
        }
        String name =
                switch (type.split("\\(", 2)[0]) {
                    case "I32", "I64", "U32", "U64" -> "INTEGER";
                    case "F32", "F64" -> "FLOAT";
                    case "Decimal" -> "DECIMAL";
                    case "String", "Uuid", "enum" -> "STRING";
                    case "Bool" -> "BOOLEAN";
                    case "Date" -> "DATE";
                    case "DateTime" -> "ZONED DATETIME";
                    case "Vector" -> "VECTOR";
                    default -> "";
                };
        return name.isEmpty() ? UNKNOWN : new Simple(List.of(new Type(name, type, null)));
    }

    /** The name of its only entity type, or a type of the schema language for its values. */
    default String schemaType(String unknown) {
        return switch (this) {
            case Entity(_, var types) when types.size() == 1 -> types.iterator().next();
            case ListOf list -> "[" + list.element().schemaType(unknown) + "]";
            case Simple(var types) when !types.isEmpty() ->
                    switch (types.getFirst().name()) {
                        case "INTEGER" -> "I64";
                        case "FLOAT", "NUMBER", "DECIMAL" -> "F64";
                        case "STRING" -> "String";
                        case "BOOLEAN" -> "Bool";
                        case "DATE" -> "Date";
                        case "ZONED DATETIME" -> "DateTime";
                        default -> unknown;
                    };
            default -> unknown;
        };
    }

    /** The values of both shapes. */
    default Shape or(Shape other) {
        if (this instanceof Simple(var own) && other instanceof Simple(var others)) {
            List<Type> all = Stream.concat(own.stream(), others.stream()).distinct().toList();
            return all.size() > VALUES_MAX ? UNKNOWN : new Simple(all);
        }
        return equals(other) ? this : UNKNOWN;
    }

    /** The shape of the elements, if it is a list. */
    default Shape element() {
        return switch (this) {
            case Given given -> given.then(Given.EACH);
            case Json _ -> this;
            default -> UNKNOWN;
        };
    }

    /** Empty if they are unknown, or those of a parameter that is null. */
    default List<Type> types(Map<String, ? extends @Nullable Object> parameters) {
        return switch (this) {
            case Unknown _, Json _, MapOf _ -> List.of();
            case Entity entity ->
                    List.of(new Type(entity.isNode() ? "NODE" : "RELATIONSHIP", "", null));
            case Simple simple -> simple.types();
            case ListOf _ -> List.of(new Type("LIST", "", null));
            case Given given -> given.resolve(parameters);
        };
    }

    /** Whether the caller has written the value, so that the schema says nothing about it. */
    default boolean isWritten() {
        return switch (this) {
            case Given _ -> true;
            case Simple simple -> simple.types().stream().allMatch(each -> each.value() != null);
            case ListOf list -> list.element().isWritten();
            case Unknown _, Entity _, Json _, MapOf _ -> false;
        };
    }
}
