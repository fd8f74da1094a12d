package dev.hedgerow.kernel;

import java.util.Optional;

/**
 * One problem in an input.
 *
 * @param place the position as the user knows it: {@code file:line:column}, {@code row 12}, a
 *     property
 * @param problem what is wrong and what was expected, one sentence without a full stop
 * @param fix what to do, or empty when the problem says it
 * @param property the name of the property, if the problem is that of one value in a row
 * @param advice the schema command that would allow the input
 */
public record Violation(
        String place,
        String problem,
        String fix,
        Optional<String> property,
        Optional<SchemaAdvice> advice)
        implements HeapSize {
    public Violation(String place, String problem, String fix) {
        this(place, problem, fix, Optional.empty(), Optional.empty());
    }

    public Violation(String place, String problem) {
        this(place, problem, "");
    }

    /** The same problem as that of a property's value. */
    public Violation of(String name) {
        return new Violation(place, problem, fix, Optional.of(name), advice);
    }

    /** The same problem with the command that would allow it. */
    public Violation advising(SchemaAdvice command) {
        return new Violation(place, problem, fix, property, Optional.of(command));
    }

    /** The same problem at another place. */
    public Violation at(String other) {
        return new Violation(other, problem, fix, property, advice);
    }

    /** The same place and property with other words. */
    public Violation reworded(String otherProblem, String otherFix) {
        return new Violation(place, otherProblem, otherFix, property, advice);
    }

    @Override
    public String toString() {
        return place + ": " + problem + (fix.isEmpty() ? "" : " (" + fix + ")");
    }

    @Override
    public long heapBytes() {
        return 24 + HeapSize.of(place) + HeapSize.of(problem) + HeapSize.of(fix);
    }
}
