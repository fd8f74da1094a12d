package dev.hedgerow.database.host;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.EntityKey.EdgeKey;
import dev.hedgerow.graph.EntityKey.NodeKey;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.InterfaceType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds rows by property values: those of one type, of all types that implement an interface, or of
 * all endpoint pairs of a relationship type. This class also holds the records of a ranked search.
 */
public final class RowSearch {
    private RowSearch() {}

    /**
     * A search by property values.
     *
     * @param type a node type, a relationship type or an interface
     * @param values unparsed values as in a loaded row, by property name; null finds rows without a
     *     value
     * @param after the last row of the previous page
     * @param limit the maximum number of rows, at least 1
     */
    public record FindRequest(
            String type,
            Map<String, @Nullable Object> values,
            ViewAddress at,
            Optional<EntityKey> after,
            int limit) {
        public FindRequest(
                String type,
                Map<String, @Nullable Object> values,
                ViewAddress at,
                Optional<EntityKey> after,
                int limit) {
            this.type = type;
            this.values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
            this.at = at;
            this.after = after;
            this.limit = limit;
        }
    }

    /**
     * A page of rows, ordered by type and key. The rows are either all nodes or all relationships.
     *
     * @param graph the graph's name
     * @param next the position of the next page; empty on the last page
     */
    public record Found(
            String graph,
            CommitTimestamp commit,
            List<Node> nodes,
            List<Edge> edges,
            Optional<EntityKey> next) {}

    /**
     * A hybrid search: full-text and by vector similarity.
     *
     * @param text empty to search only by the vector
     * @param meaning the source of the query vector
     * @param types the types or labels of the hits; empty for all
     * @param limit the maximum number of hits, at least 1
     */
    public record RankRequest(
            String text,
            VectorSource meaning,
            Weights weights,
            List<String> types,
            int limit,
            boolean waitsForVectors,
            Duration timeout) {
        public RankRequest {
            types = List.copyOf(types);
            if (limit < 1) {
                throw HedgerowException.of(
                        Failure.INVALID_REQUEST,
                        "The search limit must be at least 1, got " + limit);
            }
        }
    }

    /**
     * @param vector replaces the embedding of the text; empty to embed the text
     * @param model embeds the text for vector properties without {@code @embed}
     */
    public record VectorSource(List<Double> vector, Optional<String> model) {}

    /** The weights of the two rankings in their fusion. A weight of 0 omits that ranking. */
    public record Weights(double text, double vector) {}

    /**
     * The hits of a search, best first.
     *
     * @param graph the graph's name
     * @param vectors the names of the properties that were or could be searched as vectors
     * @param missingVectors rows of the searched types whose vector is not computed yet
     */
    public record RankedHits(
            String graph,
            GraphVersion version,
            List<Hit> hits,
            Set<String> vectors,
            long missingVectors,
            List<String> warnings) {
        /** Returns these hits with further warnings before their own. */
        public RankedHits withWarnings(List<String> more) {
            return new RankedHits(
                    graph,
                    version,
                    hits,
                    vectors,
                    missingVectors,
                    Stream.concat(more.stream(), warnings.stream()).toList());
        }
    }

    /**
     * @param entity a node or relationship of the version
     * @param textRank starts at 1; empty if the entity is not among the best full-text matches
     */
    public record Hit(
            Object entity,
            double score,
            Optional<Long> textRank,
            Optional<Long> vectorRank,
            Optional<Passage> passage) {}

    /**
     * @param matches the range {@code [from, to)} of each match in the text, in UTF-16 units
     */
    public record Passage(String property, String text, List<List<Long>> matches) {}

    /** Whether a schema has a full-text index or vectors for a ranked search. */
    public static boolean isSearchable(Schema schema) {
        return HybridSearch.isPossible(schema);
    }

