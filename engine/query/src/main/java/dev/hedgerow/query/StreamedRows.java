package dev.hedgerow.query;

import dev.hedgerow.cypher.RowSink;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the rows of a result page by page. While a page is sent, other queries use the slot of this
 * one.
 */
final class StreamedRows implements RowSink {
    private final QuerySlots.Slot slot;
    private final long max;
    private final Consumer<QueryStream.Page> sink;
    private QueryStream.Page page = new QueryStream.Page();
    private long count;
    private boolean truncated;

    /**
     * @param max rows, after which the result is cut
     */
    StreamedRows(QuerySlots.Slot slot, long max, Consumer<QueryStream.Page> sink) {
        this.slot = slot;
        this.max = max;
        this.sink = sink;
    }

    @Override
    public boolean accept(List<@Nullable Object> values) {
        if (count == max) {
            truncated = true;
            return false;
        }
        count++;
        page.add(values);
        if (page.isFull()) {
            send();
        }
        return true;
    }

    /** Sends the rows since the last page. */
    void send() {
        QueryStream.Page full = page;
        page = new QueryStream.Page();
        slot.lend(() -> sink.accept(full));
    }

    long count() {
        return count;
    }

    boolean isTruncated() {
        return truncated;
    }
}
