package dev.hedgerow.query.compare;

import dev.hedgerow.cypher.RowSink;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.kernel.ResourceAccount;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Counts all rows of a result, and keeps them while they are few enough to be compared. */
public final class CountedRows implements RowSink {
    private static final int ROWS_MAX = 100_000;
    private static final long BYTES_MAX = 64L << 20;

    private final List<List<@Nullable Object>> rows = new ArrayList<>();
    private long count;
    private long bytes;
    private final ResourceAccount account;

    public CountedRows(ResourceAccount account) {
        this.account = account;
    }

    @Override
    public boolean accept(List<@Nullable Object> values) {
        count++;
        if (isComplete()) {
            long size = ValueSizes.of(values);
            account.reserve(size);
            bytes += size;
            rows.add(values);
            if (!isComplete()) {
                rows.clear();
                account.release(bytes);
            }
        }
        return true;
    }

    public long count() {
        return count;
    }

    /** Whether it has kept all rows; otherwise it has none. */
    boolean isComplete() {
        return count <= ROWS_MAX && bytes <= BYTES_MAX;
    }

    List<List<@Nullable Object>> rows() {
        return rows;
    }
}
