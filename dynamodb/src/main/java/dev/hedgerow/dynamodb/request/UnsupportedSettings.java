package dev.hedgerow.dynamodb.request;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.wire.JsonInput;
import java.util.Set;

/**
 * Settings of tables and indexes that DynamoDB has and this server does not support. A request with
 * one is refused, because a table without the requested policy or replicas does not fulfil the
 * request.
 */
final class UnsupportedSettings {

    private static final Set<String> NAMES =
            Set.of(
                    "ResourcePolicy",
                    "OnDemandThroughput",
                    "WarmThroughput",
                    "ReplicaUpdates",
                    "MultiRegionConsistency",
                    "GlobalTableWitnessUpdates",
                    "GlobalTableSettingsReplicationMode");

    private UnsupportedSettings() {}

    /** Skips a member that DynamoDB does not have, and refuses the others. */
    static void check(String name, JsonInput input) {
        if (NAMES.contains(name)) {
            throw ErrorMessage.TABLE_SETTING.refusal(name);
        } else {
            input.skip();
        }
    }
}
