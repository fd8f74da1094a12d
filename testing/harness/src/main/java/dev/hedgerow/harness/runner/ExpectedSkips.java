package dev.hedgerow.harness.runner;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The tests that may be skipped in CI.
 *
 * @param tests each is a suite, a space, and a class with an optional {@code #method}
 */
record ExpectedSkips(Set<String> tests) {
    static final String FILE = "testing/harness/expected-skips.txt";

    /** Parses lines of suite, test and reason. A line that starts with {@code #} is a comment. */
    static ExpectedSkips parse(List<String> lines) {
        return new ExpectedSkips(
                lines.stream()
                        .filter(line -> !line.isBlank() && !line.startsWith("#"))
                        .map(ExpectedSkips::key)
                        .collect(Collectors.toSet()));
    }

    private static String key(String line) {
        String[] fields = line.strip().split("\\s+", 3);
        if (fields.length < 3) {
            throw new IllegalArgumentException(
                    "%s: expected suite, test and reason, got '%s'".formatted(FILE, line));
        }
        return fields[0] + " " + fields[1];
    }

    boolean contains(String suite, String test) {
        return tests.contains(suite + " " + test);
    }
}
