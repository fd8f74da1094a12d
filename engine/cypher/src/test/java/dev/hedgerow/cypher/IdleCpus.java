package dev.hedgerow.cypher;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.ResourceAccount;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** An account that starts helpers at once, up to some number at a time. */
public final class IdleCpus implements ResourceAccount {
    private final AtomicInteger idle;
    private final AtomicInteger started = new AtomicInteger();

    public IdleCpus(int idle) {
        this.idle = new AtomicInteger(idle);
    }

    public int started() {
        return started.get();
    }

    /** The CPUs that no helper has now. */
    public int idle() {
        return idle.get();
    }

    @Override
    public void reserve(long bytes) {}

    @Override
    public void release(long bytes) {}

    @Override
    public boolean fork(Consumer<ResourceAccount> helper) {
        if (idle.get() == 0) {
            return false;
        }
        idle.decrementAndGet();
        started.incrementAndGet();
        var _ =
                Environment.system()
                        .threads()
                        .start(
                                "helper",
                                () -> {
                                    helper.accept(ResourceAccount.UNLIMITED);
                                    idle.incrementAndGet();
                                });
        return true;
    }
}
