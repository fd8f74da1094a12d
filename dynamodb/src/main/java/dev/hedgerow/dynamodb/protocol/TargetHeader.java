package dev.hedgerow.dynamodb.protocol;

import dev.hedgerow.dynamodb.ApiAction;
import java.util.Optional;

/** Parses the header {@code X-Amz-Target}. */
final class TargetHeader {
    private static final String TABLES = "DynamoDB_20120810";
    private static final String STREAMS = "DynamoDBStreams_20120810";

    private TargetHeader() {}

    /** The operation; empty if the target does not belong to this protocol. */
    static Optional<String> operation(String target) {
        int point = target.indexOf('.');
        if (point < 0) {
            return Optional.empty();
        }
        String service = target.substring(0, point);
        String operation = target.substring(point + 1);
        String owner =
                ApiAction.operation(operation).filter(ApiAction::isOfStreams).isPresent()
                        ? STREAMS
                        : TABLES;
        return service.equals(owner) ? Optional.of(operation) : Optional.empty();
    }
}
