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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The time limit of a row stops endless expressions, but not those of a busy server. */
final class CypherExpressionsTest {
    private static final EntityType TYPE =
            Schemas.parse("s.pg", "node A { n: I64 @key }").nodes().getFirst();
    private static final String SQUARE =
            "reduce(s = 0, a IN range(1, n) | reduce(t = s, b IN range(1, n) | t + 1))";

    @Test
    void rowConvertsAlthoughTheServerPauses() {
        assertThat(square(300, Duration.ofSeconds(3))).isEqualTo(new Values.Typed(90_000L));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void endlessRowTimesOut(int pauseSeconds) {
        assertThat(square(100_000, Duration.ofSeconds(pauseSeconds)))
                .isInstanceOf(Values.Refused.class)
                .asString()
                .contains("timed out after 2 s on one row");
    }

    /** The server pauses before each reading of its clock. */
    private static Values.Outcome square(long n, Duration pause) {
        Environment system = Environment.system();
        var skipped = new AtomicLong();
        var clock = new SkippingClock(system.clock(), () -> skipped.addAndGet(pause.toNanos()));
        return new CypherExpressions(new Environment(clock, system.threads(), system.random()))
                .compile(SQUARE, TYPE, TYPE.properties().getFirst())
                .evaluate(List.of(n));
    }
}
