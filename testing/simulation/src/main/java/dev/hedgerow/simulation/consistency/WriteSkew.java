package dev.hedgerow.simulation.consistency;

import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Each transaction reads all rows, and writes their maximum plus one to one of them. If two
 * transactions miss each other's write (Adya's G2), they write the same number.
 */
final class WriteSkew implements ConsistencyWorkload {
    private static final int COUNTERS = 6;

    private final Requests requests;
    private final RandomGenerator random;

    private final List<Requests.Read<List<Long>>> reads = new ArrayList<>();

    WriteSkew(Requests requests, RandomGenerator random) {
        this.requests = requests;
        this.random = random;
    }

    @Override
    public void write(Store store) {
        Requests.Write write = requests.begin();
        int counter = random.nextInt(COUNTERS);
        requests.send(
                write,
                store,
                tx -> {
                    long next = Collections.max(ConsistencyWorkload.numbers(tx, COUNTERS)) + 1;
                    tx.put(ROWS.key(counter), Tuple.of(next));
                    tx.put(ROWS.key("written", write.begin()), Tuple.of(next));
                });
    }

    @Override
    public boolean read(Store store) {
        return requests.read(store, WriteSkew::written).map(reads::add).isPresent();
    }

    private static List<Long> written(Reader now) {
        var numbers = new ArrayList<Long>();
        now.stream(KeyRange.prefix(ROWS, Tuple.of("written")))
                .forEach(entry -> numbers.add(entry.tuple().number(0)));
        return numbers;
    }

    @Override
    public void check() {
        for (var read : reads) {
            InvariantViolation.unless(
                    Set.copyOf(read.value()).size() == read.value().size(),
                    "two transactions wrote the same number: %s",
                    read);
        }
    }
}
