package dev.hedgerow.query;

import dev.hedgerow.cypher.RowSink;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.kernel.ResourceAccount;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keeps rows up to the limits of a result. */
final class ResultRows implements RowSink {
    private final QueryRequest.Limits limits;
    private final boolean all;
    private final ResourceAccount account;
    private final List<List<@Nullable Object>> rows = new ArrayList<>();
    private long bytes;
    private boolean truncated;

    /**
     * @param all whether the query has to go on after the last row that is kept, because it changes
     *     the graph
     */
    ResultRows(QueryRequest.Limits limits, boolean all, ResourceAccount account) {
        this.account = account;
        this.limits = limits;
        this.all = all;
    }

    @Override
    public boolean accept(List<@Nullable Object> values) {
        if (truncated) {
            return all;
        }
        long size = ValueSizes.of(values);
        if (rows.size() == limits.maxRows() || size > limits.maxBytes() - bytes) {
            truncated = true;
            return all;
        }
        account.reserve(size);
        bytes += size;
        rows.add(values);
        return true;
    }

    List<List<@Nullable Object>> rows() {
        return rows;
    }

    /** The memory of the kept rows. */
    long bytes() {
        return bytes;
    }

    boolean isTruncated() {
        return truncated;
    }
}
