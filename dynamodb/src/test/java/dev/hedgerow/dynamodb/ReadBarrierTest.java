package dev.hedgerow.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.dynamodb.access.ReadExecutor;
import dev.hedgerow.dynamodb.item.ItemKeys;
import dev.hedgerow.dynamodb.schema.TableCatalog;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.OperationsRunner;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.testsupport.TestStores;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** T6: reads with many owners, each of which can confirm, fail, hang, move or be late. */
@Timeout(300)
final class ReadBarrierTest {
    private static final int RANGES = 100;
    private static final long SEED = Seeds.next();

    /** An owner of a range, and its behaviour when it is asked. */
    private static final class TestOwner implements ReadBarrier.Owner {
        private final KeyRange range;
        private Runnable asked = () -> {};
        private ReadBarrier.Confirmation says = ReadBarrier.Confirmation.OWNS;
        private @Nullable TestOwner successor;
        private int questions;

        TestOwner(KeyRange range) {
            this.range = range;
        }

        @Override
        public ReadBarrier.Confirmation confirm(Deadline deadline) {
            questions++;
            asked.run();
            return says;
        }
    }

    /** Tables whose items are in a hundred ranges. The rows of tables have an owner too. */
    private static final class Cluster implements ReadBarrier {
        private final Environment environment;
        private final Tables direct;
        private final Tables fenced;
        private final List<TestOwner> peers = new ArrayList<>();
        private final TestOwner catalog = new TestOwner(TableCatalog.all());
        private Runnable resolving = () -> {};

        Cluster(Environment environment) {
            this.environment = environment;
            Store store = TestStores.open(new MemoryDisk(environment.clock()), environment);
            var operations = new Operations(store, environment);
            direct = new Tables(store, operations, ReadBarrier.NONE, environment);
            for (int i = 0; i < RANGES; i++) {
                peers.add(new TestOwner(ItemKeys.segment(1, 0, i, RANGES)));
            }
            fenced = new Tables(store, operations, this, environment);
            var runner =
                    new OperationsRunner(operations, direct.operationTypes(), 1, Failpoints.none());
            runner.start(new Ids(environment).instance(), 1);
            ok(
                    direct,
                    "CreateTable",
                    "{'TableName':'items','BillingMode':'PAY_PER_REQUEST','AttributeDefinitions':[{'AttributeName':'pk','AttributeType':'S'}],'KeySchema':[{'AttributeName':'pk','KeyType':'HASH'}]}");
            while (!ok(direct, "DescribeTable", "{'TableName':'items'}").contains("'ACTIVE'")) {
                environment.clock().sleep(Duration.ofMillis(10));
            }
            assertThat(runner.stop(Duration.ofSeconds(10))).isTrue();
        }

        @Override
        public List<Owner> owners(List<KeyRange> ranges, Deadline deadline) {
            resolving.run();
            var owners = new ArrayList<Owner>();
            for (TestOwner testOwner : everybody()) {
                if (ranges.stream().anyMatch(testOwner.range::intersects)) {
                    owners.add(testOwner.successor == null ? testOwner : testOwner.successor);
                }
            }
            return owners;
        }

        private List<TestOwner> everybody() {
            var all = new ArrayList<>(peers);
            all.add(catalog);
            return all;
        }

        TestOwner of(String pk) {
            return peers.get((int) (ItemKeys.hash(Tuple.of(pk)) * RANGES / ItemKeys.HASHES));
        }

        /** One key in each of the ranges. */
        List<String> keys() {
            var keys = new TreeMap<Integer, String>();
            for (int i = 0; keys.size() < RANGES; i++) {
                keys.putIfAbsent(peers.indexOf(of("k" + i)), "k" + i);
            }
            return List.copyOf(keys.values());
        }

        void put(String pk, String value) {
            ok(
                    direct,
                    "PutItem",
                    "{'TableName':'items','Item':{'pk':{'S':'%s'},'v':{'S':'%s'}}}"
                            .formatted(pk, value));
        }

        void sleep(Duration duration) {
            environment.clock().sleep(duration);
        }

        String get(String pk) {
            return ask("GetItem", "{'TableName':'items','Key':{'pk':{'S':'" + pk + "'}}}");
        }

