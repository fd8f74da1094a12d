package dev.hedgerow.fleet;

import dev.hedgerow.fleet.registry.FieldLimits;

/**
 * A size class of volumes, with the resources of a graph on it.
 *
 * @param name lower case, at most 63 characters
 * @param slots graphs that a volume of the tier holds, 1 to {@link #SLOTS_MAX}; subgraphs take none
 * @param bytes the expected disk usage of a graph; a volume is eligible if it has twice as much
 * @param subgraphsMax subgraphs that a graph may have, 0 to {@link #SUBGRAPHS_MAX}
 */
public record Tier(String name, int slots, long bytes, int subgraphsMax) {
    public static final int SLOTS_MAX = 100_000;
    public static final int SUBGRAPHS_MAX = 10_000;
    private static final long BYTES_MAX = 1L << 50;

    /** The default tier, for one machine with many small graphs. */
    public static final Tier STANDARD = new Tier("standard", 10_000, 64L << 20, 100);

    public Tier {
        FieldLimits.word("tier", name);
        FieldLimits.within("a tier's slots", slots, 1, SLOTS_MAX);
        FieldLimits.within("the expected disk usage of a tier", bytes, 1, BYTES_MAX);
        FieldLimits.within("a tier's subgraphs", subgraphsMax, 0, SUBGRAPHS_MAX);
    }

    /** Reserved disk space of a graph until its files exist. */
    public long reservedBytes() {
        return 2 * bytes;
    }
}
