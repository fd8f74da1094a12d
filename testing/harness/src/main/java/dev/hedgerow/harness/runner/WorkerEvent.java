package dev.hedgerow.harness.runner;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/**
 * One line from a worker to the runner. Native code and child processes write to the same pipe,
 * hence the marker.
 *
 * @param test {@code Class#method}, or the class alone
 * @param detail the stack trace of a failure, or the reason of a skip
 */
record WorkerEvent(Kind kind, String test, Duration time, String detail) {
    private static final String MARKER = "hedgerow-test-event ";

    enum Kind {
        PASSED,
        FAILED,
        SKIPPED,
        CLASS_FINISHED
    }

    String encode() {
        return MARKER
                + String.join(
                        " ",
                        kind.name(),
                        URLEncoder.encode(test, StandardCharsets.UTF_8),
                        time.toString(),
                        URLEncoder.encode(detail, StandardCharsets.UTF_8));
    }

    /** The event that ends a line, if there is one. */
    static Optional<WorkerEvent> decode(String line) {
        int start = line.indexOf(MARKER);
        if (start < 0) {
            return Optional.empty();
        }
        String[] fields = line.substring(start + MARKER.length()).split(" ", -1);
        return Optional.of(
                new WorkerEvent(
                        Kind.valueOf(fields[0]),
                        URLDecoder.decode(fields[1], StandardCharsets.UTF_8),
                        Duration.parse(fields[2]),
                        URLDecoder.decode(fields[3], StandardCharsets.UTF_8)));
    }
}
