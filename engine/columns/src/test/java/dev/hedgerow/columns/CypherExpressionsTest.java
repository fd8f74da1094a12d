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

/** The limit of a row stops endless expressions, but not those of a busy server. */
final class CypherExpressionsTest {
    private static final EntityType TYPE =
            Schemas.parse("s.pg", "node A { n: I64 @key }").nodes().getFirst();
    private static final String SQUARE =
            "reduce(s = 0, a IN range(1, n) | reduce(t = s, b IN range(1, n) | t + 1))";

    @Test
    void rowConvertsAlthoughTheServerPausesAtEveryCheckpoint() {
        assertThat(evaluate(SQUARE, 300, Duration.ofSeconds(3)))
                .isEqualTo(new Values.Typed(90_000L));
    }

    @Test
    void endlessRowIsRejected() {
        assertExceedsLimit(evaluate(SQUARE, 100_000, Duration.ZERO));
    }

    /** Without its body, each loop would be far below the limit. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "reduce(t = 0, b IN range(1, n) | %s)",
                "size([b IN range(1, n) WHERE %s < 0])",
                "toInteger(any(b IN range(1, n) WHERE %s < 0))"
            })
    void largeLoopBodyCountsTowardsTheLimit(String loop) {
        String body = "CASE WHEN b > 0 THEN b ELSE size([b%s]) END".formatted(", b".repeat(500));

        assertExceedsLimit(evaluate(loop.formatted(body), 100_000, Duration.ZERO));
    }

    private static void assertExceedsLimit(Values.Outcome outcome) {
        assertThat(outcome)
                .isInstanceOf(Values.Refused.class)
                .asString()
                .contains("20 million steps for one row");
    }

    /** The server pauses before each reading of its clock during the evaluation. */
    private static Values.Outcome evaluate(String expression, long n, Duration pause) {
        Environment system = Environment.system();
        var skipped = new AtomicLong();
        var pauseNanos = new AtomicLong();
        var clock = new SkippingClock(system.clock(), () -> skipped.addAndGet(pauseNanos.get()));
        Schemas.Expression compiled =
                new CypherExpressions(new Environment(clock, system.threads(), system.random()))
                        .compile(expression, TYPE, TYPE.properties().getFirst());
        pauseNanos.set(pause.toNanos());
        return compiled.evaluate(List.of(n));
    }
}
