package dev.hedgerow.cypher.gds;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.ast.Keywords;
import dev.hedgerow.cypher.function.Accumulator;
import dev.hedgerow.cypher.function.Arguments;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.function.FunctionLibrary;
import dev.hedgerow.cypher.function.FunctionRegistry;
import dev.hedgerow.cypher.function.Signature;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.procedure.Procedures;
import dev.hedgerow.cypher.value.ListValue;
import dev.hedgerow.cypher.value.Reservation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The registry of the procedures and functions of Graph Data Science. */
public final class Gds {
    /** The aggregate, all of whose arguments can differ from row to row. */
    public static final Signature PROJECT = CypherProjection.SIGNATURE;

    /** The release whose interface these names follow. Clients choose their calls by it. */
    private static final String VERSION = "2.26.0";

    private static final String PREFIX = "gds.";

    private Gds() {}

    public static List<Procedure> procedures() {
        var all = new ArrayList<>(Catalog.procedures());
        for (Mode.Algorithm algorithm : Algorithms.all()) {
            Stream.of(Mode.values()).forEach(mode -> all.add(mode.procedure(algorithm)));
        }
        all.add(
                Procedure.reading(
                        "gds.version() YIELD gdsVersion: STRING",
                        "Like the function.",
                        call -> call.emit(VERSION)));
        all.add(
                Procedure.reading(
                        "gds.list(name?: STRING) YIELD name: STRING, description: STRING, signature: STRING, type: STRING",
                        "The procedures and functions of `gds` whose names contain a string.",
                        Gds::list));
        all.add(
                Procedure.reading(
                        "gds.debug.arrow() YIELD running: BOOLEAN, enabled: BOOLEAN, listenAddress: STRING, versions: LIST",
                        "Tells the client `graphdatascience` that there is no Arrow server, so that it uses Bolt.",
                        call -> call.emit(false, false, "", List.of())));
        return all;
    }

    public static void register(FunctionRegistry functions) {
        functions.add(
                "gds.version(): STRING",
                "The release of Graph Data Science whose interface the names in `gds` follow.",
                (_, _) -> VERSION);
        functions.add(
                "gds.graph.exists(graphName: STRING): BOOLEAN",
                "Like the procedure.",
                (context, a) ->
                        Catalog.of(context)
                                .find(Arguments.require(String.class, "gds.graph.exists", a[0]))
                                .isPresent());
        functions.add(
                "gds.util.asNode(nodeId: INTEGER): NODE",
                "The node with an `id()`; null if there is none.",
                (context, a) -> node(context, a[0]));
        functions.add(
                "gds.util.asNodes(nodeIds: LIST): LIST",
                "The nodes with these `id()`, without those that are missing.",
                (context, a) -> {
                    var nodes = new ListValue();
                    for (Object id : Arguments.require(List.class, "gds.util.asNodes", a[0])) {
                        Optional.ofNullable(node(context, id))
                                .ifPresent(node -> nodes.append(node, context.budget()));
                    }
                    return nodes;
                });
    }

    /** An accumulator of {@link #PROJECT}, which takes the arguments of a row as a list. */
    public static Accumulator accumulator(CallContext context, Reservation memory) {
        return new CypherProjection(context, memory);
    }

    private static @Nullable NodeValue node(CallContext context, @Nullable Object id) {
        GraphData graph = context.graph();
        long found =
                Call.findNumbered(
                        graph,
                        graph.nodes(_ -> true),
                        Arguments.require(Long.class, "gds.util.asNode", id),
                        context.budget());
        return found == GraphData.NONE ? null : new NodeValue(graph, found);
    }

    private static void list(Call call) {
        String word = call.value(0) == null ? "" : Keywords.lower(call.get(String.class, 0));
        Predicate<String> isWanted =
                name -> name.startsWith(PREFIX) && Keywords.lower(name).contains(word);
        Procedures.BUILT_IN.stream()
                .filter(each -> isWanted.test(each.name()))
                .forEach(each ->
                        call.emit(each.name(), each.description(), each.signature(), "procedure"));
        FunctionLibrary.categories().values().stream()
                .flatMap(List::stream)
                .filter(each -> isWanted.test(each.name()))
                .forEach(each ->
                        call.emit(
                                each.text().substring(0, each.name().length()),
                                each.description(),
                                each.text(),
                                "function"));
    }

    /**
     * Whether a statement can use these names. It does not parse, so a string can mislead it to
     * true.
     */
    public static boolean occursIn(String statement) {
        // A cluster scans each request before admission, and a regular expression is too slow.
        for (int dot = statement.indexOf('.'); dot >= 0; dot = statement.indexOf('.', dot + 1)) {
            int end = statement.startsWith("`", dot - 1) ? dot - 1 : dot;
            if (statement.regionMatches(true, end - 3, PREFIX, 0, 3)) {
                return true;
            }
        }
        return false;
    }

    /** What to use instead of a name that does not exist; empty unless it is in {@code gds}. */
    public static Optional<String> insteadOf(String name) {
        String word = Keywords.lower(name);
        if (!word.startsWith(PREFIX)) {
            return Optional.empty();
        }
        String other =
                word.contains(".similarity.") || word.contains(".knn.")
                        ? "a vector index, or vector.similarity.cosine"
                        : word.contains("shortestpath")
                                ? "hedgerow.algo.shortestPath or hedgerow.algo.distances"
                                : word.contains(".labelpropagation.")
                                        ? "gds.leiden"
                                        : word.contains(".degree.")
                                                ? "COUNT { (node)--() }"
                                                : word.contains(".project.")
                                                        ? "gds.graph.project, also as an aggregate"
                                                        : "stream, stats or write of gds.pageRank, gds.betweenness, gds.wcc, gds.leiden or gds.louvain";
        return Optional.of(
                other
                        + ", because Hedgerow supports only the part of Graph Data Science that CALL gds.list() shows");
    }
}
