package dev.hedgerow.torture;

import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.Query;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.RegisterOperation;
import dev.hedgerow.simulation.SetChecker;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds nodes to a set with Cypher, and reads the whole set. Each node also stores the size of the
 * set that its statement saw. Two nodes with the same size are a write skew on a predicate (Adya's
 * G2).
 *
 * <p>After some values, the clients continue with the next set, so that sets stay small.
 */
final class SetWorkload implements Workload {
    static final String GRAPH = "sets";
    private static final int VALUES_IN_SET = 100;
    private static final String ADD =
            "OPTIONAL MATCH (m:Member {bag: $set}) WITH count(m) AS seen CREATE (:Member {id: $value, bag: $set, seen: seen})";
    private static final String READ =
            "MATCH (m:Member {bag: $set}) RETURN m.id, m.seen ORDER BY m.seen";

    private record Read(long set, SetChecker.Content content, List<Long> sizes) {}

    private final Queue<SetChecker.Addition> additions = new ConcurrentLinkedQueue<>();
    private final Queue<Read> reads = new ConcurrentLinkedQueue<>();
    private final AtomicLong events = new AtomicLong();
    private final AtomicLong values = new AtomicLong();

    @Override
    public String name() {
        return "sets and write skew, Cypher";
    }

    @Override
    public void prepare(Endpoint node) {
        var _ =
                node.rest()
                        .graphs()
                        .create(GRAPH, "node Member { id: I64 @key  bag: I64  seen: I64 }");
    }

    @Override
    public void write(Endpoint node, RandomGenerator random) {
        long value = values.incrementAndGet();
        long begin = events.incrementAndGet();
        try {
            var _ = query(node, ADD, Map.of("set", value / VALUES_IN_SET, "value", value));
            additions.add(new SetChecker.Addition(value, begin, events.incrementAndGet()));
        } catch (ClientException e) {
            if (Failures.outcome(e) == Registers.Outcome.UNKNOWN) {
                additions.add(new SetChecker.Addition(value, begin, RegisterOperation.NEVER));
            }
        }
    }

    private static List<List<Long>> query(
            Endpoint node, String cypher, Map<String, @Nullable Object> parameters) {
        return node.rest().graph(GRAPH).query(Query.of(cypher).with(parameters)).rows().stream()
                .map(row -> row.stream().map(cell -> Long.valueOf(String.valueOf(cell))).toList())
                .toList();
    }

    @Override
    public boolean read(Endpoint node, RandomGenerator random) {
        return read(node, values.get() / VALUES_IN_SET);
    }

    private boolean read(Endpoint node, long set) {
        long begin = events.incrementAndGet();
        try {
            List<List<Long>> rows = query(node, READ, Map.of("set", set));
            Set<Long> members = rows.stream().map(List::getFirst).collect(Collectors.toSet());
            var content = new SetChecker.Content(members, begin, events.incrementAndGet());
            return reads.add(new Read(set, content, rows.stream().map(List::getLast).toList()));
        } catch (ClientException _) {
            return false;
        }
    }

    @Override
    public boolean readAll(Endpoint node) {
        return LongStream.rangeClosed(0, values.get() / VALUES_IN_SET)
                .allMatch(set -> read(node, set));
    }

    @Override
    public Workload.Size check() {
        for (Read read : reads) {
            InvariantViolation.unless(
                    read.sizes.equals(LongStream.range(0, read.sizes.size()).boxed().toList()),
                    "a statement did not see all statements before it: %s",
                    read);
        }
        var added =
                additions.stream()
                        .collect(Collectors.groupingBy(each -> each.value() / VALUES_IN_SET));
        reads.stream()
                .collect(
                        Collectors.groupingBy(
                                Read::set, Collectors.mapping(Read::content, Collectors.toList())))
                .forEach((set, contents) ->
                        SetChecker.check(added.getOrDefault(set, List.of()), contents));
        long unknown =
                additions.stream().filter(each -> each.end() == RegisterOperation.NEVER).count();
        return new Workload.Size(name(), additions.size() - unknown, unknown, reads.size());
    }

    @Override
    public Iterable<?> operations() {
        return Stream.concat(additions.stream(), reads.stream()).toList();
    }
}
