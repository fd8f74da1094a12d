package dev.hedgerow.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.dynamodb.job.RecurringJob;
import dev.hedgerow.dynamodb.job.TableLifecycleJob;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.OperationsRunner;
import dev.hedgerow.operations.State;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.BulkLoad;
import dev.hedgerow.store.ForwardingStore;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import dev.hedgerow.testsupport.TestStores;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Tables on an in-memory disk. Requests are JSON with single quotes instead of double quotes. */
public final class TestTables implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** The lost claims of a second worker would count for {@link #dieAtWrite}, at random. */
    private static final int WORKERS = 1;

    private final MovableClock clock = new MovableClock(Environment.system().clock());
    public final Environment environment =
            new Environment(clock, Environment.system().threads(), Environment.system().random());
    final MemoryDisk disk = new MemoryDisk(clock);
    public final Store store;
    private final UnaryOperator<Store> before;
    private final InstanceId instance = new Ids(environment).instance();
    private final List<Node> servers = new ArrayList<>();
    private final SyncAndAsyncTables ways = new SyncAndAsyncTables();

    TestTables() {
        this(store -> store);
    }

    /**
     * @param before wraps the store, to observe or change its behaviour
     */
    public TestTables(UnaryOperator<Store> before) {
        this.before = before;
        store = TestStores.open(disk, environment);
        start();
    }

    /** The components that end with the process: the tables and the runner of their operations. */
    private final class Node {
        private final ProcessStore processStore = new ProcessStore(before.apply(store));
        private final Operations operations = new Operations(processStore, environment);
        private final Tables tables = new Tables(processStore, operations, environment);
        private final OperationsRunner runner =
                new OperationsRunner(
                        operations, tables.operationTypes(), WORKERS, Failpoints.none());
    }

    private Node server() {
        return servers.getLast();
    }

    /** A table with a string {@code pk} as its partition key and a number as its sort key. */
    public static TestTables withTable() {
        return withTable(new TestTables());
    }

    public static TestTables withTable(TestTables testTables) {
        testTables.create(
                "{'TableName':'items','BillingMode':'PAY_PER_REQUEST',"
                        + "'AttributeDefinitions':[{'AttributeName':'pk','AttributeType':'S'},"
                        + "{'AttributeName':'sk','AttributeType':'N'}],"
                        + "'KeySchema':[{'AttributeName':'pk','KeyType':'HASH'},"
                        + "{'AttributeName':'sk','KeyType':'RANGE'}]}");
        return testTables;
    }

    /** Creates a table and waits until it is active. */
    public void create(String json) {
        ok("CreateTable", json);
        String name = json.replaceAll("(?s).*'TableName':'([^']*)'.*", "$1");
        for (Deadline deadline = patience(); !deadline.passed(clock); ) {
            if (ok("DescribeTable", "{'TableName':'" + name + "'}")
                    .contains("'TableStatus':'ACTIVE'")) {
                awaitQuiet();
                return;
            }
            clock.sleep(Duration.ofMillis(5));
        }
        throw new AssertionError("not active: " + name);
    }

    ApiResponse answer(String operation, String json) {
        return answer(operation, json, Permission.ALL);
    }

    ApiResponse answer(String operation, String json, Permission permission) {
        byte[] body = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        return ways.ask(server().tables, operation, body, permission);
    }

    /** The body of a response that must be successful. */
    public String ok(String operation, String json) {
        ApiResponse apiResponse = answer(operation, json);
        String body = text(apiResponse);
        assertThat(apiResponse.status()).as("%s %s: %s", operation, json, body).isEqualTo(200);
        return body;
    }

    /** The body of a response that must be an error: its short type, a space, and the message. */
    public String error(String operation, String json) {
        ApiResponse apiResponse = answer(operation, json);
        String body = text(apiResponse);
        assertThat(apiResponse.status()).as("%s %s: %s", operation, json, body).isNotEqualTo(200);
        String type = body.replaceAll("(?s).*'__type':'[^']*#([^']*)'.*", "$1");
        String message =
                body.contains("essage':'")
                        ? body.replaceAll("(?s).*[mM]essage':'(.*?)'}$", "$1")
                        : "";
        return type + " " + message.replace("\\'", "'");
    }

    static String text(ApiResponse apiResponse) {
        return new String(apiResponse.body(), StandardCharsets.UTF_8).replace('"', '\'');
    }

    /** Lets time pass. */
    public void later(Duration duration) {
        clock.passed = clock.passed.plus(duration);
    }

    /** Changes the wall clock only. */
    public void clockJumps(Duration by) {
        clock.offset = clock.offset.plus(by);
    }

    Operations operations() {
        return server().operations;
    }

    Tables tables() {
        return server().tables;
    }

    /** Ends the process: its calls no longer reach the store, and its operations have no runner. */
    public void die() {
        end();
        servers.add(new Node());
    }

    private void end() {
        server().processStore.end();
        server().runner.stop(Duration.ZERO);
    }

    /** Ends the process when its operations start the nth write. They write nothing afterwards. */
    public void dieAtWrite(int nth) {
        awaitQuiet();
        server().processStore.endAt(nth);
    }

