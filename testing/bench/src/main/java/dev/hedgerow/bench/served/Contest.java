package dev.hedgerow.bench.served;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs one workload on every {@link Lane}. The lanes take turns, so that a change in the machine's
 * speed affects them alike. A lane that fails drops out.
 */
final class Contest {
    /** Each lane is in one of the maps, under its name. */
    record Outcome(Map<String, Figures> figures, Map<String, String> failures) {}

    private interface Step {
        void take(Measurement measurement) throws IOException, InterruptedException;
    }

    private final List<Measurement> measurements = new ArrayList<>();
    private final Map<String, String> failures = new LinkedHashMap<>();
    private final Map<Server, Long> firstTotals = new HashMap<>();

    Contest(Workload workload, List<Server> servers) {
        for (Server server : servers) {
            server.lanes()
                    .forEach(lane -> measurements.add(new Measurement(workload, server, lane)));
        }
    }

    Outcome run(int rounds) throws IOException, InterruptedException {
        inTurns(each -> firstTotals.put(each.server(), each.total()));
        inTurns(Measurement::warmUp);
        for (int round = 0; round < rounds; round++) {
            inTurns(Measurement::countRound);
        }
        inTurns(this::checkTotal);
        var figures = new LinkedHashMap<String, Figures>();
        inTurns(each -> figures.put(each.lane().name(), each.figures()));
        for (Measurement each : measurements) {
            each.lane().close();
        }
        return new Outcome(figures, failures);
    }

    private void inTurns(Step step) throws InterruptedException {
        for (Measurement each : measurements) {
            try {
                if (!failures.containsKey(each.lane().name())) {
                    step.take(each);
                }
            } catch (IOException e) {
                failures.put(each.lane().name(), String.valueOf(e.getMessage()));
            }
        }
    }

    /** The lanes of a server write to the same graph. */
    private void checkTotal(Measurement measurement) throws IOException {
        long expected =
                firstTotals.getOrDefault(measurement.server(), 0L)
                        + measurements.stream()
                                .filter(each -> each.server().equals(measurement.server()))
                                .mapToLong(Measurement::added)
                                .sum();
        long found = measurement.total();
        if (found != expected) {
            throw new IOException("The writes must add up to " + expected + ", got " + found);
        }
    }
}
