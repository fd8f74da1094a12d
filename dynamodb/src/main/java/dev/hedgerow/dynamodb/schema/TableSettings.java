package dev.hedgerow.dynamodb.schema;

import java.util.Optional;

/**
 * The settings of a table besides its keys.
 *
 * @param onDemandSince since 1970 in ms; 0 for a provisioned table
 * @param infrequentAccess the table class, which is only stored and reported
 * @param recoverableSince since 1970 in ms; 0 if point-in-time recovery is off
 * @param encryptionKey present if {@code SSESpecification} has asked for encryption, which the
 *     server does not apply; an empty string for the default key
 */
public record TableSettings(
        Throughput throughput,
        long onDemandSince,
        boolean deletionProtection,
        boolean infrequentAccess,
        Optional<TimeToLive> expiry,
        Optional<StreamDefinition> stream,
        long recoverableSince,
        Optional<String> encryptionKey) {

    /** Settings of system tables. */
    public static final TableSettings SYSTEM =
            new TableSettings(
                    Throughput.ON_DEMAND,
                    1,
                    false,
                    false,
                    Optional.empty(),
                    Optional.empty(),
                    0,
                    Optional.empty());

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
                recoverableSince,
                encryptionKey);
    }

    public TableSettings withProtection(boolean next) {
        return new TableSettings(
                throughput,
                onDemandSince,
                next,
                infrequentAccess,
                expiry,
                stream,
                recoverableSince,
                encryptionKey);
    }

    public TableSettings withInfrequentAccess(boolean next) {
        return new TableSettings(
                throughput,
                onDemandSince,
                deletionProtection,
                next,
                expiry,
                stream,
                recoverableSince,
                encryptionKey);
    }

    public TableSettings withExpiry(Optional<TimeToLive> next) {
        return new TableSettings(
                throughput,
                onDemandSince,
                deletionProtection,
                infrequentAccess,
                next,
                stream,
                recoverableSince,
                encryptionKey);
    }

    public TableSettings withStream(Optional<StreamDefinition> next) {
        return new TableSettings(
                throughput,
                onDemandSince,
                deletionProtection,
                infrequentAccess,
                expiry,
                next,
                recoverableSince,
                encryptionKey);
    }

    public TableSettings withRecoverableSince(long next) {
        return new TableSettings(
                throughput,
                onDemandSince,
                deletionProtection,
                infrequentAccess,
                expiry,
                stream,
                next,
                encryptionKey);
    }

    public TableSettings withEncryptionKey(Optional<String> next) {
        return new TableSettings(
                throughput,
                onDemandSince,
                deletionProtection,
                infrequentAccess,
                expiry,
                stream,
                recoverableSince,
                next);
    }
}
