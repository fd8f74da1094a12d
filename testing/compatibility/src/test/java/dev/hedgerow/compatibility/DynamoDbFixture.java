package dev.hedgerow.compatibility;

import dev.hedgerow.api.AccessKey;
import dev.hedgerow.api.TableEndpoints;
import dev.hedgerow.api.TableEndpoints.OfKey;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.packagedserver.PackagedServer;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.dynamodb.DynamoDbAsyncClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClientBuilder;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;
import software.amazon.awssdk.services.dynamodb.waiters.DynamoDbWaiter;

/** The packaged server with signed requests to the DynamoDB API, and clients for it. */
final class DynamoDbFixture implements AutoCloseable {
    static final Environment ENVIRONMENT = Environment.system();
    static final Region REGION = Region.EU_CENTRAL_1;

    private final PackagedServer server;
    private final AccessKey admin;

    DynamoDbFixture(Path folder) {
        server =
                new PackagedServer(
                        PackagedServer.distribution(),
                        folder.resolve("data"),
                        ENVIRONMENT,
                        List.of("--dynamodb-port", "0"));
        server.start();
        admin = key("tests", List.of("*"), List.of("admin"));
    }

    AccessKey key(String name, List<String> tables, List<String> actions) {
        return server.client(Duration.ofSeconds(10))
                .call(
                        TableEndpoints.CREATE_KEY,
                        new AccessKey.CreateKey(
                                name, Optional.of(tables), Optional.of(actions), Optional.empty()));
    }

    void revoke(AccessKey key) {
        var _ =
                server.client(Duration.ofSeconds(10))
                        .call(TableEndpoints.REVOKE_KEY, new OfKey(key.id()));
    }

    PackagedServer packaged() {
        return server;
    }

    URI endpoint() {
        return URI.create(server.dynamodb().orElseThrow());
    }

    static StaticCredentialsProvider credentials(AccessKey key) {
        return StaticCredentialsProvider.create(
                AwsBasicCredentials.create(key.id(), key.secret().orElse("")));
    }

    /** A client with all permissions. */
    DynamoDbClient client() {
        return client(admin);
    }

    DynamoDbClient client(AccessKey key) {
        DynamoDbClientBuilder builder = DynamoDbClient.builder();
        return builder.endpointOverride(endpoint())
                .region(REGION)
                .credentialsProvider(credentials(key))
                .build();
    }

    DynamoDbAsyncClient asynchronous() {
        return DynamoDbAsyncClient.builder()
                .endpointOverride(endpoint())
                .region(REGION)
                .credentialsProvider(credentials(admin))
                .build();
    }

    DynamoDbStreamsClient streams() {
        return DynamoDbStreamsClient.builder()
                .endpointOverride(endpoint())
                .region(REGION)
                .credentialsProvider(credentials(admin))
                .build();
    }

    /** Kills the server and starts it again, with another port. */
    void crash() {
        server.kill();
        server.start();
    }

    /** Waits until the table is active. The waiter of the SDK checks only every 20 s. */
    static void awaitTable(DynamoDbClient client, String name) {
        try (DynamoDbWaiter waiter =
                DynamoDbWaiter.builder()
                        .client(client)
                        .overrideConfiguration(wait ->
                                wait.maxAttempts(300)
                                        .backoffStrategyV2(
                                                BackoffStrategy.fixedDelayWithoutJitter(
                                                        Duration.ofMillis(100))))
                        .build()) {
            var _ = waiter.waitUntilTableExists(wait -> wait.tableName(name));
        }
    }

    AccessKey admin() {
        return admin;
    }

    @Override
    public void close() {
        server.close();
    }
}
