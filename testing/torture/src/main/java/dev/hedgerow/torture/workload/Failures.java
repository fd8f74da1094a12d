package dev.hedgerow.torture.workload;

import dev.hedgerow.client.ClientException;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.torture.workload.Registers.Outcome;
import java.net.ConnectException;
import java.util.Set;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;

/** What failures say about a write. */
final class Failures {
    /** After these failures, nothing was written. */
    private static final Set<String> NOT_WRITTEN =
            Set.of(
                    Failure.NOT_READY.code(),
                    Failure.SHUTTING_DOWN.code(),
                    Failure.MOVED.code(),
                    Failure.OVERLOADED.code(),
                    Failure.TRANSACTION_CONFLICT.code(),
                    Failure.DISK_FULL.code(),
                    Failure.UNAVAILABLE.code());

    private static final int SERVER_ERROR = 500;

    private Failures() {}

    static Outcome outcome(ClientException failure) {
        return NOT_WRITTEN.contains(failure.code()) ? Outcome.REFUSED : Outcome.UNKNOWN;
    }

    static Outcome outcome(SdkException failure) {
        if (failure instanceof AwsServiceException answer && answer.statusCode() < SERVER_ERROR) {
            return Outcome.REFUSED;
        }
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ConnectException) {
                return Outcome.REFUSED;
            }
        }
        return Outcome.UNKNOWN;
    }
}
