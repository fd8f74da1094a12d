package dev.hedgerow.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.amazonaws.services.dynamodbv2.AcquireLockOptions;
import com.amazonaws.services.dynamodbv2.AmazonDynamoDBLockClient;
import com.amazonaws.services.dynamodbv2.AmazonDynamoDBLockClientOptions;
import com.amazonaws.services.dynamodbv2.CreateDynamoDBTableOptions;
import com.amazonaws.services.dynamodbv2.LockItem;
import dev.hedgerow.harness.LongTier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.ProvisionedThroughput;

/** Amazon's lock client: one holder at a time renews the lock and passes it on. */
@Timeout(300)
@LongTier
final class LockClientTest {
    /** Longer than a pause of a busy machine, in which the holder cannot renew it. */
    private static final Duration LEASE = Duration.ofSeconds(6);

    @TempDir Path folder;

    private static AmazonDynamoDBLockClient locks(DynamoDbClient client, String owner) {
        return new AmazonDynamoDBLockClient(
                AmazonDynamoDBLockClientOptions.builder(client, "locks")
                        .withTimeUnit(TimeUnit.MILLISECONDS)
                        .withLeaseDuration(LEASE.toMillis())
                        .withHeartbeatPeriod(300L)
                        .withOwnerName(owner)
                        .withCreateHeartbeatBackgroundThread(true)
                        .build());
    }

    private static Optional<LockItem> tryLock(AmazonDynamoDBLockClient locks)
            throws InterruptedException {
        return locks.tryAcquireLock(
                AcquireLockOptions.builder("job")
                        .withData(ByteBuffer.wrap("busy".getBytes(StandardCharsets.UTF_8)))
                        .withRefreshPeriod(100L)
                        .withAdditionalTimeToWaitForLock(400L)
                        .withTimeUnit(TimeUnit.MILLISECONDS)
                        .build());
    }

    @Test
    void lockHasOneHolderUntilItIsReleased() throws IOException, InterruptedException {
        try (var server = new DynamoDbFixture(folder);
                var client = server.client()) {
            AmazonDynamoDBLockClient.createLockTableInDynamoDB(
                    CreateDynamoDBTableOptions.builder(
                                    client,
                                    ProvisionedThroughput.builder()
                                            .readCapacityUnits(5L)
                                            .writeCapacityUnits(5L)
                                            .build(),
                                    "locks")
                            .build());
            DynamoDbFixture.awaitTable(client, "locks");
            try (var first = locks(client, "first");
                    var second = locks(client, "second")) {
                LockItem held = tryLock(first).orElseThrow();
                // longer than the lease: the holder renews it
                DynamoDbFixture.ENVIRONMENT.clock().sleep(LEASE.plusMillis(500));
                assertThat(tryLock(second)).isEmpty();
                assertThat(held.isExpired()).isFalse();
                assertThat(second.getLock("job", Optional.empty()).orElseThrow().getOwnerName())
                        .isEqualTo("first");
                assertThat(first.releaseLock(held)).isTrue();
                assertThat(tryLock(second)).isPresent();
                assertThat(tryLock(first)).isEmpty();
            }
        }
    }
}
