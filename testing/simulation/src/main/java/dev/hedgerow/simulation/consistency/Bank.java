package dev.hedgerow.simulation.consistency;

import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Transfers between accounts that begin empty. A lost update or a torn read changes their sum. */
final class Bank implements ConsistencyWorkload {
    private static final int ACCOUNTS = 4;

    private final Requests requests;
    private final RandomGenerator random;
    private final List<Requests.Read<List<Long>>> reads = new ArrayList<>();

    Bank(Requests requests, RandomGenerator random) {
        this.requests = requests;
        this.random = random;
    }

    @Override
    public void write(Store store) {
        int from = random.nextInt(ACCOUNTS);
        int to = random.nextInt(ACCOUNTS);
        long amount = random.nextLong(1, 1_000);
        requests.send(
                requests.begin(),
                store,
                tx -> {
                    tx.put(ROWS.key(from), Tuple.of(ConsistencyWorkload.number(tx, from) - amount));
                    tx.put(ROWS.key(to), Tuple.of(ConsistencyWorkload.number(tx, to) + amount));
                });
    }

    @Override
    public boolean read(Store store) {
        return requests.read(store, now -> ConsistencyWorkload.numbers(now, ACCOUNTS))
                .map(reads::add)
                .isPresent();
    }

    @Override
    public void check() {
        for (var read : reads) {
            InvariantViolation.unless(
                    read.value().stream().mapToLong(Long::longValue).sum() == 0,
                    "the sum of the accounts is not 0: %s",
                    read);
        }
    }
}
