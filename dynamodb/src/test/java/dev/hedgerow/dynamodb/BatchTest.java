package dev.hedgerow.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.AlsoReplicated;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.ForwardingStore;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(300)
@AlsoReplicated
final class BatchTest {
    private final FaultyStore faultyStore = new FaultyStore();
    private final TestTables testTables =
            TestTables.withTable(
                    new TestTables(store -> {
                        faultyStore.store = store;
                        return new Front(store, faultyStore);
                    }));

    @AfterEach
    void close() {
        testTables.close();
    }

    /** The behaviour of the store. */
    private static final class FaultyStore {
        private @Nullable Store store;
        private volatile int throttled;
        private volatile @Nullable CountDownLatch together;

        /** Whether non-blocking transactions have a conflict and must wait. */
        private volatile boolean contended;

        private final AtomicInteger running = new AtomicInteger();
        private final Queue<Runnable> held = new ConcurrentLinkedQueue<>();

        /** Whether this request is throttled. */
        private boolean throttles() {
            return running.getAndIncrement() < throttled;
        }

        /** Delays all responses until all requests are there. */
        private void hold(CountDownLatch together, Runnable callback) {
            held.add(callback);
            together.countDown();
            if (together.getCount() == 0) {
                for (Runnable each = held.poll(); each != null; each = held.poll()) {
                    each.run();
                }
            }
        }
    }

    private static final class Front extends ForwardingStore {
        private final FaultyStore faultyStore;

        Front(Store store, FaultyStore faultyStore) {
            super(store);
            this.faultyStore = faultyStore;
        }

        @Override
        public <T extends @Nullable Object> void transactAsync(
                Function<Transaction, T> function, Consumer<AsyncOutcome<T>> callback) {
            CountDownLatch together = faultyStore.together;
            if (together == null) {
                super.transactAsync(function, callback);
            } else if (faultyStore.contended) {
                callback.accept(new AsyncOutcome.Refused<>());
            } else if (faultyStore.throttles()) {
                var failure = HedgerowException.of(Failure.OVERLOADED);
                faultyStore.hold(
                        together, () -> callback.accept(new AsyncOutcome.Failed<>(failure)));
            } else {
                super.transactAsync(
                        function,
                        asyncOutcome ->
                                faultyStore.hold(together, () -> callback.accept(asyncOutcome)));
            }
        }

        @Override
        public <T extends @Nullable Object> Outcome<T> transact(
                TransactionOptions options, Function<Transaction, T> function) {
            CountDownLatch together = faultyStore.together;
            // the operations runner also writes during the batch, and does not count
            boolean ofBatch = !Thread.currentThread().getName().startsWith("operations");
            if (together != null && ofBatch) {
                // with several groups, this is the request for which the throttled ones wait
                faultyStore.hold(together, () -> {});
                try {
                    together.await();
                } catch (InterruptedException e) {
                    throw new AssertionError(e);
                }
                if (faultyStore.throttles()) {
                    throw HedgerowException.of(Failure.OVERLOADED);
                }
            }
            return super.transact(options, function);
        }
    }

    private static String puts(int count) {
        return IntStream.range(0, count)
                .mapToObj(i ->
                        "{'PutRequest':{'Item':{'pk':{'S':'p%d'},'sk':{'N':'1'}}}}".formatted(i))
                .collect(Collectors.joining(","));
    }

