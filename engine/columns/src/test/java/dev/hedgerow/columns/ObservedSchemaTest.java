package dev.hedgerow.columns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.graph.DerivedValues;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The relationships of a commit are scanned once, however often its schema is asked for. */
final class ObservedSchemaTest {
    private static final String GROW = "UNWIND range(1, %d) AS i CREATE (:A)-[:R]->(:B)";

    private final Environment environment = Environment.system();
    private final Store store =
            Stores.open(new MemoryDisk(environment.clock()).attach(), environment);
    private final OpenStore open =
            OpenStore.create(store, new GraphVersions(environment.clock(), 64 << 20), "g", "");
    private final DerivedValues derived = new DerivedValues();

    /** A scan passes a checkpoint for each batch that it reads. */
    private final AtomicInteger checkpoints = new AtomicInteger();

    @AfterEach
    void close() {
        store.close();
    }

    private long relationships() {
        checkpoints.set(0);
        var account =
                new ResourceAccount() {
                    @Override
                    public void reserve(long bytes) {}

                    @Override
                    public void release(long bytes) {}

                    @Override
                    public void checkpoint() {
                        checkpoints.incrementAndGet();
                    }
                };
        return ObservedSchema.of(open.graph().id(), open.version("main"), derived, account)
                .connections()
                .getFirst()
                .count();
    }

    @Test
    void secondCallCostsTheSameInALargerGraph() {
        open.run("main", GROW.formatted(500));
        assertThat(relationships()).isEqualTo(500);
        assertThat(relationships()).isEqualTo(500);
        int small = checkpoints.get();

        open.run("main", GROW.formatted(4_500));
        assertThat(relationships()).isEqualTo(5_000);
        assertThat(checkpoints).hasValueGreaterThan(small);
        assertThat(relationships()).isEqualTo(5_000);
        assertThat(checkpoints).hasValue(small);
    }
}
