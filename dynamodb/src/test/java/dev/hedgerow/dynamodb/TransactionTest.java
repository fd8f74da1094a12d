package dev.hedgerow.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.dynamodb.schema.TableCatalog;
import dev.hedgerow.harness.AlsoReplicated;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
@AlsoReplicated
final class TransactionTest {
    private static final String COUNT_UP =
            "{'Update':{'TableName':'items','Key':{'pk':{'S':'c'},'sk':{'N':'1'}},'UpdateExpression':'ADD v :v','ExpressionAttributeValues':{':v':{'N':'%s'}}}}";

    private final TestTables testTables = TestTables.withTable();

    @AfterEach
    void close() {
        testTables.close();
    }

    private static String put(String pk, String more) {
        return "{'Put':{'TableName':'items','Item':{'pk':{'S':'%s'},'sk':{'N':'1'}}%s}}"
                .formatted(pk, more);
    }

    private String counter() {
        return testTables.ok(
                "GetItem",
                "{'TableName':'items','Key':{'pk':{'S':'c'},'sk':{'N':'1'}},'ProjectionExpression':'v'}");
    }

    private static String request(String token, String items) {
        return "{'ClientRequestToken':'" + token + "','TransactItems':[" + items + "]}";
    }

    @Test
    void T7_tokenMakesATransactionHappenOnceForTenMinutes() {
        String once = request("t", COUNT_UP.formatted("1"));
        assertThat(testTables.ok("TransactWriteItems", once)).isEqualTo("{}");
        assertThat(testTables.ok("TransactWriteItems", once)).isEqualTo("{}");
        testTables.later(Duration.ofMinutes(9));
        assertThat(testTables.ok("TransactWriteItems", once)).isEqualTo("{}");
        assertThat(counter()).isEqualTo("{'Item':{'v':{'N':'1'}}}");
        assertThat(testTables.error("TransactWriteItems", request("t", COUNT_UP.formatted("2"))))
                .startsWith("IdempotentParameterMismatchException");
        testTables.ok("TransactWriteItems", request("u", COUNT_UP.formatted("1")));
        assertThat(counter()).isEqualTo("{'Item':{'v':{'N':'2'}}}");
        testTables.later(Duration.ofMinutes(2));
        testTables.ok("TransactWriteItems", once);
        assertThat(counter()).isEqualTo("{'Item':{'v':{'N':'3'}}}");
    }

    @Test
    void T7_tokenOutlivesAWallClockThatIsSetForward() {
        String once = request("t", COUNT_UP.formatted("1"));
        testTables.ok("TransactWriteItems", once);
        testTables.clockJumps(Duration.ofMinutes(11));
        testTables.ok("TransactWriteItems", once);
        testTables.later(Duration.ofMinutes(9));
        testTables.ok("TransactWriteItems", once);
        assertThat(counter()).isEqualTo("{'Item':{'v':{'N':'1'}}}");
    }

    @Test
    void expiredTokensAreDeleted() {
        for (int i = 0; i < 20; i++) {
            testTables.ok("TransactWriteItems", request("t" + i, COUNT_UP.formatted("1")));
        }
        testTables.later(Duration.ofMinutes(11));
        for (int i = 0; i < 6; i++) {
            testTables.ok("TransactWriteItems", request("u" + i, COUNT_UP.formatted("1")));
        }
        try (var now = testTables.store.snapshot()) {
            int rows = 0;
            for (var _ : now.stream(dev.hedgerow.store.KeyRange.all(TableCatalog.TABLES))) {
                rows++;
            }
            // six tokens with their expiry rows, the table, and the next number
            assertThat(rows).isEqualTo(6 * 2 + 2);
        }
    }