        String transactGet(List<String> keys) {
            return ask(
                    "TransactGetItems",
                    keys.stream()
                            .map(pk ->
                                    "{'Get':{'TableName':'items','Key':{'pk':{'S':'%s'}}}}"
                                            .formatted(pk))
                            .collect(Collectors.joining(",", "{'TransactItems':[", "]}")));
        }

        /** Status and body of a response with the read barrier. */
        String ask(String operation, String json) {
            ApiResponse apiResponse =
                    fenced.answer(
                            operation, json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
            return apiResponse.status() + " " + TestTables.text(apiResponse);
        }

        private static String ok(Tables tables, String operation, String json) {
            ApiResponse apiResponse =
                    tables.answer(
                            operation, json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
            assertThat(apiResponse.status()).as(TestTables.text(apiResponse)).isEqualTo(200);
            return TestTables.text(apiResponse);
        }

        Duration took(Runnable run) {
            long before = environment.clock().nanos();
            run.run();
            return Duration.ofNanos(environment.clock().nanos() - before);
        }
    }

    private static void play(Consumer<Cluster> test) {
        var world = new SimulatedWorld(SEED);
        world.play(() -> {
            var cluster = new Cluster(world.outside());
            test.accept(cluster);
        });
    }

    private static HedgerowException refused() {
        return HedgerowException.of(Failure.NOT_READY);
    }

    @Test
    void K4_T6_readSeesWritesAcknowledgedBeforeItsLastConfirmation() {
        play(cluster -> {
            cluster.put("a", "old");
            cluster.of("a").asked = () -> cluster.put("a", "new");
            assertThat(cluster.get("a")).contains("new");
            List<String> keys = cluster.keys();
            TestOwner last = cluster.of(keys.get(70));
            last.asked =
                    () -> {
                        cluster.sleep(Duration.ofSeconds(2));
                        cluster.put(keys.get(3), "late");
                    };
            assertThat(cluster.transactGet(keys)).contains("late");
        });
    }

    @Test
    void T6_hundredRangesTakeTheTimeOfOneAndEachOwnerIsAskedOnce() {
        play(cluster -> {
            List<String> keys = cluster.keys();
            keys.forEach(pk -> cluster.put(pk, "v"));
            cluster.everybody()
                    .forEach(testOwner ->
                            testOwner.asked = () -> cluster.sleep(Duration.ofSeconds(1)));
            for (String operation : List.of("transact", "batch", "scan")) {
                cluster.everybody().forEach(testOwner -> testOwner.questions = 0);
                Duration took =
                        cluster.took(
                                () -> assertThat(all(cluster, operation, keys)).startsWith("200"));
                assertThat(took).as(operation).isLessThan(Duration.ofMillis(1_500));
                assertThat(cluster.everybody())
                        .as(operation)
                        .allMatch(testOwner -> testOwner.questions == 1);
            }
            cluster.everybody().forEach(testOwner -> testOwner.questions = 0);
            cluster.get(keys.getFirst());
            assertThat(cluster.peers.stream().mapToInt(testOwner -> testOwner.questions).sum())
                    .isEqualTo(1);
        });
    }

    private static String all(Cluster cluster, String operation, List<String> keys) {
        return switch (operation) {
            case "transact" -> cluster.transactGet(keys);
            case "batch" ->
                    cluster.ask(
                            "BatchGetItem",
                            keys.stream()
                                    .map(pk -> "{'pk':{'S':'" + pk + "'}}")
                                    .collect(
                                            Collectors.joining(
                                                    ",",
                                                    "{'RequestItems':{'items':{'Keys':[",
                                                    "]}}}")));
            default -> cluster.ask("Scan", "{'TableName':'items'}");
        };
    }

    @Test
    void T6_allConfirmationsShareOneDeadlineOfFiveSeconds() {
        Duration limit = ReadExecutor.FENCE_MAX.plus(Duration.ofMillis(100));
        Duration hour = Duration.ofHours(1);
        play(cluster -> {
            TestOwner testOwner = cluster.of("a");
            testOwner.asked = () -> cluster.sleep(hour);
            assertThat(cluster.took(() -> late(cluster))).isLessThan(limit);
            testOwner.asked = () -> {};
            cluster.catalog.asked = () -> cluster.sleep(hour);
            assertThat(cluster.took(() -> late(cluster))).isLessThan(limit);
            cluster.catalog.asked = () -> {};
            cluster.resolving = () -> cluster.sleep(hour);
            assertThat(cluster.took(() -> late(cluster))).isLessThan(limit);
            // three steps of two seconds: each is in time, all together are not
            cluster.resolving = () -> cluster.sleep(Duration.ofSeconds(2));
            testOwner.asked = () -> cluster.sleep(Duration.ofSeconds(2));
            assertThat(cluster.took(() -> late(cluster))).isLessThan(limit);
        });
    }

    private static void late(Cluster cluster) {
        assertThat(cluster.get("a")).startsWith("503").contains("ServiceUnavailableException");
    }

    @Test
    void T6_ownerThatFailsOrDiesMakesAnErrorAtOnceAndNeverAStaleAnswer() {
        play(cluster -> {
            cluster.put("a", "v");
            cluster.of("a").asked =
                    () -> {
                        throw refused();
                    };
            Duration took =
                    cluster.took(() ->
                            assertThat(cluster.get("a"))
                                    .startsWith("500")
                                    .contains("InternalServerError"));
            assertThat(took).isLessThan(Duration.ofSeconds(1));
            assertThat(cluster.ask("Scan", "{'TableName':'items'}")).startsWith("500");
            String other =
                    cluster.keys().stream()
                            .filter(k -> cluster.of(k) != cluster.of("a"))
                            .findFirst()
                            .orElseThrow();
            assertThat(cluster.get(other)).startsWith("200");
        });
    }

    @Test
    void K10_T6_movedRangeIsReadFromItsNewOwner() {
        play(cluster -> {
            cluster.put("a", "old");
            TestOwner testOwner = cluster.of("a");
            var next = new TestOwner(testOwner.range);
            next.asked = () -> cluster.put("a", "new");
            testOwner.says = ReadBarrier.Confirmation.MOVED;
            testOwner.asked = () -> testOwner.successor = next;
            assertThat(cluster.get("a")).startsWith("200").contains("new");
            assertThat(testOwner.questions).isEqualTo(1);
            assertThat(next.questions).isEqualTo(1);
            assertThat(cluster.catalog.questions).isEqualTo(1);
            // two owners that always refer to each other fail at the deadline
            next.says = ReadBarrier.Confirmation.MOVED;
            next.asked = () -> cluster.sleep(Duration.ofMillis(300));
            assertThat(cluster.took(() -> late(cluster)))
                    .isLessThan(ReadExecutor.FENCE_MAX.plus(Duration.ofMillis(400)));
        });
    }

    @Test
    void T6_clientsOwnErrorIsToldWhateverTheOwnersDo() {
        play(cluster -> {
            cluster.everybody()
                    .forEach(testOwner ->
                            testOwner.asked =
                                    () -> {
                                        throw refused();
                                    });
            assertThat(cluster.get("")).startsWith("400").contains("empty string value");
            assertThat(cluster.ask("GetItem", "{'TableName':'items','Key':{'pk':{'N':'1'}}}"))
                    .startsWith("400")
                    .contains("does not match the schema");
            assertThat(cluster.ask("Scan", "{'TableName':'items','Limit':0}")).startsWith("400");
            assertThat(
                            cluster.ask(
                                    "Query",
                                    "{'TableName':'items','KeyConditionExpression':'x = :x','ExpressionAttributeValues':{':x':{'S':'x'}}}"))
                    .startsWith("400");
            assertThat(cluster.get("a")).startsWith("500");
        });
    }

    @Test
    void T6_missingTableIsReportedOnlyAfterTheOwnerHasConfirmedIt() {
        play(cluster -> {
            String scan = "{'TableName':'new'}";
            assertThat(cluster.ask("Scan", scan))
                    .startsWith("400")
                    .contains("ResourceNotFoundException");
            assertThat(cluster.catalog.questions).isEqualTo(1);
            cluster.catalog.asked =
                    () -> {
                        throw refused();
                    };
            assertThat(cluster.ask("Scan", scan)).startsWith("500");
            assertThat(cluster.ask("DescribeTable", scan)).startsWith("500");
            cluster.catalog.asked =
                    () ->
                            Cluster.ok(
                                    cluster.direct,
                                    "CreateTable",
                                    "{'TableName':'new','BillingMode':'PAY_PER_REQUEST','AttributeDefinitions':[{'AttributeName':'pk','AttributeType':'S'}],'KeySchema':[{'AttributeName':'pk','KeyType':'HASH'}]}");
            assertThat(cluster.ask("DescribeTable", scan)).startsWith("200");
        });
    }
}
