package dev.hedgerow.cypher.apoc;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.function.Adjacency;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.value.ListValue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The procedures {@code apoc.path}. */
final class PathProcedures {
    private static final String[] OPTIONS = {
        "minLevel",
        "maxLevel",
        "relationshipFilter",
        "labelFilter",
        "sequence",
        "beginSequenceAtStart",
        "bfs",
        "uniqueness",
        "filterStartNode",
        "limit",
        "optional",
        "endNodes",
        "terminatorNodes",
        "allowlistNodes",
        "denylistNodes",
        "whitelistNodes",
        "blacklistNodes"
    };

    private PathProcedures() {}

    static List<Procedure> all() {
        String arguments = "(startNode: ANY, config: MAP) YIELD ";
        return List.of(
                Procedure.reading(
                        "apoc.path.expandConfig" + arguments + "path: PATH",
                        "The paths from some nodes. Options: `"
                                + String.join("`, `", OPTIONS)
                                + "`.",
                        call -> paths(call, call.options(1, OPTIONS), false)),
                Procedure.reading(
                        "apoc.path.expand(startNode: ANY, relFilter: STRING, labelFilter: STRING, minDepth: INTEGER, maxDepth: INTEGER) YIELD path: PATH",
                        "The paths from some nodes, which repeat no relationship.",
                        PathProcedures::expand),
                Procedure.reading(
                        "apoc.path.spanningTree" + arguments + "path: PATH",
                        "One path to each node that can be reached. The options are those of `expandConfig`.",
                        call -> paths(call, call.options(1, OPTIONS), true)),
                Procedure.reading(
                        "apoc.path.subgraphNodes" + arguments + "node: NODE",
                        "The nodes that can be reached.",
                        call -> emit(call, call.options(1, OPTIONS), nodes(call))),
                Procedure.reading(
                        "apoc.path.subgraphAll" + arguments + "nodes: LIST, relationships: LIST",
                        "The nodes that can be reached, and all relationships between them.",
                        PathProcedures::subgraph));
    }

    private static void expand(Call call) {
        var options = new HashMap<String, @Nullable Object>();
        options.put("relationshipFilter", call.value(1));
        options.put("labelFilter", call.value(2));
        options.put("minLevel", call.value(3));
        options.put("maxLevel", call.value(4));
        paths(call, new Call.Options(call, options), false);
    }

    private static void paths(Call call, Call.Options options, boolean isTree) {
        emit(
                call,
                options,
                new Traversal(call, options, isTree)
                        .from(call.nodes(call.value(0))).stream()
                                .map(each -> each.path(call))
                                .toList());
    }

    private static List<NodeValue> nodes(Call call) {
        return new Traversal(call, call.options(1, OPTIONS), true)
                .from(call.nodes(call.value(0))).stream().map(Traversal.Branch::node).toList();
    }

    private static void emit(Call call, Call.Options options, List<?> values) {
        values.forEach(call::emit);
        if (values.isEmpty() && options.get(Boolean.class, "optional", false)) {
            call.emit((Object) null);
        }
    }

    private static void subgraph(Call call) {
        List<NodeValue> nodes = nodes(call);
        Set<NodeValue> inside = new HashSet<>(nodes);
        Adjacency leaving = Adjacency.of(_ -> true, Direction.OUTGOING, call.execution().context());
        var relationships = new ListValue();
        for (NodeValue node : nodes) {
            for (Adjacency.Hop hop : leaving.of(node)) {
                if (inside.contains(hop.node())) {
                    relationships.append(hop.relationship(), call.budget());
                }
            }
        }
        call.emit(nodes, relationships);
    }
}
