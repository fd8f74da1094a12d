package dev.hedgerow.dynamodb;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.OperationsRunner;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.testsupport.TestStores;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A server with tables on an in-memory disk, and methods to send requests. */
final class TestServer implements AutoCloseable {
    static final String TYPE = "application/x-amz-json-1.0";
    static final String CREATE =
            "{'TableName':'items','BillingMode':'PAY_PER_REQUEST',"
                    + "'AttributeDefinitions':[{'AttributeName':'pk','AttributeType':'S'}],"
                    + "'KeySchema':[{'AttributeName':'pk','KeyType':'HASH'}]}";
    static final Signer ADA = new Signer("AKADA", "ada's secret", "eu-central-1", "dynamodb");

    /** Small limits, which tests can reach, with the default timeouts. */
    static final PortLimits SMALL = small(PortLimits.DEFAULT.timeouts());

    /**
     * Short timeouts, for clients that are slow on purpose. Other clients could exceed them on a
     * busy machine.
     */
    static final PortLimits.Timeouts HASTY =
            new PortLimits.Timeouts(
                    Duration.ofMillis(700),
                    Duration.ofMillis(700),
                    Duration.ofMillis(700),
                    Duration.ofSeconds(10));

    static PortLimits small(PortLimits.Timeouts timeouts) {
        return new PortLimits(100_000, 4096, 8, 3, 400_000, timeouts);
    }

    final Environment environment = Environment.system();
    final AtomicInteger asked = new AtomicInteger();

    /** The number of requests that were started without blocking. */
    final AtomicInteger begun = new AtomicInteger();

    final MemoryDisk disk = new MemoryDisk(environment.clock());
    final ConcurrentLinkedQueue<String> observed = new ConcurrentLinkedQueue<>();
    final DynamoDbServer port;
    private final Store store;
    private final Tables tables;
    private final OperationsRunner runner;
    private volatile @Nullable CountDownLatch held;

    /** Whether non-blocking requests get two responses, as after an error in the store. */
    volatile boolean repeating;

    private final AtomicInteger waiting = new AtomicInteger();

    /** A server without authentication. */
    static TestServer open(PortLimits limits) {
        return new TestServer(new Access.Unsigned(), limits);
    }

    /** A server that accepts only the key of Ada, who has all permissions. */
    static TestServer signed() {
        var ada = new AccessKey(ADA.keyId(), ADA.secret(), Permission.ALL);
        return new TestServer(new Access.Signed(new Known(ada)), PortLimits.DEFAULT);
    }

    /** The single key, which is found without blocking. */
    private record Known(AccessKey key) implements AccessKeys {
        @Override
        public Optional<AccessKey> find(String id) {
            return Optional.of(key).filter(known -> known.id().equals(id));
        }

        @Override
        public Optional<AccessKey> known(String id) {
            return find(id);
        }
    }

    TestServer(Access access, PortLimits limits) {
        store = TestStores.open(disk, environment);
        var operations = new Operations(store, environment);
        tables = new Tables(store, operations, environment);
        runner = new OperationsRunner(operations, tables.operationTypes(), 2, Failpoints.none());
        runner.start(new Ids(environment).instance(), 1);
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        port =
                DynamoDbServer.start(
                        new DynamoDbServer.Settings(address, access, limits),
                        new Answers(),
                        environment,
                        (_, operation, status, error, _) ->
                                observed.add(operation + " " + status + " " + error));
        ok("CreateTable", CREATE);
        for (int i = 0; i < 12_000 && !described().contains("ACTIVE"); i++) {
            environment.clock().sleep(Duration.ofMillis(5));
        }
        asked.set(0);
    }

    private String described() {
        return ok("DescribeTable", "{'TableName':'items'}");
    }

    /** A handler that passes requests to the tables. */
    String ok(String operation, String json) {
        ApiResponse apiResponse = tables.answer(operation, bytes(json));
        if (apiResponse.status() != 200) {
            throw new AssertionError(new String(apiResponse.body(), StandardCharsets.UTF_8));
        }
        return new String(apiResponse.body(), StandardCharsets.UTF_8);
    }

