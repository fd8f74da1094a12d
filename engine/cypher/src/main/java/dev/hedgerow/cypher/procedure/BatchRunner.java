package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.Counters;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.value.Budget;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The transactions of {@code IN TRANSACTIONS}, for a procedure that commits by itself. Its texts
 * run as nested queries, with the rights and the deadline of its caller. Their parameters and rows
 * are detached from their version. The procedure uses them without its CPU slot.
 */
public interface BatchRunner {
    /** The parameter under which the procedure finds this object. No query can name it. */
    String PARAMETER = "\0batching";

    /** The outcome of a batch. */
    sealed interface Result {
        record Committed(List<Map<String, @Nullable Object>> rows, Counters counters)
                implements Result {}

        /** It was rolled back for a reason that lies in its rows. */
        record Failed(String message) implements Result {}
    }

    /** That of a running procedure. */
    static BatchRunner of(Execution execution) {
        return (BatchRunner) Objects.requireNonNull(execution.parameters().get(PARAMETER));
    }

    /** For the rows that the procedure buffers. */
    Budget budget();

    /** Streams the rows of a query on the newest commit. The consumer can {@link #commit}. */
    void read(
            String text,
            Map<String, @Nullable Object> parameters,
            Consumer<Map<String, @Nullable Object>> rows);

    /** Runs a query in a transaction of its own. */
    Result commit(String text, Map<String, @Nullable Object> parameters);
}
