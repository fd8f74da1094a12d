package dev.hedgerow.store.commit;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Stores;
import dev.hedgerow.store.Subspace;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;

final class ReadYourWritesScanTest {
    private static final Subspace SPACE = new Subspace(100, "test");
    private static final int WRITES = 50_000;

    private static long allocated() {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        return threads.getThreadAllocatedBytes(Thread.currentThread().threadId());
    }

    /**
     * The cost is measured in allocated bytes, which do not depend on other load on the machine.
     */
    @Test
    void scanCostsWhatItReturnsAndNotWhatTheTransactionHasWritten() {
        try (var store =
                Stores.open(
                        new MemoryDisk(Environment.system().clock()).attach(),
                        Environment.system())) {
            store.transact(tx -> {
                for (int i = 0; i < WRITES; i++) {
                    tx.put(SPACE.key(i), new byte[0]);
                }
                tx.scan(KeyRange.all(SPACE), 1, Reader.Direction.ASCENDING);
                tx.scan(KeyRange.all(SPACE), 1, Reader.Direction.DESCENDING);
                long before = allocated();
                tx.scan(KeyRange.all(SPACE), 1, Reader.Direction.ASCENDING);
                tx.scan(KeyRange.all(SPACE), 1, Reader.Direction.DESCENDING);
                assertThat(allocated() - before).isLessThan(WRITES);
                return true;
            });
        }
    }
}