    @Test
    void T7_cancelledTransactionDidNotHappenAndSaysWhyOfEveryItem() {
        testTables.ok("TransactWriteItems", "{'TransactItems':[" + put("b", "") + "]}");
        String condition =
                ",'ConditionExpression':'attribute_not_exists(pk)','ReturnValuesOnConditionCheckFailure':'ALL_OLD'";
        ApiResponse apiResponse =
                testTables.answer(
                        "TransactWriteItems",
                        "{'TransactItems':["
                                + put("a", condition)
                                + ","
                                + put("b", condition)
                                + ",{'Update':{'TableName':'items','Key':{'pk':{'S':'d'},'sk':{'N':'1'}},'UpdateExpression':'SET v = w'}}"
                                + ",{'Delete':{'TableName':'items','Key':{'pk':{'N':'1'},'sk':{'N':'1'}}}}]}");
        assertThat(apiResponse.status()).isEqualTo(400);
        assertThat(TestTables.text(apiResponse))
                .isEqualTo(
                        "{'__type':'com.amazonaws.dynamodb.v20120810#TransactionCanceledException','CancellationReasons':["
                                + "{'Code':'None'},"
                                + "{'Code':'ConditionalCheckFailed','Message':'The conditional request failed','Item':{'pk':{'S':'b'},'sk':{'N':'1'}}},"
                                + "{'Code':'ValidationError','Message':'The provided expression refers to an attribute that does not exist in the item'},"
                                + "{'Code':'ValidationError','Message':'The provided key element does not match the schema'}],"
                                + "'Message':'Transaction cancelled, please refer cancellation reasons for specific reasons [None, ConditionalCheckFailed, ValidationError, ValidationError]'}");
        assertThat(testTables.ok("Scan", "{'TableName':'items','Select':'COUNT'}"))
                .isEqualTo("{'Count':1,'ScannedCount':1}");
    }

    @Test
    void T7_conditionCheckMeetsAWriterOfItsItemButNoOtherCheck() throws InterruptedException {
        testTables.ok(
                "PutItem",
                "{'TableName':'items','Item':{'pk':{'S':'door'},'sk':{'N':'1'},'open':{'BOOL':true}}}");
        var written = new AtomicInteger();
        var refused = new AtomicInteger();
        var closed = new AtomicBoolean();
        int threads = 4;
        var done = new CountDownLatch(threads);
        for (int thread = 0; thread < threads; thread++) {
            int number = thread;
            testTables
                    .environment
                    .threads()
                    .start(
                            "writer",
                            () -> {
                                for (int i = 0; refused.get() < 40; i++) {
                                    // not more than fit on one page, because later requests are
                                    // refused
                                    while (written.get() >= 600 && !closed.get()) {
                                        // spinning would occupy all carriers of virtual threads
                                        testTables.environment.clock().sleep(Duration.ofMillis(1));
                                    }
                                    write(number + "-" + i, written, refused);
                                }
                                done.countDown();
                            });
        }
        while (written.get() < 20) {
            Thread.onSpinWait();
        }
        testTables.ok(
                "UpdateItem",
                "{'TableName':'items','Key':{'pk':{'S':'door'},'sk':{'N':'1'}},'UpdateExpression':'SET #o = :f','ExpressionAttributeNames':{'#o':'open'},'ExpressionAttributeValues':{':f':{'BOOL':false}}}");
        closed.set(true);
        String after = testTables.ok("Scan", "{'TableName':'items','Select':'COUNT'}");
        done.await();
        // a request that was accepted came before that
        assertThat(testTables.ok("Scan", "{'TableName':'items','Select':'COUNT'}"))
                .isEqualTo(after);
        assertThat(after).contains("'Count':" + (written.get() + 1) + ",");
        assertThat(refused.get()).isPositive();
    }

    private void write(String pk, AtomicInteger written, AtomicInteger refused) {
        ApiResponse apiResponse =
                testTables.answer(
                        "TransactWriteItems",
                        "{'TransactItems':[{'ConditionCheck':{'TableName':'items','Key':{'pk':{'S':'door'},'sk':{'N':'1'}},'ConditionExpression':'#o = :t','ExpressionAttributeNames':{'#o':'open'},'ExpressionAttributeValues':{':t':{'BOOL':true}}}},"
                                + put(pk, "")
                                + "]}");
        if (apiResponse.status() == 200) {
            written.incrementAndGet();
        } else {
            assertThat(TestTables.text(apiResponse)).contains("[ConditionalCheckFailed, None]");
            refused.incrementAndGet();
        }
    }

