package dev.hedgerow.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.dynamodb.item.ItemKeys;
import dev.hedgerow.dynamodb.job.TableMaintenanceJob;
import dev.hedgerow.dynamodb.job.TableStatisticsJob;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.Schedules;
import dev.hedgerow.store.ForwardingStore;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(300)
final class TableLifecycleTest {
    private final TestTables testTables = TestTables.withTable();

    @AfterEach
    void close() {
        testTables.close();
    }

    @Test
    void T9_deletionOfATableGoesOnWhereADeadServerLeftIt() {
        for (int i = 0; i < 100; i++) {
            testTables.ok(
                    "PutItem",
                    "{'TableName':'items','Item':{'pk':{'S':'p%d'},'sk':{'N':'1'}}}".formatted(i));
        }
        testTables.die();
        assertThat(testTables.ok("DeleteTable", "{'TableName':'items'}"))
                .contains("'TableStatus':'DELETING'");
        assertThat(testTables.ok("DescribeTable", "{'TableName':'items'}"))
                .contains("'TableStatus':'DELETING'");
        String notFound = "ResourceNotFoundException Requested resource not found";
        assertThat(testTables.error("Scan", "{'TableName':'items'}")).isEqualTo(notFound);
        assertThat(
                        testTables.error(
                                "PutItem",
                                "{'TableName':'items','Item':{'pk':{'S':'a'},'sk':{'N':'1'}}}"))
                .isEqualTo(notFound);
        testTables.start();
        while (testTables.answer("DescribeTable", "{'TableName':'items'}").status() == 200) {
            testTables.environment.clock().sleep(Duration.ofMillis(5));
        }
        assertThat(testTables.error("DescribeTable", "{'TableName':'items'}"))
                .isEqualTo(notFound + ": Table: items not found");
        try (var now = testTables.store.snapshot()) {
            assertThat(now.stream(dev.hedgerow.store.KeyRange.all(ItemKeys.ITEMS))).isEmpty();
        }
    }

    @Test
    void T9_deletionGoesOnWhereverTheServerDiedAndTheNameIsTakenUntilThen() {
        for (int death = 1; death < 12; death++) {
            for (int i = 0; i < 100; i++) {
                testTables.ok(
                        "PutItem",
                        "{'TableName':'items','Item':{'pk':{'S':'p%d'},'sk':{'N':'1'}}}"
                                .formatted(i));
            }
            testTables.dieAtWrite(death);
            testTables.ok("DeleteTable", "{'TableName':'items'}");
            while (!testTables.isDead()
                    && testTables.answer("DescribeTable", "{'TableName':'items'}").status()
                            == 200) {
                testTables.environment.clock().sleep(Duration.ofMillis(2));
            }
            if (!testTables.live()) {
                testTables.start();
                awaitGone();
            }
            try (var now = testTables.store.snapshot()) {
                assertThat(now.stream(dev.hedgerow.store.KeyRange.all(ItemKeys.ITEMS))).isEmpty();
            }
            TestTables.withTable(testTables);
            assertThat(testTables.ok("Scan", "{'TableName':'items'}")).contains("'Count':0");
        }
    }

    private void awaitGone() {
        while (testTables.answer("DescribeTable", "{'TableName':'items'}").status() == 200) {
            ApiResponse create =
                    testTables.answer(
                            "CreateTable",
                            "{'TableName':'items','BillingMode':'PAY_PER_REQUEST','AttributeDefinitions':[{'AttributeName':'k','AttributeType':'S'}],'KeySchema':[{'AttributeName':'k','KeyType':'HASH'}]}");
            if (create.status() == 200) {
                // the table was deleted by then
                testTables.awaitSettled("items");
                testTables.ok("DeleteTable", "{'TableName':'items'}");
            } else {
                assertThat(TestTables.text(create)).contains("Table already exists: items");
            }
            testTables.environment.clock().sleep(Duration.ofMillis(2));
        }
    }

    @Test
    void T9_tableThatCouldNotBeWrittenIsNoSuccess() {
        var failing = new AtomicBoolean();
        try (var other = new TestTables(store -> new Failing(store, failing))) {
            failing.set(true);
            String create =
                    "{'TableName':'new','BillingMode':'PAY_PER_REQUEST','AttributeDefinitions':[{'AttributeName':'k','AttributeType':'S'}],'KeySchema':[{'AttributeName':'k','KeyType':'HASH'}]}";
            assertThat(other.error("CreateTable", create)).startsWith("InternalServerError");
            failing.set(false);
            assertThat(other.error("DescribeTable", "{'TableName':'new'}"))
                    .startsWith("ResourceNotFoundException");
            other.create(create);
        }
    }

    /** A store that executes no write and reports an unknown outcome. */
    private static final class Failing extends ForwardingStore {
        private final AtomicBoolean failing;

        Failing(Store store, AtomicBoolean failing) {
            super(store);
            this.failing = failing;
        }

