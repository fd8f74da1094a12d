package dev.hedgerow.kernel;

import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The only exception that crosses a module boundary: a {@link Failure} code, a human-readable
 * message, structured context, and all violations of an invalid input.
 */
public final class HedgerowException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Failure failure;
    private final transient Map<String, Object> context;
    private final transient List<Violation> violations;

    private HedgerowException(
            Failure failure, String sentence, Map<String, ?> context, List<Violation> violations) {
        super(sentence);
        this.failure = failure;
        this.context = Collections.unmodifiableMap(new LinkedHashMap<>(context));
        this.violations = List.copyOf(violations);
    }

    /** Creates a failure with its default sentence. */
    public static HedgerowException of(Failure failure) {
        return new HedgerowException(failure, failure.sentence(), Map.of(), List.of());
    }

    /** Creates a failure with a message: what failed, for which object, and what to do. */
    public static HedgerowException of(Failure failure, String sentence) {
        return new HedgerowException(failure, sentence, Map.of(), List.of());
    }

    public static HedgerowException of(Failure failure, String sentence, Map<String, ?> context) {
        return new HedgerowException(failure, sentence, context, List.of());
    }

    /** Creates a failure that lists every problem of the input. */
    public static HedgerowException refused(
            Failure failure, String sentence, List<Violation> violations) {
        return new HedgerowException(failure, sentence, Map.of(), violations);
    }

    /** {@link #refused(Failure, String, List)} with the variables of the failure. */
    public static HedgerowException refused(
            Failure failure, String sentence, Map<String, ?> context, List<Violation> violations) {
        return new HedgerowException(failure, sentence, context, violations);
    }

    /** Creates a failure with a cause, which is kept for the log. */
    public static HedgerowException causedBy(Throwable cause, Failure failure, String sentence) {
        var exception = new HedgerowException(failure, sentence, Map.of(), List.of());
        exception.initCause(cause);
        return exception;
    }

    /** CORRUPT for damaged data in the store. The remedy follows the problem, once if nested. */
    public static HedgerowException corrupt(String problem) {
        String remedy = "; check the disk, and restore the data from a backup";
        return of(Failure.CORRUPT, problem.endsWith(remedy) ? problem : problem + remedy);
    }

    /** {@link #corrupt(String)} with a cause, which is kept for the log. */
    public static HedgerowException corrupt(Throwable cause, String problem) {
        HedgerowException exception = corrupt(problem);
        exception.initCause(cause);
        return exception;
    }

    /** DISK_FULL or INPUT_OUTPUT, with the reason of the operating system after the sentence. */
    public static HedgerowException ofFile(IOException cause, String sentence) {
        String reason = cause.getMessage() == null ? cause.toString() : cause.getMessage();
        boolean full = Platform.isDiskFull(reason);
        return causedBy(
                cause,
                full ? Failure.DISK_FULL : Failure.INPUT_OUTPUT,
                "%s (%s)".formatted(sentence, reason));
    }

    public Failure failure() {
        return failure;
    }

    public boolean has(Reason reason) {
        return reason.in(context).isPresent();
    }

    /** The variables of the failure, in a stable order. */
    public Map<String, Object> context() {
        return context;
    }

    public List<Violation> violations() {
        return violations;
    }
}
