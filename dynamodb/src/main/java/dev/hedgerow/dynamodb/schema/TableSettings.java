package dev.hedgerow.dynamodb.schema;

import java.util.Optional;

/**
 * The settings of a table besides its keys.
 *
 * @param onDemandSince since 1970 in ms; 0 for a provisioned table
 * @param infrequentAccess the table class, which is only stored and reported
 * @param recoverableSince since 1970 in ms; 0 if point-in-time recovery is off
 */
public record TableSettings(
        Throughput throughput,
        long onDemandSince,
        boolean deletionProtection,
        boolean infrequentAccess,
        Optional<TimeToLive> expiry,
        Optional<StreamDefinition> stream,
        long recoverableSince) {

    /** Settings of system tables. */
    public static final TableSettings SYSTEM =
            new TableSettings(
                    Throughput.ON_DEMAND, 1, false, false, Optional.empty(), Optional.empty(), 0);

    public boolean onDemand() {
        return onDemandSince > 0;
    }

    public TableSettings with(Throughput next, long onDemandSinceMillis) {
        return new TableSettings(
                next,
                onDemandSinceMillis,
                deletionProtection,
                infrequentAccess,
                expiry,
                stream,
                recoverableSince);
    }

    public TableSettings withProtection(boolean next) {
        return new TableSettings(
                throughput,
                onDemandSince,
                next,
                infrequentAccess,
                expiry,
                stream,
                recoverableSince);
    }

    public TableSettings withInfrequentAccess(boolean next) {
        return new TableSettings(
                throughput,
                onDemandSince,
                deletionProtection,
                next,
                expiry,
                stream,
                recoverableSince);
    }

    public TableSettings withExpiry(Optional<TimeToLive> next) {
        return new TableSettings(
                throughput,
                onDemandSince,
                deletionProtection,
                infrequentAccess,
                next,
                stream,
                recoverableSince);
    }

    public TableSettings withStream(Optional<StreamDefinition> next) {
        return new TableSettings(
                throughput,
                onDemandSince,
                deletionProtection,
                infrequentAccess,
                expiry,
                next,
                recoverableSince);
    }

    public TableSettings withRecoverableSince(long next) {
        return new TableSettings(
                throughput,
                onDemandSince,
                deletionProtection,
                infrequentAccess,
                expiry,
                stream,
                next);
    }
}
