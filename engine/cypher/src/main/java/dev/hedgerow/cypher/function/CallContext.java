package dev.hedgerow.cypher.function;

import dev.hedgerow.cypher.value.Budget;
import java.time.Instant;
import java.util.random.RandomGenerator;

/**
 * The context of a function call: what functions need besides their arguments.
 *
 * @param now the time of the statement; it is the same for all rows
 */
public record CallContext(Budget budget, Instant now, RandomGenerator random) {}
