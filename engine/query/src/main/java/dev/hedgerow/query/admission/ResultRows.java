package dev.hedgerow.query.admission;

import dev.hedgerow.cypher.RowSink;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.query.QueryRequest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keeps rows up to the limits of a result. */
public final class ResultRows implements RowSink {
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
    public ResultRows(QueryRequest.Limits limits, boolean all, ResourceAccount account) {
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

    public List<List<@Nullable Object>> rows() {
        return rows;
    }

    /** The memory of the kept rows. */
    public long bytes() {
        return bytes;
    }

    public boolean isTruncated() {
        return truncated;
    }
}