    @Test
    void invalidTransactionIsRefused() {
        assertThat(
                        testTables.error(
                                "TransactWriteItems",
                                "{'TransactItems':[" + put("a", "") + "," + put("a", "") + "]}"))
                .isEqualTo(
                        "ValidationException Transaction request cannot include multiple operations on one item");
        assertThat(testTables.error("TransactWriteItems", "{'TransactItems':[]}"))
                .isEqualTo(
                        "ValidationException 1 validation error detected: Value '[]' at 'transactItems' failed to satisfy constraint: Member must have length greater than or equal to 1");
        String many =
                IntStream.range(0, 101)
                        .mapToObj(i -> put("a" + i, ""))
                        .collect(Collectors.joining(","));
        assertThat(testTables.error("TransactWriteItems", "{'TransactItems':[" + many + "]}"))
                .endsWith("Member must have length less than or equal to 100");
        assertThat(
                        testTables.error(
                                "TransactWriteItems",
                                "{'TransactItems':[{'Put':{'TableName':'items','Item':{'pk':{'S':''},'sk':{'N':'1'}}}}]}"))
                .startsWith("ValidationException One or more parameter values are not valid.");
        assertThat(
                        testTables.error(
                                "TransactWriteItems",
                                "{'TransactItems':[{'Put':{'TableName':'nope','Item':{'pk':{'S':'a'}}}}]}"))
                .isEqualTo("ResourceNotFoundException Requested resource not found");
        assertThat(
                        testTables.error(
                                "TransactWriteItems",
                                "{'TransactItems':[{'ConditionCheck':{'TableName':'items','Key':{}}}]}"))
                .contains("'transactItems.1.member.conditionCheck.conditionExpression'");
    }

    @Test
    void transactionReadsAllItemsAtOneMoment() {
        testTables.ok("TransactWriteItems", "{'TransactItems':[" + put("a", "") + "]}");
        assertThat(
                        testTables.ok(
                                "TransactGetItems",
                                "{'TransactItems':[{'Get':{'TableName':'items','Key':{'pk':{'S':'a'},'sk':{'N':'1'}},'ProjectionExpression':'pk'}},{'Get':{'TableName':'items','Key':{'pk':{'S':'b'},'sk':{'N':'1'}}}}],'ReturnConsumedCapacity':'TOTAL'}"))
                .isEqualTo(
                        "{'Responses':[{'Item':{'pk':{'S':'a'}}},{}],'ConsumedCapacity':[{'TableName':'items','CapacityUnits':4.0,'ReadCapacityUnits':4.0}]}");
    }

    @Test
    void itemsThatAreTooManyBytesTogetherAreRefusedAndNothingIsWritten() {
        String large = "x".repeat(390_000);
        for (int i = 0; i < 50; i++) {
            testTables.ok(
                    "PutItem",
                    "{'TableName':'items','Item':{'pk':{'S':'big%d'},'sk':{'N':'1'},'v':{'S':'%s'}}}"
                            .formatted(i, large));
        }
        String updates =
                IntStream.range(0, 50)
                        .mapToObj(
                                "{'Update':{'TableName':'items','Key':{'pk':{'S':'big%d'},'sk':{'N':'1'}},'UpdateExpression':'SET n = :n','ExpressionAttributeValues':{':n':{'N':'1'}}}}"
                                        ::formatted)
                        .collect(Collectors.joining(",", "{'TransactItems':[", "]}"));
        String tooLarge =
                "ValidationException Aggregate size of the items in the transaction cannot exceed 4 MB";
        assertThat(testTables.error("TransactWriteItems", updates)).isEqualTo(tooLarge);
        String gets =
                IntStream.range(0, 50)
                        .mapToObj(
                                "{'Get':{'TableName':'items','Key':{'pk':{'S':'big%d'},'sk':{'N':'1'}}}}"
                                        ::formatted)
                        .collect(Collectors.joining(",", "{'TransactItems':[", "]}"));
        assertThat(testTables.error("TransactGetItems", gets)).isEqualTo(tooLarge);
        assertThat(
                        testTables.ok(
                                "GetItem",
                                "{'TableName':'items','Key':{'pk':{'S':'big0'},'sk':{'N':'1'}},'ProjectionExpression':'n'}"))
                .isEqualTo("{'Item':{}}");
    }
}
