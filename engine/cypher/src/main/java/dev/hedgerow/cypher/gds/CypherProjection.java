package dev.hedgerow.cypher.gds;

import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.algorithm.CountedArrays;
import dev.hedgerow.cypher.algorithm.EdgeList;
import dev.hedgerow.cypher.function.Accumulator;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.function.Signature;
import dev.hedgerow.cypher.value.Reservation;
import dev.hedgerow.cypher.value.ValueFormat;
import dev.hedgerow.cypher.value.ValueIds;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The aggregate {@code gds.graph.project}, which takes a node or a relationship from each row. */
final class CypherProjection implements Accumulator {
    static final Signature SIGNATURE =
            new Signature(
                    "gds.graph.project(graphName: STRING, source: NODE | INTEGER, target?: NODE | INTEGER, data?: MAP, configuration?: MAP): MAP",
                    "Projects the rows; without a target, only the source. `data` has `relationshipProperties`, `relationshipType`, `sourceNodeLabels` and `targetNodeLabels`. Option: `undirectedRelationshipTypes`.");

    private static final String OWNER = SIGNATURE.name();

    private final CallContext context;
    private final Reservation memory;
    private final Stopwatch watch;
    private final Projection.Schema schema = new Projection.Schema();
    private final EdgeList edges;

    /** Has the numbers of nodes, and the complements of integers that stand for nodes. */
    private final ValueIds seen;

    private long[] ids = {};
    private @Nullable Settings settings;

    /**
     * @param given the arguments that must be the same in all rows
     */
    private record Settings(
            String name, @Nullable Object given, Config config, Set<String> undirected) {}

    CypherProjection(CallContext context, Reservation memory) {
        this.context = context;
        this.memory = memory;
        memory.reserve(16 * ValueSizes.ENTRY);
        watch = new Stopwatch(context.clock());
        edges = new EdgeList(0, 0, memory.budget());
        seen = new ValueIds(memory);
    }

    @Override
    public void add(Object arguments) {
        List<?> row = (List<?>) arguments;
        Settings own = settings(row.getFirst(), argument(row, 4));
        Config config = own.config();
        Object type = null;
        Object properties = null;
        Object sourceLabels = null;
        Object targetLabels = null;
        for (var entry : map(config, "data", argument(row, 3)).entrySet()) {
            switch ((String) entry.getKey()) {
                case "relationshipType" -> type = entry.getValue();
                case "relationshipProperties" -> properties = entry.getValue();
                case "sourceNodeLabels" -> sourceLabels = entry.getValue();
                case "targetNodeLabels" -> targetLabels = entry.getValue();
                default ->
                        throw config.failure(
                                "'%.60s' is not supported. Use relationshipProperties, relationshipType, sourceNodeLabels or targetNodeLabels. %s"
                                        .formatted(
                                                entry.getKey(),
                                                NativeProjection.NO_NODE_PROPERTIES));
            }
        }
        int source = node(config, row.get(1), sourceLabels);
        if (argument(row, 2) != null) {
            int target = node(config, row.get(2), targetLabels);
            relationship(
                    own,
                    source,
                    target,
                    type == null ? Projection.ALL : config.name("relationshipType", type),
                    map(config, "relationshipProperties", properties));
        }
    }

    private static @Nullable Object argument(List<?> row, int index) {
        return index < row.size() ? row.get(index) : null;
    }

    private static Map<?, ?> map(Config config, String name, @Nullable Object value) {
        return switch (value) {
            case null -> Map.of();
            case Map<?, ?> map -> map;
            default -> throw config.invalid(name, "a map", value);
        };
    }

    private Settings settings(@Nullable Object name, @Nullable Object given) {
        if (settings == null) {
            var config = new Config(OWNER, given);
            var _ = config.job("readConcurrency");
            config.only(
                    "inverseIndexedRelationshipTypes", List.of(), "No algorithm here needs it.");
            List<String> undirected =
                    names(
                            config,
                            "undirectedRelationshipTypes",
                            config.take("undirectedRelationshipTypes"));
            config.show("undirectedRelationshipTypes", undirected);
            memory.reserve(ValueSizes.of(config.finish()));
            settings =
                    new Settings(
                            Catalog.freeName(context, config, name),
                            given,
                            config,
                            new HashSet<>(undirected));
        }
        if (!settings.name().equals(name) || !Objects.equals(settings.given(), given)) {
            throw settings.config()
                    .failure(
                            "The projection's name and configuration must be the same in all rows. For several projections, group by the name.");
        }
        return settings;
    }

