package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import java.util.List;
import java.util.Optional;

/**
 * A volume: storage for the files of graphs. One instance at a time can attach it.
 *
 * @param sizeBytes absent while the usage is unknown, as {@code usedBytes}
 */
public record Volume(
        Optional<Long> sizeBytes,
        Optional<Long> usedBytes,
        String id,
        @Constraint(
                        oneOf = {
                            "available",
                            "claimed",
                            "attaching",
                            "attached",
                            "detaching",
                            "lost",
                            "retired"
                        })
                String state,
        boolean expanding,
        String zone,
        String tier,
        long graphs,
        long slots,
        Optional<String> instance,
        long epoch,
        Optional<Operation> lastOperation) {
    /** A page of volumes. {@code next} is the position of the next page, empty on the last one. */
    @SchemaName("VolumePage")
    public record Page(List<Volume> volumes, Optional<String> next) {}

    /** The volume and the instance of a graph's projection. */
    public record Placement(
            String graph,
            String name,
            String owner,
            String tenant,
            String volume,
            Optional<String> instance,
            Optional<String> parent,
            boolean subgraph,
            @Constraint(oneOf = {"reserved", "creating", "active", "moving", "deleting", "deleted"})
                    String state,
            long epoch,
            Optional<String> route) {}
}
