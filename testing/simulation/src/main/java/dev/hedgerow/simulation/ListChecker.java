package dev.hedgerow.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks list-append transactions for strict serializability, like Elle (Kingsbury and Alvaro, VLDB
 * 2020).
 *
 * <p>The longest read of a list gives its version order. With the reads and the real-time order,
 * this yields a dependency graph of transactions, which must be acyclic. The last transactions
 * should read all lists, so that a lost append is found.
 */
public final class ListChecker {
    private final List<ListTransaction> transactions;

    /** The transaction that appended a value. */
    private final Map<Long, Integer> appends = new HashMap<>();

    private final Map<Integer, List<Long>> longest = new TreeMap<>();

    /**
     * The transactions that come later, for each transaction. Numbers after the last transaction
     * are moments: what returned before them is before what is called after them.
     */
    private final List<List<Integer>> later = new ArrayList<>();

    private ListChecker(Collection<ListTransaction> transactions) {
        this.transactions = List.copyOf(transactions);
        for (int i = 0; i < this.transactions.size(); i++) {
            later.add(new ArrayList<>());
            if (this.transactions.get(i).value() != 0) {
                appends.put(this.transactions.get(i).value(), i);
            }
        }
    }

    public static void check(Collection<ListTransaction> transactions) {
        var checker = new ListChecker(transactions);
        checker.orderLists();
        checker.orderTime();
        checker.findCycle();
    }

    private void orderLists() {
        for (ListTransaction transaction : transactions) {
            transaction
                    .seen()
                    .forEach((list, content) ->
                            longest.merge(list, content, (a, b) -> a.size() >= b.size() ? a : b));
        }
        var effective = new HashSet<Integer>();
        longest.forEach((list, content) -> {
            for (long value : content) {
                Integer append = appends.get(value);
                InvariantViolation.unless(
                        append != null && transactions.get(append).appendedTo().contains(list),
                        "list %d has %d, which no transaction appended to it: %s",
                        list,
                        value,
                        content);
                effective.add(append);
            }
            InvariantViolation.unless(
                    new HashSet<>(content).size() == content.size(),
                    "list %d has a value twice: %s",
                    list,
                    content);
        });
        for (int i = 0; i < transactions.size(); i++) {
            if (transactions.get(i).value() != 0 && !transactions.get(i).isUnknown()) {
                effective.add(i);
            }
        }
        longest.forEach((list, content) -> orderList(list, content, effective));
    }

    private void orderList(int list, List<Long> content, Set<Integer> effective) {
        var appended = new ArrayList<Integer>();
        content.forEach(value -> appended.add(appends.get(value)));
        for (int i = 1; i < appended.size(); i++) {
            later.get(appended.get(i - 1)).add(appended.get(i));
        }
        // appends that no read returned come after all reads
        List<Integer> missing =
                effective.stream()
                        .filter(each -> transactions.get(each).appendedTo().contains(list))
                        .filter(each -> !appended.contains(each))
                        .toList();
        for (int read = 0; read < transactions.size(); read++) {
            List<Long> seen = transactions.get(read).seen().get(list);
            if (seen == null) {
                continue;
            }
            InvariantViolation.unless(
                    content.subList(0, seen.size()).equals(seen),
                    "list %d was %s for %s, and %s for others",
                    list,
                    seen,
                    transactions.get(read),
                    content);
            if (!seen.isEmpty()) {
                later.get(appended.get(seen.size() - 1)).add(read);
            }
            if (seen.size() < appended.size()) {
                later.get(read).add(appended.get(seen.size()));
            } else {
                later.get(read).addAll(missing);
            }
        }
    }

    private record Event(long number, boolean isReturn, int transaction) {}

    private void orderTime() {
        var events = new ArrayList<Event>();
        for (int i = 0; i < transactions.size(); i++) {
            events.add(new Event(transactions.get(i).begin(), false, i));
            if (!transactions.get(i).isUnknown()) {
                events.add(new Event(transactions.get(i).end(), true, i));
            }
        }
        events.sort(Comparator.comparingLong(Event::number));
        int moment = later.size();
        later.add(new ArrayList<>());
        for (Event event : events) {
            if (event.isReturn()) {
                int next = later.size();
                later.add(new ArrayList<>());
                later.get(moment).add(next);
                later.get(event.transaction()).add(next);
                moment = next;
            } else {
                later.get(moment).add(event.transaction());
            }
        }
    }

    /** Removes what has nothing before it, until only cycles and what follows them remain. */
    private void findCycle() {
        var before = new int[later.size()];
        later.forEach(all -> all.forEach(each -> before[each]++));
        var free = new ArrayDeque<Integer>();
        for (int i = 0; i < before.length; i++) {
            if (before[i] == 0) {
                free.add(i);
            }
        }
        int ordered = 0;
        while (!free.isEmpty()) {
            ordered++;
            for (int next : later.get(free.remove())) {
                before[next]--;
                if (before[next] == 0) {
                    free.add(next);
                }
            }
        }
        InvariantViolation.unless(
                ordered == before.length,
                "the transactions have no order; each of these is before the next one, and the last one before the first: %s",
                ordered == before.length ? List.of() : cycle(before));
    }

    private List<ListTransaction> cycle(int[] before) {
        int current = 0;
        while (before[current] == 0) {
            current++;
        }
        var path = new ArrayList<Integer>();
        while (!path.contains(current)) {
            path.addFirst(current);
            current = previous(current, before);
        }
        return path.subList(0, path.indexOf(current) + 1).stream()
                .filter(each -> each < transactions.size())
                .map(transactions::get)
                .toList();
    }

    private int previous(int next, int[] before) {
        for (int i = 0; i < before.length; i++) {
            if (before[i] > 0 && later.get(i).contains(next)) {
                return i;
            }
        }
        throw new IllegalStateException("Nothing is before transaction " + next);
    }
}
