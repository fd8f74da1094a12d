package dev.hedgerow.dynamodb.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.dynamodb.TestTables;
import dev.hedgerow.dynamodb.item.ItemKeys;
import dev.hedgerow.store.ForwardingStore;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
final class ExpiryTest {
    private static final String ON =
            "{'TableName':'items','TimeToLiveSpecification':{'Enabled':true,'AttributeName':'goes'}}";
    private static final String OFF = ON.replace("true", "false");
    private static final String DESCRIBE = "{'TableName':'items'}";
    private static final String SCAN = "{'TableName':'items','Select':'COUNT'}";

    private final TestTables testTables = TestTables.withTable();

    @AfterEach
    void close() {
        testTables.close();
    }

    private void put(String pk, long goes) {
        testTables.ok(
                "PutItem",
                "{'TableName':'items','Item':{'pk':{'S':'%s'},'sk':{'N':'1'},'g':{'S':'x'},'goes':{'N':'%d'}}}"
                        .formatted(pk, goes));
    }

    private void enable() {
        assertThat(testTables.ok("UpdateTimeToLive", ON))
                .isEqualTo("{'TimeToLiveSpecification':{'Enabled':true,'AttributeName':'goes'}}");
        testTables.await("DescribeTimeToLive", DESCRIBE, "'ENABLED'");
    }

    private long now() {
        return testTables.environment.clock().instant().getEpochSecond();
    }

    private int count() {
        return Integer.parseInt(
                testTables.ok("Scan", SCAN).replaceAll(".*'Count':([0-9]*),'Sc.*", "$1"));
    }

    @Test
    void T10_itemsGoWhenTheirTimeHasComeAndOthersStay() {
        put("before", now() + 60);
        put("never", now() + 1_000_000);
        enable();
        put("after", now() + 60);
        put("long ago", now() - Duration.ofDays(6 * 365).toSeconds());
        testTables.ok(
                "PutItem",
                "{'TableName':'items','Item':{'pk':{'S':'text'},'sk':{'N':'1'},'goes':{'S':'1'}}}");
        put("renewed", now() + 60);
        put("renewed", now() + 1_000_000);
        testTables.upkeep();
        assertThat(count()).isEqualTo(6);
        testTables.later(Duration.ofSeconds(61));
        testTables.upkeep();
        assertThat(testTables.ok("Scan", DESCRIBE))
                .contains("never", "long ago", "text", "renewed")
                .doesNotContain("'before'", "'after'");
        testTables.upkeep();
        assertThat(count()).isEqualTo(4);
    }

    @Test
    void clockThatIsFortyDaysAheadForAMinuteNeitherExpiresItemsNorStopsExpiry() {
        put("soon", now() + 600);
        put("next month", now() + Duration.ofDays(30).toSeconds());
        enable();
        testTables.clockJumps(Duration.ofDays(40));
        put("meanwhile", 1);
        testTables.later(Duration.ofMinutes(1));
        testTables.upkeep();
        assertThat(count()).isEqualTo(3);
        testTables.clockJumps(Duration.ofDays(-40));
        testTables.die();
        testTables.start();

        testTables.later(Duration.ofMinutes(10));
        testTables.upkeep();
        assertThat(testTables.ok("Scan", DESCRIBE)).contains("next month").doesNotContain("soon");
    }

    @Test
    void T10_indexLosesTheRowsOfWhatGoes() {
        testTables.ok(
                "UpdateTable",
                "{'TableName':'items','AttributeDefinitions':[{'AttributeName':'g','AttributeType':'S'}],"
                        + "'GlobalSecondaryIndexUpdates':[{'Create':{'IndexName':'byg','Projection':{'ProjectionType':'ALL'},"
                        + "'KeySchema':[{'AttributeName':'g','KeyType':'HASH'}]}}]}");
        testTables.awaitSettled("items");
        enable();
        put("a", now() + 1);
        put("b", now() + 1_000);
        testTables.later(Duration.ofSeconds(10));
        testTables.upkeep();
        assertThat(testTables.ok("Scan", "{'TableName':'items','IndexName':'byg'}"))
                .contains("'Count':1,")
                .contains("'b'");
    }

    @Test
    void T10_timeToLiveIndexIsExactAfterACrashAtAnyPoint() {
        for (int i = 0; i < 150; i++) {
            put("p" + i, now() + 10 + i % 2 * 1_000L);
        }
        for (int death = 2; death < 9; death++) {
            testTables.dieAtWrite(death);
            testTables.ok("UpdateTimeToLive", ON);
            for (int i = 0; i < 40 && !testTables.isDead(); i++) {
                testTables.environment.clock().sleep(Duration.ofMillis(5));
            }
            if (!testTables.live()) {
                testTables.start();
            }
            testTables.await("DescribeTimeToLive", DESCRIBE, "'ENABLED'");
            if (death < 8) {
                testTables.ok("UpdateTimeToLive", OFF);
                testTables.await("DescribeTimeToLive", DESCRIBE, "'DISABLED'");
                try (var now = testTables.store.snapshot()) {
                    assertThat(now.stream(dev.hedgerow.store.KeyRange.all(ItemKeys.ITEMS)))
                            .hasSize(150);
                }
            }
        }
        testTables.later(Duration.ofSeconds(60));
        testTables.upkeep();
        assertThat(count()).isEqualTo(75);
    }

