package dev.hedgerow.bench.fleet;

import dev.hedgerow.bench.HttpLoad;
import dev.hedgerow.client.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import java.util.function.ToDoubleFunction;

/**
 * One side of a paired measurement. The sides take turns, so that noise of the machine meets both.
 *
 * @param cpuNanos the CPU time of all processes behind the address
 */
record Side(Address address, LongSupplier cpuNanos) {
    private static final int ROUNDS = 100;

    HttpLoad send(Requests kind, int connections, int count) throws InterruptedException {
        return HttpLoad.of(List.of(address), cpuNanos, connections, Long.MAX_VALUE, count, kind);
    }

    /**
     * Medians over rounds of {@code count} requests on one connection, after as many rounds of
     * warm-up. Rounds should be shorter than the moods of a disk. The CPU time is of all rounds,
     * because its clock is coarse.
     */
    String against(Side baseline, Requests kind, int count) throws InterruptedException {
        var rounds = new ArrayList<Round>();
        for (int i = 0; i < 2 * ROUNDS; i++) {
            if (i % 2 == 0) {
                rounds.add(new Round(send(kind, 1, count), baseline.send(kind, 1, count)));
            } else {
                HttpLoad first = baseline.send(kind, 1, count);
                rounds.add(new Round(send(kind, 1, count), first));
            }
        }
        List<Round> warm = rounds.subList(ROUNDS, rounds.size());
        return String.format(
                Locale.ROOT,
                "%s: %.3f ms against %.3f ms; %.2fx the latency, %.2fx the CPU time",
                kind,
                median(warm, round -> round.own().latencies().median()),
                median(warm, round -> round.baseline().latencies().median()),
                median(
                        warm,
                        round ->
                                round.own().latencies().median()
                                        / round.baseline().latencies().median()),
                warm.stream().mapToDouble(round -> round.own().serverMillis()).sum()
                        / warm.stream()
                                .mapToDouble(round -> round.baseline().serverMillis())
                                .sum());
    }

    private record Round(HttpLoad own, HttpLoad baseline) {}

    private static double median(List<Round> rounds, ToDoubleFunction<Round> figure) {
        return rounds.stream().mapToDouble(figure).sorted().toArray()[rounds.size() / 2];
    }
}