    /**
     * Returns a page of the matching rows of a view.
     *
     * @param graph the graph's name, for the result
     */
    public static Found search(GraphView view, String graph, FindRequest requested) {
        Schema schema = view.schema();
        if (schema.isOpen()
                && !Set.of(OpenRow.NODE, OpenRow.RELATIONSHIP).contains(requested.type())) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    ("Cannot search rows by type in the open graph %s: use a Cypher query to match by"
                                    + " label and property")
                            .formatted(graph));
        }
        var nodes = new ArrayList<Node>();
        var edges = new ArrayList<Edge>();
        // One row more than requested shows whether there is a next page.
        int max = requested.limit() + 1;
        for (EntityType type : types(schema, requested)) {
            switch (type) {
                case NodeType node ->
                        nodes.addAll(
                                view.find(
                                        node,
                                        requested.values(),
                                        after(requested, type, NodeKey.class),
                                        max - nodes.size()));
                case EdgeType edge ->
                        edges.addAll(
                                view.find(
                                        edge,
                                        requested.values(),
                                        after(requested, type, EdgeKey.class),
                                        max - edges.size()));
            }
        }
        boolean more = nodes.size() + edges.size() == max;
        List<Node> someNodes = more && !nodes.isEmpty() ? nodes.subList(0, max - 1) : nodes;
        List<Edge> someEdges = more && !edges.isEmpty() ? edges.subList(0, max - 1) : edges;
        Optional<EntityKey> next =
                Stream.concat(
                                someNodes.stream().<EntityKey>map(Node::entity),
                                someEdges.stream().map(Edge::entity))
                        .filter(_ -> more)
                        .reduce((_, last) -> last);
        return new Found(
                graph, view.commit(), List.copyOf(someNodes), List.copyOf(someEdges), next);
    }

    /**
     * The remaining types to search, beginning with the type of the last row of the previous page.
     */
    private static List<EntityType> types(Schema schema, FindRequest requested) {
        List<EntityType> all = withProperties(named(schema, requested.type()), requested.values());
        Optional<String> from = requested.after().map(EntityKey::type);
        if (from.isEmpty()) {
            return all;
        }
        List<EntityType> left =
                all.stream().dropWhile(type -> !type.name().equals(from.get())).toList();
        if (left.isEmpty()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Invalid page cursor: it points to a row of %s, but the search is for %s"
                            .formatted(from.get(), requested.type()));
        }
        return left;
    }

    /**
     * Omits the relationship types that lack a requested property, since declarations of one
     * relationship type can differ. If no type remains, it returns all, so that the search reports
     * the unknown property.
     */
    public static List<EntityType> withProperties(
            List<EntityType> types, Map<String, @Nullable Object> values) {
        List<String> names =
                values.keySet().stream().filter(name -> values.get(name) != null).toList();
        List<EntityType> able =
                types.stream()
                        .filter(type ->
                                type instanceof NodeType
                                        || names.stream()
                                                .allMatch(name -> type.property(name).isPresent()))
                        .toList();
        return able.isEmpty() ? types : able;
    }

    /**
     * Returns the node type with this name, the types that implement this interface, or else the
     * endpoint pairs of this relationship type.
     */
    public static List<EntityType> named(Schema schema, String name) {
        Optional<InterfaceType> shared = schema.interfaceType(name);
        if (shared.isPresent()) {
            return List.copyOf(schema.implementing(shared.get()));
        }
        return schema.node(name).map(List::<EntityType>of).orElseGet(() -> edgeTypes(schema, name));
    }

    /**
     * Returns the endpoint pairs, at least one, of a declared or qualified relationship type name.
     */
    public static List<EntityType> edgeTypes(Schema schema, String name) {
        List<EntityType> pairs = List.copyOf(schema.edges(name));
        if (!pairs.isEmpty()) {
            return pairs;
        }
        if (schema.node(name).isPresent() || schema.interfaceType(name).isPresent()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "'%s' is not a relationship type but a node type or interface: pass it as \"type\""
                            .formatted(name));
        }
        List<String> names =
                Stream.of(
                                schema.nodes().stream().map(NodeType::name),
                                schema.edges().stream().map(EdgeType::declaredName).distinct(),
                                schema.interfaces().stream().map(InterfaceType::name))
                        .flatMap(each -> each)
                        .toList();
        String fix = SpellingSuggester.fix(name, names);
        throw HedgerowException.of(
                Failure.INVALID_REQUEST,
                "There is no type '%s' in the schema%s"
                        .formatted(name, fix.isEmpty() ? "" : ": " + fix));
    }

    private static <K extends EntityKey> Optional<K> after(
            FindRequest requested, EntityType type, Class<K> kind) {
        return requested
                .after()
                .filter(key -> key.type().equals(type.name()))
                .filter(kind::isInstance)
                .map(kind::cast);
    }
}