    private static String keys(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> "{'pk':{'S':'p%d'},'sk':{'N':'1'}}".formatted(i))
                .collect(Collectors.joining(","));
    }

    private String count() {
        return testTables.ok("Scan", "{'TableName':'items','Select':'COUNT'}");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void T8_writesOfABatchGoAtTheSameTime(boolean contended) {
        faultyStore.contended = contended;
        // no response is sent before all requests are there: one after the other, they would
        // never end
        faultyStore.together = new CountDownLatch(25);
        assertThat(
                        testTables.ok(
                                "BatchWriteItem",
                                "{'RequestItems':{'items':["
                                        + puts(25)
                                        + "]},'ReturnConsumedCapacity':'TOTAL'}"))
                .isEqualTo(
                        "{'UnprocessedItems':{},'ConsumedCapacity':[{'TableName':'items','CapacityUnits':25.0}]}");
        faultyStore.together = null;
        assertThat(count()).isEqualTo("{'Count':25,'ScannedCount':25}");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void T8_throttledItemsAreReturnedAsUnprocessed(boolean contended) {
        faultyStore.contended = contended;
        faultyStore.together = new CountDownLatch(4);
        faultyStore.throttled = 3;
        String answer =
                testTables.ok("BatchWriteItem", "{'RequestItems':{'items':[" + puts(4) + "]}}");
        faultyStore.together = null;
        assertThat(answer.split("'PutRequest'", -1)).hasSize(4);
        assertThat(count()).isEqualTo("{'Count':1,'ScannedCount':1}");
        String again = answer.replace("'UnprocessedItems'", "'RequestItems'");
        assertThat(testTables.ok("BatchWriteItem", again)).isEqualTo("{'UnprocessedItems':{}}");
        assertThat(count()).isEqualTo("{'Count':4,'ScannedCount':4}");
        faultyStore.together = new CountDownLatch(1);
        faultyStore.throttled = Integer.MAX_VALUE;
        assertThat(
                        testTables.error(
                                "BatchWriteItem", "{'RequestItems':{'items':[" + puts(1) + "]}}"))
                .startsWith("ServiceUnavailableException");
        faultyStore.together = null;
    }

    @Test
    void batchReadsWhatIsThere() {
        testTables.ok(
                "BatchWriteItem",
                "{'RequestItems':{'items':["
                        + puts(3)
                        + ",{'DeleteRequest':{'Key':{'pk':{'S':'none'},'sk':{'N':'1'}}}}]}}");
        assertThat(
                        testTables.ok(
                                "BatchGetItem",
                                "{'RequestItems':{'items':{'ProjectionExpression':'pk','Keys':["
                                        + keys(4)
                                        + "]}},'ReturnConsumedCapacity':'TOTAL'}"))
                .isEqualTo(
                        "{'Responses':{'items':[{'pk':{'S':'p0'}},{'pk':{'S':'p1'}},{'pk':{'S':'p2'}}]},'UnprocessedKeys':{},'ConsumedCapacity':[{'TableName':'items','CapacityUnits':2.0}]}");
    }

    @Test
    void batchThatIsNotValidWritesNothing() {
        String write = "{'RequestItems':{'items':[%s]}}";
        String twice = "Provided list of item keys contains duplicates";
        assertThat(testTables.error("BatchWriteItem", write.formatted(puts(1) + "," + puts(1))))
                .endsWith(twice);
        assertThat(testTables.error("BatchWriteItem", write.formatted(puts(26))))
                .contains("Member must have length less than or equal to 25");
        assertThat(
                        testTables.error(
                                "BatchWriteItem",
                                write.formatted(
                                        puts(2)
                                                + ",{'PutRequest':{'Item':{'pk':{'N':'1'},'sk':{'N':'1'}}}}")))
                .endsWith("The provided key element does not match the schema");
        assertThat(testTables.error("BatchWriteItem", "{'RequestItems':{}}"))
                .endsWith("The requestItems parameter is required for BatchWriteItem");
        assertThat(
                        testTables.error(
                                "BatchWriteItem",
                                "{'RequestItems':{'items':["
                                        + puts(1)
                                        + "],'nope':["
                                        + puts(1)
                                        + "]}}"))
                .startsWith("ResourceNotFoundException");
        String get = "{'RequestItems':{'items':{'Keys':[%s]}}}";
        assertThat(testTables.error("BatchGetItem", get.formatted(keys(1) + "," + keys(1))))
                .endsWith(twice);
        assertThat(testTables.error("BatchGetItem", get.formatted(keys(101))))
                .contains("Member must have length less than or equal to 100");
        assertThat(testTables.error("BatchGetItem", "{'RequestItems':{}}"))
                .endsWith(
                        "Value at 'RequestItems' failed to satisfy constraint: Member must have length greater than or equal to 1");
        assertThat(count()).isEqualTo("{'Count':0,'ScannedCount':0}");
    }
}
