package dev.hedgerow.harness.runner;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SystemTier;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The three nested sets of tests. */
enum Tier {
    FAST,
    SYSTEM,
    ALL;

    /** The JUnit tag expression that selects the tests. */
    String tags() {
        return switch (this) {
            case FAST -> "!%s & !%s".formatted(SystemTier.TAG, LongTier.TAG);
            case SYSTEM -> "!" + LongTier.TAG;
            case ALL -> "any() | none()";
        };
    }

    /** Returns default options for the workers, which the command line overrides. */
    List<String> options() {
        // The long random tests run for minutes, in which C2 repays its CPU time.
        return this == ALL
                ? List.of("-Dscale=1", "-Dseed=new", "-XX:TieredStopAtLevel=4")
                : List.of();
    }

    /** The time budget on two cores, including the build. */
    Optional<Duration> budget() {
        return switch (this) {
            case FAST -> Optional.of(Duration.ofMinutes(8));
            case SYSTEM -> Optional.of(Duration.ofMinutes(20));
            case ALL -> Optional.empty();
        };
    }
}
