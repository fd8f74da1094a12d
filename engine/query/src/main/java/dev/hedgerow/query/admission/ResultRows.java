package dev.hedgerow.query.admission;

import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.RowSink;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.query.QueryRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Keeps rows up to the limits of a result. */
public final class ResultRows implements RowSink {
    private final QueryRequest.Limits limits;
    private final boolean all;
    private final ResourceAccount account;
    private final List<List<@Nullable Object>> rows = new ArrayList<>();
    private long bytes;

    /** Of the properties of nodes and relationships, which are read when the result is sent. */
    private long referenced;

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
        // the entities of a query that writes can still change, so they count in settle()
        if (!all && limits.maxBytes() < Long.MAX_VALUE && rows.size() < limits.maxRows()) {
            values.forEach(this::addReferenced);
        }
        if (rows.size() == limits.maxRows() || size > limits.maxBytes() - bytes - referenced) {
            truncated = true;
            return all;
        }
        account.reserve(size);
        bytes += size;
        rows.add(values);
        return true;
    }

    /** Cuts the result of a query that writes by the final properties of its entities. */
    public void settle() {
        long own = 0;
        for (int i = 0; i < rows.size() && limits.maxBytes() < Long.MAX_VALUE; i++) {
            own += ValueSizes.of(rows.get(i));
            rows.get(i).forEach(this::addReferenced);
            if (own > limits.maxBytes() - referenced) {
                rows.subList(i, rows.size()).clear();
                truncated = true;
            }
        }
    }

    private void addReferenced(@Nullable Object value) {
        if (value instanceof String || value instanceof Number || referenced > limits.maxBytes()) {
            return;
        }
        switch (value) {
            case NodeValue node -> referenced += ValueSizes.of(node.properties());
            case RelationshipValue edge -> referenced += ValueSizes.of(edge.properties());
            case PathValue path ->
                    List.of(path.nodes(), path.relationships()).forEach(this::addReferenced);
            case Map<?, ?> map -> map.values().forEach(this::addReferenced);
            case List<?> list when !ValueSizes.isPacked(list) -> list.forEach(this::addReferenced);
            case null, default -> {}
        }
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
