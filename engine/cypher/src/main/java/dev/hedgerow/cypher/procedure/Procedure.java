package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.GraphData;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A procedure: it gets one row of arguments and returns some rows. */
public record Procedure(
        String name, String description, List<Field> inputs, List<Field> outputs, Body body) {
    public Procedure {
        inputs = List.copyOf(inputs);
        outputs = List.copyOf(outputs);
    }

    /**
     * An argument or a column of the result.
     *
     * @param type in capitals, like {@code INTEGER}
     */
    public record Field(String name, String type, boolean nullable) {}

    /** Computes the rows, each as long as {@code outputs}. */
    @FunctionalInterface
    public interface Body {
        List<List<@Nullable Object>> call(GraphData graph, List<@Nullable Object> arguments);
    }
}
