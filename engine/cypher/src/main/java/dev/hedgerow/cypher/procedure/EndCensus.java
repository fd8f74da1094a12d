package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.EntitySet;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.kernel.ValueMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * How many relationships of one type begin and end at each label, and which labels they connect.
 */
public final class EndCensus {
    private static final int ENTRY_BYTES = 128;

    private final Map<String, Long> sources = new TreeMap<>();
    private final Map<String, Long> targets = new TreeMap<>();
    private final Set<List<String>> pairs = ValueMap.newSet();
    private long count;

    private EndCensus() {}

    /** A census for each of some types. It reads all of their relationships. */
    public static Map<String, EndCensus> of(Call call, Predicate<String> isChosen) {
        GraphData graph = call.graph();
        var all = new TreeMap<String, EndCensus>();
        call.read(graph.relationships(types -> types.stream().anyMatch(isChosen)).scan())
                .forEach(each ->
                        all.computeIfAbsent(graph.type(each), _ -> new EndCensus())
                                .add(
                                        graph.labels(graph.source(each)),
                                        graph.labels(graph.target(each)),
                                        call));
        return all;
    }

    private void add(Set<String> from, Set<String> to, Call call) {
        count++;
        call.budget().step((long) from.size() * to.size());
        to.forEach(label -> targets.merge(label, 1L, Long::sum));
        for (String source : from) {
            sources.merge(source, 1L, Long::sum);
            for (String target : to) {
                if (pairs.add(List.of(source, target))) {
                    call.reserve(ENTRY_BYTES);
                }
            }
        }
    }

    public long count() {
        return count;
    }

    public Map<String, Long> sources() {
        return sources;
    }

    public Map<String, Long> targets() {
        return targets;
    }

    /** The labels of source and target that occur together. */
    public Set<List<String>> pairs() {
        return pairs;
    }

    /** The nodes of each label that has some. */
    public static Map<String, Long> labelCounts(Call call) {
        return counts(call, call.graph().vocabulary().labels(), call.graph()::nodes);
    }

    public static Map<String, Long> counts(
            Call call, Set<String> names, Function<Predicate<Set<String>>, EntitySet> entities) {
        var counts = new TreeMap<String, Long>();
        for (String name : names) {
            long count = call.read(entities.apply(each -> each.contains(name)).scan()).count();
            call.reserve(64);
            if (count > 0) {
                counts.put(name, count);
            }
        }
        return counts;
    }
}
