package dev.hedgerow.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.dynamodb.item.ItemKeys;
import dev.hedgerow.dynamodb.schema.TableCatalog;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.harness.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(300)
final class UpdateTableTest {
    private static final String CREATE =
            "{'TableName':'items','AttributeDefinitions':[{'AttributeName':'g','AttributeType':'S'}],"
                    + "'GlobalSecondaryIndexUpdates':[{'Create':{'IndexName':'byg','Projection':{'ProjectionType':'ALL'},"
                    + "'KeySchema':[{'AttributeName':'g','KeyType':'HASH'}]}}]}";
    private static final String DELETE =
            "{'TableName':'items','GlobalSecondaryIndexUpdates':[{'Delete':{'IndexName':'byg'}}]}";
    private static final String SCAN = "{'TableName':'items','IndexName':'byg'}";

    private final TestTables testTables = TestTables.withTable();

    @AfterEach
    void close() {
        testTables.close();
    }

    private void put(int i, String more) {
        testTables.ok(
                "PutItem",
                "{'TableName':'items','Item':{'pk':{'S':'p%d'},'sk':{'N':'1'}%s}}"
                        .formatted(i, more));
    }

    private void fill(int items) {
        for (int i = 0; i < items; i++) {
            put(i, ",'g':{'S':'g" + i % 3 + "'}");
        }
    }

    @Test
    void T9_indexIsFilledBehindTheItemsOfBeforeAndThenServes() {
        fill(200);
        put(1_000, ",'g':{'N':'7'}");
        put(1_001, ",'g':{'S':''}");
        put(1_002, "");
        testTables.die();
        assertThat(testTables.ok("UpdateTable", CREATE))
                .contains("'TableStatus':'UPDATING'")
                .contains("'IndexStatus':'CREATING','Backfilling':false");
        assertThat(testTables.error("Scan", SCAN))
                .isEqualTo(
                        "ValidationException Cannot read from backfilling global secondary index: byg");
        assertThat(
                        testTables.error(
                                "Query",
                                "{'TableName':'items','IndexName':'byg','KeyConditionExpression':'g = :g','ExpressionAttributeValues':{':g':{'S':'g1'}}}"))
                .isEqualTo(
                        "ValidationException Cannot read from backfilling global secondary index: byg");
        assertThat(testTables.error("UpdateTable", CREATE))
                .isEqualTo(
                        "ResourceInUseException Attempt to change a resource which is still in use: Table is being updated: items");
        testTables.start();
        assertThat(testTables.awaitSettled("items"))
                .contains("'IndexStatus':'ACTIVE'")
                .doesNotContain("Backfilling");
        assertThat(testTables.ok("Scan", SCAN)).contains("'Count':200,");
        assertThat(testTables.error("UpdateTable", CREATE))
                .isEqualTo(
                        "ValidationException Attempting to create an index which already exists");
    }

    @Test
    void T9_backfillGoesOnWhereverTheServerDied() {
        fill(200);
        for (int death = 1; ; death++) {
            testTables.dieAtWrite(death);
            boolean asked = testTables.answer("UpdateTable", CREATE).status() == 200;
            waitForDeathOrEnd();
            boolean died = !testTables.live();
            if (died) {
                testTables.start();
            }
            if (!asked) {
                testTables.ok("UpdateTable", CREATE);
            }
            testTables.awaitSettled("items");
            assertThat(testTables.ok("Scan", SCAN))
                    .as("death at %d", death)
                    .contains("'Count':200,");
            testTables.ok("UpdateTable", DELETE);
            testTables.awaitSettled("items");
            if (!died) {
                assertThat(death).isGreaterThan(8);
                return;
            }
        }
    }

    private void waitForDeathOrEnd() {
        while (!testTables.isDead()) {
            ApiResponse apiResponse = testTables.answer("DescribeTable", "{'TableName':'items'}");
            if (apiResponse.status() == 200
                    && TestTables.text(apiResponse).contains("'IndexStatus':'ACTIVE'")) {
                return;
            }
            testTables.environment.clock().sleep(Duration.ofMillis(2));
        }
    }

    @Test
    void T9_deletionOfAnIndexTakesItsRowsWhereverTheServerDied() {
        fill(100);
        for (int death = 1; death < 10; death++) {
            testTables.ok("UpdateTable", CREATE);
            testTables.awaitSettled("items");
            testTables.dieAtWrite(death);
            testTables.ok("UpdateTable", DELETE);
            while (!testTables.isDead()
                    && !rowsOf("items").isEmpty()
                    && testTables.answer("Scan", SCAN).status() != 400) {
                testTables.environment.clock().sleep(Duration.ofMillis(2));
            }
            if (!testTables.live()) {
                testTables.start();
            }
            assertThat(testTables.awaitSettled("items")).doesNotContain("byg");
            assertThat(rowsOf("items")).hasSize(100);
            assertThat(testTables.error("Scan", SCAN))
                    .isEqualTo(
                            "ValidationException The table does not have the specified index: byg");
        }
    }

