package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A running server. */
public record Instance(
        String id,
        @Constraint(oneOf = {"joining", "ready", "retired", "lost"}) String state,
        String address,
        String zone,
        String tier,
        Optional<Capacity> capacity,
        Optional<Instant> heartbeatAt,
        long epoch,
        List<String> volumes,
        Optional<Operation> lastOperation) {
    /** The maximum number of graphs, and the disk and memory of an instance. */
    public record Capacity(long graphs, long bytes, long memoryBytes) {}

    /**
     * A page of instances.
     *
     * @param next the position of the next page, empty on the last one
     * @param silentCells the cells that did not answer, so their instances are missing
     */
    @SchemaName("InstancePage")
    public record Page(
            List<Instance> instances, Optional<String> next, Optional<List<String>> silentCells)
            implements Paged {
        public Page(List<Instance> instances, Optional<String> next) {
            this(instances, next, Optional.empty());
        }
    }
}
