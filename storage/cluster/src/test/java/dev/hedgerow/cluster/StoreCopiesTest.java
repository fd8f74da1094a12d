package dev.hedgerow.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.cluster.StoreCopies.Kind;
import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.Backups;
import dev.hedgerow.store.Backups.Backup;
import dev.hedgerow.store.ForwardingStore;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The source of a copy. The test sets its time, and decides when a backup ends. */
@Timeout(60)
final class StoreCopiesTest {
    private static final Environment SYSTEM = Environment.system();
    private static final InstanceId OTHER = new Ids(SYSTEM).instance();
    private static final Duration MOMENT = Duration.ofMillis(5);

    private final AtomicLong nanos = new AtomicLong();
    private final CompletableFuture<Boolean> backupSucceeds = new CompletableFuture<>();
    private final List<Duration> holds = new CopyOnWriteArrayList<>();
    private final PeerTransport transport = new DirectTransport();
    @TempDir private Path folder;
    private Store store;

    @BeforeEach
    void start() {
        store = new SlowStore(Stores.open(folder.resolve("store"), SYSTEM));
        var environment = new Environment(new ManualClock(), SYSTEM.threads(), SYSTEM.random());
        new StoreCopies(store, folder.resolve("images"), holds::add, environment).serve(transport);
    }

    @AfterEach
    void stop() {
        backupSucceeds.complete(true);
        var _ = request(Kind.END);
        until(this::hasNoCopy);
        store.close();
    }

    private byte[] request(Kind kind) {
        return transport.request(
                OTHER,
                StoreCopies.SERVICE,
                Json.write(new StoreCopies.Request(kind, "", 0)),
                Duration.ZERO);
    }

    private boolean hasNoCopy() {
        return DurableFiles.names(folder.resolve("images")).isEmpty();
    }

    private static void until(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            SYSTEM.clock().sleep(MOMENT);
        }
    }

    @Test
    void copyIsABackup() {
        backupSucceeds.complete(true);

        StoreCopies.fetch(transport, OTHER, folder.resolve("copy"), SYSTEM.clock());

        assertThat(Backups.verify(folder.resolve("copy")).files()).isNotEmpty();
    }

    @Test
    void backupCanTakeHoursWhileTheLogsAreHeld() {
        var _ = request(Kind.BEGIN);
        for (int minute = 0; minute < 120; minute++) {
            nanos.addAndGet(Duration.ofMinutes(1).toNanos());
            assertThat(request(Kind.CONTENT)).isEmpty();
        }
        backupSucceeds.complete(true);

        until(() -> request(Kind.CONTENT).length > 0);
        assertThat(holds.getLast()).isGreaterThan(Duration.ofHours(4));
    }

    @Test
    void unusedCopyIsDeleted() {
        backupSucceeds.complete(true);
        var _ = request(Kind.BEGIN);
        until(() -> request(Kind.CONTENT).length > 0);
        assertThat(hasNoCopy()).isFalse();

        nanos.addAndGet(StoreCopies.IDLE_MAX.plusSeconds(1).toNanos());

        until(this::hasNoCopy);
        assertThatThrownBy(() -> request(Kind.CONTENT))
                .hasMessageContaining("was downloading is no longer available");
    }

    /** DISK_FULL would make the other server blame its own disk. */
    @Test
    void failureOfTheSourceLetsTheOtherMemberAskElsewhere() {
        backupSucceeds.complete(false);

        assertThatThrownBy(() ->
                        StoreCopies.fetch(transport, OTHER, folder.resolve("copy"), SYSTEM.clock()))
                .hasMessageContaining("no room")
                .isInstanceOfSatisfying(
                        HedgerowException.class,
                        e -> assertThat(e.failure()).isEqualTo(Failure.UNAVAILABLE));
    }

    @Test
    void unreadableFileOfTheSourceLetsTheOtherMemberAskElsewhere() {
        backupSucceeds.complete(true);
        var _ = request(Kind.BEGIN);
        until(() -> request(Kind.CONTENT).length > 0);
        byte[] read = Json.write(new StoreCopies.Request(Kind.READ, "lost.sst", 0));

        assertThatThrownBy(() -> transport.request(OTHER, StoreCopies.SERVICE, read, Duration.ZERO))
                .isInstanceOfSatisfying(
                        HedgerowException.class,
                        e -> assertThat(e.failure()).isEqualTo(Failure.UNAVAILABLE));
    }

    private final class SlowStore extends ForwardingStore {
        SlowStore(Store store) {
            super(store);
        }

        @Override
        public Backup backup(Path target) {
            Backup backup = super.backup(target);
            if (!backupSucceeds.join()) {
                throw HedgerowException.of(Failure.DISK_FULL, "There is no room");
            }
            return backup;
        }
    }

    private static final class DirectTransport implements PeerTransport {
        private final Map<String, Handler> handlers = new ConcurrentHashMap<>();

        @Override
        public void serve(String service, Handler handler) {
            handlers.put(service, handler);
        }

        @Override
        public byte[] request(InstanceId member, String service, byte[] request, Duration timeout) {
            return Objects.requireNonNull(handlers.get(service)).answer(member, request);
        }
    }

    private final class ManualClock implements Clock {
        @Override
        public Instant instant() {
            return SYSTEM.clock().instant();
        }

        @Override
        public long nanos() {
            return nanos.get();
        }

        @Override
        public void sleep(Duration duration) {
            SYSTEM.clock().sleep(MOMENT);
        }

        @Override
        public boolean await(Lock lock, Condition condition, Duration max) {
            return SYSTEM.clock().await(lock, condition, MOMENT);
        }
    }
}
