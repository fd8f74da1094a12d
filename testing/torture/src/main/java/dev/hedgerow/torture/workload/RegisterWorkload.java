package dev.hedgerow.torture.workload;

import dev.hedgerow.simulation.LinearizabilityChecker;
import dev.hedgerow.simulation.RegisterOperation;
import dev.hedgerow.torture.workload.Registers.Outcome;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.random.RandomGenerator;

/** Reads and writes of registers, which must be linearizable. */
public final class RegisterWorkload implements Workload {
    private static final int REGISTERS = 16;

    private final String name;
    private final Registers registers;
    private final Queue<RegisterOperation> operations = new ConcurrentLinkedQueue<>();
    private final AtomicLong events = new AtomicLong();
    private final AtomicLong values = new AtomicLong();
    private final AtomicLong written = new AtomicLong();

    /** A value that each register had, for conditional writes. */
    private final AtomicLongArray known = new AtomicLongArray(REGISTERS);

    public RegisterWorkload(String name, Registers registers) {
        this.name = name;
        this.registers = registers;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void prepare(Endpoint server) {
        registers.create(server);
    }

    /** How many writes were acknowledged. */
    public long written() {
        return written.get();
    }

    @Override
    public void write(Endpoint server, RandomGenerator random) {
        int register = random.nextInt(REGISTERS);
        long before = random.nextInt(3) == 0 ? known.get(register) : 0;
        long expected = before == 0 ? RegisterOperation.ANY : before;
        long value = values.incrementAndGet();
        long begin = events.incrementAndGet();
        Outcome outcome = registers.write(server, register, value, expected);
        if (outcome == Outcome.REFUSED) {
            return;
        }
        boolean isUnknown = outcome == Outcome.UNKNOWN;
        long end = isUnknown ? RegisterOperation.NEVER : events.incrementAndGet();
        operations.add(new RegisterOperation(register, true, value, begin, end, expected));
        if (!isUnknown) {
            known.set(register, value);
            written.incrementAndGet();
        }
    }

    @Override
    public boolean read(Endpoint server, RandomGenerator random) {
        return read(server, random.nextInt(REGISTERS), random);
    }

    private boolean read(Endpoint server, int register, RandomGenerator random) {
        long begin = events.incrementAndGet();
        OptionalLong value = registers.read(server, register, random);
        value.ifPresent(seen -> {
            operations.add(
                    new RegisterOperation(register, false, seen, begin, events.incrementAndGet()));
            known.set(register, seen);
        });
        return value.isPresent();
    }

    @Override
    public boolean readAll(Endpoint server) {
        RandomGenerator random = new SplittableRandom(REGISTERS);
        for (int register = 0; register < REGISTERS; register++) {
            if (!read(server, register, random)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public Size check() {
        List<RegisterOperation> all = List.copyOf(operations);
        LinearizabilityChecker.check(all);
        long writes = all.stream().filter(RegisterOperation::isWrite).count();
        long unknown = all.stream().filter(each -> each.end() == RegisterOperation.NEVER).count();
        return new Size(name, writes - unknown, unknown, all.size() - writes);
    }

    @Override
    public Iterable<?> operations() {
        return operations;
    }
}
