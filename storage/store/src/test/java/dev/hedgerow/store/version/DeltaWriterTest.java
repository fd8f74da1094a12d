package dev.hedgerow.store.version;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.disk.Batch;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.BulkLoad;
import dev.hedgerow.store.EntryBatch;
import dev.hedgerow.store.EveryStore;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreKind;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.load.BulkLoadRegistry;
import dev.hedgerow.store.load.LoadRecord;
import dev.hedgerow.store.log.EntryLog;
import dev.hedgerow.store.log.StorageFormat;
import dev.hedgerow.store.storage.RocksStorage;
import java.io.ByteArrayOutputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DeltaWriterTest {
    private static final Subspace SPACE = new Subspace(100, "test");
    private static final StoreOptions FORGETFUL =
            StoreOptions.DEFAULT.withRetention(Duration.ZERO).withPace(Duration.ofDays(9));

    private final Random random = new Random(Seeds.next());
    private final byte[] vector = bytes(4_096);

    private byte[] bytes(int length) {
        var bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    /** Small values of any length around a large one. */
    private byte[] row() {
        var row = new ByteArrayOutputStream();
        row.writeBytes(bytes(random.nextInt(20)));
        row.writeBytes(vector);
        row.writeBytes(bytes(random.nextInt(20)));
        return row.toByteArray();
    }

    private byte[] anyValue() {
        return switch (random.nextInt(14)) {
            case 0 -> StorageFormat.DELETED;
            case 1 -> StorageFormat.value(bytes(30));
            case 2 -> StorageFormat.value(bytes(2_000));
            case 3 -> StorageFormat.value(new byte[1_024 + random.nextInt(3_000)]);
            case 4 -> StorageFormat.value(Arrays.copyOfRange(vector, random.nextInt(900), 4_000));
            case 5, 6, 7 -> StorageFormat.loaded(row());
            default -> StorageFormat.value(row());
        };
    }

    /** Versions arrive in and out of order, and any of them is rewritten or removed. */
    @EveryStore
    void everyVersionKeepsItsValue(StoreKind kind) {
        var model = new TreeMap<byte[], byte[]>(Arrays::compareUnsigned);
        var loads = new BulkLoadRegistry();
        int deltas = 0;
        try (var place = kind.place();
                var storage = place.storage()) {
            var writer = new DeltaWriter(storage, loads);
            var beforeAllVersions = new Batch();
            beforeAllVersions.put(StorageFormat.PROBE, new byte[0]);
            writer.append(beforeAllVersions);
            for (int step = 0; step < Scale.of(4_000); step++) {
                var batch = new Batch();
                int action = model.size() < 10 ? 9 : random.nextInt(model.size() > 60 ? 3 : 10);
                for (int i = random.nextInt(5); i >= 0; i--) {
                    byte[] key = action < 2 ? known(model) : fresh(model, step, loads);
                    if (action == 0 || (action == 1 && random.nextInt(3) == 0)) {
                        batch.delete(key);
                        model.remove(key);
                    } else {
                        model.put(key, anyValue());
                        batch.put(key, model.get(key));
                    }
                }
                switch (action) {
                    case 0 -> writer.collect(batch);
                    case 1, 2 -> writer.edit(batch, _ -> {});
                    default -> writer.append(batch);
                }
                deltas += assertEqual(storage, model);
            }
        }
        assertThat(deltas).isGreaterThan(Scale.of(4_000));
    }

    /** A graph that returns to a cell is written into the range that its departure has deleted. */
    @Test
    void editsOfADeletedRangeDoNotStepOverItsDeletionMarkers(@TempDir Path folder) {
        var stamp = new CommitTimestamp(1_000);
        try (var storage = new RocksStorage(folder, 256 << 20)) {
            var markers = new Batch();
            for (int i = 0; i < 100_000; i++) {
                markers.delete(StorageFormat.versioned(SPACE.key(i), stamp));
            }
            storage.write(markers);
            var loads = new BulkLoadRegistry();
            byte[] value = StorageFormat.value(bytes(10));
            List<byte[]> edits =
                    Stream.of(new VersionEdit.Erase(stamp), new VersionEdit.Insert(stamp, value))
                            .map(VersionEdit::encode)
                            .toList();
            ThreadMXBean threads = ManagementFactory.getThreadMXBean();
            long begin = threads.getCurrentThreadCpuTime();
            new DeltaWriter(storage, loads)
                    .edit(
                            new Batch(),
                            batch -> {
                                for (int i = 0; i < 1_000; i++) {
                                    VersionEdit.apply(
                                            new EntryLog.Versioned(
                                                    SPACE.key(i), stamp, VersionEdit.stored(edits)),
                                            storage,
                                            loads,
                                            batch);
                                }
                            });
            // unbounded cursors take 200 million steps, which is tens of seconds
            assertThat(Duration.ofNanos(threads.getCurrentThreadCpuTime() - begin))
                    .isLessThan(Duration.ofSeconds(2));
            assertThat(storage.read(StorageFormat.versioned(SPACE.key(999), stamp)))
                    .contains(value);
        }
    }

    /**
     * The shared cursor gives up before the versions of such a key, and must not take it for new.
     */
    @Test
    void appendsAmongDeletionMarkersFindTheirBasesAndStayShort(@TempDir Path folder) {
        try (var storage = new RocksStorage(folder, 256 << 20)) {
            var writer = new DeltaWriter(storage, new BulkLoadRegistry());
            var batch = new Batch();
            batch.put(
                    StorageFormat.versioned(SPACE.key(0), new CommitTimestamp(1)),
                    StorageFormat.value(row()));
            for (int i = 0; i < 100_000; i++) {
                batch.delete(
                        StorageFormat.versioned(
                                SPACE.key(i / 100), new CommitTimestamp(2 + i % 100)));
            }
            writer.append(batch);
            var next = new Batch();
            for (int i = 0; i < 1_000; i++) {
                next.put(
                        StorageFormat.versioned(SPACE.key(i), new CommitTimestamp(200)),
                        StorageFormat.value(row()));
            }
            ThreadMXBean threads = ManagementFactory.getThreadMXBean();
            long begin = threads.getCurrentThreadCpuTime();
            writer.append(next);
            assertThat(Duration.ofNanos(threads.getCurrentThreadCpuTime() - begin))
                    .isLessThan(Duration.ofSeconds(2));
            assertThat(storage.read(next.writes().getFirst().key()).orElseThrow())
                    .hasSizeLessThan(200);
        }
    }

    private byte[] known(NavigableMap<byte[], byte[]> model) {
        return List.copyOf(model.keySet()).get(random.nextInt(model.size()));
    }

    private byte[] fresh(Map<byte[], byte[]> model, int step, BulkLoadRegistry loads) {
        int late = random.nextInt(6) == 0 ? random.nextInt(300) : 0;
        var stamp = new CommitTimestamp(1_000 + 20L * step + random.nextInt(20) - late);
        byte[] key = StorageFormat.versioned(SPACE.key(random.nextInt(3)), stamp);
        if (random.nextBoolean()) {
            loads.apply(
                    List.of(new LoadRecord(stamp, Optional.of(stamp), List.of(KeyRange.ALL), "")));
        }
        return model.containsKey(key) ? fresh(model, step, loads) : key;
    }

    /** Returns the number of deltas. */
    private static int assertEqual(Storage storage, NavigableMap<byte[], byte[]> model) {
        int deltas = 0;
        try (var at = storage.cursor()) {
            at.seek(model.firstKey());
            for (var version : model.entrySet()) {
                deltas += StorageFormat.isDelta(at.valueHead()) ? 1 : 0;
                assertThat(at.key()).isEqualTo(version.getKey());
                assertThat(Arrays.mismatch(Delta.resolve(at), version.getValue())).isEqualTo(-1);
                at.next();
            }
            assertThat(at.valid()).isFalse();
        }
        return deltas;
    }

    @EveryStore
    void updatesShareALargeValueAndEveryReaderSeesItWhole(StoreKind kind) {
        var keys = KeyRange.all(SPACE);
        var written = new ArrayList<byte[]>();
        try (var place = kind.place()) {
            try (Store store = place.open(FORGETFUL)) {
                for (int i = 0; i < 11; i++) {
                    byte[] row = row();
                    written.addFirst(row);
                    store.transact(tx -> {
                        List.of(1, 2).forEach(key -> tx.put(SPACE.key(key), row));
                        return true;
                    });
                }
                Store.Usage usage = store.versions().usage(keys);
                assertThat(usage.state()).isBetween(2 * 4_096L, 2 * 4_200L);
                assertThat(usage.history()).isLessThan(2 * 10 * 120);
                assertThat(
                                store.versions()
                                        .scan(KeyRange.single(SPACE.key(2)), CommitTimestamp.MAX))
                        .map(version -> version.value().orElseThrow())
                        .containsExactlyElementsOf(written);
            }
            try (Store store = place.open(FORGETFUL)) {
                assertReads(store, written.getFirst());
                assertThat(store.collect()).isGreaterThanOrEqualTo(20);
                assertReads(store, written.getFirst());
                assertThat(store.versions().usage(keys).history()).isZero();
            }
        }
    }

    @EveryStore
    void loadsShareALargeValueOnceTheyArePublished(StoreKind kind) {
        var keys = KeyRange.all(SPACE);
        byte[] visible = {};
        try (var place = kind.place();
                Store store = place.open(FORGETFUL)) {
            for (int i = 0; i < 11; i++) {
                byte[] row = row();
                try (BulkLoad load = store.bulkLoad(List.of(keys))) {
                    // in a lane, and through the sorter
                    List.of(2, 1).forEach(key -> load.put(SPACE.key(key), row));
                    load.finish();
                    if (i % 5 != 4) {
                        store.transact(tx -> {
                            tx.publish(load);
                            return true;
                        });
                        visible = row;
                    }
                    assertReads(store, visible);
                }
            }
            assertThat(store.versions().usage(keys).history()).isBetween(1L, 2L * 10 * 120);
            assertThat(store.collect()).isGreaterThanOrEqualTo(16);
            assertReads(store, visible);
        }
    }

    /** A commit with a large value waits for one such part. */
    @Test
    void garbageCollectionEncodesDeltasAgainInParts() {
        var writes = new AtomicInteger();
        try (var place = StoreKind.MEMORY.place();
                var storage = place.storage()) {
            InvocationHandler counter =
                    (_, method, arguments) -> {
                        writes.addAndGet(method.getName().equals("write") ? 1 : 0);
                        return method.invoke(storage, arguments);
                    };
            var writer =
                    new DeltaWriter(
                            (Storage)
                                    Proxy.newProxyInstance(
                                            Storage.class.getClassLoader(),
                                            new Class<?>[] {Storage.class},
                                            counter),
                            new BulkLoadRegistry());
            var bases = new Batch();
            for (int key = 0; key < 100; key++) {
                var versions = new Batch();
                for (int stamp = 1; stamp <= 60; stamp++) {
                    versions.put(
                            StorageFormat.versioned(SPACE.key(key), new CommitTimestamp(stamp)),
                            StorageFormat.value(row()));
                }
                writer.append(versions);
                bases.delete(versions.writes().getFirst().key());
            }
            writes.set(0);
            writer.collect(bases);
        }
        assertThat(writes).hasValue(3);
    }

    private static void assertReads(Store store, byte[] row) {
        try (var now = store.snapshot();
                var batches = now.blocks(KeyRange.all(SPACE), 5_000)) {
            assertThat(now.scan(KeyRange.all(SPACE), 9, Reader.Direction.ASCENDING))
                    .map(Reader.Entry::value)
                    .containsExactly(row, row);
            assertThat(now.get(SPACE.key(1)).orElseThrow().value()).isEqualTo(row);
            for (int i = 0; i < 2; i++) {
                EntryBatch batch = batches.next();
                assertThat(Arrays.copyOfRange(batch.bytes(), batch.value(0), batch.valueEnd(0)))
                        .isEqualTo(row);
            }
            assertThat(batches.next().size()).isZero();
        }
    }
}
