package dev.hedgerow.store.transfer;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transfers;
import dev.hedgerow.store.Transfers.Extent;
import dev.hedgerow.store.replica.ChangedKeys;
import dev.hedgerow.store.replica.WatchRegistry;
import dev.hedgerow.store.version.DiscardFilter;
import dev.hedgerow.store.version.VersionScan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The passes of an export: iterative pre-copy (Clark et al., "Live Migration of Virtual Machines",
 * NSDI 2005). The snapshot of a pass stays open until the next one ends. Otherwise garbage
 * collection could remove a copied row together with its later tombstone.
 */
final class ExtentExport implements Transfers.Export {
    private static final int PAGE_BYTES = 1 << 20;
    private static final int OVERHEAD = 64;

    private final Store store;
    private final VersionScan scan;
    private final WatchRegistry watches;
    private final List<Extent> extents;
    private final List<KeyRange> ranges;
    private final ChangedKeys changed;
    private Store.@Nullable Snapshot last;

    ExtentExport(Store store, VersionScan scan, WatchRegistry watches, List<Extent> extents) {
        this.store = store;
        this.scan = scan;
        this.watches = watches;
        this.extents = extents;
        ranges = extents.stream().flatMap(each -> each.ranges().stream()).toList();
        changed = new ChangedKeys(ranges);
        watches.add(changed);
    }

    @Override
    public long pass(Consumer<byte[]> pages) {
        Store.Snapshot now = store.snapshot();
        try (Store.Snapshot before = last) {
            last = now;
            CommitTimestamp since = before == null ? CommitTimestamp.ZERO : before.stamp();
            var pass = new Pass(pages, since);
            Optional<List<Key>> keys = changed.take(since, now.stamp());
            if (keys.isPresent()) {
                keys.get().forEach(key -> pass.add(key, scan.between(key, since, now.stamp())));
            } else {
                ranges.forEach(range -> pass.add(range.from(), scan.scan(range, now.stamp())));
            }
            pass.flush();
            if (changed.isEdited()) {
                throw HedgerowException.of(
                        Failure.TRANSACTION_CONFLICT,
                        "An erasure changed the graph while it was copied; try again");
            }
            return pass.total;
        }
    }

    private final class Pass {
        private final Consumer<byte[]> pages;
        private final CommitTimestamp since;
        private final List<Store.Version> page = new ArrayList<>();

        /**
         * One for all keys, or rows could arrive after the target has collected their range
         * tombstone.
         */
        private final DiscardFilter retained = new DiscardFilter();

        private long bytes;
        private long total;

        Pass(Consumer<byte[]> pages, CommitTimestamp since) {
            this.pages = pages;
            this.since = since;
        }

        void add(Key first, Iterable<Store.Version> versions) {
            boolean hasHistory = extents.stream().anyMatch(each -> each.scope().contains(first));
            Store.Version newer = null;
            for (Store.Version each : versions) {
                if (!retained.test(each)) {
                    continue;
                }
                // the transaction that publishes a load can overwrite its rows
                boolean isShadowed =
                        newer != null
                                && newer.key().equals(each.key())
                                && (!hasHistory || newer.commit().equals(each.commit()));
                newer = each;
                // only a later pass has to delete what an earlier one has copied
                boolean isVoid = each.keepsNothing() && since.equals(CommitTimestamp.ZERO);
                if (!isShadowed && !isVoid && each.commit().isAfter(since)) {
                    page.add(each);
                    bytes +=
                            (long) OVERHEAD
                                    + each.key().bytes().length
                                    + each.value().map(value -> value.length).orElse(0);
                    if (bytes >= PAGE_BYTES) {
                        flush();
                    }
                }
            }
        }

        void flush() {
            if (!page.isEmpty()) {
                byte[] encoded = PageFormat.encode(page);
                page.clear();
                bytes = 0;
                total += encoded.length;
                pages.accept(encoded);
            }
        }
    }

    @Override
    public void close() {
        watches.remove(changed);
        if (last != null) {
            last.close();
        }
    }
}
