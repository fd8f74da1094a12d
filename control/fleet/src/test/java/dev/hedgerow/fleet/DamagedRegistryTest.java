package dev.hedgerow.fleet;

import static dev.hedgerow.fleet.Refusals.refused;

import dev.hedgerow.harness.AlsoReplicated;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** F11: a registry that cannot be read is never taken for an empty one. */
@AlsoReplicated
final class DamagedRegistryTest {
    private TestFleet testFleet;
    private Instance server;
    private VolumeId volume;

    @BeforeEach
    void open() {
        testFleet = new TestFleet();
        server = testFleet.join();
        volume = TestFleet.volumeOf(server.id());
    }

    @AfterEach
    void close() {
        Invariants.check(testFleet.store);
        testFleet.close();
    }

    @Test
    void F11_registryThatCannotBeReadIsAnError() {
        var broken = new Fleet(failing(testFleet.store), testFleet.environment);

        refused(Failure.UNAVAILABLE, () -> broken.volume(volume));
        refused(Failure.UNAVAILABLE, () -> broken.volumesOf(server.id()));
    }

    /** A store whose transactions cannot read. */
    private static Store failing(Store store) {
        return proxy(
                Store.class,
                store,
                (name, arguments) -> {
                    if (name.equals("transact") && arguments.length == 1) {
                        @SuppressWarnings("unchecked")
                        var function = (Function<Transaction, Object>) arguments[0];
                        return Optional.of(store.transact(tx -> function.apply(unreadable(tx))));
                    }
                    return Optional.empty();
                });
    }

    private static Transaction unreadable(Transaction tx) {
        return proxy(
                Transaction.class,
                tx,
                (name, _) -> {
                    if (List.of("get", "scan", "snapshot", "stream").contains(name)) {
                        throw HedgerowException.of(Failure.UNAVAILABLE);
                    }
                    return Optional.empty();
                });
    }

    private interface Interception {
        Optional<Object> call(String name, Object[] arguments);
    }

    private static <T> T proxy(Class<T> type, T target, Interception interception) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (_, method, arguments) -> {
                            Optional<Object> answer =
                                    interception.call(method.getName(), arguments);
                            if (answer.isPresent()) {
                                return answer.get();
                            }
                            try {
                                return method.invoke(target, arguments);
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        }));
    }
}
