package dev.hedgerow.cells;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.ForwardingStore;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.testsupport.TestStores;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Cells with real stores in memory, on a network that a test can disturb. */
final class TestCells implements AutoCloseable, CellNetwork {
    static final Cell.Load EMPTY = new Cell.Load(0, 1L << 40, 1L << 40, 0);
    private static final Placements.Limits LIMITS = new Placements.Limits(1_000_000, 1_000_000, 2);
    private static final Subspace CATALOG = new Subspace(100, "catalog");
    private volatile Duration shift = Duration.ZERO;
    private final Environment system = Environment.system();
    final Ids ids = new Ids(system);
    final List<Store> stores = new ArrayList<>();
    final List<Cells> servers = new ArrayList<>();

    /** Gets the method before a request arrives, and with " answer" before its answer does. */
    volatile Consumer<String> wire = _ -> {};

    TestCells(int count) {
        open(store());
        for (int i = 1; i < count; i++) {
            Store store = store();
            Membership.join(store, this, invite("cell" + i), ids.instance());
            open(store);
        }
    }

    Store store() {
        stores.add(
                new ForwardingStore(TestStores.open(new MemoryDisk(system.clock()), system)) {
                    @Override
                    public Instant time() {
                        return super.time().plus(shift);
                    }
                });
        return stores.getLast();
    }

    String invite(String name) {
        return registry(tx ->
                control()
                        .membership()
                        .invite(tx, control().registry().create(tx, name, "standard")));
    }

    private void open(Store store) {
        servers.add(Cells.open(store, this, LIMITS, system));
        beat(servers.size() - 1, EMPTY);
    }

    void restart(int cell) {
        servers.set(cell, Cells.open(stores.get(cell), this, LIMITS, system));
    }

    void beat(int cell, Cell.Load load) {
        servers.get(cell)
                .membership()
                .beat(
                        Optional.of(
                                new Cell.Report(
                                        List.of(
                                                new Cell.Member(
                                                        "in" + cell,
                                                        "url" + cell,
                                                        "zone",
                                                        List.of())),
                                        "",
                                        load)));
    }

    void pass(Duration time) {
        shift = shift.plus(time);
    }

    Cells control() {
        return servers.getFirst();
    }

    <T> T registry(Function<Transaction, T> work) {
        return stores.getFirst().transact(work);
    }

    @Override
    public byte[] send(
            Topology.Peer peer,
            Cell.Member member,
            String method,
            byte[] request,
            Duration timeout) {
        wire.accept(method);
        byte[] answer =
                servers.get(peer.number()).link().receive(peer.ticket(), method, () -> request);
        wire.accept(method + " answer");
        return answer;
    }

    Intent creation(String name) {
        return Intent.create(ids.graph(), "default", "anna", name, Requirements.NONE);
    }

    static Intent change(Intent of, String name, Placement.State state) {
        return new Intent(of.graph(), of.tenant(), of.actor(), name, state, Optional.empty());
    }

    /** Changes the catalog of a cell. */
    Intent apply(int cell, Intent intent) {
        try (var change = servers.get(cell).catalog().begin()) {
            return stores.get(cell)
                    .transact(tx -> {
                        change.record(tx, intent);
                        tx.put(CATALOG.key(intent.graph().value()), Tuple.of(intent.name()));
                        return intent;
                    });
        }
    }

    Optional<String> nameIn(int cell, GraphId graph) {
        return stores.get(cell)
                .transact(tx ->
                        tx.get(CATALOG.key(graph.value())).map(entry -> entry.tuple().string(0)));
    }

    List<Long> slots() {
        return registry(control().registry()::statuses).stream().map(CellStatus::graphs).toList();
    }

    static String refused(Failure failure, ThrowingCallable call) {
        HedgerowException thrown = catchThrowableOfType(HedgerowException.class, call);
        assertThat(thrown).isNotNull();
        assertThat(thrown.failure()).as(thrown.getMessage()).isEqualTo(failure);
        return String.valueOf(thrown.getMessage());
    }

    @Override
    public void close() {
        stores.forEach(Store::close);
    }
}
