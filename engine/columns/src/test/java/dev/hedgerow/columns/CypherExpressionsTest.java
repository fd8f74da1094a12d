package dev.hedgerow.columns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.Values;
import dev.hedgerow.testsupport.SkippingClock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The time limit of a row stops endless expressions, but not those of a busy server. */
final class CypherExpressionsTest {
    private static final EntityType TYPE =
            Schemas.parse("s.pg", "node A { n: I64 @key }").nodes().getFirst();
    private static final String SQUARE =
            "reduce(s = 0, a IN range(1, n) | reduce(t = s, b IN range(1, n) | t + 1))";
    private static final Duration PAUSE = Duration.ofSeconds(3);

    private final AtomicLong readings = new AtomicLong();

    @Test
    void rowConvertsAlthoughTheServerPauses() {
        assertThat(square(300, 10)).isEqualTo(new Values.Typed(90_000L));
    }

    @Test
    void endlessRowTimesOut() {
        assertTimedOut(square(100_000, 0));
    }

    @Test
    void rowWithFewCheckpointsTimesOutSoon() {
        assertTimedOut(square(100_000, Long.MAX_VALUE));
        assertThat(PAUSE.multipliedBy(readings.get())).isLessThan(Duration.ofMinutes(2));
    }

    private static void assertTimedOut(Values.Outcome outcome) {
        assertThat(outcome)
                .isInstanceOf(Values.Refused.class)
                .asString()
                .contains("timed out after 2 s on one row");
    }

    /** The server pauses before each of the first readings of its clock. */
    private Values.Outcome square(long n, long pauses) {
        Environment system = Environment.system();
        var clock =
                new SkippingClock(
                        system.clock(),
                        () -> Math.min(readings.incrementAndGet(), pauses) * PAUSE.toNanos());
        return new CypherExpressions(new Environment(clock, system.threads(), system.random()))
                .compile(SQUARE, TYPE, TYPE.properties().getFirst())
                .evaluate(List.of(n));
    }
}
