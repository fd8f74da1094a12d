package dev.hedgerow.columns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cypher.GraphWriter;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Stores;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ManyChangesTest {
    private static final int RUNS = 5;

    /** Processor time, which does not depend on other processes. */
    private static long nanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private static long create(GraphVersion version, Environment environment, int nodes) {
        long best = Long.MAX_VALUE;
        for (int run = 0; run < RUNS; run++) {
            var writable = new WritableVersion(version, environment);
            GraphWriter writer = writable.data().writer().orElseThrow();
            for (long i = 0; i < nodes; i++) {
                var _ = writer.createNode(Set.of("Item"), Map.of("id", i));
            }
            long begun = nanos();
            assertThat(writable.data().nodes(_ -> true).scan().next(new long[1])).isEqualTo(1);
            best = Math.min(best, nanos() - begun);
        }
        return best;
    }

    @Test
    void timeToApplyManyNewNodesGrowsWithTheirNumber() {
        Environment environment = Environment.system();
        try (var store = Stores.open(new MemoryDisk(environment.clock()).attach(), environment)) {
            var graph =
                    new Graphs(store, environment)
                            .create(
                                    new CreateGraph(
                                            "default",
                                            "items",
                                            "node Item { id: I64 @key }",
                                            "items.pg",
                                            "ann"));
            GraphVersion version =
                    new GraphVersions(environment.clock(), 64 << 20)
                            .get(
                                    graph,
                                    ViewAddress.MAIN,
                                    environment.clock().deadline(Duration.ofMinutes(1)));
            long few = create(version, environment, 10_000);
            long many = create(version, environment, 80_000);
            System.out.printf("%,d and %,d microseconds%n", few / 1_000, many / 1_000);
            assertThat(many).isLessThan(20 * few);
        }
    }

    /**
     * Applying the pending changes for each seek would copy a chunk and rebase the index each time.
     */
    @Test
    void seeksByValueFindNewNodesWithoutApplyingThem() {
        Environment environment = Environment.system();
        try (var store = Stores.open(new MemoryDisk(environment.clock()).attach(), environment)) {
            String schema = "node Item { mail: String @unique }";
            var graph =
                    new Graphs(store, environment)
                            .create(new CreateGraph("default", "items", schema, "items.pg", "ann"));
            GraphVersion version =
                    new GraphVersions(environment.clock(), 64 << 20)
                            .get(
                                    graph,
                                    ViewAddress.MAIN,
                                    environment.clock().deadline(Duration.ofMinutes(1)));
            var writable = new WritableVersion(version, environment);
            GraphWriter writer = writable.data().writer().orElseThrow();
            var items = writable.data().nodes(_ -> true);
            var found = new long[2];
            for (int i = 0; i < 2_000; i++) {
                String mail = "m" + i % 1_000;
                int count =
                        items.seek(
                                        Map.of("mail", ValueRange.point(mail)),
                                        ResourceAccount.UNLIMITED)
                                .next(found);
                assertThat(count).isEqualTo(i / 1_000);
                if (count == 0) {
                    var _ = writer.createNode(Set.of("Item"), Map.of("mail", mail));
                }
            }

            // the size is that of the tables
            assertThat(items.size()).isZero();
            assertThat(writable.finish().rows()).hasSize(1_000);
        }
    }
}
