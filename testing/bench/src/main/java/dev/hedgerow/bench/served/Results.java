package dev.hedgerow.bench.served;

import dev.hedgerow.bench.Report;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Prints a row for each workload and lane, and then the geometric means of each group. A ratio is a
 * figure of this build divided by that of a peer: FalkorDB, or the other build over the same
 * protocol. A lane that failed has no ratio.
 */
final class Results {
    /** The prefix of the lanes of the other build. */
    static final String BEFORE = "before-";

    private record Pair(Figures own, Figures peer) {
        double ratio(ToDoubleFunction<Figures> figure) {
            return figure.applyAsDouble(own) / figure.applyAsDouble(peer);
        }
    }

    private record Comparison(String group, String lane, String peer) {}

    private final Report report;
    private final Map<Comparison, List<Pair>> pairs = new LinkedHashMap<>();
    private int failures;

    Results(Report report) {
        this.report = report;
    }

    void printHeader() {
        report.line(
                "%-12s %7s %-11s %10s %9s %9s %9s %9s  ratio of CPU time",
                "workload", "clients", "server", "CPU µs", "JIT µs", "calls/s", "p50 µs", "p99 µs");
    }

    void add(Workload workload, Contest.Outcome outcome) {
        String head = String.format(Locale.ROOT, "%-12s %7d", workload.name(), workload.clients());
        outcome.figures()
                .forEach((lane, own) ->
                        report.line(
                                "%s %-11s %,10.1f %,9.1f %,9.1f %,9.0f %,9.0f%s",
                                head,
                                lane,
                                own.cpu(),
                                own.compiler(),
                                own.callsPerSecond(),
                                own.p50(),
                                own.p99(),
                                compare(workload.group(), lane, own, outcome.figures())));
        outcome.failures()
                .forEach((lane, why) -> report.line("%s %-11s fails: %s", head, lane, why));
        failures += outcome.failures().size();
    }

    /** Records the lane's figures beside those of its peers, and returns the ratios as text. */
    private String compare(String group, String lane, Figures own, Map<String, Figures> all) {
        if (lane.startsWith(BEFORE) || lane.equals(FalkorServer.NAME)) {
            return "";
        }
        var text = new StringBuilder();
        for (String peer : List.of(BEFORE + lane, FalkorServer.NAME)) {
            Figures other = all.get(peer);
            if (other != null) {
                var pair = new Pair(own, other);
                pairs.computeIfAbsent(new Comparison(group, lane, peer), _ -> new ArrayList<>())
                        .add(pair);
                text.append(
                        String.format(
                                Locale.ROOT, "  %5.2f of %s", pair.ratio(Figures::cpu), peer));
            }
        }
        return text.toString();
    }

    void printMeans() {
        if (pairs.isEmpty()) {
            return;
        }
        report.line("geometric means of the ratios; only for calls/s is more better");
        report.line(
                "%-8s %-6s %-11s %7s %7s %7s %7s",
                "group", "server", "peer", "CPU", "calls/s", "p50", "p99");
        pairs.forEach((key, each) ->
                report.line(
                        "%-8s %-6s %-11s %7.2f %7.2f %7.2f %7.2f",
                        key.group(),
                        key.lane(),
                        key.peer(),
                        mean(each, Figures::cpu),
                        mean(each, Figures::callsPerSecond),
                        mean(each, Figures::p50),
                        mean(each, Figures::p99)));
    }

    private static double mean(List<Pair> pairs, ToDoubleFunction<Figures> figure) {
        return Math.exp(
                pairs.stream().mapToDouble(p -> Math.log(p.ratio(figure))).average().orElseThrow());
    }

    int failures() {
        return failures;
    }
}
