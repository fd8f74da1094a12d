package dev.hedgerow.simulation.consistency;

import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.SetChecker;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Each write adds a row, and each read scans all of them. */
final class GrowOnlySet implements ConsistencyWorkload {
    private final Requests requests;
    private final List<Requests.Write> writes = new ArrayList<>();
    private final List<SetChecker.Content> reads = new ArrayList<>();

    GrowOnlySet(Requests requests) {
        this.requests = requests;
    }

    @Override
    public void write(Store store) {
        Requests.Write write = requests.begin();
        writes.add(write);
        requests.send(write, store, tx -> tx.add(ROWS.key(write.begin()), 1));
    }

    private static Set<Long> values(Reader now) {
        var values = new TreeSet<Long>();
        for (Reader.Entry entry : now.stream(KeyRange.all(ROWS))) {
            InvariantViolation.unless(
                    Transaction.counter(entry) == 1, "%s was added twice", entry.key());
            values.add(entry.key().tuple().number(0));
        }
        return values;
    }

    @Override
    public boolean read(Store store) {
        return requests.read(store, GrowOnlySet::values)
                .map(read ->
                        reads.add(new SetChecker.Content(read.value(), read.begin(), read.end())))
                .isPresent();
    }

    @Override
    public void check() {
        SetChecker.check(
                writes.stream()
                        .filter(write -> !write.isRefused())
                        .map(write ->
                                new SetChecker.Addition(write.begin(), write.begin(), write.end()))
                        .toList(),
                reads);
    }
}
