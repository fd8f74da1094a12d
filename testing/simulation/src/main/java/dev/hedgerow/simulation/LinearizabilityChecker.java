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
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks the history of a register for linearizability (Herlihy and Wing, TOPLAS 1990), by
 * just-in-time linearization (Lowe, "Testing for Linearizability", 2017).
 *
 * <p>It scans invocations and responses once, with the set of reachable configurations. At a
 * response, the operation must have taken effect, possibly after other pending ones. Orders that
 * lead to the same configuration are merged, so the cost is exponential in concurrency, not in the
 * length of the history.
 */
public final class LinearizabilityChecker {
    /**
     * @param value of the register
     * @param done a bit for each open operation that has taken effect
     */
    private record State(long value, long done) {}

    private record Event(long number, boolean isReturn, RegisterOperation operation) {}

    private final int register;

    /** The operations between their call and their return; null where a place is free. */
    private final List<@Nullable RegisterOperation> open = new ArrayList<>();

    private Set<State> states = Set.of(new State(0, 0));

    private LinearizabilityChecker(int register) {
        this.register = register;
    }

    /** Checks each register. Fails with the first operation that fits into no order. */
    public static void check(Collection<RegisterOperation> operations) {
        operations.stream()
                .collect(
                        Collectors.groupingBy(
                                RegisterOperation::register, TreeMap::new, Collectors.toList()))
                .forEach((register, all) ->
                        new LinearizabilityChecker(register).run(withoutUnread(all)));
    }

    /**
     * Drops the writes with an unknown outcome whose value was neither read nor replaced: they can
     * take effect after everything else. The others took effect before this returned first.
     */
    private static List<RegisterOperation> withoutUnread(List<RegisterOperation> operations) {
        Map<Long, Long> firstSeen = new HashMap<>();
        for (RegisterOperation operation : operations) {
            firstSeen.merge(operation.seen(), operation.end(), Math::min);
        }
        var unknown =
                new ArrayDeque<>(
                        operations.stream()
                                .filter(each -> each.end() == RegisterOperation.NEVER)
                                .filter(each -> each.seen() != RegisterOperation.ANY)
                                .toList());
        // the value that an unknown write replaced was there before the unknown write was seen
        for (int unchanged = 0; unchanged < unknown.size(); unchanged++) {
            RegisterOperation next = unknown.remove();
            unknown.add(next);
            long end = firstSeen.getOrDefault(next.value(), RegisterOperation.NEVER);
            if (end < firstSeen.getOrDefault(next.seen(), RegisterOperation.NEVER)) {
                firstSeen.put(next.seen(), end);
                unchanged = -1;
            }
        }
        return operations.stream()
                .map(operation ->
                        operation.end() == RegisterOperation.NEVER
                                ? operation.withEnd(
                                        firstSeen.getOrDefault(
                                                operation.value(), RegisterOperation.NEVER))
                                : operation)
                .filter(operation -> operation.end() != RegisterOperation.NEVER)
                .toList();
    }

    private void run(List<RegisterOperation> operations) {
        var events = new ArrayList<Event>();
        for (RegisterOperation operation : operations) {
            events.add(new Event(operation.begin(), false, operation));
            events.add(new Event(operation.end(), true, operation));
        }
        // a write that was given the end of a read returns after this read
        events.sort(
                Comparator.comparingLong(Event::number)
                        .thenComparing(event -> event.operation().isWrite()));
        for (Event event : events) {
            if (event.isReturn()) {
                complete(event.operation());
            } else {
                begin(event.operation());
            }
        }
    }

    private void begin(RegisterOperation operation) {
        int free = open.indexOf(null);
        if (free >= 0) {
            open.set(free, operation);
        } else {
            open.add(operation);
        }
        if (open.size() > Long.SIZE) {
            throw new IllegalStateException(
                    "More than %d concurrent operations on a register".formatted(Long.SIZE));
        }
    }

    private void complete(RegisterOperation operation) {
        int place = open.indexOf(operation);
        var before = states;
        states = after(place);
        InvariantViolation.unless(
                !states.isEmpty(),
                "register %d is not linearizable: no order explains %s; its value was one of %s, and open were %s",
                register,
                operation,
                before.stream().map(State::value).collect(Collectors.toCollection(TreeSet::new)),
                open);
        open.set(place, null);
    }

    /**
     * The state after all open reads that return its value. They can take effect as early as
     * possible, because they change nothing.
     */
    private State withReads(State state) {
        long done = state.done();
        for (int place = 0; place < open.size(); place++) {
            RegisterOperation operation = open.get(place);
            if (operation != null && !operation.isWrite() && operation.fits(state.value())) {
                done |= 1L << place;
            }
        }
        return new State(state.value(), done);
    }

    /** The states in which the operation at this place has taken effect. */
    private Set<State> after(int place) {
        long bit = 1L << place;
        var found = new HashSet<State>();
        var seen = states.stream().map(this::withReads).collect(Collectors.toSet());
        var queue = new ArrayDeque<>(seen);
        while (!queue.isEmpty()) {
            State state = queue.remove();
            if ((state.done() & bit) != 0) {
                found.add(new State(state.value(), state.done() & ~bit));
                continue;
            }
            for (int next = 0; next < open.size(); next++) {
                RegisterOperation operation = open.get(next);
                boolean canFollow =
                        operation != null
                                && operation.isWrite()
                                && (state.done() & 1L << next) == 0
                                && operation.fits(state.value());
                if (canFollow) {
                    var after = withReads(new State(operation.value(), state.done() | 1L << next));
                    if (seen.add(after)) {
                        queue.add(after);
                    }
                }
            }
        }
        return found;
    }
}
