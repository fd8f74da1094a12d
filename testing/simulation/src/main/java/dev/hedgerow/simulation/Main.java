package dev.hedgerow.simulation;

import dev.hedgerow.simulationruntime.SimulationFailure;
import java.util.List;

/**
 * Runs seeds: {@code [--scenario NAME] [--seeds COUNT] [--from SEED] [--seed SEED]}. It runs every
 * hundredth seed twice and compares the runs. The exit code is 1 if a seed fails.
 */
public final class Main {
    private static final int COMPARED_EACH = 100;

    private final List<Scenario> scenarios;
    private final long from;
    private final long seeds;

    private Main(List<Scenario> scenarios, long from, long seeds) {
        this.scenarios = scenarios;
        this.from = from;
        this.seeds = seeds;
    }

    /** Runs the seeds that the arguments select. */
    public static void main(String[] arguments) {
        String scenario = "";
        long from = 0;
        long seeds = 1000;
        for (int i = 0; i + 1 < arguments.length; i += 2) {
            String value = arguments[i + 1];
            switch (arguments[i]) {
                case "--scenario" -> scenario = value;
                case "--seeds" -> seeds = Long.parseLong(value);
                case "--from" -> from = Long.parseLong(value);
                case "--seed" -> {
                    from = Long.parseLong(value);
                    seeds = 1;
                }
                default -> throw usage(arguments[i]);
            }
        }
        if (arguments.length % 2 != 0) {
            throw usage(arguments[arguments.length - 1]);
        }
        System.exit(new Main(named(scenario), from, seeds).run());
    }

    private static IllegalArgumentException usage(String argument) {
        return new IllegalArgumentException(
                "'%s' is not understood; use [--scenario NAME] [--seeds COUNT] [--from SEED] [--seed SEED]"
                        .formatted(argument));
    }

    private static List<Scenario> named(String name) {
        var named =
                Scenarios.ALL.stream()
                        .filter(s -> name.isEmpty() || s.name().equals(name))
                        .toList();
        if (named.isEmpty()) {
            throw usage(name);
        }
        return named;
    }

    private int run() {
        int failures = 0;
        for (Scenario scenario : scenarios) {
            var workloadStatistics = WorkloadStatistics.NONE;
            for (long seed = from; seed < from + seeds; seed++) {
                try {
                    workloadStatistics = workloadStatistics.plus(Scenarios.play(scenario, seed));
                    if (seed % COMPARED_EACH == 0) {
                        Scenarios.checkDeterminism(scenario, seed);
                    }
                } catch (SimulationFailure e) {
                    failures++;
                    System.out.printf(
                            "%s, seed %d FAILED: %s%n", scenario.name(), seed, e.getMessage());
                }
            }
            System.out.printf("%s: %s%n", scenario.name(), workloadStatistics);
        }
        return failures == 0 ? 0 : 1;
    }
}
