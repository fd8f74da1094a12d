package dev.hedgerow.schema.language;

import dev.hedgerow.kernel.RegularExpression;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Compiles the patterns of one schema, each distinct one once. A short pattern can have a large
 * program, and nodes cache many schemas, so the patterns share one limit of size and one of work.
 */
final class CheckPatterns {
    private static final int LENGTH_MAX = 1_000;
    private static final long INSTRUCTIONS_MAX = 20_000;

    /** Steps of translation; {@code [A-Z]} takes about 1,400. */
    private static final long WORK_MAX = 4_000_000;

    private final Problems problems;
    private final Map<String, RegularExpression> compiled = new HashMap<>();
    private long instructions;
    private long work;

    CheckPatterns(Problems problems) {
        this.problems = problems;
    }

    /** The compiled pattern; empty if a problem has been reported. */
    Optional<RegularExpression> compile(Token at, String text) {
        if (text.length() > LENGTH_MAX) {
            problems.report(at, "a pattern has at most %,d characters".formatted(LENGTH_MAX));
        } else if (!isExhausted()) {
            try {
                return Optional.of(compiled.computeIfAbsent(text, this::counted));
            } catch (IllegalArgumentException e) {
                if (isExhausted()) {
                    problems.report(
                            at,
                            "the patterns of the schema are too large together: " + e.getMessage(),
                            "use fewer distinct patterns, smaller counts or fewer Unicode classes");
                } else {
                    problems.report(at, "the pattern is invalid: " + e.getMessage(), "");
                }
            }
        }
        return Optional.empty();
    }

    private RegularExpression counted(String text) {
        return RegularExpression.of(text, steps -> charge(0, steps), size -> charge(size, 0));
    }

    private void charge(long size, long steps) {
        instructions += size;
        work += steps;
        if (isExhausted()) {
            throw new IllegalArgumentException(
                    work > WORK_MAX
                            ? "they have too many character classes"
                            : "they have more than %,d instructions".formatted(INSTRUCTIONS_MAX));
        }
    }

    private boolean isExhausted() {
        return instructions > INSTRUCTIONS_MAX || work > WORK_MAX;
    }
}
