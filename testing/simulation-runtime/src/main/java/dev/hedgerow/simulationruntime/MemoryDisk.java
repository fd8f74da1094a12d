package dev.hedgerow.simulationruntime;

import dev.hedgerow.disk.Batch;
import dev.hedgerow.disk.BulkIngest;
import dev.hedgerow.disk.Durability;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A simulated disk for tests of crashes, and the second implementation of the storage interface. It
 * outlives the stores that use it. {@link #crash} loses unsynced data. The duration of a write
 * passes on the given clock. Every second write to a full disk succeeds, although it reports an
 * error.
 */
public final class MemoryDisk extends DiskFaults {
    /** The writes that a storage without a log keeps in memory. */
    private static final int BUFFERED_MAX = 50;

    private final ConcurrentSkipListMap<byte[], byte[]> live =
            new ConcurrentSkipListMap<>(Arrays::compareUnsigned);
    private final ConcurrentSkipListMap<byte[], byte[]> durable =
            new ConcurrentSkipListMap<>(Arrays::compareUnsigned);

    /**
     * The number of the batch that has created a key. As in RocksDB, a cursor does not see later
     * keys.
     */
    private final NavigableMap<byte[], Long> created =
            new ConcurrentSkipListMap<>(Arrays::compareUnsigned);

    private final AtomicLong batches = new AtomicLong();

    /** Counts the completed changes of {@link #live}, after which a cursor has to search again. */
    private final AtomicLong changes = new AtomicLong();

    private final List<Batch> unsynced = new ArrayList<>();
    private final Clock clock;
    private final AtomicInteger power = new AtomicInteger();
    private final AtomicLong steps = new AtomicLong();
    private volatile boolean low;
    private volatile boolean rotten;
    private volatile boolean failing;
    private volatile boolean cold;

    public MemoryDisk(Clock clock) {
        this.clock = clock;
    }

    /** Simulates a power failure: of the unsynced writes, a random prefix survives. */
    public void crash(RandomGenerator random) {
        power.incrementAndGet();
        int kept = unsynced.isEmpty() ? 0 : random.nextInt(unsynced.size() + 1);
        unsynced.subList(0, kept).forEach(batch -> apply(batch, durable));
        loseUnsynced();
    }

    private void loseUnsynced() {
        unsynced.clear();
        live.clear();
        live.putAll(durable);
        changes.incrementAndGet();
    }

    /** Simulates a disk with too little space for writes. */
    public void low(boolean isLow) {
        low = isLow;
    }

    /** Sets whether reads fail with a wrong checksum. */
    public void rotten(boolean isRotten) {
        rotten = isRotten;
    }

    /**
     * Sets whether writes fail half way. The written part is found after a restart, unless the
     * power failed.
     */
    public void failing(boolean fails) {
        failing = fails;
    }

    /** Sets whether non-blocking reads find nothing in memory. */
    public void cold(boolean isCold) {
        cold = isCold;
    }

    /** Whether a key or value contains the text, now or after a crash. */
    public boolean contains(String text) {
        return Stream.of(live, durable)
                .flatMap(rows -> rows.entrySet().stream())
                .flatMap(row -> Stream.of(row.getKey(), row.getValue()))
                .anyMatch(bytes -> new String(bytes, StandardCharsets.UTF_8).contains(text));
    }

    /** The number of steps that cursors have made. */
    public long steps() {
        return steps.get();
    }

    /**
     * Opens the disk for a storage without a write-ahead log. When its process ends, it loses the
     * newest writes.
     */
    public Storage attachWithoutLog() {
        loseUnsynced();
        return new MemoryStorage(power.get(), Durability.REPLICATED_LOG);
    }

    public Storage attach() {
        // unsynced writes of a dead process are still in the page cache, and the recovery
        // writes them
        unsynced.forEach(this::publish);
        sync();
        return new MemoryStorage(power.get(), Durability.OWN_LOG);
    }

    private void sync() {
        if (!syncLies()) {
            unsynced.forEach(batch -> apply(batch, durable));
            unsynced.clear();
        }
    }

    private void number(Batch batch) {
        long number = batches.incrementAndGet();
        for (var write : batch.writes()) {
            if (write instanceof Batch.DeleteRange(byte[] key, byte[] end)) {
                created.subMap(key, end).clear();
            } else if (write instanceof Batch.Delete) {
                created.remove(write.key());
            } else if (!live.containsKey(write.key())) {
                created.put(write.key(), number);
            }
        }
    }

    private void publish(Batch batch) {
        apply(batch, live);
        changes.incrementAndGet();
    }

    private static void apply(Batch batch, NavigableMap<byte[], byte[]> to) {
        for (var write : batch.writes()) {
            switch (write) {
                case Batch.Put(byte[] key, byte[] value) -> to.put(key, value);
                case Batch.Delete(byte[] key) -> to.remove(key);
                // A concurrent scan must not find the later keys without the first.
                case Batch.DeleteRange(byte[] key, byte[] end) ->
                        to.subMap(key, true, end, false).descendingKeySet().forEach(to::remove);
            }
        }
    }

    private final class MemoryStorage implements Storage {
        private final int attachedAt;

        /** The lock of the process, not of the disk: a killed thread never releases it. */
        private final ReentrantLock writing = new ReentrantLock();

        private int refused;
        private boolean closed;
        private volatile boolean damaged;

        private final Durability durability;

        MemoryStorage(int attachedAt, Durability durability) {
            this.attachedAt = attachedAt;
            this.durability = durability;
        }

        @Override
        public Optional<byte[]> readDurable(byte[] key) {
            check();
            return durability == Durability.OWN_LOG
                    ? read(key)
                    : Optional.ofNullable(durable.get(key));
        }

        @Override
        public void check() {
            if (closed || attachedAt != power.get()) {
                throw HedgerowException.of(Failure.SHUTTING_DOWN, "The store is closed");
            }
            if (damaged) {
                throw HedgerowException.of(
                        Failure.CORRUPT, "The store refuses all requests: its data is damaged");
            }
        }

        private void checkSum() {
            check();
            damaged = rotten;
            check();
        }

        @Override
        public boolean hasRoom() {
            return !low;
        }

        @Override
        public Optional<byte[]> read(byte[] key) {
            checkSum();
            return Optional.ofNullable(live.get(key));
        }

        @Override
        public Cursor cursor() {
            check();
            return new MemoryCursor(this, false);
        }

        @Override
        public Cursor cursorInMemory() {
            check();
            return new MemoryCursor(this, true);
        }

        @Override
        public Optional<byte[]> middle(byte[] from, byte[] to, long bytesMin) {
            var between = live.subMap(from, to);
            long all = bytes(between);
            long before = 0;
            for (var entry : between.entrySet()) {
                before += entry.getKey().length + entry.getValue().length;
                if (2 * before >= all) {
                    return all < bytesMin ? Optional.empty() : Optional.of(entry.getKey());
                }
            }
            return Optional.empty();
        }

        private static long bytes(Map<byte[], byte[]> entries) {
            return entries.entrySet().stream()
                    .mapToLong(entry -> entry.getKey().length + entry.getValue().length)
                    .sum();
        }

        @Override
        public void write(Batch batch) {
            writing.lock();
            try {
                writeAlone(batch);
            } finally {
                writing.unlock();
            }
        }

        private void writeAlone(Batch batch) {
            check();
            boolean lacksRoom = isFull();
            if (lacksRoom && refused++ % 2 == 0) {
                throw HedgerowException.of(Failure.DISK_FULL, "The store could not be written");
            }
            unsynced.add(batch);
            if (latency().isPositive()) {
                clock.sleep(latency());
                check();
            }
            if (failing) {
                throw HedgerowException.of(
                        Failure.INPUT_OUTPUT, "The store could not be written: the disk failed");
            }
            number(batch);
            publish(batch);
            if (durability == Durability.OWN_LOG || unsynced.size() >= BUFFERED_MAX) {
                sync();
            }
            if (lacksRoom) {
                throw HedgerowException.of(Failure.DISK_FULL, "The store could not be written");
            }
        }

        @Override
        public BulkIngest stage(String name) {
            check();
            return new MemoryBulkIngest(this);
        }

        @Override
        public void compact() {
            check();
        }

        @Override
        public void flush() {
            writing.lock();
            try {
                check();
                sync();
            } finally {
                writing.unlock();
            }
        }

        @Override
        public void compact(byte[] from, byte[] to) {
            flush();
        }

        @Override
        public BooleanSupplier dropObsoleteFiles() {
            return () -> true;
        }

        @Override
        public void checkpoint(Path folder) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST, "A simulated disk cannot be copied to " + folder);
        }

        @Override
        public long bytes() {
            return bytes(live);
        }

        @Override
        public long bytes(byte[] from, byte[] to) {
            return bytes(live.subMap(from, to));
        }

        @Override
        public void close() {
            closed = true;
        }
    }

    private final class MemoryCursor implements Storage.Cursor {
        private final MemoryStorage storage;
        private final boolean inMemory;
        private Map.@Nullable Entry<byte[], byte[]> here;
        private boolean missed;
        private final long lastBatch = batches.get();

        /** The entries after {@link #here}, as long as there are {@link #changesSeen} changes. */
        private @Nullable Iterator<Map.Entry<byte[], byte[]>> following;

        private long changesSeen;

        MemoryCursor(MemoryStorage storage, boolean inMemory) {
            this.storage = storage;
            this.inMemory = inMemory;
        }

        @Override
        public void seek(byte[] key) {
            look();
            here = missed ? null : live.ceilingEntry(key);
            skipLater(true);
        }

        @Override
        public void seekBack(byte[] key) {
            look();
            here = missed ? null : live.floorEntry(key);
            skipLater(false);
        }

        private void skipLater(boolean ascending) {
            while (here != null
                    && batches.get() > lastBatch
                    && created.getOrDefault(key(), 0L) > lastBatch) {
                here = ascending ? higher() : live.lowerEntry(key());
            }
        }

        /** Takes constant time in a scan that no write interrupts. */
        private Map.@Nullable Entry<byte[], byte[]> higher() {
            long now = changes.get();
            if (following == null || changesSeen != now) {
                changesSeen = now;
                following = live.tailMap(key(), false).entrySet().iterator();
            }
            return following.hasNext() ? following.next() : null;
        }

        private void look() {
            steps.incrementAndGet();
            storage.checkSum();
            missed = inMemory && cold;
            following = null;
        }

        @Override
        public boolean missed() {
            return missed;
        }

        @Override
        public void next() {
            steps.incrementAndGet();
            here = higher();
            skipLater(true);
        }

        @Override
        public void previous() {
            steps.incrementAndGet();
            following = null;
            here = live.lowerEntry(key());
            skipLater(false);
        }

        @Override
        public boolean valid() {
            return here != null;
        }

        @Override
        public byte[] key() {
            return entry().getKey();
        }

        @Override
        public byte[] value() {
            return entry().getValue();
        }

        @Override
        public int key(byte[] into, int at) {
            return copy(key(), into, at);
        }

        @Override
        public int value(byte[] into, int at) {
            return copy(value(), into, at);
        }

        private static int copy(byte[] from, byte[] into, int at) {
            System.arraycopy(from, 0, into, at, Math.min(from.length, into.length - at));
            return from.length;
        }

        @Override
        public byte valueHead() {
            return value()[0];
        }

        private Map.Entry<byte[], byte[]> entry() {
            if (here == null) {
                throw new IllegalStateException("the cursor stands on nothing");
            }
            return here;
        }

        @Override
        public void close() {
            here = null;
        }
    }
}
