package dev.hedgerow.cells;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.Failure;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Plans for 300 cells and a million graphs. */
class BalancerTest {
    private static final int CELLS = 300;
    private static final long GRAPHS = 1_000_000;
    private final long[] graphs = new long[CELLS];
    private final Random random = new Random(Seeds.next());

    private List<CellStatus> statuses(IntPredicate isSilent) {
        return IntStream.range(0, CELLS)
                .mapToObj(i ->
                        new CellStatus(
                                new Cell(i, "c" + i, "standard", Cell.State.READY),
                                Tier.STANDARD,
                                new Cell.Report(List.of(), "", TestCells.EMPTY),
                                graphs[i],
                                Optional.empty(),
                                isSilent.test(i)))
                .toList();
    }

    private long apply(Stream<Balancer.Transfer> plan) {
        long moved = 0;
        for (Balancer.Transfer each : plan.toList()) {
            graphs[each.from().number()] -= each.graphs();
            graphs[each.to().number()] += each.graphs();
            moved += each.graphs();
        }
        return moved;
    }

    @Test
    void newCellsFillDespiteFailuresWithFewMoves() {
        int old = CELLS * 9 / 10;
        random.ints(GRAPHS, 0, old).forEach(cell -> graphs[cell]++);
        long moved = 0;

        // a twentieth of the cells is silent, and a third of the transfers fails
        for (int round = 0; round < 10; round++) {
            moved +=
                    apply(
                            Balancer.rebalance(statuses(_ -> random.nextInt(20) == 0)).stream()
                                    .filter(_ -> random.nextInt(3) > 0));
        }
        moved += apply(Balancer.rebalance(statuses(_ -> false)).stream());

        System.out.printf("moved %,d of %,d graphs%n", moved, GRAPHS);
        var spread = Arrays.stream(graphs).summaryStatistics();
        assertThat(Balancer.rebalance(statuses(_ -> false))).isEmpty();
        assertThat(spread.getMax()).isLessThan(spread.getMin() * 111 / 100);
        assertThat(moved).as("the share of the new cells").isLessThan(GRAPHS / 10);
    }

    @Test
    void drainFillsTheEmptiestCellsOrSaysHowManyFit() {
        graphs[0] = 100;
        graphs[1] = 60;
        Cell first = statuses(_ -> false).getFirst().cell();

        apply(Balancer.drain(statuses(i -> i > 2), first, 100).stream());

        assertThat(graphs).startsWith(0, 80, 80, 0);
        assertThat(
                        TestCells.refused(
                                Failure.NO_CAPACITY,
                                () -> Balancer.drain(statuses(i -> i > 1), first, 100_000)))
                .contains("99,920 of its 100,000", "Not c2");
    }
}
