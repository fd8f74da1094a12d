package dev.hedgerow.torture.workload;

import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.torture.workload.Registers.Outcome;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

/**
 * Transfers between accounts. The total never changes, and every read contains all transfers that
 * were acknowledged before it.
 */
public final class TransferWorkload implements Workload {
    private static final int ACCOUNTS = 12;
    private static final long EACH = 1_000;

    /** The accounts behind one API. Reads are empty if the server does not answer. */
    public interface Accounts {
        void create(Endpoint server, int count, long balance);

        Outcome transfer(Endpoint server, Transfer transfer);

        Optional<Totals> totals(Endpoint server);

        Optional<Ledger> ledger(Endpoint server);
    }

    public record Transfer(long id, long source, long target, long amount) {}

    /** The sum of the balances and the number of transfers, at one moment. */
    public record Totals(long balance, long transfers) {}

    /** All balances by account and all transfers, at one moment. */
    public record Ledger(Map<Long, Long> balances, List<Transfer> transfers) {}

    /** A transfer or a read, with the time as the number of calls and returns. */
    private record Operation(long id, long begin, long end, String what) {}

    private final String name;
    private final Accounts accounts;
    private final Queue<Operation> operations = new ConcurrentLinkedQueue<>();
    private final AtomicLong events = new AtomicLong();
    private final AtomicLong started = new AtomicLong();
    private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();
    private final Set<Long> refused = ConcurrentHashMap.newKeySet();
    private final AtomicLong reads = new AtomicLong();

    /** The first read that contradicts the transfers. */
    private final Queue<String> violations = new ConcurrentLinkedQueue<>();

    public TransferWorkload(String name, Accounts accounts) {
        this.name = name;
        this.accounts = accounts;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void prepare(Endpoint server) {
        accounts.create(server, ACCOUNTS, EACH);
    }

    @Override
    public void write(Endpoint server, RandomGenerator random) {
        long id = started.incrementAndGet();
        long source = random.nextInt(ACCOUNTS);
        long target = (source + random.nextInt(1, ACCOUNTS)) % ACCOUNTS;
        long begin = events.incrementAndGet();
        Outcome outcome = accounts.transfer(server, new Transfer(id, source, target, id % 100));
        if (outcome == Outcome.WRITTEN) {
            acknowledged.add(id);
        } else if (outcome == Outcome.REFUSED) {
            refused.add(id);
        }
        operations.add(new Operation(id, begin, events.incrementAndGet(), outcome.name()));
    }

    @Override
    public boolean read(Endpoint server, RandomGenerator random) {
        long begin = events.incrementAndGet();
        long least = acknowledged.size();
        Totals seen = accounts.totals(server).orElse(null);
        if (seen == null) {
            return false;
        }
        long most = started.get();
        if (seen.balance != ACCOUNTS * EACH || seen.transfers < least || seen.transfers > most) {
            violations.add(
                    "a read between %d and %d saw a total of %,d and %,d transfers; %,d were acknowledged before it, and %,d began before its end"
                            .formatted(
                                    begin,
                                    events.get(),
                                    seen.balance,
                                    seen.transfers,
                                    least,
                                    most));
        }
        reads.incrementAndGet();
        return true;
    }

    @Override
    public boolean readAll(Endpoint server) {
        Optional<Ledger> ledger = accounts.ledger(server);
        ledger.ifPresent(this::compare);
        return ledger.isPresent();
    }

    private void compare(Ledger ledger) {
        var expected = new HashMap<Long, Long>();
        for (long account = 0; account < ACCOUNTS; account++) {
            expected.put(account, EACH);
        }
        var found = new HashSet<Long>();
        for (Transfer transfer : ledger.transfers) {
            found.add(transfer.id);
            expected.merge(transfer.source, -transfer.amount, Long::sum);
            expected.merge(transfer.target, transfer.amount, Long::sum);
        }
        if (!ledger.balances.equals(expected)) {
            violations.add(
                    "the transfers give %s, and the accounts have %s"
                            .formatted(expected, ledger.balances));
        }
        for (long id : acknowledged) {
            if (!found.contains(id)) {
                violations.add("the acknowledged transfer %d is lost".formatted(id));
            }
        }
        for (long id : refused) {
            if (found.contains(id)) {
                violations.add("the refused transfer %d was written".formatted(id));
            }
        }
    }

    @Override
    public Size check() {
        InvariantViolation.unless(
                violations.isEmpty(),
                "%d reads contradict the transfers; the first: %s",
                violations.size(),
                violations.peek());
        return new Size(
                name(),
                acknowledged.size(),
                started.get() - acknowledged.size() - refused.size(),
                reads.get());
    }

    @Override
    public Iterable<?> operations() {
        return operations;
    }
}