        @Override
        public <T extends @Nullable Object> Outcome<T> transact(
                TransactionOptions options, Function<Transaction, T> function) {
            return super.transact(
                    options,
                    tx -> {
                        T value = function.apply(tx);
                        if (failing.get()) {
                            throw HedgerowException.of(Failure.OUTCOME_UNKNOWN);
                        }
                        return value;
                    });
        }
    }

    @Test
    void maintenanceIsScheduled() {
        testTables.tables().scheduleMaintenance();
        var schedules = new Schedules(testTables.operations());
        assertThat(
                        schedules
                                .find(TableMaintenanceJob.KIND)
                                .orElseThrow()
                                .plan()
                                .every()
                                .orElseThrow())
                .isEqualTo(Duration.ofMinutes(1));
        assertThat(
                        schedules
                                .find(TableStatisticsJob.KIND)
                                .orElseThrow()
                                .plan()
                                .every()
                                .orElseThrow())
                .isEqualTo(Duration.ofHours(1));
    }

    @Test
    void T9_tableIsBeingCreatedUntilItIsActive() {
        testTables.die();
        String create =
                "{'TableName':'new','BillingMode':'PAY_PER_REQUEST','AttributeDefinitions':[{'AttributeName':'k','AttributeType':'S'}],'KeySchema':[{'AttributeName':'k','KeyType':'HASH'}]}";
        assertThat(testTables.ok("CreateTable", create)).contains("'TableStatus':'CREATING'");
        assertThat(testTables.error("Scan", "{'TableName':'new'}"))
                .startsWith("ResourceNotFoundException");
        assertThat(testTables.error("CreateTable", create))
                .isEqualTo("ResourceInUseException Table already exists: new");
        assertThat(testTables.error("DeleteTable", "{'TableName':'new'}"))
                .startsWith("ResourceInUseException");
        testTables.start();
        testTables.awaitSettled("new");
        testTables.create(create.replace("'new'", "'newer'"));
        assertThat(testTables.ok("Scan", "{'TableName':'new'}"))
                .isEqualTo("{'Items':[],'Count':0,'ScannedCount':0}");
        assertThat(testTables.ok("ListTables", "{'Limit':2}"))
                .isEqualTo("{'TableNames':['items','new'],'LastEvaluatedTableName':'new'}");
        assertThat(testTables.ok("ListTables", "{'ExclusiveStartTableName':'new'}"))
                .isEqualTo("{'TableNames':['newer']}");
    }

    @Test
    void tableThatWasMadeAgainIsEmpty() {
        testTables.ok("PutItem", "{'TableName':'items','Item':{'pk':{'S':'a'},'sk':{'N':'1'}}}");
        testTables.ok("DeleteTable", "{'TableName':'items'}");
        while (testTables.answer("DescribeTable", "{'TableName':'items'}").status() == 200) {
            testTables.environment.clock().sleep(Duration.ofMillis(5));
        }
        TestTables.withTable(testTables);
        assertThat(testTables.ok("Scan", "{'TableName':'items'}")).contains("'Count':0");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "'TableName':'ab'|1 validation error detected: Value 'ab' at 'tableName' failed to satisfy constraint: Member must have length greater than or equal to 3",
                "'TableName':'abc','BillingMode':'PROVISIONED'|No provisioned throughput specified for the table",
                "'TableName':'abc','GlobalSecondaryIndexes':[]|One or more parameter values were invalid: List of GlobalSecondaryIndexes is empty",
                "'TableName':'abc','LocalSecondaryIndexes':[{'IndexName':'lll','Projection':{'ProjectionType':'ALL'},'KeySchema':[{'AttributeName':'k','KeyType':'HASH'}]}]|One or more parameter values were invalid: Table KeySchema does not have a range key, which is required when specifying a LocalSecondaryIndex",
                "'TableName':'abc','GlobalSecondaryIndexes':[{'IndexName':'ggg','Projection':{'ProjectionType':'ALL'},'KeySchema':[{'AttributeName':'x','KeyType':'HASH'}]}]|One or more parameter values were invalid: Some index key attributes are not defined in AttributeDefinitions. Keys: [x], AttributeDefinitions: [k]",
                "'TableName':'abc','GlobalSecondaryIndexes':[{'IndexName':'ggg','Projection':{'ProjectionType':'INCLUDE'},'KeySchema':[{'AttributeName':'k','KeyType':'HASH'}]}]|One or more parameter values were invalid: ProjectionType is INCLUDE, but NonKeyAttributes is not specified"
            })
    void invalidTableNameIsRefused(String parameters, String sentence) {
        String billing =
                parameters.contains("BillingMode") ? "" : "'BillingMode':'PAY_PER_REQUEST',";
        assertThat(
                        testTables.error(
                                "CreateTable",
                                "{"
                                        + billing
                                        + "'AttributeDefinitions':[{'AttributeName':'k','AttributeType':'S'}],'KeySchema':[{'AttributeName':'k','KeyType':'HASH'}],"
                                        + parameters
                                        + "}"))
                .isEqualTo("ValidationException " + sentence);
    }
}
