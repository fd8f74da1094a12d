package dev.hedgerow.kernel;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An account whose checkpoints also run a check, which can end the work with an exception. */
public record StoppableAccount(ResourceAccount account, Runnable check) implements ResourceAccount {
    @Override
    public void reserve(long bytes) {
        account.reserve(bytes);
    }

    @Override
    public void release(long bytes) {
        account.release(bytes);
    }

    @Override
    public String owner() {
        return account.owner();
    }

    @Override
    public String advice(long needed, long limit) {
        return account.advice(needed, limit);
    }

    @Override
    public void pause() {
        account.pause();
    }

    @Override
    public void releaseCpu() {
        account.releaseCpu();
    }

    @Override
    public void checkpoint() {
        check.run();
        account.checkpoint();
        // The checkpoint can have waited long for a CPU slot.
        check.run();
    }

    @Override
    public <T extends @Nullable Object> T offCpu(Supplier<T> work) {
        return account.offCpu(work);
    }
}
