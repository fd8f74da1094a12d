package dev.hedgerow.store.version;

import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store.Version;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Rejects the versions that a tombstone has discarded. Those of a key come newest first. */
public final class DiscardFilter implements Predicate<Version> {
    private @Nullable Version newest;
    private @Nullable KeyRange covered;

    public static Iterable<Version> apply(Iterable<Version> scan) {
        return () ->
                StreamSupport.stream(scan.spliterator(), false)
                        .filter(new DiscardFilter())
                        .iterator();
    }

    @Override
    public boolean test(Version version) {
        if (covered != null && covered.contains(version.key())) {
            return false;
        }
        if (version.isRangeTombstone()) {
            covered = KeyRange.below(version.key());
        }
        if (newest == null || !newest.key().equals(version.key())) {
            newest = version;
            return true;
        }
        return !version.commit().isAfter(newest.keptUpTo());
    }
}
