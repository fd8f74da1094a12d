package dev.hedgerow.imports.column;

import dev.hedgerow.kernel.HeapBudget;
import dev.hedgerow.kernel.ResourceAccount;

/**
 * The account of the running import. Nearly every class of this module creates hash sets that grow
 * with the files.
 */
public final class ImportResources {
    private ImportResources() {}

    /** Without a current account, each call gives a new one of a quarter of the heap. */
    public static ResourceAccount account() {
        ResourceAccount current = ResourceAccount.current();
        return current.equals(ResourceAccount.UNLIMITED)
                ? ResourceAccount.upTo(HeapBudget.WORKING.bytes())
                : current;
    }
}
