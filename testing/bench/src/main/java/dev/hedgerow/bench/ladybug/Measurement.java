package dev.hedgerow.bench.ladybug;

import java.util.List;

/**
 * The CPU time of one query on both systems.
 *
 * @param hedgerow milliseconds; the limit if Hedgerow failed or gave another answer
 * @param ladybug milliseconds; the limit if LadybugDB failed
 * @param note what failed; empty if both gave the same answer
 */
record Measurement(String name, double hedgerow, double ladybug, String note) {
    /** Added to both times, so that the cost of an HTTP request does not decide a ratio. */
    private static final double REQUEST_MILLIS = 1;

    /** Parses a line of {@code compare.py}. */
    static Measurement parse(String line) {
        String[] fields = line.split("\t", -1);
        return new Measurement(
                fields[0], Double.parseDouble(fields[1]), Double.parseDouble(fields[2]), fields[3]);
    }

    boolean peerFailed() {
        return note.contains("Ladybug:");
    }

    /** Below 1 if Hedgerow needs less. */
    double ratio() {
        return (hedgerow + REQUEST_MILLIS) / (ladybug + REQUEST_MILLIS);
    }

    /** The geometric mean of the ratios, without queries that LadybugDB did not answer. */
    static double mean(List<Measurement> all) {
        return Math.exp(
                all.stream()
                        .filter(each -> !each.peerFailed())
                        .mapToDouble(each -> Math.log(each.ratio()))
                        .average()
                        .orElse(Double.NaN));
    }
}
