package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import java.time.Instant;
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
        @Constraint(oneOf = {"available", "attached", "retired"}) String state,
        String zone,
        String tier,
        long graphs,
        long slots,
        Optional<String> instance,
        long epoch,
        Optional<Operation> lastOperation) {
    /**
     * A page of volumes.
     *
     * @param next the position of the next page, empty on the last one
     * @param silentCells the cells that did not answer, so their volumes are missing
     */
    @SchemaName("VolumePage")
    public record Page(
            List<Volume> volumes, Optional<String> next, Optional<List<String>> silentCells)
            implements Paged {
        public Page(List<Volume> volumes, Optional<String> next) {
            this(volumes, next, Optional.empty());
        }
    }

    /**
     * The machines and volumes that the provider has for this fleet.
     *
     * @param name its setting; {@code none} without a provider
     * @param problems what an operator has to repair
     */
    public record Provider(
            String name, List<Machine> instances, List<Disk> volumes, List<String> problems) {}

    /**
     * An instance of the provider.
     *
     * @param handle the provider's name for it
     * @param state {@code new} waits for an empty volume, and {@code spare} for that of another
     *     instance; {@code silent} runs, but its process does not wait
     */
    @SchemaName("ProviderInstance")
    public record Machine(
            String id,
            String handle,
            String zone,
            @Constraint(oneOf = {"new", "spare", "silent", "attached", "stopped"}) String state,
            List<String> volumes,
            Optional<Operation> lastOperation) {}

    /**
     * A volume of the provider, with the whole store of a cell.
     *
     * @param epoch grows with each attachment
     */
    @SchemaName("ProviderVolume")
    public record Disk(
            String id,
            String handle,
            String zone,
            int gibibytes,
            long epoch,
            Optional<String> instance,
            Optional<String> cell,
            List<Snapshot> snapshots,
            Optional<Operation> lastOperation) {}

    /** A copy of a volume at one moment. It can be used when its state is {@code completed}. */
    @SchemaName("VolumeSnapshot")
    public record Snapshot(String name, String handle, String state, Instant createdAt) {}

    /**
     * A request to change an instance or a volume.
     *
     * @param target an instance for the first two kinds, and otherwise a volume
     * @param spare the spare instance for a replacement; default: any in the same zone
     * @param gibibytes the size of a new or grown volume
     * @param snapshot the name of the snapshot
     */
    public record ProviderTask(
            @Constraint(
                            oneOf = {
                                "replace-instance",
                                "create-volume",
                                "grow-volume",
                                "snapshot-volume",
                                "delete-snapshot"
                            })
                    String kind,
            String target,
            Optional<String> spare,
            Optional<Integer> gibibytes,
            Optional<String> snapshot) {

        public static ProviderTask replace(String instance, Optional<String> spare) {
            return new ProviderTask(
                    "replace-instance", instance, spare, Optional.empty(), Optional.empty());
        }

        /** A task that creates or grows a volume. */
        public static ProviderTask sized(String kind, String target, int gibibytes) {
            return new ProviderTask(
                    kind, target, Optional.empty(), Optional.of(gibibytes), Optional.empty());
        }

        /** A task that creates or deletes a snapshot. */
        public static ProviderTask named(String kind, String volume, String snapshot) {
            return new ProviderTask(
                    kind, volume, Optional.empty(), Optional.empty(), Optional.of(snapshot));
        }
    }
}
