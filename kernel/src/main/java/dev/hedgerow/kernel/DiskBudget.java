package dev.hedgerow.kernel;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The one account for all files of a data directory that are not the store's. They yield to the
 * store, like the temporary files and caches of any database, but share its disk. Thread-safe.
 *
 * <ul>
 *   <li>The store refuses writes within {@link #RESERVE}. Other files stop somewhat before that.
 *   <li>{@linkplain Cache Caches} are deleted when room is missing: unused ones for any file, and
 *       all of them for the store.
 *   <li>The files of callers get three quarters of the room that there is without them, and share
 *       it {@linkplain FairShare by tenant first}.
 * </ul>
 *
 * <p>A writer finds the budget by the path of its file, and asks through a {@link DiskClaim}. A
 * file outside every open data directory, as those of the command line, has no limit.
 */
public final class DiskBudget implements AutoCloseable {
    /** The free space with which the store flushes the writes that it has acknowledged. */
    public static final long RESERVE = 64L << 20;

    /** Other files leave so much, so that writes continue while they have all that they can get. */
    public static final long FLOOR = RESERVE + (16L << 20);

    private static final Map<Path, DiskBudget> OPEN = new ConcurrentHashMap<>();

    private final Path data;
    private final LongSupplier free;

    /** The claim of the import whose temporary database this is. */
    private volatile @Nullable DiskClaim host;

    private final List<Cache> caches = new CopyOnWriteArrayList<>();
    private final FairShare callers;

    /** The bytes that claims were granted, and may not have written yet. */
    private final AtomicLong promised = new AtomicLong();

    private volatile BooleanSupplier hasOneTenant = () -> true;
    private volatile long freeAtMeasurement;

    /** Spares each write on a full disk the search for files. */
    private volatile boolean mayHaveCaches = true;

    /** Files that can be built again from the store. */
    public interface Cache {
        /**
         * Deletes files until there is enough room. It reports no failure.
         *
         * @param alsoUsed whether queries may lose their files
         */
        void shrink(boolean alsoUsed, BooleanSupplier isEnough);
    }

    private DiskBudget(Path data, LongSupplier free) {
        this.data = data;
        this.free = free;

        this.callers =
                new FairShare(
                        this::ofCallers, () -> Long.MAX_VALUE, () -> hasOneTenant.getAsBoolean());
    }

    /** Opens the budget of a data directory that the caller has {@linkplain FolderLock locked}. */
    public static DiskBudget open(Path data) {
        return open(data, data.toFile()::getUsableSpace);
    }

    /** The same with another source of the free bytes. */
    public static DiskBudget open(Path data, LongSupplier free) {
        var budget = new DiskBudget(data.toAbsolutePath().normalize(), free);
        OPEN.put(budget.data, budget);
        return budget;
    }

    /** The budget of the data directory that has a file, or one without limits. */
    public static DiskBudget of(Path file) {
        for (Path at = file.toAbsolutePath().normalize(); at != null; at = at.getParent()) {
            DiskBudget found = OPEN.get(at);
            if (found != null) {
                return found;
            }
        }
        return new DiskBudget(file, () -> Long.MAX_VALUE / 4);
    }

    /**
     * Makes this directory, with its store, a temporary file of the {@linkplain DiskClaim#bind
     * bound} claim.
     */
    public void chargeToBoundClaim() {
        host = DiskClaim.bound();
    }

    public void add(Cache cache) {
        caches.add(cache);
        mayHaveCaches = true;
    }

    /** Keeps a part for other tenants, unless the supplier says that there are none. */
    public void shareByTenant(BooleanSupplier isAlone) {
        hasOneTenant = isAlone;
    }

    /**
     * Whether the store may write. Caches are deleted before the answer is no.
     *
     * @param freeOfStore the free bytes of the store's file system
     */
    public boolean admitsStore(LongSupplier freeOfStore) {
        long now = freeOfStore.getAsLong();
        DiskClaim claim = host;
        if (claim != null) {
            return isWithin(claim, now);
        }
        if (now >= RESERVE || !mayHaveCaches) {
            return now >= RESERVE;
        }
        mayHaveCaches = false;
        BooleanSupplier isEnough = () -> freeOfStore.getAsLong() >= FLOOR;
        shrink(false, isEnough);
        shrink(true, () -> freeOfStore.getAsLong() >= RESERVE);
        boolean hasRoom = freeOfStore.getAsLong() >= RESERVE;
        if (hasRoom) {
            mayHaveCaches = true;
        }
        return hasRoom;
    }

    /** RocksDB writes its files itself, so they are measured whenever the disk has changed. */
    private boolean isWithin(DiskClaim claim, long now) {
        try {
            if (Math.abs(now - freeAtMeasurement) > DiskClaim.STEP) {
                claim.measure();
                claim.add(2 * DiskClaim.STEP);
                freeAtMeasurement = now;
            }
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private void shrink(boolean alsoUsed, BooleanSupplier isEnough) {
        caches.forEach(each -> each.shrink(alsoUsed, isEnough));
    }

    private long room() {
        return free.getAsLong() - FLOOR;
    }

    private long ofCallers() {
        return Math.max(0, room() + callers.used()) / 4 * 3;
    }

    /**
     * Grants bytes, which stay promised until {@link #release}.
     *
     * @param account null for a cache
     * @return why not, as the end of a sentence
     */
    Optional<String> grant(@Nullable String account, long bytes) {
        promised.addAndGet(bytes);
        boolean isGranted = false;
        try {
            Optional<String> refusal = take(account, bytes);
            if (refusal.isPresent() && !caches.isEmpty()) {
                // a quarter of the room is not for callers
                long wanted = 2 * (promised.get() + callers.used());
                shrink(false, () -> room() >= wanted);
                refusal = take(account, bytes);
            }
            isGranted = refusal.isEmpty();
            if (isGranted && account == null) {
                mayHaveCaches = true;
            }
            return refusal;
        } finally {
            promised.addAndGet(isGranted ? 0 : -bytes);
        }
    }

    private Optional<String> take(@Nullable String account, long bytes) {
        if (room() < promised.get()) {
            return Optional.of(
                    "the last %d MiB of the disk are reserved for the store. Free disk space"
                            .formatted(FLOOR >> 20));
        }
        return account == null
                ? Optional.empty()
                : callers.take(account, bytes)
                        .map(refusal ->
                                "the temporary files of %s are limited to %,d MiB in total. Free disk space, or try again when other queries, loads and imports have finished"
                                        .formatted(refusal.whose(), refusal.limit() >> 20));
    }

    /**
     * @param settled promised bytes that were written, or never will be
     * @param deleted granted bytes that no file has any more
     */
    void release(@Nullable String account, long settled, long deleted) {
        promised.addAndGet(-settled);
        if (account != null && deleted > 0) {
            callers.give(account, deleted);
        }
    }

    @Override
    public void close() {
        OPEN.remove(data, this);
    }
}