    /** All keys of items and index rows. */
    private List<String> rowsOf(String table) {
        assertThat(table).isEqualTo("items");
        var rows = new ArrayList<String>();
        try (var now = testTables.store.snapshot()) {
            now.stream(dev.hedgerow.store.KeyRange.all(ItemKeys.ITEMS))
                    .forEach(entry -> rows.add(entry.key().toString()));
        }
        return rows;
    }

    @Test
    void T9_writersGoOnDuringABackfillAndTheIndexIsExactAfterwards() throws Exception {
        var random = new SplittableRandom(Seeds.next());
        fill(300);
        for (int round = 0; round < 4; round++) {
            var writers = new ArrayList<Thread>();
            for (int w = 0; w < 3; w++) {
                SplittableRandom own = random.split();
                writers.add(testTables.environment.threads().start("writer", () -> write(own)));
            }
            testTables.ok("UpdateTable", CREATE);
            for (Thread writer : writers) {
                writer.join();
            }
            testTables.awaitSettled("items");
            assertThat(groups("{'TableName':'items','IndexName':'byg'}"))
                    .isEqualTo(groups("{'TableName':'items'}"));
            testTables.ok("UpdateTable", DELETE);
            testTables.awaitSettled("items");
        }
    }

    private void write(SplittableRandom random) {
        for (int i = 0; i < 150; i++) {
            int item = random.nextInt(300);
            String key = "{'pk':{'S':'p%d'},'sk':{'N':'1'}}".formatted(item);
            switch (random.nextInt(3)) {
                case 0 -> put(item, ",'g':{'S':'g" + random.nextInt(4) + "'}");
                case 1 -> testTables.ok("DeleteItem", "{'TableName':'items','Key':" + key + "}");
                default ->
                        testTables.ok(
                                "UpdateItem",
                                "{'TableName':'items','Key':%s,'UpdateExpression':'SET g = :g','ExpressionAttributeValues':{':g':{'S':'h%d'}}}"
                                        .formatted(key, random.nextInt(4)));
            }
        }
    }

    /** The keys of the items with a group, by group. */
    private SortedMap<String, SortedSet<String>> groups(String scan) {
        SortedMap<String, SortedSet<String>> groups = new TreeMap<>();
        for (String item : testTables.ok("Scan", scan).split("\\{'pk'", -1)) {
            if (item.contains("'g':{'S':'")) {
                groups.computeIfAbsent(
                                item.replaceAll("(?s).*'g':\\{'S':'([^']*)'.*", "$1"),
                                _ -> new TreeSet<>())
                        .add(item.replaceAll("(?s)^:\\{'S':'([^']*)'.*", "$1"));
            }
        }
        return groups;
    }

    @Test
    void indexThatIsBeingFilledCanBeDeletedAndNoOtherCanBeMade() {
        fill(200);
        testTables.dieAtWrite(6);
        testTables.ok("UpdateTable", CREATE);
        while (!testTables.isDead()) {
            testTables.environment.clock().sleep(Duration.ofMillis(2));
        }
        testTables.die();
        assertThat(testTables.ok("DescribeTable", "{'TableName':'items'}"))
                .contains("'TableStatus':'ACTIVE'")
                .contains("'IndexStatus':'CREATING','Backfilling':true");
        assertThat(testTables.error("UpdateTable", CREATE.replace("'byg'", "'other'")))
                .isEqualTo(
                        "LimitExceededException Subscriber limit exceeded: Only 1 online index can be created or deleted simultaneously per table");
        testTables.ok("UpdateTable", DELETE);
        testTables.start();
        assertThat(testTables.awaitSettled("items")).doesNotContain("byg");
        assertThat(rowsOf("items")).hasSize(200);
    }

    @Test
    void cancelledBackfillDeletesTheIndex() {
        fill(200);
        testTables.die();
        testTables.ok("UpdateTable", CREATE);
        var operations = testTables.operations();
        var pending =
                operations.list(dev.hedgerow.kernel.Page.Request.first(100)).items().stream()
                        .filter(each -> each.kind().equals("table-lifecycle"))
                        .findFirst()
                        .orElseThrow();
        assertThat(pending.state().ended()).isFalse();
        operations.cancel(pending.id(), "somebody");
        testTables.start();
        testTables.tables().tending().enqueueIfIdle(schema());
        assertThat(testTables.awaitSettled("items")).doesNotContain("byg");
        assertThat(rowsOf("items")).hasSize(200);
    }

