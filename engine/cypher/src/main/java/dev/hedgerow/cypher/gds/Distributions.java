package dev.hedgerow.cypher.gds;

import dev.hedgerow.cypher.algorithm.CountedArrays;
import dev.hedgerow.cypher.algorithm.Partition;
import dev.hedgerow.cypher.value.Reservation;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoubleFunction;
import java.util.function.IntToDoubleFunction;

/** The summaries of values in results, with exact percentiles by nearest rank. */
final class Distributions {
    /** In thousandths. */
    private static final int[] OF_ALL = {500, 750, 900, 950, 990, 999};

    private static final int[] OF_SIZES = {10, 50, 100, 250, 500, 750, 900, 950, 990, 999};

    private Distributions() {}

    static Map<String, Object> ofScores(double[] scores, Reservation memory) {
        return of(scores.length, node -> scores[node], OF_ALL, value -> value, memory);
    }

    static Map<String, Object> ofIntegers(
            int count, IntToDoubleFunction values, Reservation memory) {
        return of(count, values, OF_ALL, value -> (long) value, memory);
    }

    static Map<String, Object> ofSizes(Partition partition, Reservation memory) {
        return of(partition.count(), partition::size, OF_SIZES, value -> (long) value, memory);
    }

    private static Map<String, Object> of(
            int count,
            IntToDoubleFunction values,
            int[] ranks,
            DoubleFunction<Object> shown,
            Reservation memory) {
        double[] sorted = new CountedArrays(Math.max(1, count), memory).doubles();
        Arrays.setAll(sorted, index -> index < count ? values.applyAsDouble(index) : 0);
        Arrays.sort(sorted);
        var summary = new TreeMap<String, Object>();
        summary.put("min", shown.apply(sorted[0]));
        summary.put("max", shown.apply(sorted[sorted.length - 1]));
        summary.put("mean", Arrays.stream(sorted).sum() / sorted.length);
        for (int rank : ranks) {
            summary.put(
                    "p" + (rank % 10 == 0 ? rank / 10 : rank),
                    shown.apply(
                            sorted[(int) Math.ceilDiv((long) rank * sorted.length, 1_000) - 1]));
        }
        return summary;
    }
}
