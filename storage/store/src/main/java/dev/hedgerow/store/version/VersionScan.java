package dev.hedgerow.store.version;

import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.load.BulkLoadRegistry;
import dev.hedgerow.store.log.StorageFormat;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the stored versions of a range on this server, whether a snapshot can see them or not. */
public final class VersionScan {
    private static final byte[] NO_ROOM = {};
    private static final int PAGE_VERSIONS = 4_096;
    private static final int PAGE_GROWTH = 32;
    private static final int PAGE_BYTES = 1 << 20;

    private final Storage storage;
    private final BulkLoadRegistry loads;

    public VersionScan(Storage storage, BulkLoadRegistry loads) {
        this.storage = storage;
        this.loads = loads;
    }

    /** See {@link Store.Versions#usage}. */
    public Store.Usage usage(KeyRange keys) {
        long state = 0;
        long history = 0;
        long versions = 0;
        byte[] previous = null;
        byte[] discardedUpTo = NO_ROOM;
        try (var at = storage.sequentialCursor()) {
            for (seek(at, keys); isInside(at, keys); at.next()) {
                byte[] here = at.key();
                byte kind = at.valueHead();
                if (++versions % PAGE_VERSIONS == 0) {
                    Reader.yieldBetweenPages();
                }
                if (!isCommitted(at, loads, CommitTimestamp.MAX)) {
                    continue;
                }
                long bytes = (long) here.length + at.value(NO_ROOM, 0);
                boolean isNewest = previous == null || !StorageFormat.sameKey(here, previous);
                if (StorageFormat.isRangeTombstone(at)) {
                    discardedUpTo = StorageFormat.coveredBy(here).end();
                }
                if (isNewest
                        && !StorageFormat.isDeleted(kind)
                        && Arrays.compareUnsigned(here, discardedUpTo) > 0) {
                    // a delta counts as its value, at the expense of its base
                    long whole =
                            StorageFormat.isDelta(kind)
                                    ? here.length + Delta.length(at.value())
                                    : bytes;
                    state += whole;
                    history -= whole - bytes;
                } else {
                    history += bytes;
                }
                previous = here;
            }
        }
        return new Store.Usage(state, Math.max(0, history));
    }

    /** The parts of a range that no range tombstone up to a timestamp covers, in key order. */
    public List<KeyRange> uncovered(KeyRange keys, CommitTimestamp upTo) {
        var parts = new ArrayList<KeyRange>();
        KeyRange rest = keys;
        try (var at = storage.sequentialCursor()) {
            for (seek(at, keys); isInside(at, keys); ) {
                if (StorageFormat.isRangeTombstone(at) && isCommitted(at, loads, upTo)) {
                    Key prefix = StorageFormat.key(at.key());
                    parts.add(rest.before(prefix));
                    rest = rest.startingAt(KeyRange.below(prefix).to());
                    seek(at, rest);
                } else {
                    at.next();
                }
            }
        }
        parts.add(rest);
        return parts;
    }

    /** See {@link Store.Versions#scan}. */
    public Iterable<Store.Version> scan(KeyRange keys, CommitTimestamp upTo) {
        return () -> new Pages(keys, CommitTimestamp.ZERO, upTo);
    }

    /**
     * The versions of one key between two timestamps, between which no load of it was published.
     */
    public Iterable<Store.Version> between(Key key, CommitTimestamp after, CommitTimestamp upTo) {
        return () -> new Pages(KeyRange.single(key), after, upTo);
    }

    /** Whether the version at the cursor is visible from the timestamp on, or earlier. */
    static boolean isCommitted(Storage.Cursor at, BulkLoadRegistry loads, CommitTimestamp upTo) {
        CommitTimestamp commit = loads.commit(at);
        return commit != null && !commit.isAfter(upTo);
    }

    /** Each page has its own cursor, so that a slow caller holds no files. */
    private final class Pages implements Iterator<Store.Version> {
        private final KeyRange keys;
        private final CommitTimestamp stop;
        private final CommitTimestamp upTo;
        private final Deque<Store.Version> page = new ArrayDeque<>();
        private byte @Nullable [] position;
        private boolean isLast;

        /** Pages grow, because many callers need only the first versions. */
        private int size = 1;

        Pages(KeyRange keys, CommitTimestamp stop, CommitTimestamp upTo) {
            this.stop = stop;
            this.keys = keys;
            this.upTo = upTo;
        }

        @Override
        public boolean hasNext() {
            while (page.isEmpty() && !isLast) {
                read();
            }
            return !page.isEmpty();
        }

        @Override
        public Store.Version next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            return page.removeFirst();
        }

        private boolean continues(Storage.Cursor at) {
            return isInside(at, keys) && !stop.isAfter(StorageFormat.stamp(at.key()));
        }

        private void read() {
            try (var at = storage.sequentialCursor()) {
                if (position == null) {
                    seek(at, keys);
                } else {
                    Reader.yieldBetweenPages();
                    at.seek(position);
                }
                long bytes = 0;
                size = Math.min(PAGE_VERSIONS, PAGE_GROWTH * size);
                for (int i = 0; i < size && bytes < PAGE_BYTES && continues(at); i++) {
                    if (isCommitted(at, loads, upTo)) {
                        byte[] stored = Delta.resolve(at);
                        bytes += stored.length;
                        page.add(
                                new Store.Version(
                                        StorageFormat.key(at.key()),
                                        StorageFormat.stamp(at.key()),
                                        Objects.requireNonNull(loads.commit(at)),
                                        StorageFormat.isDeleted(stored)
                                                ? Optional.empty()
                                                : Optional.of(StorageFormat.payload(stored)),
                                        StorageFormat.keptUpTo(stored)));
                    }
                    at.next();
                }
                isLast = !continues(at);
                position = isLast ? null : at.key();
            }
        }
    }

    private static void seek(Storage.Cursor at, KeyRange keys) {
        at.seek(StorageFormat.beforeVersions(keys.from().bytes()));
        // the versions of a key follow its successor
        while (isInside(at, keys) && StorageFormat.compareKey(at.key(), keys.from()) < 0) {
            at.seek(StorageFormat.afterVersions(at.key()));
        }
    }

    private static boolean isInside(Storage.Cursor at, KeyRange keys) {
        return at.valid()
                && StorageFormat.isData(at.key())
                && StorageFormat.compareKey(at.key(), keys.to()) < 0;
    }
}