    /**
     * An operation ends after its table has the new status. Until then, a death or a jump of the
     * clock would interrupt it.
     */
    private void awaitQuiet() {
        for (Deadline deadline = patience(); !isQuiet(); clock.sleep(Duration.ofMillis(1))) {
            assertThat(deadline.passed(clock)).as("operations go on").isFalse();
        }
    }

    private boolean isQuiet() {
        return operations().list(Page.Request.first(100)).items().stream()
                .allMatch(each -> each.state().ended());
    }

    private Deadline patience() {
        return clock.deadline(PATIENCE);
    }

    /** Lets the process continue. Returns whether it has not ended. */
    public boolean live() {
        server().processStore.endAt(Integer.MAX_VALUE);
        return !isDead();
    }

    public boolean isDead() {
        return server().processStore.ended;
    }

    /** Starts another process. */
    public void start() {
        if (!servers.isEmpty() && isDead()) {
            end();
            servers.add(new Node());
        } else if (servers.isEmpty()) {
            servers.add(new Node());
        }
        server().runner.start(instance, servers.size());
    }

    /** Advances real time too, on which the retention depends. Nothing can run meanwhile. */
    void passTime(Duration duration) {
        store.collect();
        later(duration);
        store.collect();
    }

    /** Runs the periodic maintenance once. */
    public void upkeep() {
        end(
                operations()
                        .enqueue(
                                tables().upkeep(),
                                new RecurringJob.Request(),
                                TableLifecycleJob.ORIGIN));
    }

    public void count() {
        end(
                operations()
                        .enqueue(
                                tables().counting(),
                                new RecurringJob.Request(),
                                TableLifecycleJob.ORIGIN));
    }

    private void end(OperationId id) {
        assertThat(operations().await(id, PATIENCE).state()).isEqualTo(State.SUCCEEDED);
    }

    /** Waits until the response contains the text. */
    public String await(String operation, String json, String text) {
        for (Deadline deadline = patience(); !deadline.passed(clock); ) {
            String body = text(answer(operation, json));
            if (body.contains(text)) {
                return body;
            }
            clock.sleep(Duration.ofMillis(5));
        }
        throw new AssertionError(
                operation + " never returned " + text + ": " + text(answer(operation, json)));
    }

    /** Waits until the table can be changed and no operation on it is in progress. */
    public String awaitSettled(String table) {
        String json = "{'TableName':'" + table + "'}";
        for (Deadline deadline = patience(); !deadline.passed(clock); ) {
            String body = ok("DescribeTable", json);
            boolean open = body.matches("(?s).*Status':'(CREATING|UPDATING|DELETING)'.*");
            if (!open) {
                awaitQuiet();
                return body;
            }
            clock.sleep(Duration.ofMillis(5));
        }
        throw new AssertionError("on its way: " + ok("DescribeTable", json));
    }

    @Override
    public void close() {
        servers.forEach(server -> server.processStore.end());
        servers.forEach(server -> server.runner.stop(Duration.ZERO));
        store.close();
    }

    /** The connection of a process to the store. After the end of the process, no call passes. */
    private static final class ProcessStore extends ForwardingStore {
        private volatile boolean ended;
        private final ReentrantLock lock = new ReentrantLock();
        private int writesLeft = Integer.MAX_VALUE;

        ProcessStore(Store store) {
            super(store);
        }

        void end() {
            ended = true;
        }

        void endAt(int nth) {
            lock.lock();
            try {
                writesLeft = nth;
            } finally {
                lock.unlock();
            }
        }

        private void countWrite() {
            lock.lock();
            try {
                ended |= --writesLeft <= 0;
            } finally {
                lock.unlock();
            }
        }

        private void check() {
            if (ended) {
                throw HedgerowException.of(Failure.SHUTTING_DOWN, "this process has died");
            }
        }

        @Override
        public <T extends @Nullable Object> Outcome<T> transact(
                TransactionOptions options, Function<Transaction, T> function) {
            if (Thread.currentThread().getName().startsWith("operations-worker")) {
                countWrite();
            }
            check();
            return super.transact(options, function);
        }

        @Override
        public <T extends @Nullable Object> void transactAsync(
                Function<Transaction, T> function, Consumer<AsyncOutcome<T>> callback) {
            check();
            super.transactAsync(function, callback);
        }

        @Override
        public BulkLoad bulkLoad(List<KeyRange> ranges) {
            countWrite();
            check();
            return super.bulkLoad(ranges);
        }

        @Override
        public Snapshot snapshot() {
            check();
            return super.snapshot();
        }

        @Override
        public Snapshot snapshotNonBlocking() {
            check();
            return super.snapshotNonBlocking();
        }
    }

    /** The machine's clock, whose times a test can change. */
    private static final class MovableClock implements Clock {
        private final Clock clock;
        private volatile Duration offset = Duration.ZERO;
        private volatile Duration passed = Duration.ZERO;

        MovableClock(Clock clock) {
            this.clock = clock;
        }

        @Override
        public Instant instant() {
            return clock.instant().plus(offset).plus(passed);
        }

        @Override
        public long nanos() {
            return clock.nanos() + passed.toNanos();
        }

        @Override
        public void sleep(Duration duration) {
            clock.sleep(duration);
        }

        @Override
        public boolean await(Lock lock, Condition condition, Duration max) {
            return clock.await(lock, condition, max);
        }
    }
}
