package dev.hedgerow.graph;

import java.util.List;

/**
 * What an erasure would remove, and where the strings of those rows would remain.
 *
 * @param relationships the number of erased relationships, including those of erased nodes
 * @param occurrences the rarest first
 * @param notes what the erasure or this search cannot reach
 */
public record ErasurePreview(
        List<Erased> rows, long relationships, List<Occurrence> occurrences, List<String> notes) {
    /**
     * @param properties empty if the whole row is erased
     * @param versions the number of stored versions that are removed or changed
     */
    public record Erased(String row, List<String> properties, long versions) {}

    /**
     * @param count the number of places in which the value would remain
     * @param places the first few of them
     */
    public record Occurrence(String value, long count, List<String> places) {}
}
