package dev.hedgerow.torture;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.simulation.ListChecker;
import dev.hedgerow.simulation.ListTransaction;
import dev.hedgerow.simulation.RegisterOperation;
import dev.hedgerow.torture.Registers.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;

/**
 * Transactions of the DynamoDB API that append a value to two lists, or read all lists. They must
 * be strictly serializable.
 *
 * <p>After some values, the clients continue with the next group of lists, so that lists stay
 * short.
 */
final class ListWorkload implements Workload {
    static final String TABLE = "lists";
    private static final String VALUES = "entries";
    private static final int LISTS = 4;
    private static final int VALUES_IN_GROUP = 100;

    /** A transaction on the lists of a group. */
    private record Operation(long group, ListTransaction transaction) {}

    private final Environment environment;
    private final Queue<Operation> operations = new ConcurrentLinkedQueue<>();
    private final AtomicLong events = new AtomicLong();
    private final AtomicLong values = new AtomicLong();

    ListWorkload(Environment environment) {
        this.environment = environment;
    }

    @Override
    public String name() {
        return "lists, DynamoDB transactions";
    }

    @Override
    public void prepare(Endpoint node) {
        TableItems.createTable(node.tables(), TABLE, environment);
    }

    private static String id(long group, int list) {
        return group + "/" + list;
    }

    @Override
    public void write(Endpoint node, RandomGenerator random) {
        long value = values.incrementAndGet();
        long group = value / VALUES_IN_GROUP;
        int first = random.nextInt(LISTS);
        Set<Integer> lists = Set.of(first, (first + random.nextInt(1, LISTS)) % LISTS);
        long begin = events.incrementAndGet();
        Outcome outcome = append(node, group, lists, value);
        if (outcome == Outcome.REFUSED) {
            return;
        }
        boolean isUnknown = outcome == Outcome.UNKNOWN;
        long end = isUnknown ? RegisterOperation.NEVER : events.incrementAndGet();
        operations.add(new Operation(group, ListTransaction.append(value, lists, begin, end)));
    }

    private static Outcome append(Endpoint node, long group, Set<Integer> lists, long value) {
        var items = new ArrayList<TransactWriteItem>();
        for (int list : lists) {
            items.add(
                    TransactWriteItem.builder()
                            .update(update ->
                                    update.tableName(TABLE)
                                            .key(TableItems.key(id(group, list)))
                                            .updateExpression(
                                                    "SET entries = list_append(if_not_exists(entries, :none), :new)")
                                            .expressionAttributeValues(
                                                    Map.of(
                                                            ":none",
                                                            AttributeValue.fromL(List.of()),
                                                            ":new",
                                                            AttributeValue.fromL(
                                                                    List.of(
                                                                            TableItems.number(
                                                                                    value))))))
                            .build());
        }
        try {
            TableItems.transact(node, items);
            return Outcome.WRITTEN;
        } catch (SdkException e) {
            return Failures.outcome(e);
        }
    }

    @Override
    public boolean read(Endpoint node, RandomGenerator random) {
        return read(node, values.get() / VALUES_IN_GROUP);
    }

    private boolean read(Endpoint node, long group) {
        List<String> ids = IntStream.range(0, LISTS).mapToObj(list -> id(group, list)).toList();
        long begin = events.incrementAndGet();
        List<Map<String, AttributeValue>> found;
        try {
            found = TableItems.readAll(node, TABLE, ids);
        } catch (SdkException e) {
            return false;
        }
        long end = events.incrementAndGet();
        var seen = new HashMap<Integer, List<Long>>();
        for (int list = 0; list < LISTS; list++) {
            AttributeValue content = found.get(list).get(VALUES);
            seen.put(list, content == null ? List.of() : TableItems.numbersOf(content));
        }
        operations.add(new Operation(group, ListTransaction.read(seen, begin, end)));
        return true;
    }

    @Override
    public boolean readAll(Endpoint node) {
        for (long group = 0; group <= values.get() / VALUES_IN_GROUP; group++) {
            if (!read(node, group)) {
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
