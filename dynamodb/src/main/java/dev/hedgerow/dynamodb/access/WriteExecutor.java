package dev.hedgerow.dynamodb.access;

import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Executes the writes of all requests, each as one transaction of the store. */
public final class WriteExecutor {
    private final Store store;
    private final TableResolver.TableSources tableSources;

    public WriteExecutor(Store store, TableResolver.TableSources tableSources) {
        this.store = store;
        this.tableSources = tableSources;
    }

    /** Runs the function in a transaction. It can run several times. */
    public <T> T transact(BiFunction<Transaction, TableResolver, T> function) {
        return transact(TransactionOptions.DEFAULT, function);
    }

    /**
     * The same for changes of items, which depend on nothing but checked reads; see {@link
     * TransactionOptions#withCheckedReads}.
     */
    public <T> T changeItems(BiFunction<Transaction, TableResolver, T> function) {
        return transact(TransactionOptions.DEFAULT.withCheckedReads(), function);
    }

    private <T> T transact(
            TransactionOptions options, BiFunction<Transaction, TableResolver, T> function) {
        return store.transact(
                        options, tx -> function.apply(tx, new TableResolver(tableSources, tx)))
                .committed()
                .value();
    }

    /**
     * Runs the transaction once and does not wait for its outcome; see {@link Store#transactAsync}.
     */
    public <T> void begin(
            BiFunction<Transaction, TableResolver, T> function,
            Consumer<Store.AsyncOutcome<T>> callback) {
        store.transactAsync(
                tx -> function.apply(tx, new TableResolver(tableSources, tx)), callback);
    }
}
