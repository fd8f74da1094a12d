package dev.hedgerow.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Known histories, and random ones for which this test tries every order. */
final class LinearizabilityCheckerTest {
    private static RegisterOperation write(long value, long begin, long end) {
        return new RegisterOperation(0, true, value, begin, end);
    }

    private static RegisterOperation read(long value, long begin, long end) {
        return new RegisterOperation(0, false, value, begin, end);
    }

    private static boolean isAccepted(List<RegisterOperation> operations) {
        try {
            LinearizabilityChecker.check(operations);
            return true;
        } catch (InvariantViolation _) {
            return false;
        }
    }

    @Test
    void staleReadIsReportedWithItsRegister() {
        var operations =
                List.of(
                        write(1, 1, 2),
                        write(2, 3, 4),
                        new RegisterOperation(5, false, 0, 5, 6),
                        read(1, 7, 8));
        assertThatThrownBy(() -> LinearizabilityChecker.check(operations))
                .hasMessageContaining("register 0 is not linearizable")
                .hasMessageContaining("read 1 [7, 8]; its value was one of [2]");
    }

    @Test
    void unknownWriteTakesEffectAtMostOnce() {
        var unknown = write(2, 3, RegisterOperation.NEVER);
        assertThat(isAccepted(List.of(write(1, 1, 2), unknown, read(1, 4, 5), read(2, 6, 7))))
                .isTrue();
        assertThat(isAccepted(List.of(write(1, 1, 2), unknown, read(2, 4, 5), read(1, 6, 7))))
                .isFalse();
        assertThat(isAccepted(List.of(read(2, 1, 2), unknown))).as("from the future").isFalse();
    }

    @Test
    void conditionalWriteTakesEffectOnItsValueOnly() {
        var conditional = new RegisterOperation(0, true, 3, 5, 6, 1);
        assertThat(isAccepted(List.of(write(1, 1, 2), conditional, read(3, 7, 8)))).isTrue();
        assertThat(isAccepted(List.of(write(1, 1, 2), write(2, 3, 4), conditional))).isFalse();
    }

    @Test
    @Timeout(30)
    void manyReadsCanWaitForTheSameReturn() {
        var operations = new ArrayList<RegisterOperation>();
        for (int i = 0; i < 40; i++) {
            operations.add(read(i % 4, i, 1_000 + i));
        }
        for (int value = 1; value < 8; value++) {
            operations.add(write(value, 100 + 2L * value, 101 + 2L * value));
        }
        assertThat(isAccepted(operations)).isTrue();
        operations.add(read(1, 500, 501));
        assertThat(isAccepted(operations)).isFalse();
    }

    @Test
    void checkerAgreesWithTheSearchOfAllOrders() {
        int accepted = 0;
        for (long seed = 0; seed < 20_000; seed++) {
            var history = history(new SplittableRandom(seed));
            boolean isLinearizable = hasOrder(history, 0);
            assertThat(isAccepted(history))
                    .as("seed %d: %s", seed, history)
                    .isEqualTo(isLinearizable);
            accepted += isLinearizable ? 1 : 0;
        }
        assertThat(accepted).isBetween(2_000, 18_000);
    }

    private static List<RegisterOperation> history(SplittableRandom random) {
        int size = random.nextInt(2, 7);
        var events = new ArrayList<Long>();
        for (long event = 1; event <= 2L * size; event++) {
            events.add(event);
        }
        Collections.shuffle(events, random);
        int writes = random.nextInt(1, size);
        var history = new ArrayList<RegisterOperation>();
        for (int i = 0; i < size; i++) {
            long begin = Math.min(events.get(2 * i), events.get(2 * i + 1));
            long end = Math.max(events.get(2 * i), events.get(2 * i + 1));
            history.add(
                    i < writes
                            ? new RegisterOperation(
                                    0,
                                    true,
                                    i + 1L,
                                    begin,
                                    random.nextInt(3) == 0 ? RegisterOperation.NEVER : end,
                                    random.nextInt(3) == 0
                                            ? random.nextInt(writes + 1)
                                            : RegisterOperation.ANY)
                            : read(random.nextInt(writes + 1), begin, end));
        }
        return history;
    }

    /** Whether the remaining operations have an order that begins with this value. */
    private static boolean hasOrder(List<RegisterOperation> remaining, long value) {
        if (remaining.stream().allMatch(operation -> operation.end() == RegisterOperation.NEVER)) {
            return true;
        }
        long firstEnd = remaining.stream().mapToLong(RegisterOperation::end).min().orElseThrow();
        for (RegisterOperation next : remaining) {
            if (next.begin() < firstEnd && next.fits(value)) {
                var others = new ArrayList<>(remaining);
                others.remove(next);
                if (hasOrder(others, next.value())) {
                    return true;
                }
            }
        }
        return false;
    }
}
