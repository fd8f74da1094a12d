package dev.hedgerow.cypher.function;

import dev.hedgerow.cypher.execution.CountedWriter;
import dev.hedgerow.cypher.value.MapValue;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A query in a string, which runs inside of another: on its version of the graph and its thread,
 * within its deadline and memory. It can write only through the writer of a procedure that the
 * outer query has declared as one that writes, so the outer query's rights cover it.
 */
public interface NestedQuery extends AutoCloseable {
    /**
     * @param bindsVariables whether each parameter is also a variable
     */
    record Text(String cypher, Map<String, @Nullable Object> parameters, boolean bindsVariables) {}

    /** The planner, on which functions and procedures cannot depend. */
    interface Factory {
        /**
         * @param writer gets its changes; null if it must only read
         */
        NestedQuery open(CallContext outer, Text text, @Nullable CountedWriter writer);
    }

    List<String> columns();

    boolean hasNext();

    /** The next row, in the order of its columns. */
    MapValue next();

    default void forEach(Consumer<MapValue> action) {
        while (hasNext()) {
            action.accept(next());
        }
    }

    /** Makes the changes that wait for its last clause. */
    void finish();

    /** Returns its memory and files. */
    @Override
    void close();
}
