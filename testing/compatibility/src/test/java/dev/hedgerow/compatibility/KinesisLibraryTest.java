package dev.hedgerow.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.amazonaws.services.dynamodbv2.streamsadapter.AmazonDynamoDBStreamsAdapterClient;
import com.amazonaws.services.dynamodbv2.streamsadapter.StreamsSchedulerFactory;
import com.amazonaws.services.dynamodbv2.streamsadapter.polling.DynamoDBStreamsPollingConfig;
import dev.hedgerow.compatibility.StreamFixture.Change;
import dev.hedgerow.harness.LongTier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.cloudwatch.CloudWatchAsyncClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbAsyncClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;
import software.amazon.kinesis.common.ConfigsBuilder;
import software.amazon.kinesis.common.InitialPositionInStream;
import software.amazon.kinesis.common.InitialPositionInStreamExtended;
import software.amazon.kinesis.coordinator.Scheduler;
import software.amazon.kinesis.metrics.NullMetricsFactory;

/**
 * The Kinesis Client Library with Amazon's adapter for streams. Its leases are in tables of the
 * same server.
 */
@Timeout(600)
@LongTier
final class KinesisLibraryTest {
    private static final Duration SEEN_MAX = Duration.ofSeconds(200);
    private static final Duration STEP = Duration.ofMillis(100);

    @TempDir Path folder;

    /** A worker of the library with its dependencies. It runs until it is closed. */
    private static final class Worker implements AutoCloseable {
        private final DynamoDbStreamsClient streams;
        private final DynamoDbAsyncClient leases;
        private final CloudWatchAsyncClient metrics;
        private final Scheduler scheduler;
        private final Thread thread;

        Worker(DynamoDbFixture server, String arn, String name, RecordingProcessor consumed) {
            streams = server.streams();
            leases = server.asynchronous();
            metrics =
                    CloudWatchAsyncClient.builder()
                            .endpointOverride(server.endpoint())
                            .region(DynamoDbFixture.REGION)
                            .credentialsProvider(DynamoDbFixture.credentials(server.admin()))
                            .build();
            var adapter = new AmazonDynamoDBStreamsAdapterClient(streams, DynamoDbFixture.REGION);
            var start =
                    InitialPositionInStreamExtended.newInitialPosition(
                            InitialPositionInStream.TRIM_HORIZON);
            var configs =
                    new ConfigsBuilder(
                            StreamsSchedulerFactory.createSingleStreamTracker(arn, start),
                            "consumer",
                            adapter,
                            leases,
                            metrics,
                            name,
                            consumed::processor);
            var polling = new DynamoDBStreamsPollingConfig(arn, adapter);
            var _ = polling.idleTimeBetweenReadsInMillis(250);
            var _ = polling.maxRecords(20);
            var leasing = configs.leaseManagementConfig();
            var _ =
                    leasing.failoverTimeMillis(1000)
                            .shardSyncIntervalMillis(500)
                            .billingMode(BillingMode.PAY_PER_REQUEST);
            var _ = leasing.workerUtilizationAwareAssignmentConfig().disableWorkerMetrics(true);
            scheduler =
                    StreamsSchedulerFactory.createScheduler(
                            configs.checkpointConfig(),
                            configs.coordinatorConfig(),
                            leasing,
                            configs.lifecycleConfig(),
                            configs.metricsConfig().metricsFactory(new NullMetricsFactory()),
                            configs.processorConfig(),
                            configs.retrievalConfig().retrievalSpecificConfig(polling),
                            adapter);
            thread = DynamoDbFixture.ENVIRONMENT.threads().start(name, scheduler);
        }

        /** Lets the worker complete its work and store its progress. */
        void finish() throws Exception {
            // it does not matter whether its threads ended in time
            boolean _ = scheduler.startGracefulShutdown().get(60, TimeUnit.SECONDS);
        }

        @Override
        public void close() {
            scheduler.shutdown();
            try {
                thread.join(Duration.ofSeconds(30));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            streams.close();
            leases.close();
            metrics.close();
        }
    }

    private static void await(BooleanSupplier there) {
        var deadline = DynamoDbFixture.ENVIRONMENT.clock().deadline(SEEN_MAX);
        while (!there.getAsBoolean() && !deadline.passed(DynamoDbFixture.ENVIRONMENT.clock())) {
            DynamoDbFixture.ENVIRONMENT.clock().sleep(STEP);
        }
    }

    @Test
    void T10_workerThatFollowsAnotherBeginsBehindItsLastCheckpoint() throws Exception {
        var table = new StreamFixture("events");
        var made = new ArrayList<Change>();
        var first = new RecordingProcessor(100);
        try (var server = new DynamoDbFixture(folder)) {
            String arn;
            try (DynamoDbClient client = server.client()) {
                arn = table.create(client);
                made.addAll(table.change(client, 9, 0, 200));
                try (var _ = new Worker(server, arn, "first", first)) {
                    await(() -> first.seen().size() >= 200);
                }
            }
            assertThat(first.seen()).isEqualTo(made);
            int known = first.checkpointed();
            assertThat(known).isBetween(100, 199);
            server.crash();
            try (DynamoDbClient client = server.client()) {
                made.addAll(table.change(client, 9, 200, 300));
                var second = new RecordingProcessor(Integer.MAX_VALUE);
                try (var worker = new Worker(server, arn, "second", second)) {
                    await(() -> second.seen().size() >= 300 - known);
                    worker.finish();
                }
                assertThat(second.seen()).isEqualTo(made.subList(known, 300));
                List<Change> last = table.change(client, 9, 300, 320);
                var third = new RecordingProcessor(Integer.MAX_VALUE);
                try (var _ = new Worker(server, arn, "third", third)) {
                    await(() -> third.seen().size() >= 20);
                    table.stop(client);
                    await(third::ended);
                }
                assertThat(third.seen()).isEqualTo(last);
                assertThat(third.ended()).isTrue();
            }
        }
    }
}
