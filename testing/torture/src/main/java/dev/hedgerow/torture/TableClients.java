package dev.hedgerow.torture;

import dev.hedgerow.api.AccessKey;
import dev.hedgerow.api.TableEndpoints;
import dev.hedgerow.packagedserver.PackagedServer;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Clients of the DynamoDB API of a cluster's servers. They send each request once. */
public final class TableClients {
    /** Longer than any fault: the answers of a stopped process count. */
    private static final Duration ANSWER_MAX = Duration.ofMinutes(2);

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    static {
        // Java would silently repeat a write whose connection was lost
        System.setProperty("sun.net.http.retryPost", "false");
    }

    private final StaticCredentialsProvider credentials;

    /** Creates an access key with all permissions. */
    public TableClients(PackagedServer server) {
        AccessKey key =
                server.client(PATIENCE)
                        .call(
                                TableEndpoints.CREATE_KEY,
                                new AccessKey.CreateKey(
                                        "torture",
                                        Optional.of(List.of("*")),
                                        Optional.of(List.of("admin", "read", "write")),
                                        Optional.empty()));
        credentials =
                StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(key.id(), key.secret().orElseThrow()));
    }

    /** A client of one server, whose DynamoDB API must be on. */
    public DynamoDbClient connect(PackagedServer server) {
        return DynamoDbClient.builder()
                .endpointOverride(URI.create(server.dynamodb().orElseThrow()))
                .region(Region.EU_CENTRAL_1)
                .credentialsProvider(credentials)
                .httpClient(UrlConnectionHttpClient.builder().socketTimeout(ANSWER_MAX).build())
                .overrideConfiguration(
                        options -> options.retryStrategy(DefaultRetryStrategy.doNotRetry()))
                .build();
    }
}
