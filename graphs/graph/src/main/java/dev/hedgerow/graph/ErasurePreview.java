package dev.hedgerow.graph;

import java.util.List;

/**
 * What an erasure would remove, and where the strings of those rows would remain.
 *
 * @param relationships the number of those that go, also with their nodes
 * @param occurrences the rarest first
 * @param notes what the erasure or this search cannot reach
 */
public record ErasurePreview(
        List<Erased> rows, long relationships, List<Occurrence> occurrences, List<String> notes) {
    /**
     * @param properties empty if the whole row goes
     * @param versions that go or change
     */
    public record Erased(String row, List<String> properties, long versions) {}

    /**
     * @param count of all places
     * @param places the first ones
     */
    public record Occurrence(String value, long count, List<String> places) {}
}
