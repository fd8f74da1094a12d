package dev.hedgerow.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.packagedserver.PackagedServer;
import dev.hedgerow.packagedserver.PageExamples;
import dev.hedgerow.packagedserver.PageExamples.Example;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;

/** Compares the Java example of the page about the DynamoDB API with this code, and runs it. */
@Timeout(300)
@SystemTier
final class ReadmeTest {
    private static final Path PAGE = Repository.file("docs/reference/dynamodb-api.md");

    @TempDir Path folder;

    private static Map<String, AttributeValue> run(URI port, String id, String secret) {
        // example
        try (DynamoDbClient dynamo =
                DynamoDbClient.builder()
                        .endpointOverride(port)
                        .region(Region.US_EAST_1)
                        .credentialsProvider(
                                StaticCredentialsProvider.create(
                                        AwsBasicCredentials.create(id, secret)))
                        .build()) {
            dynamo.createTable(table ->
                    table.tableName("shop-items")
                            .billingMode("PAY_PER_REQUEST")
                            .attributeDefinitions(
                                    AttributeDefinition.builder()
                                            .attributeName("id")
                                            .attributeType("S")
                                            .build())
                            .keySchema(
                                    KeySchemaElement.builder()
                                            .attributeName("id")
                                            .keyType("HASH")
                                            .build()));
            dynamo.waiter().waitUntilTableExists(table -> table.tableName("shop-items"));
            dynamo.putItem(put ->
                    put.tableName("shop-items")
                            .item(
                                    Map.of(
                                            "id",
                                            AttributeValue.fromS("tea"),
                                            "price",
                                            AttributeValue.fromN("12"))));
            return dynamo.getItem(get ->
                            get.tableName("shop-items")
                                    .key(Map.of("id", AttributeValue.fromS("tea")))
                                    .consistentRead(true))
                    .item();
        }
        // end of the example
    }

    /** The page's key can create its table, and its commands show the table. */
    @Test
    @LongTier
    void exampleRunsWithTheKeyOfThePage() throws IOException {
        List<Example> examples = PageExamples.of(Files.readString(PAGE));
        try (var server = new DynamoDbFixture(folder)) {
            PackagedServer packaged = server.packaged();
            List<Example> key =
                    examples.stream()
                            .filter(example ->
                                    example.command().startsWith("hedgerow table key create"))
                            .map(example ->
                                    new Example(example.line(), example.command() + " >key", ""))
                            .toList();
            assertThat(PageExamples.run(packaged, folder, key)).isEmpty();
            Map<String, String> variables =
                    Files.readAllLines(folder.resolve("key")).stream()
                            .map(line -> line.split("=", 2))
                            .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));

            assertThat(
                            run(
                                    server.endpoint(),
                                    variables.getOrDefault("AWS_ACCESS_KEY_ID", ""),
                                    variables.getOrDefault("AWS_SECRET_ACCESS_KEY", "")))
                    .containsEntry("price", AttributeValue.fromN("12"));
            List<Example> table =
                    examples.stream()
                            .filter(example ->
                                    example.command().matches("hedgerow table (?!key ).*"))
                            .toList();
            assertThat(table).hasSize(3);
            assertThat(PageExamples.run(packaged, folder, table)).isEmpty();
        }
    }

    @Test
    void pageSaysTheSame() throws IOException {
        Path module = Repository.file("testing/compatibility");
        String source =
                Files.readString(
                        module.resolve("src/test/java/dev/hedgerow/compatibility/ReadmeTest.java"));
        String from = "        // " + "example\n";
        String code =
                source.substring(
                        source.indexOf(from) + from.length(),
                        source.indexOf("        // end of the " + "example\n"));
        String example =
                code.lines()
                        .map(line -> line.substring(Math.min(8, line.length())))
                        .collect(Collectors.joining("\n"));
        assertThat(Files.readString(PAGE)).contains(example);
    }
}
