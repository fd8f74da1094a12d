package dev.hedgerow.http;

import dev.hedgerow.kernel.MemoryWaiters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The quotas that one call uses. One thread uses it; {@link #close} releases everything. */
public final class Reservation implements AutoCloseable {
    private static final int LARGE_BYTES = 64 << 10;

    private final List<Share> shares = new ArrayList<>();
    private final Optional<MemoryWaiters> waiters;
    private long bytes;

    private record Share(Quota quota, String owner) {}

    /** For a call whose memory does not grow in steps. */
    public Reservation() {
        this.waiters = Optional.empty();
    }

    Reservation(MemoryWaiters waiters) {
        this.waiters = Optional.of(waiters);
    }

    /** Counts the call for another owner, once. */
    public void join(Quota quota, String owner) {
        if (shares.contains(new Share(quota, owner))) {
            return;
        }
        quota.begin(owner, bytes);
        shares.add(new Share(quota, owner));
    }

    /**
     * Reserves memory in every quota, or in none. A call that holds little is in nobody's way, so
     * it is refused without waiting.
     */
    public void take(long more) {
        if (waiters.isPresent() && bytes >= LARGE_BYTES) {
            String owners = shares.stream().map(Share::owner).collect(Collectors.joining(" "));
            waiters.get().take(owners, () -> take(more, false));
        } else {
            take(more, false);
        }
    }

    /**
     * Reserves a base cost or a buffer. Large ones leave a quarter of each quota to small requests.
     */
    void takeBase(long more) {
        take(more, more >= LARGE_BYTES);
    }

    private void take(long more, boolean leavesRoom) {
        int taken = 0;
        try {
            for (Share share : shares) {
                share.quota().take(share.owner(), bytes, more, leavesRoom);
                taken++;
            }
            bytes += more;
        } finally {
            if (taken < shares.size()) {
                shares.subList(0, taken).forEach(share -> share.quota().give(share.owner(), more));
            }
        }
    }

    /** Returns memory while the call goes on. */
    public void give(long less) {
        shares.forEach(share -> share.quota().give(share.owner(), less));
        bytes -= less;
    }

    @Override
    public void close() {
        shares.forEach(share -> share.quota().end(share.owner(), bytes));
        shares.clear();
    }
}
