package dev.hedgerow.cypher.gds;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.algorithm.CsrGraph;
import dev.hedgerow.cypher.algorithm.EdgeList;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.procedure.DenseNodes;
import dev.hedgerow.cypher.value.Reservation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The procedure {@code gds.graph.project}, which copies nodes by label and relationships by type.
 */
final class NativeProjection {
    static final String NO_NODE_PROPERTIES =
            "No supported algorithm uses node properties; read them with gds.util.asNode.";
    private static final String ANY = "*";

    private final Call call;
    private final Config config;
    private final Set<String> storedProperties;
    private final Projection.Schema schema = new Projection.Schema();

    private enum Orientation {
        NATURAL,
        REVERSE,
        UNDIRECTED
    }

    /** What becomes of parallel relationships. */
    private enum Aggregation {
        DEFAULT,
        NONE,
        SINGLE,
        MIN,
        MAX,
        SUM,
        COUNT;

        boolean merges() {
            return this != DEFAULT && this != NONE;
        }

        /**
         * Passes over NaN, which is a missing value. {@code SINGLE} may keep any, and the smallest
         * does not depend on their order.
         */
        double merge(double one, double other) {
            if (Double.isNaN(one) || Double.isNaN(other)) {
                return Double.isNaN(one) ? other : one;
            }
            return switch (this) {
                case SUM, COUNT -> one + other;
                case MAX -> Math.max(one, other);
                case DEFAULT, NONE, SINGLE, MIN -> Math.min(one, other);
            };
        }
    }

    /**
     * @param name in the projection
     * @param source its name in the graph; {@code *} for none
     */
    private record Property(
            String name, String source, double otherwise, Aggregation aggregation) {}

    private record Relationships(
            GraphData.RelationshipSet chosen,
            Orientation orientation,
            List<Property> properties,
            boolean merges) {}

    private NativeProjection(Call call) {
        this.call = call;
        this.storedProperties = call.graph().vocabulary().relationshipProperties();
        this.config = new Config(call.procedure().name(), call.value(3));
    }

    static void run(Call call) {
        new NativeProjection(call).project();
    }

    private void project() {
        var watch = new Stopwatch(call.execution().context().clock());
        String name = Catalog.freeName(call.execution().context(), config, call.value(0));
        var _ = config.job("readConcurrency");
        config.only(
                "validateRelationships",
                false,
                "A relationship to a node outside the projection is left out.");
        noProperties(config, "nodeProperties");
        Object shared = config.take("relationshipProperties");
        var shownNodes = new TreeMap<String, Object>();
        GraphData.NodeSet nodes = nodes(shownNodes);
        var shownTypes = new TreeMap<String, Object>();
        var types = new ArrayList<Relationships>();
        named(call.value(2), "type")
                .forEach((key, options) -> {
                    types.add(relationships(key, options, shared));
                    shownTypes.put(key, options.finish());
                });
        config.show("nodeProjection", shownNodes);
        config.show("relationshipProjection", shownTypes);
        Map<String, @Nullable Object> configuration = config.finish();

        DenseNodes.Identified sorted = DenseNodes.byId(call, nodes);
        var edges =
                new EdgeList(
                        types.stream()
                                .filter(each -> !each.merges())
                                .mapToLong(each -> each.chosen().size(nodes, nodes))
                                .sum(),
                        0,
                        call.budget());
        for (Relationships each : types) {
            int[] columns =
                    each.properties().stream()
                            .mapToInt(property -> schema.column(property.name(), edges))
                            .toArray();
            if (each.merges()) {
                merge(each, sorted.nodes(), edges, columns);
            } else {
                copy(each, sorted.nodes(), edges, columns);
            }
        }
        var projection = new Projection(sorted.ids(), edges, schema, configuration, call.memory());
        Catalog.add(call.execution().context(), config, name, projection);
        call.emit(
                shownNodes,
                shownTypes,
                name,
                projection.nodeCount(),
                projection.relationshipCount(),
                watch.lap());
    }

    /**
     * The options of each part of a projection, by its name. A part can be a name, a map from names
     * to options or to other names, or a list of these.
     *
     * @param option gets the name in the graph
     */
    private Map<String, Config> named(@Nullable Object given, String option) {
        var parts = new TreeMap<String, Config>();
        for (Object each :
                given instanceof List<?> list ? list : Collections.singletonList(given)) {
            Map<?, ?> entries =
                    each instanceof Map<?, ?> map
                            ? map
                            : Map.of(
                                    ANY.equals(each) ? Projection.ALL : config.name(option, each),
                                    Objects.requireNonNull(each));
            entries.forEach((key, value) -> {
                call.reserve(32 * ValueSizes.ENTRY);
                String name = config.name(option, key);
                if (parts.put(
                                name,
                                config.nested(
                                        value instanceof String ? Map.of(option, value) : value))
                        != null) {
                    throw config.failure("The %s '%s' is projected twice.".formatted(option, name));
                }
            });
        }
        return parts;
    }

    private static void noProperties(Config options, String name) {
        Object given = options.take(name);
        if (given != null && !given.equals(Map.of()) && !given.equals(List.of())) {
            throw options.failure(
                    "'%s' is not supported for nodes. %s".formatted(name, NO_NODE_PROPERTIES));
        }
        options.show(name, Map.of());
    }

