package dev.hedgerow.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Deleted and expired items do not slow down later requests. */
@Timeout(300)
final class DeletedItemsCostTest {
    private static final int ROUNDS = 8;
    private static final int ITEMS = 200;

    /** The limit for the steps on the disk, including the background work of the server. */
    private static final long FEW = 600;

    private final TestTables testTables = TestTables.withTable();
    private int number;

    @AfterEach
    void close() {
        testTables.close();
    }

    private void put(long goes) {
        testTables.ok(
                "PutItem",
                "{'TableName':'items','Item':{'pk':{'S':'q'},'sk':{'N':'%d'},'goes':{'N':'%d'}}}"
                        .formatted(number++, goes));
    }

    private long steps(Runnable work) {
        long before = testTables.disk.steps();
        work.run();
        return testTables.disk.steps() - before;
    }

    private long now() {
        return testTables.environment.clock().instant().getEpochSecond();
    }

    private String first(boolean forward) {
        return testTables.ok(
                "Query",
                "{'TableName':'items','Limit':1,'ScanIndexForward':%s,'KeyConditionExpression':'pk = :q','ExpressionAttributeValues':{':q':{'S':'q'}}}"
                        .formatted(forward));
    }

    /** A table as a queue: items are added at one end, and read and deleted at the other one. */
    @Test
    void frontOfAQueueIsFoundInFewStepsAfterManyDeletions() {
        long most = 0;
        for (int i = 0; i < ROUNDS * ITEMS; i++) {
            put(0);
            most = Math.max(most, steps(() -> assertThat(first(true)).contains("'Count':1")));
            testTables.ok(
                    "DeleteItem",
                    "{'TableName':'items','Key':{'pk':{'S':'q'},'sk':{'N':'%d'}}}"
                            .formatted(number - 1));
        }
        assertThat(most).isLessThan(FEW);
        assertThat(steps(() -> first(false))).isLessThan(FEW);
        assertThat(steps(() -> first(false))).isLessThan(FEW);
    }

    @Test
    void maintenanceCostDoesNotDependOnDeletedItems() {
        testTables.ok(
                "UpdateTimeToLive",
                "{'TableName':'items','TimeToLiveSpecification':{'Enabled':true,'AttributeName':'goes'}}");
        testTables.await("DescribeTimeToLive", "{'TableName':'items'}", "'ENABLED'");
        testTables.ok(
                "UpdateTable",
                "{'TableName':'items','StreamSpecification':{'StreamEnabled':true,'StreamViewType':'KEYS_ONLY'}}");
        testTables.awaitSettled("items");
        testTables.upkeep();
        long first = steps(testTables::upkeep);
        for (int round = 0; round < ROUNDS; round++) {
            for (int i = 0; i < ITEMS; i++) {
                put(now() + 60);
            }
            testTables.later(Duration.ofHours(26));
            testTables.upkeep();
        }
        assertThat(steps(testTables::upkeep)).isLessThan(first + FEW);
    }
}