    private TableSchema schema() {
        try (var now = testTables.store.snapshot()) {
            return new TableCatalog().find(now, "items").orElseThrow().schema();
        }
    }

    @Test
    void attributeKeepsItsTypeInANewIndex() {
        testTables.ok(
                "UpdateTable",
                "{'TableName':'items','AttributeDefinitions':[{'AttributeName':'sk','AttributeType':'S'}],"
                        + "'GlobalSecondaryIndexUpdates':[{'Create':{'IndexName':'bysk','KeySchema':[{'AttributeName':'sk','KeyType':'HASH'}],'Projection':{'ProjectionType':'ALL'}}}]}");
        assertThat(testTables.awaitSettled("items"))
                .contains("{'AttributeName':'sk','AttributeType':'N'}");
    }

    @Test
    void settingsOfATableChange() {
        assertThat(
                        testTables.ok(
                                "UpdateTable",
                                "{'TableName':'items','BillingMode':'PROVISIONED','ProvisionedThroughput':{'ReadCapacityUnits':5,'WriteCapacityUnits':6}}"))
                .contains("'ReadCapacityUnits':5,'WriteCapacityUnits':6")
                .doesNotContain("PAY_PER_REQUEST");
        testTables.awaitSettled("items");
        assertThat(
                        testTables.error(
                                "UpdateTable",
                                "{'TableName':'items','ProvisionedThroughput':{'ReadCapacityUnits':5,'WriteCapacityUnits':6}}"))
                .isEqualTo(
                        "ValidationException The provisioned throughput for the table will not change. The requested value equals the current value. Current ReadCapacityUnits provisioned for the table: 5. Requested ReadCapacityUnits: 5. Current WriteCapacityUnits provisioned for the table: 6. Requested WriteCapacityUnits: 6. Refer to the Amazon DynamoDB Developer Guide for current limits and how to request higher limits.");
        testTables.ok(
                "UpdateTable", "{'TableName':'items','TableClass':'STANDARD_INFREQUENT_ACCESS'}");
        assertThat(testTables.awaitSettled("items"))
                .contains("'TableClass':'STANDARD_INFREQUENT_ACCESS'");
        testTables.ok("UpdateTable", "{'TableName':'items','DeletionProtectionEnabled':true}");
        assertThat(testTables.awaitSettled("items")).contains("'DeletionProtectionEnabled':true");
        assertThat(testTables.error("DeleteTable", "{'TableName':'items'}"))
                .startsWith("ValidationException Resource cannot be deleted");
        testTables.ok("UpdateTable", "{'TableName':'items','BillingMode':'PAY_PER_REQUEST'}");
        assertThat(testTables.awaitSettled("items")).contains("PAY_PER_REQUEST");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "|At least one of ProvisionedThroughput, BillingMode, UpdateStreamEnabled, GlobalSecondaryIndexUpdates or SSESpecification or ReplicaUpdates is required",
                ",'GlobalSecondaryIndexUpdates':[{}]|One or more parameter values were invalid: One of GlobalSecondaryIndexUpdate.Update, GlobalSecondaryIndexUpdate.Create, GlobalSecondaryIndexUpdate.Delete must not be null",
                ",'GlobalSecondaryIndexUpdates':[{'Delete':{'IndexName':'abc'}},{'Delete':{'IndexName':'abc'}}]|One or more parameter values were invalid: Only one global secondary index update per index is allowed simultaneously. Index: abc",
                ",'ProvisionedThroughput':{'ReadCapacityUnits':1,'WriteCapacityUnits':1}|One or more parameter values were invalid: Neither ReadCapacityUnits nor WriteCapacityUnits can be specified when BillingMode is PAY_PER_REQUEST",
                ",'BillingMode':'PROVISIONED'|One or more parameter values were invalid: ProvisionedThroughput must be specified when BillingMode is PROVISIONED",
                ",'ProvisionedThroughput':{'ReadCapacityUnits':1000000000001,'WriteCapacityUnits':1}|Given value 1000000000001 for ReadCapacityUnits is out of bounds",
                ",'TableClass':'STANDARD','DeletionProtectionEnabled':true|DeletionProtection modification must be the only operation in the request",
                ",'StreamSpecification':{'StreamEnabled':true},'GlobalSecondaryIndexUpdates':[{'Delete':{'IndexName':'abc'}}]|One or more parameter values were invalid: StreamViewType is required when StreamEnabled is true",
                ",'GlobalSecondaryIndexUpdates':[{'Create':{'IndexName':'abc','Projection':{'ProjectionType':'ALL'},'KeySchema':[{'AttributeName':'x','KeyType':'HASH'}]}}]|One or more parameter values were invalid: Some index key attributes are not defined in AttributeDefinitions. Keys: [x], AttributeDefinitions: []"
            })
    void impossibleTableUpdateIsRefused(String parameters, String sentence) {
        String more = parameters == null ? "" : parameters;
        assertThat(testTables.error("UpdateTable", "{'TableName':'items'" + more + "}"))
                .isEqualTo("ValidationException " + sentence);
    }

    @Test
    void missingScheduleCannotBeChanged() {
        assertThat(testTables.error("UpdateTable", DELETE))
                .isEqualTo(
                        "ResourceNotFoundException Requested resource not found: Index byg for table items");
        assertThat(testTables.error("UpdateTable", DELETE.replace("'items'", "'others'")))
                .isEqualTo(
                        "ResourceNotFoundException Requested resource not found: Table: others not found");
        assertThat(
                        testTables.error(
                                "UpdateTable",
                                DELETE.replace("[{'D", "[{'Delete':{'IndexName':'abc'}},{'D")))
                .isEqualTo(
                        "LimitExceededException Subscriber limit exceeded: Only 1 online index can be created or deleted simultaneously per table");
    }

    private static final String DECLARED =
            "{'TableName':'declared','AttributeDefinitions':[{'AttributeName':'pk','AttributeType':'S'}],"
                    + "'KeySchema':[{'AttributeName':'pk','KeyType':'HASH'}],%s}";

    private String afterUpdate(String members) {
        testTables.await("DescribeTable", "{'TableName':'declared'}", "'TableStatus':'ACTIVE'");
        testTables.ok("UpdateTable", "{'TableName':'declared'," + members + "}");
        return testTables.ok("DescribeTable", "{'TableName':'declared'}");
    }

    @Test
    void encryptionIsAcceptedAndDescribedAsDisabled() {
        String created =
                testTables.ok(
                        "CreateTable",
                        DECLARED.formatted(
                                "'BillingMode':'PAY_PER_REQUEST','SSESpecification':{'Enabled':true}"));
        assertThat(created).contains("'SSEDescription':{'Status':'DISABLED','SSEType':'KMS'}");
        assertThat(
                        afterUpdate(
                                "'SSESpecification':{'Enabled':true,'SSEType':'KMS','KMSMasterKeyId':'arn:key'}"))
                .contains("'Status':'DISABLED'", "'KMSMasterKeyArn':'arn:key'");
        assertThat(afterUpdate("'SSESpecification':{'Enabled':false}"))
                .doesNotContain("SSEDescription");
        assertThat(
                        testTables.error(
                                "UpdateTable",
                                "{'TableName':'declared','SSESpecification':{'Enabled':true,'SSEType':'AES256'}}"))
                .contains("SSEType must be KMS");
    }

    @Test
    void onDemandMaximaAreKeptUntilTheTableIsProvisioned() {
        String units = "'ProvisionedThroughput':{'ReadCapacityUnits':1,'WriteCapacityUnits':1}";
        String maximum = "'OnDemandThroughput':{'MaxReadRequestUnits':50}";
        assertThat(testTables.error("CreateTable", DECLARED.formatted(units + "," + maximum)))
                .contains("PAY_PER_REQUEST");
        String index =
                "'GlobalSecondaryIndexes':[{'IndexName':'again','Projection':{'ProjectionType':'ALL'},"
                        + "'KeySchema':[{'AttributeName':'pk','KeyType':'HASH'}],'OnDemandThroughput':{'MaxWriteRequestUnits':7}}]";
        assertThat(
                        testTables.ok(
                                "CreateTable",
                                DECLARED.formatted(
                                        "'BillingMode':'PAY_PER_REQUEST',"
                                                + maximum
                                                + ","
                                                + index)))
                .contains(maximum, "{'MaxWriteRequestUnits':7}");
        assertThat(
                        afterUpdate(
                                "'BillingMode':'PAY_PER_REQUEST','OnDemandThroughput':{'MaxWriteRequestUnits':40}"))
                .contains(
                        "{'MaxReadRequestUnits':50,'MaxWriteRequestUnits':40}",
                        "{'MaxWriteRequestUnits':7}");
        String update = "'GlobalSecondaryIndexUpdates':[{'Update':{'IndexName':'again',%s}}]";
        assertThat(
                        afterUpdate(
                                update.formatted(
                                        "'OnDemandThroughput':{'MaxWriteRequestUnits':-1}")))
                .contains("{'MaxWriteRequestUnits':-1}");
        assertThat(
                        afterUpdate(
                                "'BillingMode':'PROVISIONED',"
                                        + units
                                        + ","
                                        + update.formatted(units)))
                .doesNotContain("OnDemandThroughput");
    }
}
