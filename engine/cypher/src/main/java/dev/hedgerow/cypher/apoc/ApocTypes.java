package dev.hedgerow.cypher.apoc;

import static dev.hedgerow.cypher.function.Arguments.list;
import static dev.hedgerow.cypher.function.Arguments.map;
import static dev.hedgerow.cypher.function.Arguments.optional;
import static dev.hedgerow.cypher.function.Arguments.text;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.ValueTypes;
import dev.hedgerow.cypher.function.Adjacency;
import dev.hedgerow.cypher.function.Arguments;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.function.FunctionRegistry;
import dev.hedgerow.cypher.value.MapValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** APOC's names of types, and its functions that inspect values and nodes. */
final class ApocTypes {
    private static final String NAME = "apoc.meta.cypher";

    private ApocTypes() {}

    static void register(FunctionRegistry registry) {
        registry.add(
                "apoc.meta.cypher.type(value: ANY): STRING",
                "The type, such as `DATE_TIME` or `LIST OF STRING`.",
                (_, a) -> withElements(a[0]));
        registry.add(
                "apoc.meta.cypher.isType(value: ANY, type: STRING): BOOLEAN",
                "Whether the value has a type.",
                (_, a) -> withElements(a[0]).equalsIgnoreCase(text(NAME, a[1])));
        registry.add(
                "apoc.meta.cypher.types(value: ANY): MAP",
                "The type of each property.",
                (c, a) -> {
                    var types = new MapValue();
                    if (ApocMapFunctions.hasProperties(a[0])) {
                        map(NAME, a[0])
                                .forEach((key, value) ->
                                        types.put(key, withElements(value), c.budget()));
                    }
                    return types;
                });
        registry.add(
                "apoc.node.relationship.types(node: NODE, filter?: STRING): LIST",
                "The types of its relationships, in ascending order.",
                (c, a) ->
                        a[0] == null
                                ? null
                                : Adjacency.parse(
                                                optional(String.class, NAME, a, 1, ""),
                                                Direction.BOTH,
                                                c)
                                        .of(Arguments.require(NodeValue.class, "apoc.node", a[0]))
                                        .stream()
                                        .map(hop -> hop.relationship().type())
                                        .distinct()
                                        .sorted()
                                        .toList());
        registry.add(
                "apoc.node.degree(node: NODE, filter?: STRING): INTEGER",
                "The number of relationships; a filter is like `KNOWS>` or `<LIKES`.",
                (c, a) -> degree(a, Direction.BOTH, c));
        registry.add(
                "apoc.node.degree.in(node: NODE, filter?: STRING): INTEGER",
                "The number of incoming relationships.",
                (c, a) -> degree(a, Direction.INCOMING, c));
        registry.add(
                "apoc.node.degree.out(node: NODE, filter?: STRING): INTEGER",
                "The number of outgoing relationships.",
                (c, a) -> degree(a, Direction.OUTGOING, c));
    }

    /** The type of a value, such as {@code LOCAL_DATE_TIME} or {@code LIST}. */
    public static String name(@Nullable Object value) {
        return ValueTypes.name(value)
                .replace("ZONED ", "")
                .replace("DATETIME", "DATE_TIME")
                .replace(' ', '_');
    }

    private static String withElements(@Nullable Object value) {
        if (!(value instanceof List<?> list)) {
            return name(value);
        }
        List<String> types = list.stream().map(ApocTypes::name).distinct().limit(2).toList();
        return "LIST OF " + (types.size() == 1 ? types.getFirst() : "ANY");
    }

    private static @Nullable Object degree(
            @Nullable Object[] arguments, Direction direction, CallContext context) {
        if (arguments[0] == null) {
            return null;
        }
        NodeValue node = Arguments.require(NodeValue.class, "apoc.node.degree", arguments[0]);
        return (long)
                Adjacency.parse(optional(String.class, NAME, arguments, 1, ""), direction, context)
                        .of(node)
                        .size();
    }
}