    private static List<String> names(Config config, String option, @Nullable Object given) {
        return (given instanceof List<?> list ? list.stream() : Stream.ofNullable(given))
                .map(each -> config.name(option, each))
                .toList();
    }

    private int node(Config config, @Nullable Object value, @Nullable Object labels) {
        long key =
                switch (value) {
                    case NodeValue node when !node.isVirtual() -> node.number();
                    case Long id when id >= 0 -> ~id;
                    case null, default ->
                            throw config.failure(
                                    "A source or target must be a node of the graph or a non-negative integer, got %s."
                                            .formatted(ValueFormat.described(value)));
                };
        int known = seen.size();
        int number = seen.add(key);
        if (number == known) {
            if (known == ids.length) {
                memory.reserve(Long.BYTES * (known + 1L));
                ids = Arrays.copyOf(ids, 2 * known + 1);
            }
            ids[number] = value instanceof NodeValue node ? node.numericId() : ~key;
        }
        if (labels != null || number == known) {
            List<String> own = names(config, "labels", labels);
            (own.isEmpty() ? List.of(Projection.ALL) : own)
                    .forEach(label -> remember(schema.labels(), label));
        }
        return number;
    }

    private void remember(Set<String> names, String name) {
        if (names.add(name)) {
            memory.reserve(4 * (ValueSizes.ENTRY + ValueSizes.of(name)));
        }
    }

    private void relationship(
            Settings own, int source, int target, String name, Map<?, ?> properties) {
        Projection.Type type = schema.types().get(name);
        if (type == null) {
            memory.reserve(16 * (ValueSizes.ENTRY + ValueSizes.of(name)));
            type =
                    new Projection.Type(
                            own.undirected().contains("*") || own.undirected().contains(name),
                            new TreeSet<>());
            schema.types().put(name, type);
        }
        edges.add(source, target, type.isUndirected());
        for (var entry : properties.entrySet()) {
            String property = own.config().name("relationshipProperties", entry.getKey());
            remember(type.properties(), property);
            edges.set(
                    schema.column(property, edges),
                    Projection.number(own.config(), property, entry.getValue(), Double.NaN));
        }
    }

    /** Without rows there is no name, and so no projection. */
    @Override
    public @Nullable Object result() {
        if (settings == null) {
            return null;
        }
        for (String type : settings.undirected()) {
            if (!type.equals("*") && !schema.types().containsKey(type)) {
                throw settings.config()
                        .failure(
                                "'undirectedRelationshipTypes' lists '%s', but no row has that 'relationshipType'. Correct it, or use ['*']."
                                        .formatted(type));
            }
        }
        // A node can have come both as itself and as its id.
        memory.reserve(2L * Long.BYTES * seen.size());
        long[] all = Arrays.copyOf(ids, seen.size());
        Arrays.sort(all);
        long[] sorted =
                IntStream.range(0, all.length)
                        .filter(i -> i == 0 || all[i] != all[i - 1])
                        .mapToLong(i -> all[i])
                        .toArray();
        int[] numbers = new CountedArrays(all.length, memory).ints();
        Arrays.setAll(numbers, each -> Arrays.binarySearch(sorted, ids[each]));
        edges.renumber(numbers);
        Config config = settings.config();
        var projection = new Projection(sorted, edges, schema, config.finish(), memory);
        Catalog.add(context, config, settings.name(), projection);
        return Map.of(
                "graphName",
                settings.name(),
                "nodeCount",
                projection.nodeCount(),
                "relationshipCount",
                projection.relationshipCount(),
                "projectMillis",
                watch.lap(),
                "configuration",
                config.finish(),
                "query",
                context.statement().text());
    }
}
