package dev.hedgerow.database;

import dev.hedgerow.database.host.Program;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Supplier;

/** Translates the engine's exceptions at the boundary of the public API. */
final class ApiErrors {
    private ApiErrors() {}

    /**
     * Carries an exception of the caller's code through the engine, which could mistake it for its
     * own.
     */
    static final class ConsumerFailure extends RuntimeException {
        private final RuntimeException original;

        ConsumerFailure(RuntimeException original) {
            super(null, original, false, false);
            this.original = original;
        }
    }

    static <T> T call(Program program, Supplier<T> work) {
        return translate(() -> program.call(work));
    }

    static void run(Runnable work) {
        var _ =
                translate(() -> {
                    work.run();
                    return true;
                });
    }

    static <T> T translate(Supplier<T> work) {
        try {
            return work.get();
        } catch (ConsumerFailure e) {
            throw e.original;
        } catch (HedgerowException e) {
            var context = new LinkedHashMap<String, String>();
            e.context().forEach((name, value) -> context.put(name, String.valueOf(value)));
            throw withTrace(
                    new DatabaseException(
                            code(e.failure()),
                            String.valueOf(e.getMessage()),
                            Collections.unmodifiableMap(context),
                            violations(e.violations())),
                    e);
        } catch (DatabaseException | NullPointerException e) {
            throw e;
        } catch (RuntimeException e) {
            throw withTrace(new DatabaseException(ErrorCode.INTERNAL, e.toString()), e);
        }
    }

    /**
     * Copies the stack traces of an exception and its causes. Only a root cause from the JDK keeps
     * its class.
     */
    private static RuntimeException withTrace(RuntimeException copy, Throwable original) {
        copy.setStackTrace(original.getStackTrace());
        Throwable cause = original.getCause();
        if (cause != null) {
            boolean isPlain =
                    cause.getClass().getName().startsWith("java.")
                            && cause.getCause() == null
                            && cause.getSuppressed().length == 0;
            copy.initCause(
                    isPlain ? cause : withTrace(new RuntimeException(cause.toString()), cause));
        }
        return copy;
    }

    /** Failures that only servers should produce map to the general code of their kind. */
    static ErrorCode code(Failure failure) {
        for (ErrorCode code : ErrorCode.values()) {
            if (code.name().equals(failure.name())) {
                return code;
            }
        }
        return switch (failure.kind()) {
            case WRONG_USE, REFUSED -> ErrorCode.INVALID_REQUEST;
            case NOT_FOUND -> ErrorCode.NOT_FOUND;
            case CONFLICT -> ErrorCode.WRONG_STATE;
            case NOT_ALLOWED -> ErrorCode.FORBIDDEN;
            case UNAVAILABLE -> ErrorCode.UNAVAILABLE;
            case FAILED -> ErrorCode.INTERNAL;
        };
    }

    static List<Violation> violations(List<dev.hedgerow.kernel.Violation> violations) {
        return violations.stream()
                .map(each -> new Violation(each.place(), each.problem(), each.fix()))
                .toList();
    }
}
