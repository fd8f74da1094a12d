package dev.hedgerow.imports.column;

import dev.hedgerow.kernel.ResourceAccount;
import java.util.function.Supplier;

/**
 * The account of the running import. It is a scoped value, like PostgreSQL's current memory
 * context, because nearly every class of this module creates hash sets that grow with the files.
 */
public final class ImportResources {
    private static final ScopedValue<ResourceAccount> CURRENT = ScopedValue.newInstance();

    private ImportResources() {}

    /** Charges the work to the account. What it has not released is the caller's to release. */
    public static <T> T charged(ResourceAccount account, Supplier<T> work) {
        return ScopedValue.where(CURRENT, account).call(work::get);
    }

    /**
     * Outside {@link #charged}, as in the command line, each call gives a new account of a quarter
     * of the heap.
     */
    public static ResourceAccount account() {
        return CURRENT.isBound()
                ? CURRENT.get()
                : ResourceAccount.upTo(Runtime.getRuntime().maxMemory() / 4);
    }
}
