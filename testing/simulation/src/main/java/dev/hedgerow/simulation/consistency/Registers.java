package dev.hedgerow.simulation.consistency;

import dev.hedgerow.simulation.LinearizabilityChecker;
import dev.hedgerow.simulation.RegisterOperation;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Blind writes and reads of single rows. Each row must be linearizable. */
final class Registers implements ConsistencyWorkload {
    private static final int REGISTERS = 3;

    private final Requests requests;
    private final RandomGenerator random;
    private final Map<Requests.Write, Integer> writes = new LinkedHashMap<>();
    private final List<Requests.Read<List<Long>>> reads = new ArrayList<>();

    Registers(Requests requests, RandomGenerator random) {
        this.requests = requests;
        this.random = random;
    }

    @Override
    public void write(Store store) {
        Requests.Write write = requests.begin();
        int register = random.nextInt(REGISTERS);
        writes.put(write, register);
        requests.send(write, store, tx -> tx.put(ROWS.key(register), Tuple.of(write.begin())));
    }

    @Override
    public boolean read(Store store) {
        return requests.read(store, now -> ConsistencyWorkload.numbers(now, REGISTERS))
                .map(reads::add)
                .isPresent();
    }

    @Override
    public void check() {
        var history = new ArrayList<RegisterOperation>();
        writes.forEach((write, register) -> {
            if (!write.isRefused()) {
                history.add(
                        new RegisterOperation(
                                register, true, write.begin(), write.begin(), write.end()));
            }
        });
        for (var read : reads) {
            for (int register = 0; register < REGISTERS; register++) {
                history.add(
                        new RegisterOperation(
                                register,
                                false,
                                read.value().get(register),
                                read.begin(),
                                read.end()));
            }
        }
        LinearizabilityChecker.check(history);
    }
}
