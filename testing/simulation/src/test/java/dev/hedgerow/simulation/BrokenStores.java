package dev.hedgerow.simulation;

import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import dev.hedgerow.store.Tuple;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Stores that lack one protection, to test the checkers. */
final class BrokenStores {
    private BrokenStores() {}

    /** Reads are not validated at commit. */
    static Store withoutValidation(Store store) {
        return transacting(
                store,
                (options, function) ->
                        store.transact(options, tx -> function.apply(unchecked(tx))));
    }

    /** A repeated transaction is executed again. */
    static Store withoutTokens(Store store) {
        return transacting(
                store,
                (options, function) ->
                        store.transact(
                                new TransactionOptions(
                                        options.timeout(),
                                        options.attempts(),
                                        Optional.empty(),
                                        options.areReadsChecked(),
                                        options.submitter()),
                                function));
    }

    /** Protections of old timestamps are not stored. */
    static Store withoutProtections(Store store) {
        return transacting(
                store,
                (options, function) ->
                        store.transact(options, tx -> function.apply(unprotecting(tx))));
    }

    /** A write does not depend on what its statement read. */
    static Store withoutStatementReads(Store store) {
        return transacting(
                store,
                (options, function) ->
                        store.transact(options, tx -> function.apply(withoutStatementReads(tx))));
    }

    private static Transaction withoutStatementReads(Transaction tx) {
        return proxy(
                Transaction.class,
                (_, method, arguments) ->
                        switch (method.getName()) {
                            case "addReadConflict" -> null;
                            case "snapshot" -> withoutLog(tx.snapshot());
                            default -> call(tx, method, arguments);
                        });
    }

    /** Shows no commit in the logs of graphs, in which a write looks for changes of its reads. */
    private static Reader withoutLog(Reader reader) {
        return proxy(
                Reader.class,
                (_, method, arguments) -> {
                    boolean log =
                            arguments != null
                                    && arguments[0] instanceof KeyRange range
                                    && range.from().tuple().size() > 2
                                    && "l".equals(range.from().tuple().get(2));
                    return log ? List.of() : call(reader, method, arguments);
                });
    }

    private static Transaction unprotecting(Transaction tx) {
        return proxy(
                Transaction.class,
                (_, method, arguments) ->
                        method.getName().equals("protect") ? null : call(tx, method, arguments));
    }

    /** Index keys of placements are written in a later transaction. */
    static Store withoutIndexes(Store store) {
        return transacting(
                store,
                (options, function) -> {
                    var later = new LinkedHashMap<Key, Object>();
                    var outcome =
                            store.transact(options, tx -> function.apply(postponing(tx, later)));
                    store.transact(tx -> {
                        later.forEach((key, value) -> tx.put(key, (Tuple) value));
                        return true;
                    });
                    return outcome;
                });
    }

    private static Transaction postponing(Transaction tx, Map<Key, Object> later) {
        return proxy(
                Transaction.class,
                (_, method, arguments) -> {
                    boolean postponed =
                            method.getName().equals("put")
                                    && arguments[1] instanceof Tuple
                                    && ((Key) arguments[0]).tuple().string(0).equals("cell-graph");
                    return postponed
                            ? later.put((Key) arguments[0], arguments[1])
                            : call(tx, method, arguments);
                });
    }

    /** Each read of a snapshot has its own timestamp. */
    static Store withoutSnapshots(Store store) {
        return proxy(
                Store.class,
                (_, method, arguments) -> {
                    boolean plain = method.getName().equals("snapshot") && arguments == null;
                    return plain ? moving(store) : call(store, method, arguments);
                });
    }

    private interface Transact {
        Store.Outcome<Object> run(
                TransactionOptions options, Function<Transaction, Object> function);
    }

    @SuppressWarnings("unchecked")
    private static Store transacting(Store store, Transact transact) {
        return proxy(
                Store.class,
                (_, method, arguments) -> {
                    if (!method.getName().equals("transact")) {
                        return call(store, method, arguments);
                    }
                    var function = (Function<Transaction, Object>) arguments[arguments.length - 1];
                    return arguments.length == 2
                            ? transact.run((TransactionOptions) arguments[0], function)
                            : transact.run(TransactionOptions.DEFAULT, function)
                                    .committed()
                                    .value();
                });
    }

    private static Transaction unchecked(Transaction tx) {
        return proxy(
                Transaction.class,
                (_, method, arguments) -> {
                    boolean reads =
                            method.getName().equals("get") || method.getName().equals("scan");
                    return reads
                            ? call(tx.snapshot(), method, arguments)
                            : call(tx, method, arguments);
                });
    }

    private static Store.Snapshot moving(Store store) {
        var first = store.snapshot();
        return proxy(
                Store.Snapshot.class,
                (_, method, arguments) -> {
                    if (method.getDeclaringClass() != Reader.class
                            || method.getName().equals("stamp")) {
                        return call(first, method, arguments);
                    }
                    try (var now = store.snapshot()) {
                        return call(now, method, arguments);
                    }
                });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