    private GraphData.NodeSet nodes(Map<String, Object> shown) {
        var labels = new HashSet<String>();
        named(call.value(1), "label")
                .forEach((name, options) -> {
                    labels.add(source(options, "label", name, call.graph().vocabulary().labels()));
                    noProperties(options, "properties");
                    schema.labels().add(name);
                    shown.put(name, options.finish());
                });
        if (labels.isEmpty()) {
            throw config.failure("The projection needs a label, or '*' for all nodes.");
        }
        return call.graph()
                .nodes(own -> labels.contains(ANY) || own.stream().anyMatch(labels::contains));
    }

    /** The label, type or property in the graph. */
    private String source(Config options, String option, String name, Set<String> known) {
        String source = options.show(option, options.text(option).orElse(name));
        if (!source.equals(ANY) && !known.contains(source)) {
            throw config.failure(
                    "The graph has no %s '%s' to project. Correct its name."
                            .formatted(option, source));
        }
        return source;
    }

    private Relationships relationships(String name, Config options, @Nullable Object shared) {
        String type = source(options, "type", name, call.graph().vocabulary().relationshipTypes());
        Orientation orientation = options.choice("orientation", Orientation.NATURAL);
        Aggregation aggregation = options.choice("aggregation", Aggregation.DEFAULT);
        options.only("indexInverse", false, "No algorithm here needs it.");
        var properties = new ArrayList<Property>();
        var shown = new TreeMap<String, Object>();
        for (Object given :
                Stream.of(options.take("properties"), shared).filter(Objects::nonNull).toList()) {
            named(given, "property")
                    .forEach((key, own) -> {
                        properties.add(property(key, own, aggregation));
                        if (shown.put(key, own.finish()) != null) {
                            throw config.failure(
                                    "The property '%s' is projected twice.".formatted(key));
                        }
                    });
        }
        options.show("properties", shown);
        boolean merges =
                aggregation.merges()
                        || properties.stream().anyMatch(each -> each.aggregation().merges());
        if (merges && !properties.stream().allMatch(each -> each.aggregation().merges())) {
            throw config.failure(
                    "Either all properties of '%s' must have an 'aggregation', or none."
                            .formatted(name));
        }
        schema.types()
                .put(
                        name,
                        new Projection.Type(orientation == Orientation.UNDIRECTED, shown.keySet()));
        return new Relationships(
                call.graph().relationships(own -> type.equals(ANY) || own.contains(type)),
                orientation,
                properties,
                merges);
    }

    private Property property(String name, Config options, Aggregation ofType) {
        String source = source(options, "property", name, storedProperties);
        Aggregation own = options.choice("aggregation", ofType);
        Aggregation aggregation = own == Aggregation.DEFAULT ? ofType : own;
        if (source.equals(ANY) && aggregation != Aggregation.COUNT) {
            throw config.failure("The property '*' needs the 'aggregation' COUNT.");
        }
        double otherwise =
                Projection.number(config, "defaultValue", options.take("defaultValue"), Double.NaN);
        if (!Double.isNaN(otherwise)) {
            options.show("defaultValue", otherwise);
        }
        return new Property(name, source, otherwise, aggregation);
    }

    /**
     * @param columns of the edges, for each property
     */
    private void copy(Relationships type, DenseNodes nodes, EdgeList edges, int[] columns) {
        List<LongToDoubleFunction> readers = type.properties().stream().map(this::reader).toList();
        nodes.visit(
                type.chosen(),
                (relationship, source, target) -> {
                    if (type.orientation() == Orientation.REVERSE) {
                        edges.add(target, source, false);
                    } else {
                        edges.add(source, target, type.orientation() == Orientation.UNDIRECTED);
                    }
                    for (int i = 0; i < columns.length; i++) {
                        edges.set(columns[i], readers.get(i).applyAsDouble(relationship));
                    }
                });
    }

    private LongToDoubleFunction reader(Property property) {
        GraphData.PropertyReader values = call.graph().relationshipProperty(property.source());
        if (property.aggregation() == Aggregation.COUNT) {
            return each -> property.source().equals(ANY) || values.get(each) != null ? 1 : 0;
        }
        double otherwise =
                property.aggregation() == Aggregation.SUM && Double.isNaN(property.otherwise())
                        ? 0
                        : property.otherwise();
        return each -> Projection.number(config, property.source(), values.get(each), otherwise);
    }

    /** Sorts the relationships of one type, and adds one edge for each run of parallel ones. */
    private void merge(Relationships type, DenseNodes nodes, EdgeList edges, int[] columns) {
        var parallel = new EdgeList(0, columns.length, call.budget());
        copy(type, nodes, parallel, IntStream.range(0, columns.length).toArray());
        var memory = new Reservation(call.budget());
        CsrGraph sorted = parallel.finish(nodes.size(), memory);
        List<CsrGraph> values =
                IntStream.range(0, columns.length).mapToObj(sorted::weightedBy).toList();
        var merged = new double[columns.length];
        for (int node = 0; node < nodes.size(); node++) {
            for (int at = sorted.offset(node); at < sorted.offset(node + 1); at++) {
                call.budget().step(1L + columns.length);
                boolean isFirst =
                        at == sorted.offset(node) || sorted.target(at) != sorted.target(at - 1);
                if (isFirst) {
                    edges.add(node, sorted.target(at), false);
                }
                for (int i = 0; i < columns.length; i++) {
                    double value = values.get(i).weight(at);
                    merged[i] =
                            isFirst
                                    ? value
                                    : type.properties()
                                            .get(i)
                                            .aggregation()
                                            .merge(merged[i], value);
                    edges.set(columns[i], merged[i]);
                }
            }
        }
        memory.clear();
    }
}
