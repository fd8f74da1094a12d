package dev.hedgerow.dynamodb.reference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.dynamodb.ApiResponse;
import dev.hedgerow.dynamodb.Permission;
import dev.hedgerow.dynamodb.SyncAndAsyncTables;
import dev.hedgerow.dynamodb.Tables;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.OperationsRunner;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.testsupport.TestStores;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;

/**
 * The tables that are compared with the model, on a store in memory. It uses the blocking and the
 * non-blocking interface.
 */
final class Product implements AutoCloseable {
    private final Environment environment = Environment.system();
    private final Store store = TestStores.open(new MemoryDisk(environment.clock()), environment);
    private final Tables tables;
    private final OperationsRunner runner;
    private final SyncAndAsyncTables ways = new SyncAndAsyncTables();

    Product() {
        var operations = new Operations(store, environment);
        tables = new Tables(store, operations, environment);
        runner = new OperationsRunner(operations, tables.operationTypes(), 1, Failpoints.none());
        runner.start(new Ids(environment).instance(), 1);
    }

    ApiResponse ask(String operation, String json) {
        byte[] body = json.getBytes(StandardCharsets.UTF_8);
        return ways.ask(tables, operation, body, Permission.ALL);
    }

    String text(String operation, String json) {
        return Answers.text(ask(operation, json));
    }

    Map<String, Object> tree(String operation, String json) {
        return Json.object(ask(operation, json).body());
    }

    /** Creates the table for requests about items. */
    void create() {
        assertThat(ask("CreateTable", ReferenceTest.TABLE).status()).isEqualTo(200);
        while (ask("Scan", "{\"TableName\":\"ref\"}").status() != 200) {
            pause();
        }
    }

    /** Lets background work continue for a moment. */
    void pause() {
        environment.clock().sleep(Duration.ofMillis(2));
    }

    long millis() {
        return environment.clock().millis();
    }

    int answeredAtOnce() {
        return ways.answeredAtOnce();
    }

    @Override
    public void close() {
        try (store) {
            assertThat(runner.stop(Duration.ofMinutes(1))).isTrue();
        }
    }
}
