package dev.hedgerow.simulation.update;

import dev.hedgerow.simulation.InvariantViolation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The graph as maps. It executes statements one after the other. */
final class CounterModel {
    private final Map<Long, Long> counters = new TreeMap<>();
    private final Map<Long, Long> totals = new TreeMap<>();
    private final TreeSet<String> links = new TreeSet<>();

    /** The graph with some {@link #content}. */
    static CounterModel of(Collection<String> content) {
        var model = new CounterModel();
        for (String row : content) {
            String[] words = row.split(":? ", -1);
            boolean isNew =
                    switch (words[0]) {
                        case "Counter" ->
                                model.counters.put(Long.valueOf(words[1]), Long.valueOf(words[2]))
                                        == null;
                        case "Total" ->
                                model.totals.put(Long.valueOf(words[1]), Long.valueOf(words[2]))
                                        == null;
                        default -> model.links.add(words[1]);
                    };
            InvariantViolation.unless(isNew, "the key of %s is twice in %s", row, content);
        }
        for (String link : model.links) {
            InvariantViolation.unless(
                    Stream.of(link.split("->", -1))
                            .map(Long::valueOf)
                            .allMatch(model.counters::containsKey),
                    "%s has lost a node in %s",
                    link,
                    content);
        }
        return model;
    }

    /** All nodes and edges as text. */
    List<String> content() {
        var all = new ArrayList<String>();
        counters.forEach((id, value) -> all.add("Counter " + id + ": " + value));
        totals.forEach((id, sum) -> all.add("Total " + id + ": " + sum));
        links.forEach(link -> all.add("Next " + link));
        return all;
    }

    private static String link(long from, long to) {
        return from + "->" + to;
    }

    private long outgoing(long id) {
        return links.stream().filter(link -> link.startsWith(id + "->")).count();
    }

    private long incoming(long id) {
        return links.stream().filter(link -> link.endsWith("->" + id)).count();
    }

    /** Executes a statement, and returns the values of its result, which has one column. */
    List<Long> apply(Statement statement) {
        long a = statement.a();
        long b = statement.b();
        long by = statement.by();
        boolean both = counters.containsKey(a) && counters.containsKey(b);
        return switch (statement.kind()) {
            case INCREMENT -> changed(a, counters.getOrDefault(a, 0L) + by);
            case MOVE -> {
                if (!both) {
                    yield List.of();
                }
                counters.merge(a, -by, Long::sum);
                counters.merge(b, by, Long::sum);
                yield List.of(counters.getOrDefault(a, 0L) + counters.getOrDefault(b, 0L));
            }
            case MERGE -> {
                counters.compute(a, (_, value) -> value == null ? by : value * 2 % 1000);
                yield List.of(counters.get(a));
            }
            case DELETE -> {
                long count = counters.remove(a) == null ? 0 : 1;
                links.removeIf(link -> link.startsWith(a + "->") || link.endsWith("->" + a));
                yield List.of(count);
            }
            case SUM -> total(statement, values().sum());
            case SEEK -> total(statement, values().filter(value -> value == b).count());
            case SEEK_RANGE -> total(statement, values().filter(value -> value >= by).count());
            case RESET -> changed(a, b);
            case CONNECT -> {
                if (!both) {
                    yield List.of();
                }
                links.add(link(a, b));
                yield List.of(outgoing(a));
            }
            case DISCONNECT -> {
                List<String> removed =
                        links.stream().filter(link -> link.startsWith(a + "->")).toList();
                removed.forEach(links::remove);
                yield List.of(
                        removed.stream()
                                .mapToLong(link ->
                                        Long.parseLong(link.substring(link.indexOf('>') + 1)))
                                .sum());
            }
            case COUNT -> changed(a, outgoing(a) + 10 * incoming(a));
        };
    }

    private LongStream values() {
        return counters.values().stream().mapToLong(Long::longValue);
    }

    private List<Long> total(Statement statement, long sum) {
        totals.put(statement.number(), sum);
        return List.of(sum);
    }

    /** Sets the value of a counter if it exists. */
    private List<Long> changed(long id, long value) {
        return counters.computeIfPresent(id, (_, _) -> value) == null ? List.of() : List.of(value);
    }
}
