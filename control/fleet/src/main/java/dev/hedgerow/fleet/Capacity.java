package dev.hedgerow.fleet;

import dev.hedgerow.fleet.registry.FieldLimits;

/**
 * The capacity of an instance: graphs, disk and memory.
 *
 * @param graphs graphs on all its volumes together, subgraphs not counted
 * @param bytes disk
 * @param memoryBytes memory for open databases
 */
public record Capacity(int graphs, long bytes, long memoryBytes) {
    public Capacity {
        FieldLimits.within("an instance's graph capacity", graphs, 1, 10_000_000);
        FieldLimits.within("an instance's disk capacity", bytes, 0, Long.MAX_VALUE);
        FieldLimits.within("an instance's memory", memoryBytes, 0, Long.MAX_VALUE);
    }
}
