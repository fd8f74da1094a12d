package dev.hedgerow.simulation.consistency;

import dev.hedgerow.simulation.ListChecker;
import dev.hedgerow.simulation.ListTransaction;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Appends to lists, and reads of all lists. Their dependencies must have no cycle. */
final class Lists implements ConsistencyWorkload {
    private final Requests requests;
    private final RandomGenerator random;
    private final int lists;
    private final int listsOfWrite;
    private final Map<Requests.Write, Set<Integer>> writes = new LinkedHashMap<>();
    private final List<ListTransaction> history = new ArrayList<>();

    private Lists(Requests requests, RandomGenerator random, int lists, int listsOfWrite) {
        this.requests = requests;
        this.random = random;
        this.lists = lists;
        this.listsOfWrite = listsOfWrite;
    }

    /** Writes overlap, so they have conflicts. */
    static Lists append(Requests requests, RandomGenerator random) {
        return new Lists(requests, random, 4, 2);
    }

    /** Writes are independent, and all readers must still see them in the same order. */
    static Lists longFork(Requests requests, RandomGenerator random) {
        return new Lists(requests, random, 10, 1);
    }

    @Override
    public void write(Store store) {
        Requests.Write write = requests.begin();
        var chosen = new TreeSet<Integer>();
        while (chosen.size() < listsOfWrite) {
            chosen.add(random.nextInt(lists));
        }
        writes.put(write, chosen);
        requests.send(
                write,
                store,
                tx -> {
                    for (int list : chosen) {
                        var values = new ArrayList<>(content(tx, list));
                        values.add(write.begin());
                        tx.put(ROWS.key(list), Tuple.ofAll(values));
                    }
                });
    }

    private static List<Long> content(Reader reader, int list) {
        Tuple values = reader.get(ROWS.key(list)).map(Reader.Entry::tuple).orElse(Tuple.of());
        return IntStream.range(0, values.size()).mapToObj(values::number).toList();
    }

    private Map<Integer, List<Long>> contents(Reader reader) {
        var contents = new TreeMap<Integer, List<Long>>();
        IntStream.range(0, lists).forEach(list -> contents.put(list, content(reader, list)));
        return contents;
    }

    @Override
    public boolean read(Store store) {
        return requests.read(store, this::contents)
                .map(read ->
                        history.add(ListTransaction.read(read.value(), read.begin(), read.end())))
                .isPresent();
    }

    @Override
    public void check() {
        var all = new ArrayList<>(history);
        writes.forEach((write, chosen) -> {
            if (!write.isRefused()) {
                all.add(ListTransaction.append(write.begin(), chosen, write.begin(), write.end()));
            }
        });
        ListChecker.check(all);
    }
}
