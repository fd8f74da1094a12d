package dev.hedgerow.uploads;

import dev.hedgerow.imports.RowProblem;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.kernel.Violation;
import java.util.stream.Collectors;

/** The errors for {@link dev.hedgerow.imports.Proposal#unaccepted}. */
final class DroppedInput {
    private DroppedInput() {}

    /** Names the option that accepts the problem. */
    static Violation refusal(RowProblem problem) {
        String rows = problem.rows() == 1 ? "1 row" : "%,d rows".formatted(problem.rows());
        String examples = String.join(", ", problem.examples());
        return switch (problem.kind()) {
            case NO_KEY, NO_END ->
                    new Violation(
                            problem.table(),
                            "each row must have a usable value in %s, got %s without one, such as %s"
                                    .formatted(problem.column(), rows, examples),
                            "correct the file, or leave such rows out with --skip-bad-rows");
            case SHORT_ROW ->
                    new Violation(
                            problem.table(),
                            "each row must have all fields, got %s with fewer, such as %s"
                                    .formatted(rows, examples),
                            "check whether the file is cut off, or read the missing fields as null with --pad-short-rows");
            case NOT_FINITE ->
                    new Violation(
                            problem.table(),
                            "the numbers in %s must be finite, got %s"
                                    .formatted(problem.column(), examples),
                            problem.examples().stream()
                                    .filter(word -> !word.equals("NaN"))
                                    .map(word -> ShellWords.quoted("--null=" + word))
                                    .collect(
                                            Collectors.joining(
                                                    " ",
                                                    "correct the file, or read them as null with ",
                                                    "")));
            default -> throw new IllegalArgumentException("Drops nothing: " + problem.kind());
        };
    }
}
