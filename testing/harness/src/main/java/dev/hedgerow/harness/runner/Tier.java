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

    /** Defaults for the workers; the command line overrides them. */
    List<String> properties() {
        return this == ALL ? List.of("-Dscale=1", "-Dseed=new") : List.of();
    }

    /** The time budget on two cores, including the build. */
    Optional<Duration> budget() {
        return switch (this) {
            case FAST -> Optional.of(Duration.ofMinutes(7));
            case SYSTEM -> Optional.of(Duration.ofMinutes(30));
            case ALL -> Optional.empty();
        };
    }
}
