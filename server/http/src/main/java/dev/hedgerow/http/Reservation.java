package dev.hedgerow.http;

import java.util.ArrayList;
import java.util.List;

/** The quotas that one call uses. One thread uses it; {@link #close} releases everything. */
public final class Reservation implements AutoCloseable {
    private static final int LARGE_BYTES = 64 << 10;

    private final List<Share> shares = new ArrayList<>();
    private long bytes;

    private record Share(Quota quota, String owner) {}

    /** Counts the call for another owner, once. */
    public void join(Quota quota, String owner) {
        if (shares.contains(new Share(quota, owner))) {
            return;
        }
        quota.begin(owner, bytes);
        shares.add(new Share(quota, owner));
    }

    /** Reserves memory in every quota, or in none. */
    public void take(long more) {
        take(more, false);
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
