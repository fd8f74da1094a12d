package dev.hedgerow.torture.workload;

import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.RegisterOperation;
import dev.hedgerow.simulation.SetChecker;
import dev.hedgerow.torture.workload.Registers.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Adds members to a set, and reads the whole set. Each member also stores the size of the set that
 * its transaction saw. Two members with the same size are a write skew on a predicate (Adya's G2).
 *
 * <p>After some values, the clients continue with the next set, so that sets stay small.
 */
public final class SetWorkload implements Workload {
    private static final int VALUES_IN_SET = 100;

    /** The sets behind one API. */
    public interface Sets {
        void create(Endpoint server);

        Outcome add(Endpoint server, long set, long value);

        /** Empty if the server does not answer. */
        Optional<List<Member>> read(Endpoint server, long set);
    }

    /** A value, and the size of the set before it was added. */
    public record Member(long value, long seen) {}

    private record Read(long set, SetChecker.Content content, List<Long> sizes) {}

    private final String name;
    private final Sets sets;
    private final Queue<SetChecker.Addition> additions = new ConcurrentLinkedQueue<>();
    private final Queue<Read> reads = new ConcurrentLinkedQueue<>();
    private final AtomicLong events = new AtomicLong();
    private final AtomicLong values = new AtomicLong();

    public SetWorkload(String name, Sets sets) {
        this.name = name;
        this.sets = sets;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void prepare(Endpoint server) {
        sets.create(server);
    }

    @Override
    public void write(Endpoint server, RandomGenerator random) {
        long value = values.incrementAndGet();
        long begin = events.incrementAndGet();
        Outcome outcome = sets.add(server, value / VALUES_IN_SET, value);
        if (outcome != Outcome.REFUSED) {
            long end =
                    outcome == Outcome.UNKNOWN ? RegisterOperation.NEVER : events.incrementAndGet();
            additions.add(new SetChecker.Addition(value, begin, end));
        }
    }

    @Override
    public boolean read(Endpoint server, RandomGenerator random) {
        return read(server, values.get() / VALUES_IN_SET);
    }

    private boolean read(Endpoint server, long set) {
        long begin = events.incrementAndGet();
        List<Member> members = sets.read(server, set).orElse(null);
        if (members == null) {
            return false;
        }
        Set<Long> found = members.stream().map(Member::value).collect(Collectors.toSet());
        var content = new SetChecker.Content(found, begin, events.incrementAndGet());
        return reads.add(
                new Read(set, content, members.stream().map(Member::seen).sorted().toList()));
    }

    @Override
    public boolean readAll(Endpoint server) {
        return LongStream.rangeClosed(0, values.get() / VALUES_IN_SET)
                .allMatch(set -> read(server, set));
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
