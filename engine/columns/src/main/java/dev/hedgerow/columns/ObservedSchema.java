package dev.hedgerow.columns;

import dev.hedgerow.columns.table.OpenValueMapper;
import dev.hedgerow.cypher.EntitySet;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.graph.DerivedValues;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.schema.OpenValues;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * What the entities of an open graph look like. Counts and names are exact. The types of properties
 * come from a sample.
 *
 * @param labels the most frequent first. A node counts for each of its labels.
 * @param connections the most frequent first. An end counts for its first label; ends without a
 *     label are left out.
 */
public record ObservedSchema(List<Label> labels, List<Connection> connections) {
    /** The most labels, and the most connections. */
    public static final int LISTED_MAX = 500;

    private static final int SAMPLE = 256;
    private static final int BATCH = 1024;
    private static final int ENTRY_BYTES = 128;

    public ObservedSchema {
        labels = List.copyOf(labels);
        connections = List.copyOf(connections);
    }

    /**
     * The nodes with one label.
     *
     * @param properties the type of each in the schema language; {@code Any} if the sample has
     *     several, or none
     */
    public record Label(String name, long count, Map<String, String> properties) {}

    /**
     * The relationships of one type between two labels.
     *
     * @param properties of all relationships of the type
     */
    public record Connection(
            String from, String type, String to, long count, Map<String, String> properties) {}

    /**
     * The most frequent connections of a commit, which hidden properties do not affect.
     *
     * @param counts by the label of the source, the type, and the label of the target
     */
    private record Ends(List<Map.Entry<List<String>, Long>> counts) {
        long bytes() {
            return counts.stream()
                    .mapToLong(each -> ENTRY_BYTES + HeapSize.of(each.getKey()))
                    .sum();
        }
    }

    /**
     * Reads a sample of each label and type, and once for each commit the ends of all
     * relationships.
     */
    public static ObservedSchema of(
            GraphId id, GraphVersion version, DerivedValues derived, ResourceAccount account) {
        var slot = derived.slot(id, Ends.class, DerivedValues.State.of(version.lineage()));
        Ends ends = slot.get().orElse(null);
        if (ends == null) {
            ends = new Ends(largest(ends(version.data(), account)).map(Map.Entry::copyOf).toList());
            slot.keep(ends, ends.bytes());
        }
        return of(version.data(), ends, account);
    }

    private static ObservedSchema of(GraphData graph, Ends known, ResourceAccount account) {
        var sizes = new HashMap<String, Long>();
        graph.vocabulary()
                .labels()
                .forEach(label -> {
                    account.checkpoint();
                    sizes.put(label, graph.nodes(each -> each.contains(label)).size());
                });
        List<Label> labels =
                largest(sizes)
                        .map(label -> {
                            account.checkpoint();
                            String name = label.getKey();
                            return new Label(
                                    name,
                                    label.getValue(),
                                    properties(
                                            graph.vocabulary().nodeProperties(name),
                                            graph.nodes(each -> each.contains(name)),
                                            graph::nodeProperties));
                        })
                        .toList();
        var types = new HashMap<String, Map<String, String>>();
        List<Connection> connections =
                known.counts().stream()
                        .map(ends -> {
                            account.checkpoint();
                            List<String> names = ends.getKey();
                            return new Connection(
                                    names.get(0),
                                    names.get(1),
                                    names.get(2),
                                    ends.getValue(),
                                    types.computeIfAbsent(
                                            names.get(1),
                                            type ->
                                                    properties(
                                                            graph.vocabulary()
                                                                    .relationshipProperties(type),
                                                            graph.relationships(
                                                                    each -> each.contains(type)),
                                                            graph::relationshipProperties)));
                        })
                        .toList();
        return new ObservedSchema(labels, connections);
    }

    private static <K> Stream<Map.Entry<K, Long>> largest(Map<K, Long> counts) {
        return counts.entrySet().stream()
                .sorted(
                        Map.Entry.<K, Long>comparingByValue()
                                .reversed()
                                .thenComparing(each -> each.getKey().toString()))
                .limit(LISTED_MAX);
    }

    private static Map<List<String>, Long> ends(GraphData graph, ResourceAccount account) {
        var counts = new ValueMap<List<String>, Long>();
        EntitySet.Cursor cursor = graph.relationships(_ -> true).scan();
        long[] batch = new long[BATCH];
        for (int read = cursor.next(batch); read > 0; read = cursor.next(batch)) {
            account.checkpoint();
            for (int i = 0; i < read; i++) {
                Iterator<String> from = graph.labels(graph.source(batch[i])).iterator();
                Iterator<String> to = graph.labels(graph.target(batch[i])).iterator();
                if (from.hasNext()
                        && to.hasNext()
                        && counts.merge(
                                        List.of(from.next(), graph.type(batch[i]), to.next()),
                                        1L,
                                        Long::sum)
                                == 1) {
                    account.reserve(ENTRY_BYTES);
                }
            }
        }
        return counts;
    }

    private static Map<String, String> properties(
            Set<String> names, EntitySet entities, LongFunction<Map<String, Object>> read) {
        var seen = new HashMap<String, String>();
        for (long entity : entities.sample(SAMPLE)) {
            read.apply(entity)
                    .forEach((name, value) -> {
                        String type = OpenValues.type(OpenValueMapper.typed(value));
                        if (!type.equals("[]")) {
                            seen.merge(name, type, (one, other) -> one.equals(other) ? one : "Any");
                        }
                    });
        }
        var types = new TreeMap<String, String>();
        names.stream()
                .limit(LISTED_MAX)
                .forEach(name -> types.put(name, seen.getOrDefault(name, "Any")));
        return types;
    }
}
