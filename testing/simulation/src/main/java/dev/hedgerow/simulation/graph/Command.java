package dev.hedgerow.simulation.graph;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A request of a simulated client of the graph. */
sealed interface Command {
    /**
     * Rows for a branch.
     *
     * @param loaded whether they are written with a bulk load
     */
    record Write(
            String branch, List<RowChange> lines, Optional<CommitTimestamp> ifHead, boolean loaded)
            implements Command {}

    /** Another schema for a branch. It does not change the visible rows. */
    record Apply(String branch, String schema) implements Command {}

    /**
     * A merge.
     *
     * @param theirs how conflicts are resolved: theirs, ours, or not at all
     */
    record Merge(String from, String into, Optional<Boolean> theirs) implements Command {}

    /** A new branch. */
    record Fork(String name, ViewAddress from) implements Command {}

    /** Deletes a branch that is never merged, but can have forks. */
    record Drop(String name) implements Command {}

    /**
     * One row.
     *
     * @param values null clears a property
     */
    record RowChange(
            RowOperation op,
            ModelKey id,
            Map<String, @Nullable Object> values,
            Optional<CommitTimestamp> ifVersion) {
        Row row(int line) {
            var sourceLocation = new SourceLocation("play", line);
            var version = ifVersion.map(CommitTimestamp::toString);
            var given = new LinkedHashMap<String, @Nullable Object>();
            if (id.isEdge()) {
                given.putAll(values);
                return new Row.EdgeRow(
                        sourceLocation,
                        op,
                        id.type(),
                        Optional.empty(),
                        List.of(id.names().getFirst()),
                        List.of(id.names().getLast()),
                        version,
                        given);
            }
            given.put("name", id.names().getFirst());
            given.putAll(values);
            return new Row.NodeRow(sourceLocation, op, id.type(), Optional.empty(), version, given);
        }
    }
}
