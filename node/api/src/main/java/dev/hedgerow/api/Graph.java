package dev.hedgerow.api;

import dev.hedgerow.api.Release.Freshness;
import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A graph with its default branch, row counts and last operation.
 *
 * @param branch the default branch
 * @param commit the head of the default branch
 * @param counts the number of nodes or edges by type
 */
public record Graph(
        String id,
        String name,
        String tenant,
        Instant createdAt,
        long schemaVersion,
        String branch,
        String commit,
        Map<String, Long> counts,
        Optional<Freshness> freshness,
        Optional<Operation> lastOperation) {
    /** A page of graphs. {@code next} is the position of the next page, empty on the last one. */
    @SchemaName("GraphPage")
    public record Page(List<Graph> graphs, Optional<String> next) {}

    /**
     * A request to create a graph.
     *
     * @param schema the text of a .pg file
     * @param file the file name in error messages. Default: the name with {@code .pg}.
     */
    public record CreateGraph(
            @Constraint(pattern = "^[A-Za-z][A-Za-z0-9._/-]{0,99}$") String name,
            String schema,
            Optional<String> file) {}

    /** The new name of a graph. */
    public record RenameGraph(
            @Constraint(pattern = "^[A-Za-z][A-Za-z0-9._/-]{0,99}$") String name) {}
}
