package dev.hedgerow.fleet;

import static dev.hedgerow.fleet.Refusals.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.fleet.registry.Keys;
import dev.hedgerow.harness.AlsoReplicated;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** F11: a registry that cannot be read is never taken for an empty one. */
@AlsoReplicated
final class DamagedRegistryTest {
    private TestFleet testFleet;
    private Instance node;
    private VolumeId volume;

    @BeforeEach
    void open(@TempDir Path root) {
        testFleet = new TestFleet(root);
        node = testFleet.join();
        volume = testFleet.attached(TestFleet.SMALL, node);
    }

    @AfterEach
    void close() {
        Invariants.check(testFleet.store);
        testFleet.close();
    }

    @Test
    void F11_registryThatCannotBeReadIsAnError() {
        AllocateRequest request = testFleet.request(TestFleet.SMALL);
        testFleet.fleet.allocate(request);
        var broken =
                new Fleet(
                        failing(testFleet.store),
                        testFleet.environment,
                        List.of(TestFleet.SMALL),
                        testFleet.volumes);

        refused(Failure.UNAVAILABLE, () -> broken.locate(request.graph()));
        refused(Failure.UNAVAILABLE, () -> broken.locate(testFleet.ids.graph()));
        refused(Failure.UNAVAILABLE, () -> broken.graphsOn(volume, Page.Request.FIRST));
        refused(Failure.UNAVAILABLE, () -> broken.volumesOf(node.id()));
        refused(Failure.UNAVAILABLE, () -> broken.allocate(testFleet.request(TestFleet.SMALL)));
        refused(Failure.UNAVAILABLE, () -> broken.explain(testFleet.request(TestFleet.SMALL)));
    }

    @Test
    void F11_damagedRegistryIsAnError() {
        AllocateRequest request = testFleet.request(TestFleet.SMALL);
        testFleet.fleet.allocate(request);
        AllocateRequest other = testFleet.request(TestFleet.SMALL);
        var before = testFleet.store.transact(tx -> tx.get(Keys.placement(request.graph()))).get();
        testFleet.store.transact(tx -> {
            tx.put(Keys.placement(request.graph()), new byte[] {1, 2, 3});
            tx.put(Keys.placement(other.graph()), Tuple.record(List.of("active")));
            return true;
        });

        assertThat(refused(Failure.CORRUPT, () -> testFleet.fleet.locate(request.graph())))
                .contains(request.graph().value());
        refused(Failure.CORRUPT, () -> testFleet.fleet.locate(other.graph()));
        refused(Failure.CORRUPT, () -> testFleet.fleet.allocate(request));
        testFleet.store.transact(tx -> {
            tx.delete(Keys.placement(other.graph()));
            tx.put(Keys.placement(request.graph()), before.value());
            return true;
        });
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
