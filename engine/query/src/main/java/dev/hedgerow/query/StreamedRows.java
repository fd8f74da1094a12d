package dev.hedgerow.query;

import dev.hedgerow.cypher.RowSink;
import dev.hedgerow.kernel.ResourceAccount;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the rows of a result page by page. The query releases its CPU slot while it sends a page.
 */
final class StreamedRows implements RowSink {
    private final ResourceAccount account;
    private final long max;
    private final Consumer<QueryStream.Page> sink;
    private QueryStream.Page page = new QueryStream.Page();
    private long count;
    private int pages;
    private boolean truncated;

    /**
     * @param max the number of rows after which the result is truncated
     */
    StreamedRows(ResourceAccount account, long max, Consumer<QueryStream.Page> sink) {
        this.account = account;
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
        if (page.isFull(pages)) {
            var _ =
                    account.offCpu(() -> {
                        send();
                        return true;
                    });
        }
        return true;
    }

    /** Sends the last page, after which the query does not wait for another slot. */
    void finish() {
        account.releaseCpu();
        send();
    }

    private void send() {
        pages++;
        QueryStream.Page full = page;
        page = new QueryStream.Page();
        // The rows stay in memory until the client has read them.
        account.reserve(full.bytes());
        sink.accept(full);
        account.release(full.bytes());
    }

    long count() {
        return count;
    }

    boolean isTruncated() {
        return truncated;
    }
}
