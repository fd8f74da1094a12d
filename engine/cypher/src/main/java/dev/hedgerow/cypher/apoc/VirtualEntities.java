package dev.hedgerow.cypher.apoc;

import static dev.hedgerow.cypher.function.Arguments.list;
import static dev.hedgerow.cypher.function.Arguments.optional;
import static dev.hedgerow.cypher.function.Arguments.require;

import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.function.Arguments;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.function.FunctionRegistry;
import dev.hedgerow.cypher.function.ScalarFunction;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.procedure.VirtualGraph;
import dev.hedgerow.cypher.value.Names;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * {@code apoc.create.vNode} and {@code vRelationship}: entities for drawings, which no graph has.
 */
final class VirtualEntities {
    private static final String NAME = "apoc.create";
    private static final String NODE = "A node that is in no graph. It cannot be changed.";
    private static final String RELATIONSHIP = "The same for a relationship, between any nodes.";
    private static final int ENTITY_BYTES = 256;

    private VirtualEntities() {}

    static void register(FunctionRegistry registry) {
        registry.add(
                "apoc.create.vNode(labels: LIST, props?: MAP): NODE", NODE, VirtualEntities::node);
        registry.add(
                "apoc.create.vRelationship(from: NODE, relType: STRING, props: MAP, to: NODE): RELATIONSHIP",
                RELATIONSHIP,
                VirtualEntities::relationship);
    }

    static List<Procedure> all() {
        return List.of(
                Procedure.reading(
                        "apoc.create.vNode(labels: LIST, props: MAP) YIELD node: NODE",
                        NODE,
                        call -> emit(call, VirtualEntities::node)),
                Procedure.reading(
                        "apoc.create.vRelationship(from: NODE, relType: STRING, props: MAP, to: NODE) YIELD rel: RELATIONSHIP",
                        RELATIONSHIP,
                        call -> emit(call, VirtualEntities::relationship)));
    }

    private static void emit(Call call, ScalarFunction.Body function) {
        call.emit(
                function.call(
                        call.execution().context(),
                        IntStream.range(0, 4).<@Nullable Object>mapToObj(call::value).toArray()));
    }

    private static Object node(CallContext context, @Nullable Object[] arguments) {
        Set<String> labels = Names.all(list(NAME, arguments[0]), context.budget());
        Map<String, Object> properties =
                properties(optional(Object.class, NAME, arguments, 1, Map.of()));
        return context.statement()
                .shared(
                        VirtualGraph.class,
                        VirtualGraph::new,
                        ENTITY_BYTES + ValueSizes.of(labels) + ValueSizes.of(properties))
                .node(id(context), labels, properties);
    }

    private static Object relationship(CallContext context, @Nullable Object[] arguments) {
        Map<String, Object> properties =
                properties(optional(Object.class, NAME, arguments, 2, Map.of()));
        return context.statement()
                .shared(
                        VirtualGraph.class,
                        VirtualGraph::new,
                        ENTITY_BYTES + ValueSizes.of(properties))
                .relationship(
                        id(context),
                        Names.one(arguments[1]),
                        require(NodeValue.class, NAME, arguments[0]),
                        require(NodeValue.class, NAME, arguments[3]),
                        properties);
    }

    private static String id(CallContext context) {
        return "-" + (context.random().nextLong() >>> 1);
    }

    private static Map<String, Object> properties(Object given) {
        var present = new LinkedHashMap<String, Object>();
        Arguments.map(NAME, given)
                .forEach((name, value) -> {
                    if (value != null) {
                        present.put(name, plain(value));
                    }
                });
        return present;
    }

    /** Entities in the properties of others could nest without a limit. */
    private static Object plain(Object value) {
        switch (value) {
            case NodeValue _, RelationshipValue _, PathValue _ ->
                    throw Arguments.refusal("A property of a virtual entity", value);
            case Map<?, ?> map ->
                    map.values().stream().filter(Objects::nonNull).forEach(VirtualEntities::plain);
            case List<?> list when !ValueSizes.isPacked(list) ->
                    list.stream().filter(Objects::nonNull).forEach(VirtualEntities::plain);
            default -> {}
        }
        return value;
    }
}
