package dev.hedgerow.acceptance;

import dev.hedgerow.packagedserver.PackagedServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Writes to a table, one request after another, until one has no response. Records which writes
 * were acknowledged and which are open.
 */
final class TableWriter {
    static final String TABLE = "bank";
    static final int ACCOUNTS = 6;
    static final int BALANCE = 1_000;

    private static final String LOST_RACE = "ConditionalCheckFailedException";
    private static final String CANCELLED = "TransactionCanceledException";
    private static final String CONFLICT = "TransactionConflictException";

    private final TableCalls calls;
    private final String name;
    private final SplittableRandom random;
    private final Thread thread;
    private final List<String> put = new ArrayList<>();
    private final Map<String, Transfer> transfers = new LinkedHashMap<>();
    private Optional<String> openPut = Optional.empty();
    private Optional<Transfer> openTransfer = Optional.empty();
    private int counted;
    private boolean openCount;
    private Optional<Throwable> failure = Optional.empty();

    /** A transfer between two accounts, and the item that records it. */
    record Transfer(String id, int from, int to, int amount) {}

    private interface Work {
        void step(int number) throws IOException;
    }

    private TableWriter(PackagedServer server, String name, long seed, int kind) {
        calls = new TableCalls(server);
        this.name = name;
        random = new SplittableRandom(seed);
        Work work =
                switch (kind % 3) {
                    case 0 -> this::put;
                    case 1 -> this::transfer;
                    default -> this::count;
                };
        thread = AcceptanceFixture.ENVIRONMENT.threads().start(name, () -> write(work));
    }

    /**
     * Starts writers: a third of them put items, a third make transfers, a third increase counters.
     */
    static List<TableWriter> start(int count, PackagedServer server, int round, long seed) {
        var writers = new ArrayList<TableWriter>();
        for (int i = 0; i < count; i++) {
            writers.add(new TableWriter(server, "r%d-w%d".formatted(round, i), seed + i, i));
        }
        return writers;
    }

    static Map<String, Object> text(String value) {
        return Map.of("S", value);
    }

    static Map<String, Object> number(long value) {
        return Map.of("N", Long.toString(value));
    }

    static String account(int number) {
        return "account " + number;
    }

    private void write(Work work) {
        try {
            for (int number = 0; ; number++) {
                work.step(number);
            }
        } catch (IOException _) {
            // the server has ended: the outcome of the last request is open
        } catch (RuntimeException | Error e) {
            failure = Optional.of(e);
        } finally {
            calls.close();
        }
    }

    private TableCalls.Answer sent(String operation, Map<String, ?> body, String... allowed)
            throws IOException {
        TableCalls.Answer answer = calls.send(operation, body);
        if (!answer.isGood() && !List.of(allowed).contains(answer.error())) {
            throw new IllegalStateException(operation + ": " + answer);
        }
        return answer;
    }

    private void put(int number) throws IOException {
        String id = "put %s %d".formatted(name, number);
        openPut = Optional.of(id);
        var item = Map.of("id", text(id), "kind", text("put"), "size", number(number));
        var _ = sent("PutItem", Map.of("TableName", TABLE, "Item", item));
        put.add(id);
        openPut = Optional.empty();
    }

    private void transfer(int number) throws IOException {
        int from = random.nextInt(ACCOUNTS);
        int to = (from + 1 + random.nextInt(ACCOUNTS - 1)) % ACCOUNTS;
        var requested =
                new Transfer(
                        "transfer %s %d".formatted(name, number), from, to, random.nextInt(1, 10));
        openTransfer = Optional.of(requested);
        if (sent("TransactWriteItems", request(requested), CANCELLED, CONFLICT).isGood()) {
            transfers.put(requested.id(), requested);
        }
        openTransfer = Optional.empty();
    }

    /** The transaction of a transfer, always the same. */
    static Map<String, Object> request(Transfer requested) {
        var transfer =
                Map.of(
                        "id",
                        text(requested.id()),
                        "kind",
                        text("transfer"),
                        "from",
                        number(requested.from()),
                        "to",
                        number(requested.to()),
                        "amount",
                        number(requested.amount()));
        var record = Map.of("Put", Map.of("TableName", TABLE, "Item", transfer));
        return Map.of(
                "ClientRequestToken",
                requested.id(),
                "TransactItems",
                List.of(paid(requested), received(requested), record));
    }

    private static Map<String, Object> paid(Transfer requested) {
        return Map.of(
                "Update",
                Map.of(
                        "TableName",
                        TABLE,
                        "Key",
                        Map.of("id", text(account(requested.from()))),
                        "UpdateExpression",
                        "ADD balance :less",
                        "ConditionExpression",
                        "balance >= :amount",
                        "ExpressionAttributeValues",
                        Map.of(
                                ":less",
                                number(-requested.amount()),
                                ":amount",
                                number(requested.amount()))));
    }

    private static Map<String, Object> received(Transfer requested) {
        return Map.of(
                "Update",
                Map.of(
                        "TableName",
                        TABLE,
                        "Key",
                        Map.of("id", text(account(requested.to()))),
                        "UpdateExpression",
                        "ADD balance :amount",
                        "ExpressionAttributeValues",
                        Map.of(":amount", number(requested.amount()))));
    }

    /** Increases two shared counters. A condition makes each increment count once. */
    private void count(int number) throws IOException {
        var key = Map.of("id", text("counter " + number % 2));
        var read = sent("GetItem", Map.of("TableName", TABLE, "Key", key, "ConsistentRead", true));
        long before = read.body().at("/Item/count/N").asLong(0);
        openCount = true;
        var counted =
                sent(
                        "UpdateItem",
                        Map.of(
                                "TableName",
                                TABLE,
                                "Key",
                                key,
                                "UpdateExpression",
                                "SET #c = :after, kind = :kind",
                                "ConditionExpression",
                                before == 0 ? "attribute_not_exists(#c)" : "#c = :before",
                                "ExpressionAttributeNames",
                                Map.of("#c", "count"),
                                "ExpressionAttributeValues",
                                before == 0
                                        ? Map.of(":after", number(1), ":kind", text("counter"))
                                        : Map.of(
                                                ":after",
                                                number(before + 1),
                                                ":before",
                                                number(before),
                                                ":kind",
                                                text("counter"))),
                        LOST_RACE,
                        CONFLICT);
        this.counted += counted.isGood() ? 1 : 0;
        openCount = false;
    }

    void join() throws InterruptedException {
        thread.join();
    }

    /** An unexpected error. Can be read after the end of the writer. */
    Optional<Throwable> failure() {
        return failure;
    }

    /** The items of acknowledged puts. */
    List<String> acknowledgedPuts() {
        return put;
    }

    Optional<String> openPut() {
        return openPut;
    }

    /** The acknowledged transfers. */
    Map<String, Transfer> acknowledgedTransfers() {
        return transfers;
    }

    Optional<Transfer> openTransfer() {
        return openTransfer;
    }

    /** The number of acknowledged increments. */
    int acknowledgedCounts() {
        return counted;
    }

    boolean openCount() {
        return openCount;
    }
}
