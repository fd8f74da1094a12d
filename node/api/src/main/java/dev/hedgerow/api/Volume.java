package dev.hedgerow.api;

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
        String state,
        boolean expanding,
        String zone,
        String tier,
        long graphs,
        long slots,
        Optional<String> instance,
        long epoch) {
    /** A page of volumes. {@code next} is the position of the next page, empty on the last one. */
    public record Page(List<Volume> volumes, Optional<String> next) {}
}
