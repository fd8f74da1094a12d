package dev.hedgerow.cypher;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Receives the rows of a result one by one, on the thread of the query. */
@FunctionalInterface
public interface RowSink {
    /**
     * @param values as many as the query has columns; nodes and relationships are valid until the
     *     query ends
     * @return whether more rows are wanted
     */
    boolean accept(List<@Nullable Object> values);
}