    /** Runs a hook between the function of a worker's transaction and its commit. */
    private static final class Between extends ForwardingStore {
        private final AtomicReference<Runnable> once;

        Between(Store store, AtomicReference<Runnable> once) {
            super(store);
            this.once = once;
        }

        @Override
        public <T extends @Nullable Object> Outcome<T> transact(
                TransactionOptions options, Function<Transaction, T> function) {
            return super.transact(
                    options,
                    tx -> {
                        T result = function.apply(tx);
                        if (result instanceof Integer && !result.equals(0)) {
                            once.getAndSet(() -> {}).run();
                        }
                        return result;
                    });
        }
    }

    @Test
    void T10_itemThatIsRenewedWhileItsEndIsBeingWrittenIsNeverLost() {
        var once = new AtomicReference<Runnable>(() -> {});
        try (var busy = TestTables.withTable(new TestTables(store -> new Between(store, once)))) {
            busy.ok("UpdateTimeToLive", ON);
            busy.await("DescribeTimeToLive", DESCRIBE, "'ENABLED'");
            String put =
                    "{'TableName':'items','Item':{'pk':{'S':'a'},'sk':{'N':'1'},'goes':{'N':'%d'}}}";
            busy.ok("PutItem", put.formatted(now() - 5));
            var renewed = new AtomicBoolean();
            once.set(() -> {
                renewed.set(true);
                busy.ok("PutItem", put.formatted(now() + 1_000));
            });
            busy.upkeep();
            assertThat(renewed).isTrue();
            assertThat(busy.ok("Scan", SCAN)).contains("'Count':1,");
        }
    }

    @Test
    void impossibleChangeIsRefused() {
        assertThat(testTables.error("UpdateTimeToLive", OFF))
                .isEqualTo("ValidationException TimeToLive is already disabled");
        assertThat(testTables.ok("DescribeTimeToLive", DESCRIBE))
                .isEqualTo("{'TimeToLiveDescription':{'TimeToLiveStatus':'DISABLED'}}");
        testTables.die();
        testTables.ok("UpdateTimeToLive", ON);
        assertThat(testTables.ok("DescribeTimeToLive", DESCRIBE))
                .isEqualTo(
                        "{'TimeToLiveDescription':{'AttributeName':'goes','TimeToLiveStatus':'ENABLING'}}");
        assertThat(testTables.error("UpdateTimeToLive", OFF))
                .endsWith("Time to live has been modified multiple times within a fixed interval");
        testTables.start();
        testTables.await("DescribeTimeToLive", DESCRIBE, "'ENABLED'");
        assertThat(testTables.error("UpdateTimeToLive", ON))
                .isEqualTo("ValidationException TimeToLive is already enabled");
        assertThat(testTables.error("UpdateTimeToLive", OFF.replace("'goes'", "'x'")))
                .isEqualTo(
                        "ValidationException TimeToLive is active on a different AttributeName: current AttributeName is goes");
        assertThat(testTables.error("UpdateTimeToLive", "{'TableName':'items'}"))
                .isEqualTo(
                        "ValidationException 1 validation error detected: Value null at 'timeToLiveSpecification' failed to satisfy constraint: Member must not be null");
    }

    @Test
    void tableIsCountedPeriodically() {
        put("a", 1);
        put("b", 1);
        assertThat(testTables.ok("DescribeTable", DESCRIBE)).contains("'ItemCount':0");
        testTables.count();
        // each: pk and one character, sk and a digit, g and one character, goes and a digit
        assertThat(testTables.ok("DescribeTable", DESCRIBE))
                .contains("'ItemCount':2,'TableSizeBytes':" + 2 * (3 + 4 + 2 + 6));
    }

    @Test
    void itemsOutliveATimeThatAWrongClockHasMovedAhead() {
        put("next month", now() + Duration.ofDays(30).toSeconds());
        enable();
        testTables.die();
        Instant ahead = testTables.store.time().plus(Duration.ofDays(40));
        testTables.clockJumps(Duration.ofDays(40));
        // a leader and its follower each wait for ten minutes
        for (int i = 0; i < 6; i++) {
            testTables.later(Duration.ofMinutes(11));
            testTables.store.catchUp();
            var _ = testTables.store.time();
        }
        assertThat(testTables.store.time()).isAfter(ahead);
        testTables.clockJumps(Duration.ofDays(-40));
        // ends the lease, so the next read waits for a new comparison of the clocks
        testTables.later(Duration.ofSeconds(1));
        testTables.start();

        testTables.upkeep();
        assertThat(count()).isOne();
    }
}
