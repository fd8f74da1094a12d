package dev.hedgerow.simulation;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Test;

/** Known anomalies, each of which needs another part of the checker, and correct histories. */
final class ListCheckerTest {
    private static ListTransaction append(long value, Set<Integer> lists, long begin, long end) {
        return ListTransaction.append(value, lists, begin, end);
    }

    private static ListTransaction read(Map<Integer, List<Long>> seen, long begin, long end) {
        return ListTransaction.read(seen, begin, end);
    }

    private static AbstractThrowableAssert<?, ?> assertRefused(ListTransaction... transactions) {
        return assertThatThrownBy(() -> ListChecker.check(List.of(transactions)))
                .isInstanceOf(InvariantViolation.class);
    }

    @Test
    void lostAppendIsFound() {
        assertRefused(append(1, Set.of(0), 1, 2), read(Map.of(0, List.of()), 3, 4))
                .hasMessageContaining("append 1 to [0]");
    }

    @Test
    void overwrittenAppendIsFound() {
        assertRefused(
                        append(1, Set.of(0), 1, 5),
                        append(2, Set.of(0), 2, 6),
                        read(Map.of(0, List.of(1L)), 3, 7),
                        read(Map.of(0, List.of(2L)), 8, 9))
                .hasMessageContaining("for others");
    }

    @Test
    void staleReadIsFound() {
        assertRefused(
                append(1, Set.of(0), 1, 2),
                append(2, Set.of(0), 3, 4),
                read(Map.of(0, List.of(1L)), 5, 6),
                read(Map.of(0, List.of(1L, 2L)), 7, 8));
    }

    @Test
    void tornReadIsFound() {
        assertRefused(
                append(1, Set.of(0, 1), 1, 9),
                read(Map.of(0, List.of(1L), 1, List.of()), 2, 8),
                read(Map.of(0, List.of(1L), 1, List.of(1L)), 10, 11));
    }

    @Test
    void longForkIsFound() {
        assertRefused(
                append(1, Set.of(0), 1, 20),
                append(2, Set.of(1), 2, 21),
                read(Map.of(0, List.of(1L), 1, List.of()), 3, 22),
                read(Map.of(0, List.of(), 1, List.of(2L)), 4, 23));
    }

    @Test
    void appendsInDifferentOrdersAreFound() {
        assertRefused(
                append(1, Set.of(0, 1), 1, 20),
                append(2, Set.of(0, 1), 2, 21),
                read(Map.of(0, List.of(1L, 2L), 1, List.of(2L, 1L)), 22, 23));
    }

    @Test
    void repeatedAndInventedValuesAreFound() {
        assertRefused(append(1, Set.of(0), 1, 2), read(Map.of(0, List.of(1L, 1L)), 3, 4))
                .hasMessageContaining("twice");
        assertRefused(read(Map.of(0, List.of(7L)), 3, 4)).hasMessageContaining("no transaction");
    }

    @Test
    void serialTransactionsAreAccepted() {
        for (long seed = 0; seed < 200; seed++) {
            List<ListTransaction> history = history(new SplittableRandom(seed));
            assertThatCode(() -> ListChecker.check(history)).as("seed %d", seed).isNull();
        }
    }

    /** Transactions that take effect one after another, each between its call and its return. */
    private static List<ListTransaction> history(SplittableRandom random) {
        var lists = new HashMap<Integer, List<Long>>();
        var history = new ArrayList<ListTransaction>();
        for (long i = 1; i < 60; i++) {
            long begin = 100 * i - random.nextInt(300);
            long end = 100 * i + 1 + random.nextInt(300);
            if (random.nextBoolean()) {
                var seen = new HashMap<Integer, List<Long>>();
                for (int list = 0; list < 3; list++) {
                    seen.put(list, List.copyOf(lists.getOrDefault(list, List.of())));
                }
                history.add(read(seen, begin, end));
            } else {
                boolean isUnknown = random.nextInt(4) == 0;
                Set<Integer> targets = Set.of(random.nextInt(3), 3);
                history.add(append(i, targets, begin, isUnknown ? RegisterOperation.NEVER : end));
                if (!isUnknown || random.nextBoolean()) {
                    for (int list : targets) {
                        lists.computeIfAbsent(list, _ -> new ArrayList<>()).add(i);
                    }
                }
            }
        }
        return history;
    }
}
