package dev.hedgerow.cypher.function;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.kernel.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.random.RandomGenerator;

/**
 * The context of a function call: what functions need besides their arguments.
 *
 * @param now the time of the statement; it is the same for all rows
 */
public record CallContext(
        GraphData graph,
        Budget budget,
        Clock clock,
        Instant now,
        RandomGenerator random,
        RegularExpressions patterns,
        StatementContext statement) {
    /** The context of a statement that begins now. */
    public CallContext(
            GraphData graph,
            Budget budget,
            Clock clock,
            RandomGenerator random,
            StatementContext statement) {
        this(graph, budget, clock, read(clock), random, new RegularExpressions(budget), statement);
    }

    /** The same for another thread or a nested query, with its budget. */
    public CallContext with(Budget own, StatementContext nested) {
        return new CallContext(graph, own, clock, now, random, new RegularExpressions(own), nested);
    }

    /** The time in microseconds, which is the precision of stored values. */
    static Instant read(Clock clock) {
        return clock.instant().truncatedTo(ChronoUnit.MICROS);
    }
}