    /** Passes requests to the tables, and can delay the responses. */
    private final class Answers implements RequestHandler {
        @Override
        public ApiResponse answer(String operation, byte[] body, Permission permission) {
            return heldBack(operation, body, permission);
        }

        @Override
        public boolean canRunNonBlocking(String operation) {
            return held == null && tables.canRunNonBlocking(operation);
        }

        @Override
        public void answerNonBlocking(
                String operation,
                byte[] body,
                Permission permission,
                ResponseCallback responseCallback) {
            asked.incrementAndGet();
            begun.incrementAndGet();
            tables.answerNonBlocking(operation, body, permission, responseCallback);
            if (repeating) {
                tables.answerNonBlocking(operation, body, permission, responseCallback);
            }
        }
    }

    private ApiResponse heldBack(String operation, byte[] body, Permission permission) {
        asked.incrementAndGet();
        CountDownLatch latch = held;
        if (latch != null) {
            waiting.incrementAndGet();
            try {
                latch.await();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
            waiting.decrementAndGet();
        }
        return tables.answer(operation, body, permission);
    }

    /** Delays all further requests until the latch is opened. */
    CountDownLatch hold() {
        var latch = new CountDownLatch(1);
        held = latch;
        return latch;
    }

    /** Answers further requests without a delay. */
    void holdNoMore() {
        held = null;
    }

    /** Waits until this many requests wait for the latch. */
    void awaitWaiting(int count) {
        for (int i = 0; i < 12_000 && waiting.get() < count; i++) {
            environment.clock().sleep(Duration.ofMillis(5));
        }
        if (waiting.get() < count) {
            throw new AssertionError("only " + waiting.get() + " wait");
        }
    }

    /** Waits until this many requests have reached the tables. */
    void awaitAsked(int count) {
        for (int i = 0; i < 12_000 && asked.get() < count; i++) {
            environment.clock().sleep(Duration.ofMillis(5));
        }
    }

    RawConnection line() throws IOException {
        return new RawConnection(port.port());
    }

    /** A connection with a small receive buffer. */
    RawConnection narrowLine() throws IOException {
        return new RawConnection(port.port(), 64 << 10);
    }

    /** Sends one request on a separate connection. Returns the response. */
    RawConnection.Got ask(String operation, String json) throws IOException {
        try (RawConnection rawConnection = line()) {
            return rawConnection.ask(request(operation, json));
        }
    }

    static byte[] bytes(String json) {
        return json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    /** A request without a signature. */
    byte[] request(String operation, String json) {
        return request(headers(operation), bytes(json));
    }

    Map<String, String> headers(String operation) {
        var headers = new LinkedHashMap<String, String>();
        headers.put("Host", "localhost:" + port.port());
        headers.put("Content-Type", TYPE);
        headers.put("X-Amz-Target", "DynamoDB_20120810." + operation);
        return headers;
    }

    static byte[] request(Map<String, String> headers, byte[] body) {
        var text = new StringBuilder("POST / HTTP/1.1\r\n");
        headers.forEach(
                (name, value) -> text.append(name).append(": ").append(value).append("\r\n"));
        text.append("Content-Length: ").append(body.length).append("\r\n\r\n");
        return join(text.toString().getBytes(StandardCharsets.ISO_8859_1), body);
    }

    static byte[] join(byte[]... parts) {
        int length = List.of(parts).stream().mapToInt(part -> part.length).sum();
        var whole = new byte[length];
        int at = 0;
        for (byte[] part : parts) {
            System.arraycopy(part, 0, whole, at, part.length);
            at += part.length;
        }
        return whole;
    }

    /** The headers of a request that is signed at this time. The signature covers all of them. */
    Map<String, String> signed(Signer signer, String operation, byte[] body, Instant at) {
        var headers = new LinkedHashMap<>(headers(operation));
        headers.put("X-Amz-Date", Signer.date(at));
        headers.put("Authorization", signer.authorization("POST", "", headers, body, at));
        return headers;
    }

    @Override
    public void close() {
        port.close();
        var _ = runner.stop(Duration.ofSeconds(5));
        store.close();
    }
}
