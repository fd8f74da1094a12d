package dev.hedgerow.kernel;

/**
 * One problem in an input.
 *
 * @param place the position as the user knows it: {@code file:line:column}, {@code row 12}, a
 *     property
 * @param problem what is wrong and what was expected, one sentence without a full stop
 * @param fix what to do, or empty when the problem says it
 */
public record Violation(String place, String problem, String fix) implements HeapSize {
    public Violation(String place, String problem) {
        this(place, problem, "");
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
