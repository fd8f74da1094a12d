package dev.hedgerow.torture.workload;

import dev.hedgerow.simulation.ListChecker;
import dev.hedgerow.simulation.ListTransaction;
import dev.hedgerow.simulation.RegisterOperation;
import dev.hedgerow.torture.workload.Registers.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Transactions that append a value to two lists, or read all lists. They must be strictly
 * serializable.
 *
 * <p>After some values, the clients continue with the next group of lists, so that lists stay
 * short.
 */
public final class ListWorkload implements Workload {

    private static final int LISTS = 4;
    private static final int VALUES_IN_GROUP = 100;

    /** A transaction on the lists of a group. */
    private record Operation(long group, ListTransaction transaction) {}

    /** Where the lists are stored. A list that does not exist is empty. */
    public interface Lists {
        void create(Endpoint server);

        /** Appends to all these lists in one transaction. */
        Outcome append(Endpoint server, List<String> ids, long value);

        /**
         * One snapshot of the lists, in the order of the ids; empty if the server did not answer.
         */
        Optional<List<List<Long>>> read(Endpoint server, List<String> ids);
    }

    private final String name;
    private final Lists stored;
    private final Queue<Operation> operations = new ConcurrentLinkedQueue<>();
    private final AtomicLong events = new AtomicLong();
    private final AtomicLong values = new AtomicLong();

    public ListWorkload(String name, Lists stored) {
        this.name = name;
        this.stored = stored;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void prepare(Endpoint server) {
        stored.create(server);
    }

    private static String id(long group, int list) {
        return group + "/" + list;
    }

    @Override
    public void write(Endpoint server, RandomGenerator random) {
        long value = values.incrementAndGet();
        long group = value / VALUES_IN_GROUP;
        int first = random.nextInt(LISTS);
        Set<Integer> lists = Set.of(first, (first + random.nextInt(1, LISTS)) % LISTS);
        long begin = events.incrementAndGet();
        Outcome outcome =
                stored.append(server, lists.stream().map(list -> id(group, list)).toList(), value);
        if (outcome == Outcome.REFUSED) {
            return;
        }
        boolean isUnknown = outcome == Outcome.UNKNOWN;
        long end = isUnknown ? RegisterOperation.NEVER : events.incrementAndGet();
        operations.add(new Operation(group, ListTransaction.append(value, lists, begin, end)));
    }

    @Override
    public boolean read(Endpoint server, RandomGenerator random) {
        return read(server, values.get() / VALUES_IN_GROUP);
    }

    private boolean read(Endpoint server, long group) {
        List<String> ids = IntStream.range(0, LISTS).mapToObj(list -> id(group, list)).toList();
        long begin = events.incrementAndGet();
        Optional<List<List<Long>>> found = stored.read(server, ids);
        if (found.isEmpty()) {
            return false;
        }
        long end = events.incrementAndGet();
        var seen = new HashMap<Integer, List<Long>>();
        for (int list = 0; list < LISTS; list++) {
            seen.put(list, found.get().get(list));
        }
        operations.add(new Operation(group, ListTransaction.read(seen, begin, end)));
        return true;
    }

    @Override
    public boolean readAll(Endpoint server) {
        for (long group = 0; group <= values.get() / VALUES_IN_GROUP; group++) {
            if (!read(server, group)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public Size check() {
        operations.stream()
                .collect(
                        Collectors.groupingBy(
                                Operation::group,
                                TreeMap::new,
                                Collectors.mapping(Operation::transaction, Collectors.toList())))
                .values()
                .forEach(ListChecker::check);
        long writes = operations.stream().filter(each -> each.transaction().value() != 0).count();
        long unknown =
                operations.stream()
                        .filter(each -> each.transaction().end() == RegisterOperation.NEVER)
                        .count();
        return new Size(name(), writes - unknown, unknown, operations.size() - writes);
    }

    @Override
    public Iterable<?> operations() {
        return operations;
    }
}
