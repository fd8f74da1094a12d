package dev.hedgerow.fleet;

import dev.hedgerow.fleet.registry.FieldLimits;

/** The size and the free space of a volume in bytes. */
public record VolumeSpace(long bytes, long freeBytes) {
    public VolumeSpace {
        FieldLimits.within("a volume's size", bytes, 0, Long.MAX_VALUE);
        FieldLimits.within("a volume's free bytes", freeBytes, 0, bytes);
    }
}
